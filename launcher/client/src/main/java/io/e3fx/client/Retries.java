package io.e3fx.client;

import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Retries requests while the cluster is unavailable. Immutable.
 *
 * <p>If the outcome of a write is unknown, a read checks whether the write was applied. If it was not, the first
 * attempt may still arrive later, so no failure is reported. Instead, a guarded write is resent, and its guards ensure
 * that at most one attempt succeeds. If the resent write is rejected, another read checks whether the first attempt has
 * been applied after all.
 *
 * <p>One gap remains: etcd cannot compare with a deleted key, so a create that is delayed until its key was created and
 * deleted again is applied.
 */
public final class Retries {

    @FunctionalInterface
    public interface Call<T> {
        T call() throws EtcdException, InterruptedException;
    }

    private static final Duration BRIEF_TIMEOUT = Duration.ofSeconds(3);

    /** How long a background task retries a request. This outlasts an election and a member restart. */
    private static final Duration TASK_TIMEOUT = Duration.ofSeconds(60);

    private static final long FIRST_PAUSE_MILLIS = 5;
    private static final long MAX_PAUSE_MILLIS = 500;

    private final Scheduler scheduler;
    private final Duration timeout;
    private final boolean awaitsCluster;
    private final BooleanSupplier isCancelled;

    private Retries(Scheduler scheduler, Duration timeout, boolean awaitsCluster, BooleanSupplier isCancelled) {
        this.scheduler = scheduler;
        this.timeout = timeout;
        this.awaitsCluster = awaitsCluster;
        this.isCancelled = isCancelled;
    }

    /**
     * Returns the policy for interactive requests. A request that could not be sent fails at once; one that was sent is
     * retried for a few seconds.
     */
    public static Retries brief(Scheduler scheduler) {
        return new Retries(scheduler, BRIEF_TIMEOUT, false, () -> false);
    }

    /**
     * Returns the policy for background tasks, which retries each request for a minute or until the task is cancelled.
     */
    public static Retries forTask(Scheduler scheduler, BooleanSupplier isCancelled) {
        return new Retries(scheduler, TASK_TIMEOUT, true, isCancelled);
    }

    /**
     * Returns a copy of this policy that waits for an unavailable cluster instead of failing at once. Use it for the
     * reads that follow a write.
     */
    public Retries awaitingCluster() {
        return new Retries(scheduler, timeout, true, isCancelled);
    }

    /** Sends a read. It is retried only if this policy waits for an unavailable cluster. */
    public <T> T read(Call<T> read) throws EtcdException, InterruptedException {
        return awaitsCluster ? repeat(read, new Backoff()) : read.call();
    }

    /**
     * Sends a request and retries it while the cluster is unavailable. Use this for idempotent requests, including the
     * reads that follow a write.
     */
    public <T> T repeat(Call<T> request) throws EtcdException, InterruptedException {
        return repeat(request, new Backoff());
    }

    /**
     * Sends a write, and resolves an unknown outcome as the class comment describes.
     *
     * @param isApplied distinguishes a successful response from a conflict
     * @param lookup reads the result of an earlier attempt; absent if none has been applied so far
     * @param isGuarded whether a second attempt is rejected once the first was applied; an unguarded write is never
     *     resent
     * @throws OutcomeUnknownException if the outcome could not be resolved in time
     */
    public <T> T write(Call<T> write, Predicate<T> isApplied, Call<Optional<T>> lookup, boolean isGuarded)
            throws EtcdException, InterruptedException {

        Backoff backoff = new Backoff();
        @Nullable OutcomeUnknownException unknown = null;
        while (true) {
            T response;
            try {
                response = write.call();
            } catch (UnavailableException unsent) {
                if ((unknown != null || awaitsCluster) && isTransient(unsent) && backoff.pause()) {
                    continue;
                }
                throw unknown != null ? unknown : unsent;
            } catch (OutcomeUnknownException lost) {
                unknown = lost;
                Optional<T> applied = lookUp(lookup, lost, backoff);
                if (applied.isEmpty() && isGuarded && backoff.pause()) {
                    continue;
                }
                return applied.orElseThrow(() -> lost);
            } catch (RejectedException rejected) {
                if (rejected.is(Reason.NO_SPACE)) {
                    unknown = new OutcomeUnknownException(rejected.endpoint().orElseThrow(), rejected.error());
                }
                if (unknown == null) {
                    throw rejected;
                }
                return lookUp(lookup, unknown, backoff).orElseThrow(() -> rejected);
            }
            return unknown == null || isApplied.test(response)
                    ? response
                    : lookUp(lookup, unknown, backoff).orElse(response);
        }
    }

    private <T> Optional<T> lookUp(Call<Optional<T>> lookup, OutcomeUnknownException unknown, Backoff backoff)
            throws OutcomeUnknownException, InterruptedException {
        try {
            return repeat(lookup, backoff);
        } catch (EtcdException failure) {
            unknown.addSuppressed(failure);
            throw unknown;
        }
    }

    private <T> T repeat(Call<T> request, Backoff backoff) throws EtcdException, InterruptedException {
        while (true) {
            try {
                return request.call();
            } catch (UnavailableException | OutcomeUnknownException failure) {
                if (!isTransient(failure) || !backoff.pause()) {
                    throw failure;
                }
            }
        }
    }

    private static boolean isTransient(EtcdException failure) {
        return !(failure instanceof UnavailableException unavailable)
                || !unavailable.attempts().stream().allMatch(attempt -> attempt.kind() == Attempt.Kind.OTHER_CLUSTER);
    }

    /**
     * The pauses between the attempts of one request. The timeout starts at the first pause. Confined to one thread.
     */
    private final class Backoff {
        private long pauseMillis;
        private long startNanos;

        /** Waits before the next attempt. Returns false if the timeout has elapsed or the work was cancelled. */
        boolean pause() throws InterruptedException {
            if (pauseMillis == 0) {
                startNanos = scheduler.nanoTime();
            }
            if (isCancelled.getAsBoolean() || scheduler.nanoTime() - startNanos > timeout.toNanos()) {
                return false;
            }
            pauseMillis = Math.clamp(2 * pauseMillis, FIRST_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
            scheduler.sleep(Duration.ofMillis(pauseMillis));
            return true;
        }
    }
}
