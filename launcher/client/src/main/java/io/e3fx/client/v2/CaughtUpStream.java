package io.e3fx.client.v2;

import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Reply;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Watch;
import io.e3fx.client.tree.WatchStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A v2 watch that first delivers the events missed since an earlier index, and then the live events. */
record CaughtUpStream(WatchStream stream, List<Event> missed) implements WatchStream {

    /**
     * The maximum number of missed events to fetch. Beyond this number, the watch is rejected, because reloading the
     * keys is faster than catching up.
     */
    private static final long MAX_EVENTS = 300;

    private static final int BAD_REQUEST = 400;

    /**
     * Wraps a live watch stream so that it first delivers the missed events, starting at index {@code since}. Fetches
     * them from the member that serves the stream. Closes the stream on failure.
     */
    static WatchStream open(V2Client client, WatchStream stream, long since)
            throws EtcdException, InterruptedException {
        boolean isOpen = false;
        try {
            long until = stream.start().etcdIndex().orElse(0);
            if (since > until + 1 || until - since > MAX_EVENTS) {
                throw new RejectedException(
                        cleared(since, until), stream.start().endpoint());
            }
            List<Event> missed = new ArrayList<>();
            PastEvents.replay(
                    client.via(stream.start().endpoint()),
                    stream.start().value().from(since),
                    until,
                    missed::add);
            // Unlike a live watch, the history reports hidden keys. Their later changes would have no event.
            TreePath top = stream.start().value().key();
            missed.removeIf(event -> isHiddenBelow(top, event.node().path()));
            isOpen = true;
            return new CaughtUpStream(stream, List.copyOf(missed));
        } finally {
            if (!isOpen) {
                stream.close();
            }
        }
    }

    private static boolean isHiddenBelow(TreePath top, TreePath key) {
        return Stream.concat(key.ancestors().stream(), Stream.of(key))
                .anyMatch(step -> !top.isAtOrBelow(step) && V2Names.isHidden(step));
    }

    private static EtcdError cleared(long since, long until) {
        return new V2Error(
                BAD_REQUEST,
                ErrorCode.EVENT_INDEX_CLEARED,
                "The events since that index cannot be replayed individually",
                Optional.of(since + ", now " + until),
                OptionalLong.of(until));
    }

    @Override
    public Reply<Watch> start() {
        return stream.start();
    }

    @Override
    public boolean catchUp(long index, Consumer<? super Event> sink) {
        missed.forEach(sink);
        return true;
    }

    @Override
    public Optional<Event> next() throws EtcdException, InterruptedException {
        return stream.next();
    }

    @Override
    public void close() {
        stream.close();
    }
}
