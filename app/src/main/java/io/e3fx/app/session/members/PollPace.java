package io.e3fx.app.session.members;

import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Decides when the members are polled next. Health checks, metrics and the timeline follow these polls. Only the
 * polling thread waits; the other methods are thread-safe.
 */
public final class PollPace {

    /** The period of a hidden tab's requests. It leaves a poll time to fail within 30 s of an outage. */
    public static final Duration HIDDEN = Duration.ofSeconds(20);

    private static final Duration BUSY = Duration.ofMillis(500);
    private static final Duration QUIET = Duration.ofSeconds(1);
    private static final int ROUNDS_UNTIL_QUIET = 20;

    /** Without a login, a poll takes up to three requests per member. */
    private static final Duration ANONYMOUS = Duration.ofSeconds(2);

    /** When a hidden tab polls again after a change. This is long enough to tell an election from a lost quorum. */
    private static final Duration FOLLOW_UP = Duration.ofSeconds(4);

    /** Keeps a hidden tab slow if every poll differs, as behind a load balancer. */
    private static final int MAX_FOLLOW_UPS = 3;

    private final Scheduler clock;
    private final Semaphore wakeUps = new Semaphore(0);
    private volatile boolean isHidden;
    private ObservedCluster previous = ObservedCluster.NOTHING;
    private int quietRounds;
    private int changedRounds;

    public PollPace(Scheduler clock) {
        this.clock = clock;
    }

    public boolean isHidden() {
        return isHidden;
    }

    /** Sets whether the tab is hidden or its window is minimized. A tab that is shown again polls at once. */
    public synchronized void setHidden(boolean isNowHidden) {
        boolean isRestored = isHidden && !isNowHidden;
        isHidden = isNowHidden;
        if (isRestored) {
            wakeUps.release();
        }
    }

    /** Makes a hidden tab poll now, because something else has noticed a change. */
    public void wake() {
        if (isHidden) {
            wakeUps.release();
        }
    }

    /** Waits for the next poll, after one that took {@code elapsed} and found {@code view}. */
    void awaitNext(ObservedCluster view, Duration elapsed) throws InterruptedException {
        boolean hasChanged = !states(view).equals(states(previous));
        changedRounds = hasChanged ? changedRounds + 1 : 0;
        quietRounds = hasChanged || !view.etcdIndex().equals(previous.etcdIndex()) ? 0 : quietRounds + 1;
        previous = view;
        var _ = clock.await(
                pause(elapsed),
                nanos -> wakeUps.tryAcquire(nanos, TimeUnit.NANOSECONDS) ? Optional.of(true) : Optional.empty());
        wakeUps.drainPermits();
    }

    private Duration pause(Duration elapsed) {
        if (!isHidden && previous.isAnonymous()) {
            return ANONYMOUS;
        }
        if (!isHidden) {
            return quietRounds < ROUNDS_UNTIL_QUIET ? BUSY : QUIET;
        }
        Duration rest = HIDDEN.minus(elapsed);
        boolean followsUp = changedRounds > 0 && changedRounds <= MAX_FOLLOW_UPS;
        return followsUp || rest.compareTo(FOLLOW_UP) < 0 ? FOLLOW_UP : rest;
    }

    private static List<?> states(ObservedCluster view) {
        return view.members().stream()
                .map(member -> List.of(member.observedState(), member.raftTerm()))
                .toList();
    }
}
