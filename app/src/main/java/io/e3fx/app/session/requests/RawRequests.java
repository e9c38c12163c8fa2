package io.e3fx.app.session.requests;

import io.e3fx.client.EtcdException;
import io.e3fx.client.http.RawReply;
import io.e3fx.client.http.Request;

/** Sends HTTP requests as they are. Features use a {@link RequestSender}, which adds the safeguards. Thread-safe. */
public interface RawRequests {

    /**
     * Sends a request and waits for the response, which may have any status.
     *
     * <p>A read may be retried on another member; a write only if it was not sent. An interrupt cancels the request,
     * and leaves the outcome of a write unknown.
     */
    RawReply run(Request request) throws EtcdException, InterruptedException;
}
