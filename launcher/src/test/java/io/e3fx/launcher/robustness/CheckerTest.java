package io.e3fx.launcher.robustness;

import static io.e3fx.launcher.robustness.History.LeaseCall.Kind.GONE;
import static io.e3fx.launcher.robustness.History.LeaseCall.Kind.RENEWED;
import static io.e3fx.launcher.robustness.History.LeaseCall.Kind.REVOKING;
import static io.e3fx.launcher.robustness.Request.LATEST;
import static io.e3fx.launcher.robustness.Request.NO_LEASE;
import static io.e3fx.launcher.robustness.Violation.Kind.BROKEN_LOG;
import static io.e3fx.launcher.robustness.Violation.Kind.FALSE_COMPACTION;
import static io.e3fx.launcher.robustness.Violation.Kind.HASH_MISMATCH;
import static io.e3fx.launcher.robustness.Violation.Kind.LEASE_EXPIRED_EARLY;
import static io.e3fx.launcher.robustness.Violation.Kind.LEASE_NOT_ATOMIC;
import static io.e3fx.launcher.robustness.Violation.Kind.LEASE_NOT_EXPIRED;
import static io.e3fx.launcher.robustness.Violation.Kind.LEASE_RESURRECTED;
import static io.e3fx.launcher.robustness.Violation.Kind.LOST_WRITE;
import static io.e3fx.launcher.robustness.Violation.Kind.STALE;
import static io.e3fx.launcher.robustness.Violation.Kind.UNEXPLAINED_REVISION;
import static io.e3fx.launcher.robustness.Violation.Kind.WRONG_EVENTS;
import static io.e3fx.launcher.robustness.Violation.Kind.WRONG_RESPONSE;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.robustness.History.Cancelled;
import io.e3fx.launcher.robustness.History.Entry;
import io.e3fx.launcher.robustness.History.Event;
import io.e3fx.launcher.robustness.History.Events;
import io.e3fx.launcher.robustness.History.Failure;
import io.e3fx.launcher.robustness.History.Hash;
import io.e3fx.launcher.robustness.History.LeaseCall;
import io.e3fx.launcher.robustness.History.Notification;
import io.e3fx.launcher.robustness.History.Operation;
import io.e3fx.launcher.robustness.History.Outcome;
import io.e3fx.launcher.robustness.History.Progress;
import io.e3fx.launcher.robustness.History.Response;
import io.e3fx.launcher.robustness.History.Watch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each test modifies a valid history of client calls and asserts which violations the checker reports. Times are in
 * seconds, and each call takes one second.
 */
class CheckerTest {
    private static final long LEASE = 7;
    private static final long TTL = 10;
    private static final Entry A2 = new Entry("a", "1", 2, 2, 1, NO_LEASE);
    private static final Entry A3 = new Entry("a", "2", 2, 3, 2, NO_LEASE);
    private static final Entry B3 = new Entry("b", "3", 3, 3, 1, NO_LEASE);
    private static final Entry X4 = new Entry("x", "4", 4, 4, 1, LEASE);
    private static final Entry Y5 = new Entry("y", "5", 5, 5, 1, LEASE);
    private static final Entry C7 = new Entry("c", "6", 7, 7, 1, NO_LEASE);
    private static final Request READ = new Request.Range("", LATEST, false);

    private final List<Event> log = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>();
    private final List<Watch> watches = new ArrayList<>();
    private final List<Long> compactions = new ArrayList<>();
    private final List<LeaseCall> leaseCalls = new ArrayList<>();
    private final List<Long> remainingLeases = new ArrayList<>();
    private final List<Hash> hashes = new ArrayList<>();

    /** Records a put, a transaction, and a lease with two keys. The lease's expiry is observed at 41 s. */
    @BeforeEach
    void recordValidHistory() {
        log.addAll(List.of(event(A2), event(A3), event(B3), event(X4), event(Y5), deleted(6, "x"), deleted(6, "y")));
        call(0, put(A2), response(2));
        call(10, new Request.Txn("a", 2, List.of(put(A3), put(B3)), List.of()), response(3, A2));
        lease(20, RENEWED);
        call(22, put(X4), response(4));
        call(24, put(Y5), response(5));
        call(40, READ, response(6, A3, B3));
    }

    @Test
    void acceptsTheValidHistory() {
        assertViolations();
    }

    @Test
    void detectsGapInEventLog() {
        log.remove(event(X4));
        assertViolations(BROKEN_LOG);
    }

