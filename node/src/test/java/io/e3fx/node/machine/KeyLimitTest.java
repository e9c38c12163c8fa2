package io.e3fx.node.machine;

import static io.e3fx.node.machine.Samples.DATA;
import static io.e3fx.node.machine.Samples.NOW;
import static io.e3fx.node.machine.Samples.THREE;
import static io.e3fx.node.machine.Samples.member;
import static io.e3fx.node.machine.Samples.restore;
import static io.e3fx.node.machine.Samples.set;
import static io.e3fx.node.machine.Samples.snapshot;
import static io.e3fx.node.machine.Samples.urls;
import static io.e3fx.node.machine.Samples.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.v2.Auth;
import io.e3fx.node.v2.AuthOutcome;
import io.e3fx.node.v2.AuthRejection;
import io.e3fx.node.v2.Deletion;
import io.e3fx.node.v2.EventHistory;
import io.e3fx.node.v2.Expiry;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.KeyOutcome;
import io.e3fx.node.v2.KeyPaths;
import io.e3fx.node.v2.StoreError;
import io.e3fx.node.v2.TextList;
import io.e3fx.node.v2.V2AuthChange;
import io.e3fx.node.v2.V2ErrorCode;
import io.e3fx.node.v2.V2Event.Action;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KeyLimitTest {
    private static final long EMPTY_BYTES = 168;
    private static final long NODE = 168;

    /** The size of a one-letter key with a 100-byte value. */
    private static final long ENTRY = NODE + 1 + 100;

    private static final String VALUE = "v".repeat(100);

    @Test
    void acceptsWriteAtLimitAndRejectsOneByteMore() {
        State state = with(EMPTY_BYTES + ENTRY, State.initial(THREE));

        assertThat(state.apply(set("/a", VALUE)).outcome()).isInstanceOf(KeyOutcome.Done.class);
        assertThat(rejection(state, set("/a", VALUE + "v")).code()).isEqualTo(V2ErrorCode.RAFT_INTERNAL);
    }

    @Test
    void errorMessageIncludesLimitAndRemedy() {
        State state = with(EMPTY_BYTES, State.initial(THREE));

        StoreError error = rejection(state, set("/a", VALUE));

        assertThat(error.code()).isEqualTo(V2ErrorCode.RAFT_INTERNAL);
        assertThat(error.etcdIndex()).isZero();
        assertThat(error.cause())
                .hasToString(
                        "etcdserver: no space: the keys would use 437 bytes, but the heap of member m0"
                                + " limits them to 168: delete keys, or give the members more heap (e3fx up --memory, or -Xmx)");
    }

    @Test
    void memberWithLeastCapacitySetsLimitForAll() {
        State state = with(1 << 20, State.initial(THREE));
        assertThat(state.apply(set("/a", VALUE)).outcome()).isInstanceOf(KeyOutcome.Done.class);

        State smaller = state.apply(publish(1, EMPTY_BYTES)).next();

        assertThat(rejection(smaller, set("/a", VALUE)).cause().toString()).contains("member m1");
    }

    @Test
    void memberThatStartsWithMoreMemoryRaisesTheLimit() {
        State full = with(EMPTY_BYTES, State.initial(THREE));
        rejection(full, set("/a", VALUE));

        State larger = full.apply(publish(0, 1 << 20)).next();

        assertThat(larger.apply(set("/a", VALUE)).outcome()).isInstanceOf(KeyOutcome.Done.class);
    }

    @Test
    void limitIsSixteenMebibytesUntilAMemberPublishesItsCapacity() {
        State state = State.initial(THREE);
        int max = (16 << 20) - (int) (EMPTY_BYTES + NODE + 1);

        assertThat(state.apply(set("/a", "v".repeat(max))).outcome()).isInstanceOf(KeyOutcome.Done.class);
        assertThat(rejection(state, set("/a", "v".repeat(max + 1))).cause().toString())
                .contains("the heap of a member limits them to 16777216");
    }

    @Test
    void fullKeyspaceAcceptsWritesThatNeedNoMoreSpace() {
        State full = full();

        State shorter = done(full, set("/a", "v"));
        State deleted = done(full, new Command.V2Write(new KeyCommand.Delete(KeyPaths.of("/a"), Deletion.FILE), NOW));
        State same = done(full, set("/a", VALUE.replace('v', 'w')));

        assertThat(shorter.v2().store().bytes()).isLessThan(full.v2().store().bytes());
        assertThat(deleted.v2().store().bytes()).isEqualTo(EMPTY_BYTES);
        assertThat(same.v2().store().bytes()).isEqualTo(full.v2().store().bytes());
        // Deleted keys free their space immediately, even if the history retains them.
        assertThat(done(deleted, set("/b", VALUE)).v2().store().bytes())
                .isEqualTo(full.v2().store().bytes());
    }

    @Test
    void overLimitKeyspaceAcceptsWriteThatShrinksItButNotOneThatGrowsIt() {
        State over = full().apply(publish(1, 1)).next();

        State shorter = done(over, set("/a", VALUE.substring(1)));

        assertThat(rejection(shorter, set("/a", VALUE)).code()).isEqualTo(V2ErrorCode.RAFT_INTERNAL);
    }

    @Test
    void fullKeyspaceStillExpiresKeys() {
        Expiry soon = Expiry.after(1, NOW);
        Command<?> expiring = new Command.V2Write(new KeyCommand.Set(KeyPaths.of("/a"), value(VALUE), soon), NOW);
        State full = done(with(1 << 20, State.initial(THREE)), expiring);
        full = with(full.v2().store().bytes(), full);
        rejection(full, set("/b", ""));

        State expired = full.apply(new Command.Expire(NOW.plusSeconds(1))).next();

        assertThat(expired.v2().store().bytes()).isEqualTo(EMPTY_BYTES);
    }

    @Test
    void fullKeyspaceStillAcceptsMemberAttributesAndClusterVersion() {
        State full = full();

        State next = full.apply(publish(2, EMPTY_BYTES + ENTRY)).next();
        State decided =
                next.apply(new Command.DecideClusterVersion("3.4.0", NOW)).next();

        assertThat(decided.clusterVersion()).contains("3.4.0");
        assertThat(decided.membership().members())
                .anyMatch(member -> member.name().equals("m2"));
    }

    @Test
    void fullKeyspaceRejectsAddingTtlToKey() {
        Command<?> expiring =
                new Command.V2Write(new KeyCommand.Set(KeyPaths.of("/a"), value(VALUE), Expiry.after(5, NOW)), NOW);

        assertThat(rejection(full(), expiring).code()).isEqualTo(V2ErrorCode.RAFT_INTERNAL);
    }

    @Test
    void stateRestoredFromSnapshotEnforcesSameLimit() {
        State full = full();
        State restored = restore(snapshot(full)).state();

        assertThat(rejection(restored, set("/b", ""))).isEqualTo(rejection(full, set("/b", "")));
        assertThat(snapshot(done(restored, set("/a", "v")))).containsExactly(snapshot(done(full, set("/a", "v"))));
    }

    @Test
    void capsHistoryAtOneEighthOfLimit() {
        State state = with(80_000, State.initial(THREE));
        for (int i = 0; i < 100; i++) {
            state = done(state, set("/a", VALUE));
        }
        EventHistory history = state.v2().store().history();

        assertThat(history.bytes()).isBetween(9_000L, 10_000L);
        assertThat(history.events()).hasSizeBetween(5, 50);
        assertThat(history.oldestIndex()).isEqualTo(history.events().firstKey());
        assertThat(restore(snapshot(state)).state().v2().store().history()).isEqualTo(history);
    }

    @Test
    void historyNeverTakesMoreThanSixtyFourMebibytes() {
        KeyLimit limit = KeyLimit.of(with(Long.MAX_VALUE, State.initial(THREE)).membership());

        assertThat(limit.historyBytes()).isEqualTo(64 << 20);
    }

    @Test
    void usersAndKeysShareCapacity() {
        V2AuthChange user = new V2AuthChange.PutUser("u", Optional.of(AuthSamples.hash(1)), TextList.ABSENT);
        long userBytes = 224 + 48 + 2;
        State withSpace = with(EMPTY_BYTES + ENTRY + userBytes, State.initial(THREE));

        State withUser = withSpace.apply(new Command.ChangeAuth(user, NOW)).next();
        State withBoth = done(withUser, set("/a", VALUE));
        assertThat(withBoth.v2().auth().bytes()).isEqualTo(userBytes);
        assertThat(rejection(withBoth, set("/a", VALUE + "v")).cause().toString())
                .contains("the keys would use 712 bytes");

        State.Transition<?> rejected =
                with(EMPTY_BYTES + ENTRY, done(withSpace, set("/a", VALUE))).apply(new Command.ChangeAuth(user, NOW));
        assertThat(rejected.outcome())
                .isEqualTo(new AuthOutcome.Rejected(new AuthRejection.NoSpace(
                        "etcdserver: no space: keys, users and roles would use 711 bytes, but the heap of"
                                + " member m0 limits them to 437: delete keys, or give the members more heap (e3fx up"
                                + " --memory, or -Xmx)")));
        assertThat(rejected.next().v2().auth()).isEqualTo(Auth.UNTOUCHED);
    }

    @Test
    void fullKeyspaceStillAllowsUserDeletionAndPasswordChange() {
        State state = with(1 << 20, State.initial(THREE));
        state = put(state, "u", 1);
        State full = with(1, state);

        State changed = put(full, "u", 2);
        assertThat(changed.v2().auth().user("u").orElseThrow().password()).isEqualTo(AuthSamples.hash(2));
        State deleted = full.apply(new Command.ChangeAuth(new V2AuthChange.DeleteUser("u"), NOW))
                .next();
        assertThat(deleted.v2().auth().bytes()).isZero();
    }

    private static State put(State state, String user, int hash) {
        V2AuthChange change = new V2AuthChange.PutUser(user, Optional.of(AuthSamples.hash(hash)), TextList.ABSENT);
        return state.apply(new Command.ChangeAuth(change, NOW)).next();
    }

    /** Returns a state with a single one-letter key and no space for another. */
    private static State full() {
        return done(with(EMPTY_BYTES + ENTRY, State.initial(THREE)), set("/a", VALUE));
    }

    private static State with(long capacityBytes, State state) {
        return state.apply(publish(0, capacityBytes)).next();
    }

    private static Command<?> publish(int position, long capacityBytes) {
        return new Command.Publish(member(THREE, position), "m" + position, urls("h:1"), DATA, capacityBytes, NOW);
    }

    private static State done(State state, Command<?> command) {
        State.Transition<?> transition = state.apply(command);
        assertThat(transition.outcome()).isInstanceOf(KeyOutcome.Done.class);
        return transition.next();
    }

    private static StoreError rejection(State state, Command<?> command) {
        State.Transition<?> transition = state.apply(command);
        assertThat(transition.next().v2().store()).isEqualTo(state.v2().store());
        assertThat(transition.next().v2().counts().failed(Action.SET))
                .isEqualTo(state.v2().counts().failed(Action.SET) + 1);
        assertThat(transition.applied()).isEmpty();
        assertThat(transition.outcome()).isInstanceOf(KeyOutcome.Rejected.class);
        return ((KeyOutcome.Rejected) transition.outcome()).error();
    }
}
