package io.e3fx.launcher.client;

/** Whether the clients of a connection may change something. Each write asks it first, whichever API it is for. */
@FunctionalInterface
public interface WriteRule {

    /** All writes are allowed. */
    WriteRule ALLOWED = () -> true;

    /** Whether writes may be sent. */
    boolean allowsWrites();
}