    @Test
    void detectsLostFinalWrite() {
        call(50, put(C7), response(7));
        assertViolations(LOST_WRITE);
    }

    @Test
    void detectsReusedRevision() {
        call(0, new Request.Put("a", "lost", NO_LEASE), response(2));
        assertViolations(LOST_WRITE);
    }

    @Test
    void detectsTwoDeletesAcknowledgedAtSameRevision() {
        log.add(deleted(7, "a"));
        call(50, new Request.Delete("a"), response(7, A3));
        assertViolations();
        call(50, new Request.Delete("a"), response(7, A3));
        assertViolations(LOST_WRITE);
    }

    @Test
    void detectsPartiallyAppliedTransaction() {
        log.add(event(C7));
        call(50, new Request.Txn("c", 0, List.of(put(C7), new Request.Delete("a")), List.of()), Failure.UNKNOWN);
        assertViolations(UNEXPLAINED_REVISION);
    }

    @Test
    void detectsWrongTransactionBranch() {
        call(50, new Request.Txn("a", 2, List.of(), List.of()), new Response(6, false, List.of()));
        assertViolations();
        call(50, new Request.Txn("a", 2, List.of(), List.of()), response(6));
        assertViolations(WRONG_RESPONSE);
    }

    @Test
    void detectsKeyMissingFromRead() {
        call(50, READ, response(6, A3));
        assertViolations(WRONG_RESPONSE);
    }

    @Test
    void checksHistoricalReadAgainstRequestedRevision() {
        call(50, new Request.Range("a", 2, false), response(6, A2));
        assertViolations();
        call(50, new Request.Range("a", 2, false), response(6, A3));
        assertViolations(WRONG_RESPONSE);
    }

    @Test
    void allowsStaleReadOnlyIfSerializableOrConcurrentWithWrite() {
        call(10, READ, response(2, A2));
        call(12, new Request.Range("", LATEST, true), response(2, A2));
        assertViolations();
        call(12, READ, response(2, A2));
        assertViolations(STALE);
    }

    @Test
    void detectsReadOlderThanWatchEvent() {
        watch(6, new Events(nanos(35), List.of(deleted(6, "x"), deleted(6, "y"))));
        call(36, new Request.Range("a", LATEST, false), response(5, A3));
        assertViolations(STALE, LEASE_RESURRECTED);
    }

    @Test
    void detectsReadOfFutureWrite() {
        call(5, READ, response(3, A3, B3));
        assertViolations(STALE);
    }

    @Test
    void writeWithUnknownOutcomeAppliesAtMostOnce() {
        call(1, put(C7), Failure.UNKNOWN);
        assertViolations();
        log.add(event(C7));
        assertViolations();
        log.add(event(new Entry("c", C7.value(), 7, 8, 2, NO_LEASE)));
        assertViolations(UNEXPLAINED_REVISION);
    }

    @Test
    void writeWithUnknownOutcomeCannotAffectEarlierReads() {
        log.add(event(C7));
        call(50, READ, response(7, A3, B3, C7));
        call(60, put(C7), Failure.UNKNOWN);
        assertViolations(UNEXPLAINED_REVISION);
    }

    @Test
    void detectsWriteAppliedDespiteRejection() {
        log.add(event(C7));
        call(50, put(C7), Failure.LEASE_NOT_FOUND);
        assertViolations(UNEXPLAINED_REVISION);
    }

    @Test
    void detectsVanishedKey() {
        log.add(deleted(7, "a"));
        assertViolations(UNEXPLAINED_REVISION);
    }

    @Test
    void acceptsWatchesThatResumeAndFilter() {
        watch(1, events(A2), new Progress(2), events(A3, B3, X4));
        watch(5, new Progress(4), events(Y5));
        watches.add(new Watch("m", "b", 1, List.of(events(B3), new Progress(6))));
        assertViolations();
    }

    static Stream<List<Notification>> wrongStreams() {
        return Stream.of(
                List.of(events(A3, B3)),
                List.of(events(A2), events(X4)),
                List.of(events(A2), events(A2)),
                List.of(events(A2, B3, A3)),
                List.of(events(A2, A3), events(B3)),
                List.of(events(new Entry("a", "changed", 2, 2, 1, NO_LEASE))),
                List.of(events(A2), new Progress(1)),
                List.of(events(A2), new Progress(3)));
    }

    @ParameterizedTest
    @MethodSource("wrongStreams")
    void detectsSkippedRepeatedReorderedSplitOrChangedEvents(List<Notification> stream) {
        watches.add(new Watch("m", "", 1, stream));
        assertViolations(WRONG_EVENTS);
    }

