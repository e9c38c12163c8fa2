package io.e3fx.client;

import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * The loop in which watches, lease renewals and locks outlast an outage, in the app and in the commands. It repeats an
 * attempt with growing pauses. Confined to one thread.
 */
public final class Reconnector {
    public static final Duration MAX_PAUSE = Duration.ofSeconds(3);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
    private static final Set<FailureCause> TEMPORARY_CAUSES = Set.of(
            FailureCause.TOO_MANY_REQUESTS,
            FailureCause.CORRUPT,
            FailureCause.WATCH_CANCELLED,
            FailureCause.NOT_LEADER,
            FailureCause.NOT_CAPABLE,
            FailureCause.REQUEST_CANCELLED,
            FailureCause.CONTEXT_CANCELLED,
            FailureCause.DEADLINE_EXCEEDED,
            FailureCause.SERVER_FAULT);

    /** What happens between two attempts. */
    @FunctionalInterface
    public interface Recovery {
        /** Waits for the next attempt, normally for the given pause. Returns false to give up. */
        boolean await(EtcdException failure, Duration pause) throws InterruptedException;
    }

    private final Recovery recovery;
    private Duration pause = FIRST_PAUSE;

    public Reconnector(Recovery recovery) {
        this.recovery = recovery;
    }

    /** Returns a loop that waits for as long as the failure is {@linkplain #isRecoverable recoverable}. */
    public static Reconnector unlimited(Scheduler clock) {
        return within(ChronoUnit.FOREVER.getDuration(), clock);
    }

    /** Like {@link #unlimited}, but gives up after the timeout, which starts now. */
    public static Reconnector within(Duration timeout, Scheduler clock) {
        long startNanos = clock.nanoTime();
        return new Reconnector((failure, pause) -> {
            if (!isRecoverable(failure) || clock.since(startNanos).compareTo(timeout) >= 0) {
                return false;
            }
            clock.sleep(pause);
            return true;
        });
    }

    /**
     * Whether a later attempt may succeed without the user's help. A member that is stopping or losing leadership
     * returns various errors that have no status of their own.
     */
    public static boolean isRecoverable(EtcdException failure) {
        if (failure instanceof RejectedException rejected) {
            boolean isTemporary = TEMPORARY_CAUSES.contains(rejected.error().failureCause());
            return rejected.is(FailureCause.OUTDATED_TOKEN)
                    || (isTemporary && rejected.is(EtcdException.Reason.REJECTED));
        }
        return failure.isTransient();
    }

    /** Repeats the attempt until it succeeds. Throws its last failure if the {@link Recovery} gives up. */
    public <T> T run(Retries.Call<T> attempt) throws EtcdException, InterruptedException {
        while (true) {
            try {
                return attempt.call();
            } catch (EtcdException failure) {
                if (!recovery.await(failure, pause)) {
                    throw failure;
                }
                pause = Collections.min(List.of(pause.multipliedBy(2), MAX_PAUSE));
            }
        }
    }

    /** Reports that the current attempt has connected, so that the pause after its failure is short again. */
    public void connected() {
        pause = FIRST_PAUSE;
    }
}
