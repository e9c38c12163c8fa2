package io.e3fx.node.machine;

import java.util.concurrent.CompletableFuture;

/**
 * Proposes commands to the cluster and returns their results. Thread-safe and non-blocking.
 *
 * <p>Futures complete within the request timeout (5 s plus two election timeouts, as in etcd); a read may take one more
 * election timeout. They complete on a shared thread, so callbacks must not block. They fail with {@link
 * NotCommittedException} if the command will never be committed, and with {@link CommitUnknownException} if the outcome
 * is unknown.
 */
public interface Consensus {
    /** Returns this member's local state, which may lag behind the leader's. */
    Applied applied();

    /** Proposes a command; completes when this member has applied it. */
    <R> CompletableFuture<Committed<R>> propose(Command<R> command);

    /**
     * Completes with a state that includes every write acknowledged by any member before this call. A failed read is
     * always safe to retry, whatever the exception.
     */
    CompletableFuture<Applied> readBarrier();

    /** The leader, as far as this member knows. */
    Leadership leadership();

    /**
     * The result of an applied command.
     *
     * @param applied this member's state immediately after the command's batch
     */
    record Committed<R>(R outcome, Applied applied) {}
}
