package io.e3fx.app.session;

import io.e3fx.launcher.client.http.RawRequest;

/** Sends requests that the user wrote by hand. Thread-safe. */
public interface RawRequests {

    /**
     * Sends a request unchanged and waits for the response. It is retried at another member only if it is a read or was not
     * sent. Interruption cancels it.
     */
    RunResult run(RawRequest request);
}
