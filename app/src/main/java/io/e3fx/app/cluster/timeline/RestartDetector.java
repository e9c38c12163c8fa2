package io.e3fx.app.cluster.timeline;

import io.e3fx.app.cluster.members.MembersViewModel.Card;
import io.e3fx.launcher.cluster.process.ProcessState;
import java.util.List;
import java.util.Optional;

/** Tells the role changes of a local cluster's Stop and Start from those of a fault. Not thread-safe. */
final class RestartDetector {

    private boolean isRestarting;

    /** Returns whether the poll belongs to a restart, which includes the first poll in which all members are back. */
    boolean accept(List<Card> cards, boolean hasFaults) {
        if (cards.isEmpty()) {
            return isRestarting;
        }
        if (cards.stream().allMatch(RestartDetector::isStoppedOrChanging)) {
            isRestarting = true;
        } else if (hasFaults) {
            isRestarting = false;
        } else if (isRestarting && cards.stream().noneMatch(RestartDetector::isAwaited)) {
            isRestarting = false;
            return true;
        }
        return isRestarting;
    }

    /** Ends a restart early, because the user injects a fault. */
    void reset() {
        isRestarting = false;
    }

    private static boolean isStoppedOrChanging(Card card) {
        ProcessState process = card.process().orElse(null);
        return process instanceof ProcessState.Stopping
                || process instanceof ProcessState.Stopped
                || process instanceof ProcessState.Starting;
    }

    private static boolean isAwaited(Card card) {
        ProcessState process = card.process().orElse(null);
        if (process instanceof ProcessState.Running) {
            return !Role.of(card, Optional.empty()).isHealthy();
        }
        return process instanceof ProcessState.Starting;
    }
}
