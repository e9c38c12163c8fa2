package io.e3fx.node.api.http.rpc;

import io.e3fx.node.api.http.CallStatus;

/**
 * Completes a unary call, immediately or later. May be used on any thread, including the apply thread. Only the first
 * completion has an effect.
 *
 * @param <R> the response type
 */
public interface Responder<R> {
    /** Completes the call with a response. */
    void send(R message);

    /** Fails the call with the given status. */
    void reject(CallStatus status);
}
