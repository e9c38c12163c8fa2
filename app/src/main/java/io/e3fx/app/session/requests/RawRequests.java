package io.e3fx.app.session.requests;

import io.e3fx.client.EtcdException;
import io.e3fx.client.http.RawReply;
import io.e3fx.client.http.RawRequest;
import io.e3fx.client.kv.Event;
import io.e3fx.client.v2.V2Client;
import java.time.Duration;
import java.util.Optional;

/** Sends requests that the user wrote by hand. Thread-safe. */
public interface RawRequests {
    /** A member's response, with any HTTP status. */
    record Response(RawReply reply, Duration duration) {
        /** The event in a v2 response; absent if the request was not for a key. */
        public Optional<Event> event() {
            return V2Client.event(reply);
        }
    }

    /**
     * Sends a request unchanged and waits for the response. It is retried at another member only if it is a read or was not
     * sent. Interruption cancels it, and leaves the outcome of a write unknown.
     */
    Response run(RawRequest request) throws EtcdException, InterruptedException;
}
