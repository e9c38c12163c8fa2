package io.e3fx.launcher.cluster;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Waits for members that were started, but not for those that ended or are paused, and for none while no majority runs.
 * Confined to one thread.
 *
 * @param members that were started
 * @param quorum of the whole cluster, at the moment
 * @param events hears from time to time which members are missing
 */
record StartWait(List<NodeProcess> members, Supplier<Quorum> quorum, Consumer<ClusterEvent> events) {

    /** For callers who wait until the members serve, however slow the machine is. */
    static final Duration FOREVER = Duration.ofDays(365);

    private static final Duration PAUSE = Duration.ofMillis(100);

    /** How often the missing members are reported; three members of a slow machine start in less. */
    private static final Duration NEWS_INTERVAL = Duration.ofSeconds(20);

    StartWait {
        members = List.copyOf(members);
    }

    /**
     * Returns when all members serve that can; each member's status shows the result.
     *
     * @param patience how long members that serve wait for the others
     * @param deadline how long it may take in any case
     */
    void await(Duration patience, Duration deadline) throws InterruptedException {
        long begin = System.nanoTime();
        long news = begin + NEWS_INTERVAL.toNanos();
        long end = begin + deadline.toNanos();
        boolean isServed = false;
        while (true) {
            List<NodeProcess> starting =
                    members.stream().filter(NodeProcess::isStarting).toList();
            long now = System.nanoTime();
            if (starting.isEmpty() || now - end > 0 || isInVain(starting)) {
                return;
            }
            if (!isServed && members.stream().anyMatch(NodeProcess::isServing)) {
                isServed = true;
                end = Math.min(end, now + patience.toNanos());
            }
            if (now - news > 0) {
                news = now + NEWS_INTERVAL.toNanos();
                starting.forEach(process -> events.accept(
                        new ClusterEvent.StillStarting(process.member().name())));
            }
            Thread.sleep(PAUSE);
        }
    }

    /**
     * Whether the wait is in vain: no majority runs, and all members have answered. One that has not may still end, and that
     * must be reported, too.
     */
    private boolean isInVain(List<NodeProcess> starting) {
        return !quorum.get().isThere() && starting.stream().allMatch(NodeProcess::isListening);
    }
}
