package io.e3fx.node.v2;

/** The outcome of a {@link KeyCommand}, the same on every member. */
public sealed interface KeyOutcome {
    /** The key was changed. */
    record Done(V2Event event) implements KeyOutcome {}

    /** A v2 error: a normal result that is sent to the client, never thrown. */
    record Rejected(StoreError error) implements KeyOutcome {}
}
