package io.e3fx.launcher.health;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a member's metrics have shown about its processes. Unlike a {@link MetricsWindow}, it outlasts restarts and failed scrapes.
 *
 * @param restarts when recent restarts were noticed; several between two scrapes count as one
 * @param leaderStableSince when the current number of leader changes was first read
 */
public record ProcessHistory(Optional<Scrape> last, List<Instant> restarts, Instant leaderStableSince) {

    public static final ProcessHistory EMPTY = new ProcessHistory(Optional.empty(), List.of(), Instant.EPOCH);

    public ProcessHistory with(Scrape next) {
        List<Instant> recent = new ArrayList<>(recentRestarts(next.at()));
        if (last.filter(next::hasRestartedSince).isPresent()) {
            recent.add(next.at());
        }
        boolean isStable =
                last.filter(old -> old.leaderChanges() == next.leaderChanges()).isPresent();
        return new ProcessHistory(Optional.of(next), List.copyOf(recent), isStable ? leaderStableSince : next.at());
    }

    List<Instant> recentRestarts(Instant now) {
        return restarts.stream()
                .filter(now.minus(HealthHistory.ELECTION_WINDOW)::isBefore)
                .toList();
    }
}