    @Test
    void detectsWatchFalselyCancelledAsCompacted() {
        watch(3, new Cancelled(4));
        assertViolations(FALSE_COMPACTION);
        compactions.add(4L);
        assertViolations();
        watch(4, new Cancelled(4));
        assertViolations(FALSE_COMPACTION);
    }

    @Test
    void detectsReadFalselyRejectedAsCompacted() {
        compactions.add(4L);
        call(50, new Request.Range("", 3, false), Failure.COMPACTED);
        assertViolations();
        call(50, new Request.Range("", 4, false), Failure.COMPACTED);
        assertViolations(FALSE_COMPACTION);
    }

    @Test
    void detectsEarlyExpiryUnlessLeaseWasRevoked() {
        lease(31, RENEWED);
        assertViolations();
        lease(32, RENEWED);
        assertViolations(LEASE_EXPIRED_EARLY);
        lease(45, REVOKING);
        assertViolations(LEASE_EXPIRED_EARLY);
        lease(35, REVOKING);
        assertViolations();
    }

    @Test
    void detectsLeaseReportedExpiredTooEarly() {
        lease(26, GONE);
        assertViolations(LEASE_EXPIRED_EARLY);
    }

    @Test
    void detectsLeaseThatNeverExpires() {
        remainingLeases.add(8L);
        assertViolations(LEASE_NOT_EXPIRED);
    }

    @Test
    void detectsLeasedKeysThatNeverExpire() {
        log.removeIf(event -> event.revision() == 6);
        operations.removeLast();
        assertViolations(LEASE_NOT_EXPIRED);
    }

    @Test
    void detectsNonAtomicLeaseExpiry() {
        log.set(log.size() - 1, deleted(7, "y"));
        operations.removeLast();
        assertViolations(LEASE_NOT_ATOMIC);
    }

    @Test
    void detectsRenewalOfExpiredLease() {
        lease(50, RENEWED);
        assertViolations(LEASE_RESURRECTED);
    }

    @Test
    void detectsKeyAttachedToExpiredLease() {
        Entry late = new Entry("z", "late", 7, 7, 1, LEASE);
        log.addAll(List.of(event(late), deleted(8, "z")));
        call(50, put(late), response(7));
        assertViolations(LEASE_RESURRECTED);
    }

    @Test
    void detectsKeysThatOutliveTheirLease() {
        lease(32, GONE);
        call(35, READ, response(5, A3, B3, X4, Y5));
        assertViolations(LEASE_RESURRECTED);
    }

    @Test
    void comparesHashesOnlyAtSameRevisionAndCompactRevision() {
        hashes.addAll(List.of(new Hash("m1", 6, 0, 1), new Hash("m2", 6, 0, 1), new Hash("m2", 6, 4, 2)));
        assertViolations();
        hashes.add(new Hash("m3", 6, 0, 3));
        assertViolations(HASH_MISMATCH);
    }

    private void assertViolations(Violation.Kind... kinds) {
        History history = new History(log, operations, watches, compactions, leaseCalls, remainingLeases, hashes);
        assertThat(Checker.check(history).stream().map(Violation::kind).distinct())
                .containsExactlyInAnyOrder(kinds);
    }

    private void call(long second, Request request, Outcome outcome) {
        operations.add(new Operation("m", nanos(second), nanos(second + 1), request, outcome));
    }

    private void lease(long second, LeaseCall.Kind kind) {
        leaseCalls.add(new LeaseCall(LEASE, nanos(second), nanos(second + 1), kind, TTL));
    }

    private void watch(long startRevision, Notification... notifications) {
        watches.add(new Watch("m", "", startRevision, List.of(notifications)));
    }

    private static Request put(Entry entry) {
        return new Request.Put(entry.key(), entry.value(), entry.lease());
    }

    private static Response response(long revision, Entry... entries) {
        return new Response(revision, true, List.of(entries));
    }

    private static Events events(Entry... entries) {
        return new Events(nanos(100), Stream.of(entries).map(CheckerTest::event).toList());
    }

    private static Event event(Entry entry) {
        return new Event(entry.modRevision(), entry.key(), Optional.of(entry));
    }

    private static Event deleted(long revision, String key) {
        return new Event(revision, key, Optional.empty());
    }

    private static long nanos(long seconds) {
        return TimeUnit.SECONDS.toNanos(seconds);
    }
}
