package io.e3fx.launcher.client;

import io.e3fx.launcher.client.v2.V2Client;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * A watch that stays open and delivers event after event. {@link #next()} is for one thread; {@link #close()} may be
 * called by any, and ends a waiting {@code next()} at once.
 *
 * <p>A stream that was asked for a waitIndex in the past stops after one event, although it stays open (a habit of the
 * v2 API): catch up with {@link V2Client#poll} and let streams begin now.
 */
public interface WatchStream extends AutoCloseable {

    /** The headers of the answer; their {@code etcdIndex} is the last index that this stream will not show. */
    Reply<Watch> start();

    /**
     * Delivers the events that a resumed watch has missed, at least up to this index. Call it before {@link #next()}.
     *
     * @param index one that the watched member has applied
     * @return false if the stream ended first
     * @throws RefusedException with {@link ErrorCode#EVENT_INDEX_CLEARED} if the events are no longer available, or the
     *     member does not confirm that there are no more
     */
    default boolean catchUp(long index, Consumer<? super Event> sink) throws EtcdException, InterruptedException {
        return true;
    }

    /**
     * Waits for the next event.
     *
     * @return absent when the stream has ended: it was closed here, or the member ended it
     * @throws UnavailableException when the connection broke
     * @throws InterruptedException when the waiting thread was interrupted; the stream is then closed
     */
    Optional<Event> next() throws EtcdException, InterruptedException;

    /**
     * The newest revision that was received, if every revision has an event in this watch. A member with a higher revision
     * then proves that the watch is behind. May be called by any thread.
     */
    default OptionalLong receivedRevision() {
        return OptionalLong.empty();
    }

    /** Ends the watch. */
    @Override
    void close();
}
