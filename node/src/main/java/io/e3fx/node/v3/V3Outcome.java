package io.e3fx.node.v3;

/**
 * The outcome of a {@link V3Request}, which is the same on every member.
 *
 * @param <R> the response type
 */
public sealed interface V3Outcome<R extends V3Response> {
    record Succeeded<R extends V3Response>(R response) implements V3Outcome<R> {}

    /** The request was rejected. This is a normal result that is sent to the client, never thrown. */
    record Rejected<R extends V3Response>(V3Rejection rejection) implements V3Outcome<R> {}
}
