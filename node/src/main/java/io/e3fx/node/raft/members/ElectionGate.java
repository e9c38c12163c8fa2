package io.e3fx.node.raft.members;

import io.e3fx.node.cluster.MemberId;
import java.util.concurrent.CompletableFuture;

/**
 * Prevents a member from campaigning while it is not a voter, because Ratis shuts down a non-voter that campaigns.
 *
 * <p>Such a shutdown would hit a member that is being added or removed. That member must keep running, because the
 * others may need its vote for a quorum.
 *
 * <p>Confined to the membership thread, except for {@link #isClosed()}.
 */
final class ElectionGate {
    private final MemberId self;
    private final Ratis ratis;

    private volatile Position position;
    private boolean isRatisUpdated;
    private CompletableFuture<Void> pendingUpdate = CompletableFuture.completedFuture(null);

    /** What the gate needs from Ratis. */
    interface Ratis {
        VoterConfiguration configuration();

        /** Whether the configuration was read from the log, rather than assumed on this member's first start. */
        boolean isConfigurationFromLog();

        /** Pauses or resumes elections on this member. Fails unless Ratis is running. */
        CompletableFuture<Void> setElections(Position position);
    }

    /** Whether this member may campaign. */
    enum Position {
        OPEN,
        CLOSED
    }

    /**
     * Creates a gate.
     *
     * @param first whether the gate is open or closed until a Raft configuration is known
     */
    ElectionGate(MemberId self, Ratis ratis, Position first) {
        this.self = self;
        this.ratis = ratis;
        this.position = first;
        // Ratis starts with elections enabled, so it needs an update only if the gate starts closed.
        this.isRatisUpdated = first == Position.OPEN;
    }

    /**
     * Returns whether this member must not request votes. At startup, Ratis could request votes before this gate can
     * pause its elections. The transport therefore checks this method before it sends a vote request. Thread-safe.
     */
    boolean isClosed() {
        return position == Position.CLOSED;
    }

    /** Records that {@link FollowerRole} has paused elections in Ratis. */
    void markClosed() {
        position = Position.CLOSED;
        isRatisUpdated = true;
    }

    /** Checks the configuration, and pauses or resumes elections in Ratis as needed. */
    void tick() {
        Position wanted = wanted();
        if (wanted != position) {
            position = wanted;
            isRatisUpdated = false;
        }
        if (pendingUpdate.isCompletedExceptionally()) {
            isRatisUpdated = false;
        }
        if (isRatisUpdated || !pendingUpdate.isDone()) {
            return;
        }
        isRatisUpdated = true;
        pendingUpdate = ratis.setElections(position);
    }

    /**
     * Decides whether this member may campaign. Uses the latest Raft configuration, even if it is uncommitted.
     *
     * <p>Waiting for the commit could leave the cluster without a leader. After a restart, nothing is known to be
     * committed until a leader is elected, and this member may be the only one whose log is long enough to win.
     */
    private Position wanted() {
        boolean isFromLog = ratis.isConfigurationFromLog();
        boolean isIn = ratis.configuration().current().contains(self);
        return switch (position) {
            case OPEN -> isIn ? Position.OPEN : Position.CLOSED;
            case CLOSED -> isIn && isFromLog ? Position.OPEN : Position.CLOSED;
        };
    }
}
