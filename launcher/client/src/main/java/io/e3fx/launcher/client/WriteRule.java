package io.e3fx.launcher.client;

/** Whether the clients of a connection may change something. Each write asks it first, whichever API it is for. */
@FunctionalInterface
public interface WriteRule {

    /** All writes are allowed. */
    WriteRule ALLOWED = () -> true;

    /**
     * Whether writes may be sent. May ask the cluster, by reading alone.
     *
     * @throws EtcdException when that is not known; then nothing is sent
     */
    boolean allowsWrites() throws EtcdException, InterruptedException;
}
