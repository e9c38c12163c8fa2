package io.e3fx.launcher.client.v3;

import com.google.protobuf.ByteString;
import io.e3fx.launcher.client.Attempt;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.UnavailableException;
import io.e3fx.messages.WatchResponse;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Reads the cluster's log of changes, by a watch that begins in the past. No version of etcd tells reliably when such a watch
 * has caught up. So it is best to watch a range whose last change is known: an existing key, or all keys, of which each
 * revision changes one. For any other range a pause without events counts as the end.
 */
final class PastChanges {

    /** Opens watches. */
    interface Opening {
        /** Opens a watch for all changes of the range from this revision on. */
        ChangeStream open(ByteRange range, long since) throws EtcdException, InterruptedException;
    }

    /** Etcd brings a watch up to date ten times in a second; busy members take longer. */
    private static final Duration SILENCE = Duration.ofSeconds(2);

    /** The revision of an empty store; no change has it. */
    private static final long EMPTY_REVISION = 1;

    private final V3Calls calls;
    private final Opening opening;
    private final Predicate<? super ByteString> isWanted;
    private final Consumer<? super Event> sink;

    /**
     * Creates it; it reads nothing yet.
     *
     * @param isWanted which keys count
     */
    PastChanges(V3Calls calls, Opening opening, Predicate<? super ByteString> isWanted, Consumer<? super Event> sink) {
        this.calls = calls;
        this.opening = opening;
        this.isWanted = isWanted;
        this.sink = sink;
    }

    /**
     * Tells the changes that are not compacted.
     *
     * @param since the first revision that counts
     * @param last the revision of the last change in the range
     * @return the revision up to which the history is compacted; 0 when all since then was told
     */
    long read(ByteRange range, long since, long last) throws EtcdException, InterruptedException {
        return read(range, since, last, Optional.empty());
    }

    /**
     * The same for a range whose last change is not known.
     *
     * @param newest the revision of the store
     */
    long readPart(ByteRange range, long since, long newest) throws EtcdException, InterruptedException {
        return read(range, since, newest, Optional.of(SILENCE));
    }

    private long read(ByteRange range, long since, long last, Optional<Duration> silence)
            throws EtcdException, InterruptedException {
        long compacted = 0;
        while (Math.max(Math.max(compacted, EMPTY_REVISION), since - 1) < last) {
            try (ChangeStream stream = opening.open(range, Math.max(since, compacted + 1))) {
                long newer = tell(stream, last, silence);
                if (newer == 0) {
                    return compacted;
                }
                compacted = newer;
            }
        }
        return compacted;
    }

    /** The revision of a compaction that ended it; 0 at the end. */
    private long tell(ChangeStream stream, long last, Optional<Duration> silence)
            throws EtcdException, InterruptedException {
        long told = 0;
        boolean isPart = false;
        while (told < last || isPart) {
            Optional<Thread> closing = silence.map(time -> closing(stream, time));
            Optional<WatchResponse> response = stream.response();
            closing.ifPresent(Thread::interrupt);
            if (response.isEmpty() && silence.isPresent()) {
                return 0;
            }
            if (response.isEmpty()) {
                IOException end = new EOFException("the history ended early");
                throw new UnavailableException(List.of(Attempt.of(stream.start().endpoint(), end)), end);
            }
            if (response.get().getCompactRevision() > 0) {
                return response.get().getCompactRevision();
            }
            stream.check(response.get());
            // All changes of one revision come together, but in parts if they are large.
            isPart = response.get().getFragment();
            for (io.e3fx.messages.Event event : response.get().getEventsList()) {
                told = event.getKv().getModRevision();
                if (isWanted.test(event.getKv().getKey())) {
                    String path = calls.path(event.getKv().getKey());
                    sink.accept(Pairs.event(path, event, Optional.empty()));
                }
            }
        }
        return 0;
    }

    /** Closes it after a time, unless it is interrupted. */
    private static Thread closing(ChangeStream stream, Duration time) {
        return Thread.startVirtualThread(() -> {
            try {
                Thread.sleep(time);
                stream.close();
            } catch (InterruptedException _) {
                // Something was told.
            }
        });
    }
}
