package io.e3fx.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.Scheduler;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that a write is applied at most once, and is never reported as failed if it may have been applied. */
@Timeout(30)
class RetriesTest {

    private static final Endpoint MEMBER = Endpoint.parse("http://127.0.0.1:1");
    private static final Retries TASK = Retries.forTask(Scheduler.SYSTEM, () -> false);
    private static final EtcdException LOST = new OutcomeUnknownException(MEMBER, error("request timed out"));
    private static final EtcdException UNSENT = new UnavailableException(
            List.of(new Attempt(
                    MEMBER, Attempt.Kind.NO_QUORUM, FailureCause.NO_LEADER, "election", OptionalInt.empty())),
            new IOException());
    private static final EtcdException REJECTED = new RejectedException(error("key exists"), MEMBER);
    private static final String APPLIED = "applied";
    private static final String FOUND = "found";
    private static final String NOT_FOUND = "not found";
    private static final String CONFLICT = "conflict";

    @Test
    void doesNotRetryAppliedWrite() throws Exception {
        assertThat(write(TASK, true, LOST, UNSENT, FOUND)).isEqualTo(FOUND);
    }

    @Test
    void retriesWriteThatTurnsOutNotToHaveBeenApplied() throws Exception {
        assertThat(write(Retries.brief(Scheduler.SYSTEM), true, LOST, NOT_FOUND, UNSENT, APPLIED))
                .isEqualTo(APPLIED);
    }

    @Test
    void reportsSuccessIfRetryFailsBecauseFirstAttemptWasApplied() throws Exception {
        assertThat(write(TASK, true, LOST, NOT_FOUND, CONFLICT, FOUND)).isEqualTo(FOUND);
        assertThat(write(TASK, true, LOST, NOT_FOUND, REJECTED, FOUND)).isEqualTo(FOUND);
    }

    @Test
    void reportsConflictWithAnotherClient() throws Exception {
        assertThat(write(TASK, true, CONFLICT)).isEqualTo(CONFLICT);
        assertThat(write(TASK, true, LOST, NOT_FOUND, CONFLICT, NOT_FOUND)).isEqualTo(CONFLICT);
        assertThatThrownBy(() -> write(TASK, true, REJECTED)).isSameAs(REJECTED);
    }

    @Test
    void onlyUncancelledTasksRetryUnsentWrites() throws Exception {
        assertThat(write(TASK, true, UNSENT, APPLIED)).isEqualTo(APPLIED);
        assertThatThrownBy(() -> write(Retries.brief(Scheduler.SYSTEM), true, UNSENT))
                .isSameAs(UNSENT);
        assertThatThrownBy(() -> write(Retries.forTask(Scheduler.SYSTEM, () -> true), true, UNSENT))
                .isSameAs(UNSENT);
    }

    @Test
    void doesNotRetryUnguardedWrite() {
        assertThatThrownBy(() -> write(TASK, false, LOST, NOT_FOUND)).isSameAs(LOST);
    }

    @Test
    void outcomeStaysUnknownIfVerificationReadFails() {
        assertThatThrownBy(() -> write(TASK, true, LOST, NOT_FOUND, CONFLICT, REJECTED))
                .isSameAs(LOST);
    }

    @Test
    void treatsWriteRejectedWithNoSpaceAsPossiblyApplied() throws Exception {
        EtcdException noSpace = new RejectedException(
                EtcdError.of(Reason.NO_SPACE, 429, "etcdserver: mvcc: database space exceeded"), MEMBER);

        assertThat(write(TASK, true, noSpace, FOUND)).isEqualTo(FOUND);
        assertThatThrownBy(() -> write(TASK, true, noSpace, NOT_FOUND)).isSameAs(noSpace);
    }

    /**
     * Runs a write with scripted results. Each write attempt and each verification read takes the next element of
     * {@code script}. The test fails if the script runs out.
     */
    private static String write(Retries retries, boolean isGuarded, Object... script) throws Exception {
        Deque<Object> results = new ArrayDeque<>(List.of(script));
        Retries.Call<String> next = () -> {
            Object result = results.removeFirst();
            if (result instanceof EtcdException failure) {
                throw failure;
            }
            return (String) result;
        };
        return retries.write(
                next, APPLIED::equals, () -> Optional.of(next.call()).filter(FOUND::equals), isGuarded);
    }

    private static EtcdError error(String message) {
        return EtcdError.of(Reason.REJECTED, 500, message);
    }
}
