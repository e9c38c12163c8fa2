package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Batch;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.CommitUnknownException;
import io.e3fx.node.machine.Consensus.Committed;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.machine.Origin;
import io.e3fx.node.machine.State;
import io.e3fx.node.raft.FakeLeader.Sent;
import io.e3fx.node.raft.members.MembershipLimits;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.Content;
import io.e3fx.node.v2.Expiry;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.KeyOutcome;
import io.e3fx.node.v2.KeyPaths;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class GroupCommitTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Duration SHORT = Duration.ofMillis(50);
    private static final int COMMANDS = 3;
    private static final int BYTES = 100;
    private static final int WAITING = 5;
    private static final int WAITING_BYTES = 250;

    private static final Membership ONE = Membership.initial(Map.of("a", List.of(new MemberUrl("http://h:1"))), "t");
    private static final Origin SELF = new Origin(ONE.members().getFirst().id(), 7);

    private final FakeLeader leader = new FakeLeader(State.initial(ONE));
    private final AtomicLong nanos = new AtomicLong();
    private final List<GroupCommit> opened = new ArrayList<>();

    @AfterEach
    void close() {
        opened.forEach(GroupCommit::close);
    }

    @Test
    void proposerReceivesOutcomeAndState() throws Exception {
        GroupCommit commits = withLongTimeouts();
        CompletableFuture<Committed<KeyOutcome>> a = commits.propose(set("a"));
        Sent sent = leader.next();
        assertThat(sent.batch()).isEqualTo(new Batch(SELF, 1, List.of(set("a"))));
        assertThat(a).isNotDone();
        Applied applied = leader.commit(commits, sent);
        assertThat(get(a).applied()).isSameAs(applied);
        assertThat(get(a).outcome()).isInstanceOf(KeyOutcome.Done.class);
    }

    @Test
    void batchesQueuedCommandsInOrder() throws Exception {
        GroupCommit commits = withLongTimeouts();
        var a = commits.propose(set("a"));
        Sent first = leader.next();
        var b = commits.propose(set("b"));
        var c = commits.propose(set("c"));
        assertThat(leader.sent).isEmpty();
        leader.commit(commits, first);
        Sent second = leader.next();
        assertThat(second.batch()).isEqualTo(new Batch(SELF, 2, List.of(set("b"), set("c"))));
        leader.commit(commits, second);
        assertThat(List.of(key(a), key(b), key(c))).containsExactly("/a", "/b", "/c");
    }

    @Test
    void waitsForLocalApplyAfterLeaderResponds() throws Exception {
        GroupCommit commits = withLongTimeouts();
        var a = commits.propose(set("a"));
        Sent sent = leader.next();
        sent.response().complete(null);
        assertThat(a).isNotDone();
        leader.commit(commits, sent);
        assertThat(key(a)).isEqualTo("/a");
    }

    @Test
    void limitsCommandsPerBatch() throws Exception {
        GroupCommit commits = withLongTimeouts();
        var _ = commits.propose(set("first"));
        Sent first = leader.next();
        for (int i = 0; i < COMMANDS + 1; i++) {
            var _ = commits.propose(set("k" + i));
        }
        leader.commit(commits, first);
        Sent full = leader.next();
        assertThat(full.batch().commands()).hasSize(COMMANDS);
        leader.commit(commits, full);
        assertThat(leader.next().batch().commands()).containsExactly(set("k3"));
    }

    @Test
    void limitsBytesPerBatch() throws Exception {
        assertThat(sizesOfBatches(BYTES / 2, BYTES / 2)).containsExactly(2);
        assertThat(sizesOfBatches(BYTES / 2, BYTES / 2 - 1)).containsExactly(2);
        assertThat(sizesOfBatches(BYTES / 2, BYTES / 2 + 1)).containsExactly(1, 1);
    }

    @Test
    void sendsOversizedCommandInOwnBatch() throws Exception {
        assertThat(sizesOfBatches(BYTES + 1, 10, 10)).containsExactly(1, 2);
        assertThat(sizesOfBatches(10, BYTES + 1)).containsExactly(1, 1);
    }

    @Test
    void rejectsProposalsWhileQueueIsAtCommandLimit() throws Exception {
        GroupCommit commits = withLongTimeouts();
        var _ = commits.propose(set("first"));
        Sent first = leader.next();
        for (int i = 0; i < WAITING; i++) {
            assertThat(commits.propose(set("k" + i))).isNotDone();
        }
        assertThat(commits.pending()).isEqualTo(1 + WAITING);
        assertThat(commits.failed()).isZero();
        assertRejected(commits.propose(set("over")), "etcdserver: too many requests");
        assertThat(commits.pending()).isEqualTo(1 + WAITING);
        assertThat(commits.failed()).isOne();
        leader.commit(commits, first);
        var _ = leader.next();
        assertThat(commits.propose(set("again"))).isNotDone();
    }

    @Test
    void rejectsProposalsWhileQueueIsAtByteLimit() throws Exception {
        GroupCommit commits = withLongTimeouts();
        var _ = commits.propose(sized(10));
        Sent first = leader.next();
        assertThat(commits.propose(sized(WAITING_BYTES - 20))).isNotDone();
        assertRejected(commits.propose(sized(21)), "etcdserver: too many requests");
        assertThat(commits.propose(sized(20))).isNotDone();
        assertRejected(commits.propose(sized(2)), "etcdserver: too many requests");
        leader.commit(commits, first);
        var _ = leader.next();
        assertThat(commits.propose(sized(WAITING_BYTES - 20))).isNotDone();
    }

    @Test
    void retriesFailedAttemptWithSameSequence() throws Exception {
        GroupCommit commits = withLongTimeouts();
        var a = commits.propose(set("a"));
        Sent first = leader.next();
        first.response().completeExceptionally(new IOException("connection reset"));
        Sent second = leader.next();
        second.response().completeExceptionally(new NotCommittedException("no leader"));
        Sent third = leader.next();
        assertThat(List.of(second.batch(), third.batch())).containsOnly(first.batch());
        leader.commit(commits, third);
        assertThat(key(a)).isEqualTo("/a");
    }

    @Test
    void retriesTimedOutAttemptWithSameSequence() throws Exception {
        GroupCommit commits = open(LONG, SHORT);
        var a = commits.propose(set("a"));
        Sent first = leader.next();
        Sent second = leader.next();
        assertThat(second.batch()).isEqualTo(first.batch());
        leader.commit(commits, first);
        assertThat(key(a)).isEqualTo("/a");
    }

    @Test
    void retriesAttemptThatThrows() throws Exception {
        leader.throwOnce = true;
        GroupCommit commits = withLongTimeouts();
        var a = commits.propose(set("a"));
        leader.commit(commits, leader.next());
        assertThat(key(a)).isEqualTo("/a");
    }

    @Test
    void appliesDuplicateBatchOnce() throws Exception {
        GroupCommit commits = withLongTimeouts();
        var a = commits.propose(set("a"));
        Sent first = leader.next();
        first.response().completeExceptionally(new IOException("connection reset"));
        Sent second = leader.next();
        Applied once = leader.commit(commits, first);
        Applied twice = leader.commit(commits, second);
        assertThat(twice.state()).isEqualTo(once.state());
        assertThat(get(a).applied()).isSameAs(once);
    }

    @Test
    void reportsNotCommittedIfBatchWasNeverAccepted() throws Exception {
        leader.failure = new NotCommittedException("there is no leader");
        GroupCommit commits = open(SHORT, LONG);
        var a = commits.propose(set("a"));
        var _ = leader.next();
        advance(SHORT);
        assertFailed(a, NotCommittedException.class);
    }

    @Test
    void reportsUnknownOutcomeIfBatchMayHaveBeenAccepted() throws Exception {
        leader.failure = new IOException("connection reset");
        GroupCommit commits = open(SHORT, LONG);
        var a = commits.propose(set("a"));
        var _ = leader.next();
        advance(SHORT);
        assertFailed(a, CommitUnknownException.class);
    }

    @Test
    void outcomeIsUnknownIfAnyAttemptMayHaveReachedLeader() throws Exception {
        GroupCommit commits = withLongTimeouts();
        var a = commits.propose(set("a"));
        Sent first = leader.next();
        leader.failure = new NotCommittedException("there is no leader");
        first.response().completeExceptionally(new IOException("connection reset"));
        var _ = leader.next();
        advance(LONG);
        assertFailed(a, CommitUnknownException.class);
    }

    @Test
    void timesOutWithoutResponse() throws Exception {
        GroupCommit commits = open(SHORT, LONG);
        var a = commits.propose(set("a"));
        var _ = leader.next();
        advance(SHORT);
        assertFailed(a, CommitUnknownException.class);
    }

    @Test
    void lateResponseDoesNotExtendDeadline() throws Exception {
        Duration deadline = Duration.ofHours(1);
        GroupCommit commits = open(deadline, deadline);
        var a = commits.propose(set("a"));
        Sent first = leader.next();
        advance(deadline.minus(SHORT));
        first.response().complete(null);
        var _ = leader.next();
        assertThat(a).isNotDone();
        advance(SHORT);
        assertFailed(a, CommitUnknownException.class);
    }

    @Test
    void eachQueuedCommandTimesOutAtItsOwnDeadline() throws Exception {
        GroupCommit commits = withLongTimeouts();
        var lost = commits.propose(set("lost"));
        Sent first = leader.next();
        leader.failure = new NotCommittedException("there is no leader");
        advance(SHORT);
        var soon = commits.propose(set("soon"));
        advance(SHORT);
        var late = commits.propose(set("late"));
        loseAfter(LONG.minus(SHORT).minus(SHORT), first);
        assertFailed(lost, CommitUnknownException.class);
        assertThat(leader.next().batch().commands()).containsExactly(set("soon"), set("late"));
        advance(SHORT);
        assertFailed(soon, NotCommittedException.class);
        assertThat(late).isNotDone();
        leader.failure = null;
        Sent last = leader.nextPending();
        assertThat(last.batch()).isEqualTo(new Batch(SELF, 2, List.of(set("late"))));
        leader.commit(commits, last);
        assertThat(key(late)).isEqualTo("/late");
    }

    @Test
    void toleratesLateCommitOfAbandonedBatch() throws Exception {
        GroupCommit commits = withLongTimeouts();
        var a = commits.propose(set("a"));
        Sent lost = leader.next();
        loseAfter(LONG, lost);
        assertFailed(a, CommitUnknownException.class);
        var b = commits.propose(set("b"));
        Sent next = leader.next();
        assertThat(next.batch().sequence()).isGreaterThan(lost.batch().sequence());
        leader.commit(commits, lost);
        assertThat(b).isNotDone();
        leader.commit(commits, next);
        assertThat(key(b)).isEqualTo("/b");
    }

    @Test
    void skipsAbandonedBatchIfNewerBatchWasCommittedFirst() throws Exception {
        GroupCommit commits = withLongTimeouts();
        var a = commits.propose(set("a"));
        Sent lost = leader.next();
        loseAfter(LONG, lost);
        assertFailed(a, CommitUnknownException.class);
        var b = commits.propose(set("b"));
        Applied after = leader.commit(commits, leader.next());
        assertThat(key(b)).isEqualTo("/b");
        assertThat(leader.commit(commits, lost).state()).isEqualTo(after.state());
    }

    @Test
    void ignoresBatchesOfOtherMembersAndIncarnations() throws Exception {
        GroupCommit commits = withLongTimeouts();
        var a = commits.propose(set("a"));
        Sent sent = leader.next();
        for (Origin other : List.of(
                new Origin(SELF.member(), SELF.incarnation() - 1),
                new Origin(ONE.members().getFirst().id(), 8),
                new Origin(new MemberId(42), SELF.incarnation()))) {
            commits.applied(new Batch(other, 1, List.of(set("x"))), List.of(new Command.NoResult()), leader.applied);
        }
        assertThat(a).isNotDone();
        leader.commit(commits, sent);
        assertThat(key(a)).isEqualTo("/a");
    }

    @Test
    void reportsUnknownOutcomeAndContinuesIfInstalledSnapshotIncludesBatch() throws Exception {
        GroupCommit commits = withLongTimeouts();
        var a = commits.propose(set("a"));
        Sent first = leader.next();
        commits.replaced(leader.take(first.batch()));
        assertFailed(a, CommitUnknownException.class);
        var b = commits.propose(set("b"));
        leader.commit(commits, leader.next());
        assertThat(key(b)).isEqualTo("/b");
    }

    @Test
    void keepsWaitingIfInstalledSnapshotLacksInFlightBatch() throws Exception {
        GroupCommit commits = withLongTimeouts();
        var a = commits.propose(set("a"));
        Sent first = leader.next();
        commits.replaced(leader.applied);
        assertThat(a).isNotDone();
        leader.commit(commits, first);
        assertThat(key(a)).isEqualTo("/a");
    }

    @Test
    void ignoresSnapshotBeforeFirstProposal() throws Exception {
        GroupCommit commits = withLongTimeouts();
        commits.replaced(leader.applied);
        var a = commits.propose(set("a"));
        leader.commit(commits, leader.next());
        assertThat(key(a)).isEqualTo("/a");
    }

    @Test
    void closeFailsInFlightAndQueuedCommands() throws Exception {
        GroupCommit commits = withLongTimeouts();
        var inFlight = commits.propose(set("a"));
        var _ = leader.next();
        var waits = commits.propose(set("b"));
        commits.close();
        assertFailed(inFlight, CommitUnknownException.class);
        assertFailed(waits, NotCommittedException.class);
        assertRejected(commits.propose(set("c")), "etcdserver: server stopped");
        assertThat(commits.pending()).isZero();
        assertThat(commits.failed()).isEqualTo(3);
    }

    @Test
    void closeBeforeStartFailsQueuedCommands() {
        GroupCommit commits = new GroupCommit(SELF, leader, limits(LONG), LONG, nanos::get);
        var waits = commits.propose(set("a"));
        commits.close();
        assertFailed(waits, NotCommittedException.class);
    }

    @Test
    void closeIsIdempotent() {
        GroupCommit commits = withLongTimeouts();
        commits.close();
        commits.close();
        assertRejected(commits.propose(set("a")), "etcdserver: server stopped");
    }

    /** Queues commands of the given sizes in bytes, and returns the number of commands in each resulting batch. */
    private List<Integer> sizesOfBatches(int... sizes) throws InterruptedException {
        GroupCommit commits = withLongTimeouts();
        var _ = commits.propose(set("first"));
        Sent last = leader.next();
        for (int size : sizes) {
            var _ = commits.propose(sized(size));
        }
        List<Integer> batches = new ArrayList<>();
        for (int seen = 0; seen < sizes.length; seen += batches.getLast()) {
            leader.commit(commits, last);
            last = leader.next();
            batches.add(last.batch().commands().size());
        }
        leader.commit(commits, last);
        return batches;
    }

    private void advance(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    private void loseAfter(Duration time, Sent sent) {
        advance(time);
        sent.response().completeExceptionally(new IOException("connection reset"));
    }

    private GroupCommit withLongTimeouts() {
        return open(LONG, LONG);
    }

    private GroupCommit open(Duration requestTimeout, Duration attempt) {
        leader.applied = new Applied(State.initial(ONE), 0, 0);
        GroupCommit commits = new GroupCommit(SELF, leader, limits(attempt), requestTimeout, nanos::get);
        opened.add(commits);
        commits.start();
        return commits;
    }

    private static RaftLimits limits(Duration attempt) {
        return new RaftLimits(
                COMMANDS,
                BYTES,
                0,
                0,
                0,
                WAITING,
                WAITING_BYTES,
                attempt,
                Duration.ofMillis(5),
                MembershipLimits.DEFAULT);
    }

    private static Command<KeyOutcome> set(String name) {
        return new Command.V2Write(
                new KeyCommand.Set(KeyPaths.of("/" + name), new Content.Value(Bytes.of("")), Expiry.NEVER), NOW);
    }

    /** Returns a command whose key and value total {@code bytes}. */
    private static Command<KeyOutcome> sized(int bytes) {
        return new Command.V2Write(
                new KeyCommand.Set(KeyPaths.of("/k"), new Content.Value(Bytes.of("v".repeat(bytes - 2))), Expiry.NEVER),
                NOW);
    }

    private static Committed<KeyOutcome> get(CompletableFuture<Committed<KeyOutcome>> future) throws Exception {
        return future.get(LONG.toSeconds(), TimeUnit.SECONDS);
    }

    private static String key(CompletableFuture<Committed<KeyOutcome>> future) throws Exception {
        return ((KeyOutcome.Done) get(future).outcome()).event().node().key().toString();
    }

    private static void assertFailed(
            CompletableFuture<Committed<KeyOutcome>> future, Class<? extends Exception> reason) {
        assertThatThrownBy(() -> get(future)).hasCauseExactlyInstanceOf(reason);
    }

    private static void assertRejected(CompletableFuture<Committed<KeyOutcome>> future, String message) {
        assertThat(future).isCompletedExceptionally();
        assertThatThrownBy(() -> get(future))
                .hasCauseExactlyInstanceOf(NotCommittedException.class)
                .hasRootCauseMessage(message);
    }
}
