package io.e3fx.launcher.cluster;

import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.Quorum;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Waits for started members to become ready. Ignores members that have exited or are paused, and gives up if there is
 * no quorum. Confined to one thread.
 *
 * @param quorum supplies the current quorum of the whole cluster
 * @param events is notified periodically of the members that are still starting
 * @param nextChange supplies a latch that opens when a member next changes its state
 */
record StartWait(
        List<NodeProcess> members,
        Supplier<Quorum> quorum,
        Consumer<ClusterEvent> events,
        Supplier<CountDownLatch> nextChange) {

    /** An effectively infinite deadline. */
    static final Duration NO_TIMEOUT = Duration.ofDays(365);

    /**
     * How often to report members that are still starting. A normal three-member start takes less time than this, even
     * on a slow machine.
     */
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(20);

    StartWait {
        members = List.copyOf(members);
    }

    /**
     * Waits until all members are ready, or the remaining ones cannot become ready. The caller must then check each
     * member's status.
     *
     * @param gracePeriod how long to wait for the remaining members once one is ready
     * @param deadline the overall timeout
     */
    void await(Duration gracePeriod, Duration deadline) throws InterruptedException {
        long begin = System.nanoTime();
        long nextReport = begin + REPORT_INTERVAL.toNanos();
        long end = begin + deadline.toNanos();
        boolean isServed = false;
        while (true) {
            CountDownLatch change = nextChange.get();
            List<NodeProcess> starting =
                    members.stream().filter(NodeProcess::isStarting).toList();
            long now = System.nanoTime();
            if (starting.isEmpty() || now - end > 0 || cannotBecomeReady(starting)) {
                return;
            }
            if (!isServed && members.stream().anyMatch(NodeProcess::isServing)) {
                isServed = true;
                end = Math.min(end, now + gracePeriod.toNanos());
            }
            if (now - nextReport > 0) {
                nextReport = now + REPORT_INTERVAL.toNanos();
                starting.forEach(process -> events.accept(
                        new ClusterEvent.StillStarting(process.member().name())));
            }
            var _ = change.await(Math.min(end - now, nextReport - now), TimeUnit.NANOSECONDS);
        }
    }

    /**
     * Returns whether to stop waiting because there is no quorum. Even without a quorum, the wait continues until every
     * starting member listens on its port, so that a member that fails to start is still reported.
     */
    private boolean cannotBecomeReady(List<NodeProcess> starting) {
        return !quorum.get().hasMajority() && starting.stream().allMatch(NodeProcess::isListening);
    }
}
