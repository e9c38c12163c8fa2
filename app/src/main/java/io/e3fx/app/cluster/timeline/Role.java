package io.e3fx.app.cluster.timeline;

import io.e3fx.app.cluster.members.MembersViewModel.Card;
import io.e3fx.launcher.cluster.process.ProcessState;

/** The member's role or state, as shown in its timeline lane. */
enum Role {
    LEADER,
    FOLLOWER,
    LEARNER,
    /** The member responds, but this user may not read its role. */
    UP,
    NO_LEADER,
    ISOLATED,
    /** The member does not respond, for an unknown reason. */
    UNREACHABLE,
    STOPPED,
    PAUSED,
    STARTING,
    UNSTARTED;

    static Role of(Card card) {
        return switch (card.member().observedState()) {
            case LEADER -> LEADER;
            case FOLLOWER -> card.member().isLearner() ? LEARNER : FOLLOWER;
            case ROLE_UNKNOWN -> UP;
            case LEADERLESS -> NO_LEADER;
            case ISOLATED -> ISOLATED;
            case UNSTARTED -> UNSTARTED;
            case DOWN, UNREACHABLE -> card.process().map(Role::ofSilent).orElse(UNREACHABLE);
        };
    }

    private static Role ofSilent(ProcessState process) {
        return switch (process) {
            case ProcessState.Stopped _, ProcessState.Failed _ -> STOPPED;
            case ProcessState.Paused _ -> PAUSED;
            case ProcessState.Starting _ -> STARTING;
            case ProcessState.Running _, ProcessState.Stopping _ -> UNREACHABLE;
        };
    }

    boolean isHealthy() {
        return this == LEADER || this == FOLLOWER || this == LEARNER || this == UP;
    }
}
