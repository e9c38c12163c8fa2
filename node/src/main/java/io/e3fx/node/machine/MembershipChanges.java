package io.e3fx.node.machine;

import io.e3fx.node.cluster.Membership;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Changes the cluster membership, and the Raft voters accordingly. Thread-safe and non-blocking. */
public interface MembershipChanges {
    /**
     * Requests a membership change. The future completes when this member has applied the change. A removal also waits
     * until the removed member is neither a voter nor the leader. The future completes within the request timeout, and
     * its callbacks must not block.
     *
     * <p>The future fails in the same cases as {@link Consensus#propose}. It also fails with
     * {@link NotCommittedException} if the change would endanger the quorum.
     *
     * @return the reason for rejection, or empty on success
     */
    CompletableFuture<Optional<Membership.Problem>> request(Command.MemberChange change);
}
