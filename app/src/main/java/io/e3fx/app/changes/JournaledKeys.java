package io.e3fx.app.changes;

import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.Problem;
import io.e3fx.app.session.ReadResult;
import io.e3fx.app.session.RunResult;
import io.e3fx.app.session.SubtreeReader;
import io.e3fx.app.session.WriteResult;
import io.e3fx.launcher.client.Action;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.Write;
import io.e3fx.launcher.client.http.RawReply;
import io.e3fx.launcher.client.http.RawRequest;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The keys of a cluster, with every write of them in the journal. Before a directory is removed with all below it, that
 * is read, within bounds, so that it can be brought back. Thread-safe.
 */
public final class JournaledKeys implements KeyAccess {

    private static final String KEYS = "/v2/keys";

    /** The revision at which a request of the v3 API was carried out. */
    private static final Pattern REVISION = Pattern.compile("\"revision\":\"(\\d{1,18})\"");

    private final KeyAccess keys;
    private final JournalKeeper keeper;
    private final JournalLimits limits;
    private final InstantSource clock;
    private final Consumer<? super Event> silent;
    private final OwnWrites own;

    /**
     * Writes through to these keys.
     *
     * @param silent told the changes that a watch of the root does not tell: refreshes and hidden keys; on the thread
     *     that wrote
     * @param own told every change before the journal is
     */
    public JournaledKeys(
            KeyAccess keys,
            JournalKeeper keeper,
            JournalLimits limits,
            InstantSource clock,
            Consumer<? super Event> silent,
            OwnWrites own) {
        this.keys = keys;
        this.keeper = keeper;
        this.limits = limits;
        this.clock = clock;
        this.silent = silent;
        this.own = own;
    }

    @Override
    public ReadResult list(Key directory, Listing listing) {
        return keys.list(directory, listing);
    }

    @Override
    public WriteResult write(Write write) {
        TaskLabel label = new TaskLabel(TaskLabel.Activity.WRITE, write.key().toString());
        return write(write, keeper.nextNumber(), label);
    }

    @Override
    public JournaledKeys persistent(BooleanSupplier isGivenUp) {
        return new JournaledKeys(keys.persistent(isGivenUp), keeper, limits, clock, silent, own);
    }

    /** The same keys; what is written through these belongs together and is undone together. */
    public Together together(TaskLabel label) {
        return new Together(keeper.nextNumber(), label);
    }

    /** Whether the journal has this entry, and at least part of it can be undone. */
    public boolean isUndoable(long number) {
        return keeper.journal().entry(number).stream()
                .flatMap(entry -> entry.items().stream())
                .anyMatch(item -> item.change().refusal().isEmpty());
    }

    JournalKeeper keeper() {
        return keeper;
    }

    InstantSource clock() {
        return clock;
    }

    /**
     * Sends a request as it is; what it has changed is in the journal. What a recursive removal took with it was not read
     * before, so that can not be undone.
     *
     * @param send sends it and waits for the answer
     */
    public RunResult run(RawRequest request, Function<? super RawRequest, RunResult> send) {
        RunResult result = send.apply(request);
        if (!request.isRead() && request.path().startsWith(KEYS)) {
            changeOf(request, result)
                    .ifPresent(change -> record(
                            keeper.nextNumber(),
                            new TaskLabel(
                                    TaskLabel.Activity.REQUEST, change.key().toString()),
                            List.of(change)));
        } else if (result instanceof RunResult.Answered(RawReply reply, var _) && isWrittenByV3(request, reply)) {
            Matcher revision = REVISION.matcher(reply.body());
            if (revision.find()) {
                own.noteAll(Long.parseLong(revision.group(1)), TaskLabel.Activity.REQUEST);
            }
        }
        return result;
    }

    /** A transaction may write nothing, and then tells the revision of somebody else's change. */
    private static boolean isWrittenByV3(RawRequest request, RawReply reply) {
        return reply.isSuccess()
                && request.path().startsWith("/v3/kv/")
                && (request.path().endsWith("/put")
                        || reply.body().contains("\"response_put\"")
                        || reply.body().contains("\"deleted\""));
    }

