package io.e3fx.app.cluster.timeline;

import io.e3fx.app.cluster.members.MembersViewModel.Card;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.IssuedCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import java.util.Optional;

/** The member's role or state, as shown in its timeline lane. */
enum Role {
    LEADER,
    FOLLOWER,
    LEARNER,
    /** The member responds, but this user may not read its role. */
    UP,
    NO_LEADER,
    ISOLATED,
    /** The member does not respond, and nothing suggests that it is running. */
    DOWN,
    /** The member does not respond, but its process runs or its peers are still connected to it. */
    UNRESPONSIVE,
    /** The member cannot be reached from this computer, and may be healthy. */
    UNREACHABLE,
    STOPPED,
    KILLED,
    CRASHED,
    PAUSED,
    STARTING,
    UNSTARTED;

    static Role of(Card card, Optional<IssuedCommand> lastFault) {
        return switch (card.member().observedState()) {
            case LEADER -> LEADER;
            case FOLLOWER -> card.member().isLearner() ? LEARNER : FOLLOWER;
            case ROLE_UNKNOWN -> UP;
            case LEADERLESS -> NO_LEADER;
            case ISOLATED -> ISOLATED;
            case UNSTARTED -> UNSTARTED;
            case DOWN, UNREACHABLE ->
                lastFault
                        .flatMap(Role::causedBy)
                        .or(() -> card.process().map(Role::ofUnresponsive))
                        .or(() -> Optional.of(UNRESPONSIVE)
                                .filter(_ -> card.member().isUnresponsive()))
                        .orElse(card.member().observedState() == ObservedState.DOWN ? DOWN : UNREACHABLE);
        };
    }

    /**
     * Returns the role to show for a member after this command, such as KILLED after a kill. Returns empty if the
     * command leaves the member's process running.
     */
    static Optional<Role> causedBy(IssuedCommand issued) {
        return switch (issued.command()) {
            case ClusterCommand.Kill _ -> Optional.of(KILLED);
            case ClusterCommand.Stop _ -> Optional.of(STOPPED);
            case ClusterCommand.Pause _ -> Optional.of(PAUSED);
            default -> Optional.empty();
        };
    }

    private static Role ofUnresponsive(ProcessState process) {
        return switch (process) {
            case ProcessState.Stopped _ -> STOPPED;
            case ProcessState.Failed failed -> failed.isKilled() ? KILLED : CRASHED;
            case ProcessState.Paused _ -> PAUSED;
            case ProcessState.Starting _ -> STARTING;
            case ProcessState.Running _, ProcessState.Stopping _ -> UNRESPONSIVE;
        };
    }

    boolean isHealthy() {
        return this == LEADER || this == FOLLOWER || this == LEARNER || this == UP;
    }
}
