package io.e3fx.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.HashRequest;
import io.e3fx.node.machine.State;
import io.e3fx.node.machine.StateListener;
import io.e3fx.node.raft.settings.TerminationListener;
import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.V3Request;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CorruptionCheckerTest implements TerminationListener, StateListener {
    private static final Membership THREE = Membership.initial(
            Map.of(
                    "a",
                    List.of(new MemberUrl("http://h:1")),
                    "b",
                    List.of(new MemberUrl("http://h:2")),
                    "c",
                    List.of(new MemberUrl("http://h:3"))),
            "t");
    private static final MemberId SELF = THREE.members().get(0).id();
    private static final MemberId B = THREE.members().get(1).id();
    private static final MemberId C = THREE.members().get(2).id();

    private final InMemoryConsensus consensus = new InMemoryConsensus(SELF, state("1", "2"), this);

    /** The state of each peer. A peer that is missing from this map is down. */
    private final Map<MemberId, CompletableFuture<State>> peers = new ConcurrentHashMap<>();

    private final CorruptionChecker checker = new CorruptionChecker(SELF, consensus, this::hashOf, () -> Instant.EPOCH);
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    private final CompletableFuture<Void> started = new CompletableFuture<>();

    @AfterEach
    void close() {
        checker.close();
    }

    @Test
    void raisesNoAlarmIfPeerHashMatchesOrIsNotComparable() {
        for (State peer : List.of(state("1", "2"), state("1", "2", "3"), state("x"), compacted(state("1", "2")))) {
            setPeer(B, peer);
            checker.checkCurrentRevision();
        }

        assertThat(alarms()).isEmpty();
    }

    @Test
    void alarmIdentifiesMemberThatDiffersFromMajority() {
        setPeer(B, state("1", "2"));
        setPeer(C, state("x", "2", "3"));
        checker.checkCurrentRevision();

        assertThat(alarms()).containsExactly(new Alarm(C.value(), Alarm.Kind.CORRUPT));
    }

    @Test
    void alarmHasMemberIdZeroIfNoMajorityHasSameHash() {
        setPeer(C, state("1", "x"));
        checker.checkCurrentRevision();

        assertThat(alarms()).containsExactly(new Alarm(0, Alarm.Kind.CORRUPT));
    }

    @Test
    void followerRaisesNoAlarm() {
        setPeer(C, state("1", "x"));
        consensus.loseLeader();
        checker.checkCurrentRevision();

        assertThat(alarms()).isEmpty();
    }

    @Test
    void repeatsCompactionHashCheckUntilAllMembersRespond() {
        setPeer(B, state("1", "x"));
        checker.checkCompaction();
        var _ = consensus.propose(new Command.V3Operation<>(new V3Request.Compact(3), Instant.EPOCH));
        setPeer(B, compacted(state("1", "2", "3")));
        checker.checkCompaction();
        assertThat(alarms()).isEmpty();

        setPeer(C, compacted(state("1", "x")));
        checker.checkCompaction();
        assertThat(alarms()).containsExactly(new Alarm(C.value(), Alarm.Kind.CORRUPT));
    }

    @Test
    void hashMismatchPreventsStartup() throws Exception {
        setPeer(B, state("1", "x"));
        checkAtStart(Duration.ofDays(1));

        assertThat(failure.get()).contains("found data inconsistency with peers", "revision=3", B.toString());
        assertThat(started).isNotDone();
    }

    @Test
    void startsDespiteCorruptPeerIfOwnHashMatchesMajority() throws Exception {
        setPeer(B, state("1", "x"));
        setPeer(C, state("1", "2"));
        checkAtStart(Duration.ofDays(1));

        started.get();
        assertThat(failure).isNotDone();
    }

    @Test
    void slowPeerDoesNotBlockStartupButItsMismatchIsReported() throws Exception {
        CompletableFuture<State> slow = new CompletableFuture<>();
        peers.put(B, slow);
        checkAtStart(Duration.ofMillis(1));
        started.get();

        slow.complete(state("1", "x"));
        assertThat(failure.get()).contains("found data inconsistency with peers");
    }

    private void checkAtStart(Duration maxDelay) {
        checker.checkAtStart(maxDelay, () -> started.complete(null), this);
    }

    private void setPeer(MemberId member, State state) {
        peers.put(member, CompletableFuture.completedFuture(state));
    }

    private CompletableFuture<OptionalInt> hashOf(MemberId member, HashRequest request) {
        return peers.getOrDefault(member, CompletableFuture.failedFuture(new IOException("down")))
                .thenApply(request::hash);
    }

    private Set<Alarm> alarms() {
        return consensus.applied().state().v3().spaceQuota().alarms();
    }

    /** Returns a state in which one key was set to each value in turn, starting at revision 2. */
    private static State state(String... values) {
        State state = State.initial(THREE);
        for (String value : values) {
            state = apply(state, new V3Request.Put(ByteString.of("k"), ByteString.of(value), 0, Set.of()));
        }
        return state;
    }

    private static State compacted(State state) {
        return apply(state, new V3Request.Compact(3));
    }

    private static State apply(State state, V3Request<?> request) {
        return state.apply(new Command.V3Operation<>(request, Instant.EPOCH)).next();
    }

    @Override
    public void failed(String what, Throwable cause) {
        failure.complete(FatalMessage.of(what, cause).line());
    }

    @Override
    public void removed() {
        failure.complete("removed");
    }

    @Override
    public void changed(Applied applied, Changes changes) {
        // Ignore the notification, because the tests read the state directly.
    }

    @Override
    public void replaced(Applied applied) {
        // Ignore the notification, because the tests read the state directly.
    }
}
