package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.api.http.StreamingResponse;
import io.e3fx.node.v2.V2Event;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** The body of a watch response: one JSON line per event. */
interface WatchBody extends StreamingResponse.Source {
    /** The events of a watch, until it ends. */
    final class Events implements WatchBody {
        private final V2Watcher watcher;
        private boolean hasFailed;

        Events(V2Watcher watcher) {
            this.watcher = watcher;
        }

        @Override
        public Optional<ServerExchange.Piece> next() {
            return switch (watcher.next()) {
                case V2Watcher.Next.Event(V2Event event) -> Optional.of(line(event));
                case V2Watcher.Next.Nothing() -> Optional.empty();
                case V2Watcher.Next.Ended() -> Optional.of(new ServerExchange.Piece(ByteBuffer.allocate(0), true));
                case V2Watcher.Next.Failed(var error) -> {
                    hasFailed = true;
                    yield Optional.of(
                            new ServerExchange.Piece(KeyJson.error(error).toBuffer(), false));
                }
            };
        }

        /**
         * The status 200 has already been sent. If the response then ended normally, clients would take the error for an
         * event without a node, on which etcd's Go client panics.
         */
        @Override
        public boolean hasFailed() {
            return hasFailed;
        }

        @Override
        public void close() {
            watcher.close();
        }
    }

    /**
     * Sends one event from the history, then stays open without sending more. This imitates etcd, whose streaming watch
     * behaves so if its first event is in the past.
     */
    record OnlyEvent(Iterator<V2Event> event) implements WatchBody {
        OnlyEvent(V2Event event) {
            this(List.of(event).iterator());
        }

        @Override
        public Optional<ServerExchange.Piece> next() {
            return event.hasNext() ? Optional.of(line(event.next())) : Optional.empty();
        }

        @Override
        public void close() {
            // There is nothing to close, because no watcher was registered.
        }
    }

    private static ServerExchange.Piece line(V2Event event) {
        return new ServerExchange.Piece(KeyJson.event(event).toBuffer(), false);
    }
}