    private Optional<Change> changeOf(RawRequest request, RunResult result) {
        Instant now = clock.instant();
        return switch (result) {
            case RunResult.Answered answered ->
                answered.event().map(event -> {
                    // Whether it was a refresh stands in the request alone; telling
                    // twice does no harm.
                    own.note(event, TaskLabel.Activity.REQUEST);
                    silent.accept(event);
                    Change change = Change.of(event, now);
                    return change.kind() == Change.Kind.DIRECTORY_DELETED
                            ? change.withRefusal(UndoRefusal.UNREAD)
                            : change;
                });
            case RunResult.NotAnswered(Problem.Unknown _) ->
                Optional.of(Change.unknown(
                        request.method().equals("DELETE") ? Action.DELETE : Action.SET,
                        Key.of(request.path().substring(KEYS.length())),
                        now));
            case RunResult.NotAnswered _ -> Optional.empty();
        };
    }

    /** A write that the journal knows of already: taking back or doing again. */
    WriteResult writeKnown(Write write, TaskLabel.Activity activity) {
        WriteResult result = keys.write(write);
        if (result instanceof WriteResult.Done(Event event)) {
            own.note(event, activity);
            if (write instanceof Write.Refresh || event.node().key().isInHidden()) {
                silent.accept(event);
            }
        }
        return result;
    }

    private WriteResult write(Write write, long number, TaskLabel label) {
        Optional<SubtreeReader.Result> captured = write instanceof Write.DeleteTree
                ? Optional.of(new SubtreeReader(keys, limits.captured()).read(write.key(), () -> false, _ -> {}))
                : Optional.empty();
        WriteResult result = writeKnown(write, label.activity());
        Instant now = clock.instant();
        List<Change> changes = switch (result) {
            case WriteResult.Done(Event event) when captured.isPresent() -> removed(event, captured.get(), now);
            // An empty v3 directory does not exist, so there is nothing to restore.
            case WriteResult.Done(Event event)
            when write instanceof Write.DeleteDirectory && event.prevNode().isEmpty() -> List.of();
            case WriteResult.Done(Event event) -> List.of(Change.of(event, now));
            case WriteResult.Unknown _ -> List.of(Change.unknown(write, now));
            case WriteResult.Conflict _, WriteResult.NotDone _ -> List.of();
        };
        record(number, label, changes);
        return result;
    }

    private void record(long number, TaskLabel label, List<Change> changes) {
        if (!changes.isEmpty()) {
            keeper.update(journal -> {
                Journal next = journal;
                for (Change change : changes) {
                    next = next.record(number, label, change);
                }
                return next;
            });
        }
    }

    /** What is in a directory is before it, so that undoing from the end makes directories first. */
    private static List<Change> removed(Event event, SubtreeReader.Result captured, Instant now) {
        return switch (captured) {
            case SubtreeReader.Result.Read(var subtree) ->
                subtree.nodes().reversed().stream()
                        .map((KeyNode node) -> Change.removed(node, event, now))
                        .toList();
            case SubtreeReader.Result.TooLarge _ ->
                List.of(Change.of(event, now).withRefusal(UndoRefusal.TOO_LARGE));
            case SubtreeReader.Result.Missing _, SubtreeReader.Result.Failed _, SubtreeReader.Result.Cancelled _ ->
                List.of(Change.of(event, now).withRefusal(UndoRefusal.UNREAD));
        };
    }

    /** Writes that are one entry of the journal. Thread-safe. */
    public final class Together implements KeyAccess {

        private final long number;
        private final TaskLabel label;

        private Together(long number, TaskLabel label) {
            this.number = number;
            this.label = label;
        }

        @Override
        public Together persistent(BooleanSupplier isGivenUp) {
            return JournaledKeys.this.persistent(isGivenUp).new Together(number, label);
        }

        /** The entry's, once something is written. */
        public long number() {
            return number;
        }

        @Override
        public ReadResult list(Key directory, Listing listing) {
            return keys.list(directory, listing);
        }

        @Override
        public WriteResult write(Write write) {
            return JournaledKeys.this.write(write, number, label);
        }
    }
}
