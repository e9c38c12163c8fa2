package io.e3fx.node.raft.members;

import io.e3fx.node.cluster.MemberId;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps a member from standing for election while it has no vote of its own. Ratis ends a server that stands for election and
 * is not in its configuration. A member that was just added, or is being removed, must still run and vote for others, or
 * these may lack one vote for ever. Confined to the members' thread, but for {@link #isClosed()}.
 */
final class ElectionGate {
    private final MemberId self;
    private final Ratis ratis;

    private volatile Position position;
    private boolean isToldOf;
    private CompletableFuture<Void> telling = CompletableFuture.completedFuture(null);

    /** What the gate needs from Ratis. */
    interface Ratis {
        /** The voters of this moment. */
        VoterConfiguration configuration();

        /** Whether the configuration comes from the log, and is not the one that this member assumes at its first start. */
        boolean isConfigurationFromLog();

        /** Lets this member stand for election or not. Fails while Ratis does not take part yet, or no longer. */
        CompletableFuture<Void> setElections(Position position);
    }

    /** Whether this member may stand for election. */
    enum Position {
        OPEN,
        CLOSED
    }

    /**
     * Creates it.
     *
     * @param self this member
     * @param ratis hears of each change
     * @param first the position until a configuration is known
     */
    ElectionGate(MemberId self, Ratis ratis, Position first) {
        this.self = self;
        this.ratis = ratis;
        this.position = first;
        // Ratis begins with the gate open.
        this.isToldOf = first == Position.OPEN;
    }

    /**
     * Whether this member may not ask for votes. Ratis takes part before it can be told so, so the transport holds such
     * requests back. Thread-safe.
     */
    boolean isClosed() {
        return position == Position.CLOSED;
    }

    /** Records that elections were paused in Ratis by other means. */
    void markClosed() {
        position = Position.CLOSED;
        isToldOf = true;
    }

    /** Looks at the configuration, and tells Ratis when the position has changed. */
    void tick() {
        Position wanted = wanted();
        if (wanted != position) {
            position = wanted;
            isToldOf = false;
        }
        if (telling.isCompletedExceptionally()) {
            isToldOf = false;
        }
        if (isToldOf || !telling.isDone()) {
            return;
        }
        isToldOf = true;
        telling = ratis.setElections(position);
    }

    /**
     * An uncommitted configuration counts: after a restart none is known to be committed, and this member may be the only one
     * whose log is long enough to win.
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
