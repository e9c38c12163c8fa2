package io.e3fx.node.machine;

import static io.e3fx.node.machine.Samples.DATA;
import static io.e3fx.node.machine.Samples.NOW;
import static io.e3fx.node.machine.Samples.THREE;
import static io.e3fx.node.machine.Samples.member;
import static io.e3fx.node.machine.Samples.restore;
import static io.e3fx.node.machine.Samples.set;
import static io.e3fx.node.machine.Samples.snapshot;
import static io.e3fx.node.machine.Samples.urls;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.v2.KeyOutcome;
import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.V3Outcome;
import io.e3fx.node.v3.V3Rejection;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Response;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the capacity shared by v2 and v3. */
class V3LimitTest {
    private static final int PAIR = 1000;

    /** The value length at which an entry with a one-letter key takes {@link #PAIR} bytes. */
    private static final int VALUE = PAIR - 128 - 1;

    @Test
    void limitsStoreToThreeQuartersOfCapacity() {
        State full = done(done(done(withCapacity(4 * PAIR), put("a")), put("a")), put("a"));

        assertThat(full.v3().bytes()).isEqualTo(3 * PAIR);
        assertThat(rejection(full, put("a"))).isEqualTo(V3Rejection.NO_SPACE);
        assertThat(full.apply(set("/a", "v")).outcome()).isInstanceOf(KeyOutcome.Done.class);
    }

    @Test
    void writeOverLimitRaisesAlarmForMemberWithLeastCapacity() {
        State full = withCapacity(PAIR).apply(put("a")).next();

        assertThat(full.v3().spaceQuota().alarms())
                .containsExactly(new Alarm(member(THREE, 0).value(), Alarm.Kind.NOSPACE));
        assertThat(full.v3().revision()).isEqualTo(1);
        assertThat(rejection(full, put("a", 0))).isEqualTo(V3Rejection.NO_SPACE);
    }

    @Test
    void acceptsWritesAgainAfterSpaceIsFreedAndAlarmIsDisarmed() {
        State full = done(withCapacity(2 * PAIR), put("a")).apply(put("b")).next();
        State deleted = done(full, v3(new V3Request.DeleteRange(KeyRange.ALL, Set.of())));
        State compacted = done(deleted, v3(new V3Request.Compact(3)));
        Batch next = new Batch(new Origin(member(THREE, 0), 1), 1, List.of(new Command.Barrier(NOW)));
        State swept = compacted.apply(next).next();
        assertThat(rejection(swept, put("b"))).isEqualTo(V3Rejection.NO_SPACE);

        State disarmed = done(swept, v3(new V3Request.Disarm(0, Alarm.Kind.NOSPACE)));

        assertThat(done(disarmed, put("b")).v3().revision()).isEqualTo(4);
    }

    @Test
    void v2KeysReduceV3Quota() {
        State state = done(withCapacity(4 * PAIR), put("a"));

        State large = state.apply(set("/a", "v".repeat(2 * PAIR))).next();
        assertThat(large.v2().store().bytes()).isGreaterThan(2 * PAIR);
        assertThat(rejection(large, put("b"))).isEqualTo(V3Rejection.NO_SPACE);
        assertThat(large.apply(set("/b", "v".repeat(PAIR))).outcome()).isInstanceOf(KeyOutcome.Rejected.class);
    }

    @Test
    void usesSmallestQuotaOfCurrentMembers() {
        State state = withCapacity(100 * PAIR);
        State bounded = done(state, v3(new V3Request.SetQuota(member(THREE, 1).value(), PAIR)));
        bounded = done(bounded, v3(new V3Request.SetQuota(member(THREE, 2).value(), 2 * PAIR)));
        bounded = done(bounded, put("a"));

        State full = bounded.apply(put("b")).next();
        assertThat(full.v3().spaceQuota().alarms())
                .containsExactly(new Alarm(member(THREE, 1).value(), Alarm.Kind.NOSPACE));

        State removed =
                bounded.apply(new Command.RemoveMember(member(THREE, 1), NOW)).next();
        assertThat(rejection(done(removed, put("b")), put("c"))).isEqualTo(V3Rejection.NO_SPACE);
        done(done(bounded, v3(new V3Request.SetQuota(member(THREE, 1).value(), 0))), put("b"));
    }

    @Test
    void readsSnapshotOnlyIfV3StoreFitsInHeap() throws Exception {
        State state = done(withCapacity(1L << 40), put("a", 3 << 19));
        State raised = state.apply(new Command.RaiseFormat(DataFormat.TWO, NOW)).next();
        byte[] snapshot = snapshot(raised);

        assertThat(restore(snapshot).state()).isEqualTo(raised);
        assertThatThrownBy(() -> AppliedCodec.read(new ByteArrayInputStream(snapshot), new Heap(1 << 20)))
                .isInstanceOf(InsufficientHeapException.class);
    }

    private static State withCapacity(long capacityBytes) {
        return State.initial(THREE)
                .apply(new Command.Publish(member(THREE, 0), "m0", urls("h:1"), DATA, capacityBytes, NOW))
                .next();
    }

    private static Command<V3Outcome<V3Response.Put>> put(String key) {
        return put(key, VALUE);
    }

    private static Command<V3Outcome<V3Response.Put>> put(String key, int valueBytes) {
        ByteString value = ByteString.owning(new byte[valueBytes]);
        return v3(new V3Request.Put(ByteString.of(key), value, 0, Set.of()));
    }

    private static <R extends V3Response> Command<V3Outcome<R>> v3(V3Request<R> request) {
        return new Command.V3Operation<>(request, NOW);
    }

    private static State done(State state, Command<? extends V3Outcome<?>> command) {
        State.Transition<? extends V3Outcome<?>> transition = state.apply(command);
        assertThat(transition.outcome()).isInstanceOf(V3Outcome.Succeeded.class);
        return transition.next();
    }

    private static V3Rejection rejection(State state, Command<? extends V3Outcome<?>> command) {
        return ((V3Outcome.Rejected<?>) state.apply(command).outcome()).rejection();
    }
}
