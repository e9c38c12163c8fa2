package io.e3fx.client.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Reply;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.v2.V2Client;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * An open watch that streams events. Only one thread may call {@link #next()}. Any thread may call {@link #close()},
 * which immediately unblocks {@code next()}.
 *
 * <p>A v2 stream with a waitIndex in the past stays open but stalls after one event. Catch up with {@link
 * V2Client#poll}, and start streams at the current index.
 */
public interface WatchStream extends AutoCloseable {

    /** Returns the reply that opened the watch. The stream delivers the events after the reply's {@code etcdIndex}. */
    Reply<Watch> start();

    /**
     * Delivers the events that a resumed watch has missed, at least up to {@code index}. Call it before
     * {@link #next()}.
     *
     * @param index an index that the watched member has applied
     * @return false if the stream ended before reaching the index
     * @throws RejectedException with {@link Reason#COMPACTED} if the events are no longer available, or if the member
     *     does not confirm that it has sent all of them
     */
    default boolean catchUp(long index, Consumer<? super Event> sink) throws EtcdException, InterruptedException {
        return true;
    }

    /**
     * Waits for the next event.
     *
     * @return absent if the client or the member has closed the stream
     * @throws UnavailableException if the connection broke
     * @throws InterruptedException if the waiting thread was interrupted, which also closes the stream
     */
    Optional<Event> next() throws EtcdException, InterruptedException;

    /**
     * Returns the newest revision received. Comparing it with a member's revision shows whether the watch lags. That
     * works only for a watch that gets an event for every revision, so other watches return empty. May be called by any
     * thread.
     */
    default OptionalLong receivedRevision() {
        return OptionalLong.empty();
    }

    /**
     * Whether the caller of {@link #next()} has fallen behind, so that many received events are queued. May be called
     * by any thread.
     */
    default boolean hasBacklog() {
        return false;
    }

    @Override
    void close();
}
