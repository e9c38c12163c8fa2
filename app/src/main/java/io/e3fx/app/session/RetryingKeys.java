package io.e3fx.app.session;

import io.e3fx.launcher.client.Action;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.Write;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * Reads and writes many keys, also while the leader changes. It repeats for a while what fails without a quorum. Where a
 * write gets no answer, the key's history tells whether it was done; if not, it is sent again. That is safe for writes that
 * compare: if the first one arrives after all, one of the two is refused. Thread-safe.
 */
final class RetryingKeys implements KeyAccess {

    /** The history of keys. */
    interface History {
        /** The newest known index. */
        long newestIndex();

        /** The changes of a key from this index on, oldest first, up to now. */
        List<Event> since(Key key, long index) throws EtcdException, InterruptedException;
    }

    /** Elections take seconds; a member that is started again takes longer. */
    static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Duration PAUSE = Duration.ofMillis(200);

    /** How much of a directory is read to find out whether it was deleted. */
    private static final SubtreeReader.Bounds REREAD = new SubtreeReader.Bounds(10_000, 16L << 20);

    private final KeyAccess keys;
    private final History history;
    private final BooleanSupplier isGivenUp;

    /**
     * Creates it over these keys.
     *
     * @param isGivenUp ends the waiting
     */
    RetryingKeys(KeyAccess keys, History history, BooleanSupplier isGivenUp) {
        this.keys = keys;
        this.history = history;
        this.isGivenUp = isGivenUp;
    }

    @Override
    public ReadResult list(Key directory, Listing listing) {
        Attempts attempts = new Attempts();
        while (true) {
            ReadResult result = keys.list(directory, listing);
            boolean mayPass = result instanceof ReadResult.Failed(Problem problem) && problem.mayPass();
            if (!mayPass || !attempts.another()) {
                return result;
            }
        }
    }

    @Override
    public WriteResult write(Write write) {
        long since = comparedIndex(write).orElseGet(history::newestIndex) + 1;
        Attempts attempts = new Attempts();
        boolean isUncertain = false;
        while (true) {
            WriteResult result = keys.write(write);
            if (result instanceof WriteResult.NotDone(Problem problem) && problem.mayPass()) {
                if (!attempts.another()) {
                    return isUncertain ? new WriteResult.Unknown(problem.details()) : result;
                }
                continue;
            }
            isUncertain = isUncertain || result instanceof WriteResult.Unknown;
            if (!isUncertain || result instanceof WriteResult.Done) {
                return result;
            }
            Past past = past(write, since, attempts);
            if (past instanceof Past.Done(Event event)) {
                return new WriteResult.Done(event);
            }
            if (!(result instanceof WriteResult.Unknown)) {
                // The retry may have been rejected because the first attempt was applied.
                return past instanceof Past.NotDone
                        ? result
                        : new WriteResult.Unknown("no response to the first attempt");
            }
            if (past instanceof Past.Unknown || !isRepeatable(write) || !attempts.another()) {
                return result;
            }
        }
    }

    /** What the history tells of a write. */
    private sealed interface Past {
        record Done(Event event) implements Past {}

        record NotDone() implements Past {}

        record Unknown() implements Past {}
    }

    /** A guarded directory delete is atomic: it is done if no key is left that existed at its revision. */
    private Past pastDeletion(Key directory, long maxRevision) {
        KeyNode node =
                new KeyNode(directory, Optional.empty(), true, Optional.empty(), Optional.empty(), List.of(), 0, 0);
        Past done = new Past.Done(new Event(Action.DELETE, node, Optional.empty()));
        return switch (new SubtreeReader(this, REREAD).read(directory, isGivenUp, _ -> {})) {
            case SubtreeReader.Result.Missing _ -> done;
            case SubtreeReader.Result.Read(Subtree left) ->
                left.keyCount() > 0
                                && left.nodes().stream()
                                        .allMatch(key -> key.isDirectory() || key.createdIndex() > maxRevision)
                        ? done
                        : new Past.NotDone();
            case SubtreeReader.Result.TooLarge _, SubtreeReader.Result.Failed _, SubtreeReader.Result.Cancelled _ ->
                new Past.Unknown();
        };
    }

    private Past past(Write write, long since, Attempts attempts) {
        if (write instanceof Write.DeleteTree(Key directory, OptionalLong maxRevision) && maxRevision.isPresent()) {
            return pastDeletion(directory, maxRevision.getAsLong());
        }
        while (true) {
            try {
                return history.since(write.key(), since).stream()
                        .filter(event -> isOf(write, event))
                        .findFirst()
                        .<Past>map(Past.Done::new)
                        .orElseGet(Past.NotDone::new);
            } catch (EtcdException failure) {
                if (!Problem.of(failure).mayPass() || !attempts.another()) {
                    return new Past.Unknown();
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return new Past.Unknown();
            }
        }
    }

    /** Whether a second write is refused or changes nothing more, and the history has the first; refreshes are not in it. */
    private static boolean isRepeatable(Write write) {
        return switch (write) {
            case Write.Create _,
                    Write.CreateDirectory _,
                    Write.Swap _,
                    Write.DeleteIf _,
                    Write.DeleteDirectory _,
                    Write.UpdateDirectory _ -> true;
            case Write.DeleteTree tree -> tree.maxRevision().isPresent();
            case Write.Set _,
                    Write.Update _,
                    Write.CreateInOrder _,
                    Write.Refresh _,
                    Write.SetDirectory _,
                    Write.Delete _ -> false;
        };
    }

    private static OptionalLong comparedIndex(Write write) {
        if (write instanceof Write.Swap swap) {
            return swap.condition().prevIndex();
        }
        return write instanceof Write.DeleteIf delete ? delete.condition().prevIndex() : OptionalLong.empty();
    }

    /** Whether this write may have made the event; another write with the same event is as good. */
    private static boolean isOf(Write write, Event event) {
        if (!event.node().key().bytes().equals(write.key().bytes())) {
            return false;
        }
        return switch (write) {
            case Write.Create create -> isMade(event, create.value());
            case Write.Set set -> isMade(event, set.value());
            case Write.Update update -> isMade(event, update.value());
            case Write.Swap swap -> isMade(event, swap.value());
            case Write.CreateDirectory _, Write.SetDirectory _, Write.UpdateDirectory _ ->
                !event.action().isRemoval() && event.node().isDirectory();
            case Write.DeleteIf _, Write.Delete _, Write.DeleteDirectory _, Write.DeleteTree _ ->
                event.action().isRemoval() && event.action() != Action.EXPIRE;
            case Write.CreateInOrder _, Write.Refresh _ -> false;
        };
    }

    private static boolean isMade(Event event, Bytes value) {
        return !event.action().isRemoval() && event.node().value().equals(Optional.of(value));
    }

    /** The attempts of one request. Confined to one thread. */
    private final class Attempts {
        private final long endNanos = System.nanoTime() + PATIENCE.toNanos();

        /** Waits a little; false when the time is over or the work was given up. */
        boolean another() {
            if (isGivenUp.getAsBoolean() || System.nanoTime() > endNanos) {
                return false;
            }
            try {
                Thread.sleep(PAUSE);
                return true;
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }
}
