package io.e3fx.client.v2;

import io.e3fx.client.EndpointRotation;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.http.JsonLines;
import io.e3fx.client.http.Response;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.Watch;
import io.e3fx.client.tree.WatchStream;
import java.io.IOException;
import java.util.Optional;

/** A watch over a streaming HTTP response. */
final class HttpWatchStream implements WatchStream {

    private final Response response;
    private final Reply<Watch> start;
    private final JsonLines<V2Response> lines;

    HttpWatchStream(Response response, Watch watch) {
        this.response = response;
        this.start = response.reply(watch);
        response.body().idleTimeout(Optional.empty());
        this.lines = new JsonLines<>(response, KeysCodec::response);
    }

    @Override
    public Reply<Watch> start() {
        return start;
    }

    @Override
    public Optional<Event> next() throws EtcdException, InterruptedException {
        if (response.body().isClosed()) {
            return Optional.empty();
        }
        try {
            return lines.next().map(V2Response::event);
        } catch (IOException e) {
            boolean isClosedLocally = response.body().isClosed();
            close();
            if (EndpointRotation.isInterruption(e)) {
                throw EndpointRotation.interruption(e);
            }
            if (isClosedLocally) {
                return Optional.empty();
            }
            throw new UnavailableException(response.endpoint(), e);
        }
    }

    @Override
    public void close() {
        response.close();
    }
}
