package io.e3fx.launcher.cluster;

import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.os.SystemError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Tracks the members that are waiting for disk space, and schedules their restarts. If a member crashes while the disk
 * is full, the full disk is assumed to be the cause, because the member may have been unable to log an error.
 * Thread-safe.
 */
final class DiskSpaceWait {

    /** The free space that a restart needs: one Raft log segment and a small snapshot. */
    static final long ENOUGH_BYTES = 64L << 20;

    /**
     * The delay before the first restart. It doubles whenever the member exits again although the disk seems to have
     * space, as can happen with a disk quota.
     */
    static final Duration FIRST_PAUSE = Duration.ofSeconds(2);

    static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

    /** The exit status after SIGKILL (128 + 9), which means that the member was killed deliberately. */
    private static final OptionalInt KILLED = OptionalInt.of(137);

    /**
     * The restart schedule of a member that ran out of disk space.
     *
     * @param isWaiting true while the restart is pending; false once the member was restarted and may fail again
     * @param nextNanos the earliest time of the restart, as a {@link System#nanoTime} value
     * @param pause the delay to use after the next failure
     */
    private record Restart(boolean isWaiting, long nextNanos, Duration pause) {}

    private final Map<String, Restart> restarts = new HashMap<>();

    /**
     * Updates the schedule after an event.
     *
     * @param usableBytes the free disk space at the time of the event
     * @return whether the event left a member waiting for space
     */
    synchronized boolean onEvent(ClusterEvent event, long usableBytes, long nowNanos) {
        switch (event) {
            case ClusterEvent.Died died
            when isCausedByFullDisk(died, usableBytes) -> {
                Restart last = restarts.get(died.member());
                Duration pause = last == null ? FIRST_PAUSE : last.pause();
                restarts.put(died.member(), new Restart(true, nowNanos + pause.toNanos(), nextBackoff(pause)));
                return true;
            }
            // A manual stop, removal, wipe or start cancels the automatic restart.
            case ClusterEvent.Stopped stopped -> restarts.remove(stopped.member());
            case ClusterEvent.Removed removed -> restarts.remove(removed.member());
            case ClusterEvent.Wiped wiped -> restarts.remove(wiped.member());
            case ClusterEvent.ProcessStarted started -> {
                if (isWaiting(started.member())) {
                    restarts.remove(started.member());
                }
            }
            default -> {}
        }
        return false;
    }

    /** Returns the members whose restart is due, and marks them as no longer waiting. */
    synchronized List<String> due(long usableBytes, long nowNanos) {
        List<String> due = new ArrayList<>();
        if (usableBytes > ENOUGH_BYTES) {
            restarts.replaceAll((member, one) -> {
                boolean isDue = one.isWaiting() && nowNanos - one.nextNanos() >= 0;
                if (isDue) {
                    due.add(member);
                }
                return isDue ? new Restart(false, one.nextNanos(), one.pause()) : one;
            });
        }
        return due;
    }

    private boolean isWaiting(String member) {
        Restart one = restarts.get(member);
        return one != null && one.isWaiting();
    }

    private static boolean isCausedByFullDisk(ClusterEvent.Died died, long usableBytes) {
        return !died.exitCode().equals(KILLED)
                && (usableBytes <= ENOUGH_BYTES
                        || died.lastLogLines().stream()
                                .anyMatch(line -> SystemError.fullDiskIn(line).isPresent()));
    }

    private static Duration nextBackoff(Duration pause) {
        Duration twice = pause.multipliedBy(2);
        return twice.compareTo(LONGEST_PAUSE) < 0 ? twice : LONGEST_PAUSE;
    }
}
