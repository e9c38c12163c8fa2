package io.e3fx.node.machine;

import static io.e3fx.node.machine.Samples.DATA;
import static io.e3fx.node.machine.Samples.NOW;
import static io.e3fx.node.machine.Samples.ONE;
import static io.e3fx.node.machine.Samples.THREE;
import static io.e3fx.node.machine.Samples.member;
import static io.e3fx.node.machine.Samples.set;
import static io.e3fx.node.machine.Samples.urls;
import static io.e3fx.node.machine.Samples.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.v2.AuthOutcome;
import io.e3fx.node.v2.AuthRejection;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.Expiry;
import io.e3fx.node.v2.KeyChange;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.KeyOutcome;
import io.e3fx.node.v2.KeyPaths;
import io.e3fx.node.v2.NodeImage;
import io.e3fx.node.v2.StoreError;
import io.e3fx.node.v2.TextList;
import io.e3fx.node.v2.V2AuthChange;
import io.e3fx.node.v2.V2ErrorCode;
import io.e3fx.node.v2.V2Event;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests single commands; see {@link StateBatchTest} for batches. */
class StateTest {
    @Test
    void bootstrapAdvancesV2IndexOncePerMember() {
        assertThat(State.initial(ONE).v2().store().etcdIndex()).isEqualTo(1);
        assertThat(State.initial(THREE).v2().store().etcdIndex()).isEqualTo(3);
    }

    @Test
    void initialStateHasOnlyMembers() {
        State state = State.initial(THREE);

        assertThat(state.membership()).isEqualTo(THREE);
        assertThat(state.clusterVersion()).isEmpty();
        assertThat(state.marks()).isEmpty();
        assertThat(state.v2().store().root().children()).isEmpty();
        assertThat(state.v2().store().history().events()).isEmpty();
    }

    @Test
    void singleMemberClusterHasEtcdIndexThreeAfterStartup() {
        assertThat(ready(ONE).v2().store().etcdIndex()).isEqualTo(3);
    }

    @Test
    void firstKeyOfThreeMemberClusterHasIndexEight() {
        State.Transition<?> first = ready(THREE).apply(set("/a", "1"));

        assertThat(ready(THREE).v2().store().etcdIndex()).isEqualTo(7);
        assertThat(first.outcome())
                .isEqualTo(new KeyOutcome.Done(new V2Event(
                        V2Event.Action.SET, V2Event.Visibility.NOTIFIED, file("/a", "1", 8), Optional.empty())));
    }

    @Test
    void authChangeAdvancesV2IndexWithoutEmittingEvents() {
        V2AuthChange putUser = new V2AuthChange.PutUser("u", Optional.of(AuthSamples.hash(1)), TextList.ABSENT);

        State.Transition<?> first = ready(ONE).apply(new Command.ChangeAuth(putUser, NOW));
        State.Transition<?> again = first.next().apply(new Command.ChangeAuth(new V2AuthChange.Disable(), NOW));

        assertThat(first.next().v2().store().etcdIndex()).isEqualTo(8);
        assertThat(first.next().v2().auth().user("u")).isPresent();
        assertThat(first.applied()).isEmpty();
        assertThat(again.next()).isEqualTo(first.next());
        assertThat(again.outcome())
                .isEqualTo(new AuthOutcome.Rejected(new AuthRejection.Conflict("auth: already disabled")));
    }

    @Test
    void publishReplacesNameAndClientUrls() {
        MemberId id = member(THREE, 1);
        State state = State.initial(THREE).apply(publish(id, "old", "h:1")).next();

        State.Transition<?> transition = state.apply(publish(id, "new", "h:2"));

        assertThat(transition.outcome()).isEqualTo(Optional.empty());
        assertThat(transition.applied()).isEmpty();
        assertThat(transition.next().v2().store().etcdIndex()).isEqualTo(5);
        ClusterMember before = THREE.members().get(1);
        assertThat(transition.next().membership().member(id))
                .contains(new ClusterMember(
                        id,
                        "new",
                        before.peerUrls(),
                        urls("h:2"),
                        Optional.of(DATA),
                        1 << 20,
                        ClusterMember.Suffrage.VOTER));
    }

    @Test
    void republishingUnchangedMemberAttributesAdvancesV2Index() {
        MemberId id = member(ONE, 0);
        State state = State.initial(ONE).apply(publish(id, "etcd1", "h:1")).next();

        State next = state.apply(publish(id, "etcd1", "h:1")).next();

        assertThat(next.membership()).isEqualTo(state.membership());
        assertThat(next.v2().store().etcdIndex()).isEqualTo(3);
    }

    @Test
    void rejectsPublishCommandFromNonMember() {
        State state = State.initial(ONE);

        State.Transition<?> transition = state.apply(publish(new MemberId(1), "x", "h:1"));

        assertThat(transition)
                .isEqualTo(new State.Transition<>(state, Optional.of(Membership.Problem.ID_NOT_FOUND), List.of()));
    }

    /** The expected indexes were observed on etcd 3.4.23. */
    @Test
    void membershipChangesAdvanceV2IndexLikeEtcd() {
        State state = State.initial(ONE);
        MemberId id = new MemberId(4);
        long index = state.v2().store().etcdIndex();
        state = state.apply(new Command.AddMember(id, urls("h:1"), NOW)).next();
        assertThat(state.v2().store().etcdIndex()).isEqualTo(index + 1);
        state = state.apply(new Command.MoveMember(id, urls("h:2"), NOW)).next();
        assertThat(state.v2().store().etcdIndex()).isEqualTo(index + 2);
        state = state.apply(new Command.MoveMember(id, urls("h:2"), NOW)).next();
        assertThat(state.v2().store().etcdIndex()).isEqualTo(index + 3);
        state = state.apply(new Command.AdmitMember(id, DATA, NOW)).next();
        assertThat(state.v2().store().etcdIndex()).isEqualTo(index + 3);
        state = state.apply(new Command.RemoveMember(id, NOW)).next();
        assertThat(state.v2().store().etcdIndex()).isEqualTo(index + 5);
        State.Transition<?> again = state.apply(new Command.RemoveMember(id, NOW));
        assertThat(again)
                .isEqualTo(new State.Transition<>(state, Optional.of(Membership.Problem.ID_REMOVED), List.of()));
    }

    @Test
    void firstClusterVersionDecisionIsFinal() {
        State state = State.initial(ONE);
        State decided =
                state.apply(new Command.DecideClusterVersion("3.4.0", NOW)).next();
        State.Transition<?> again = decided.apply(new Command.DecideClusterVersion("3.5.0", NOW));

        assertThat(decided.clusterVersion()).contains("3.4.0");
        assertThat(decided.v2().store().etcdIndex()).isEqualTo(2);
        assertThat(again).isEqualTo(new State.Transition<>(decided, new Command.NoResult(), List.of()));
    }

    @Test
    void dataFormatOnlyIncreases() {
        State initial = State.initial(ONE);
        State raised =
                initial.apply(new Command.RaiseFormat(DataFormat.TWO, NOW)).next();

        assertThat(initial.format()).isEqualTo(DataFormat.ONE);
        assertThat(raised.format()).isEqualTo(DataFormat.TWO);
        assertThat(raised.v2()).isEqualTo(initial.v2());
        assertThat(raised.apply(new Command.RaiseFormat(DataFormat.ONE, NOW)).next())
                .isEqualTo(raised);
    }

    @Test
    void reportsWriteToWatchersAndCaller() {
        State.Transition<?> transition = State.initial(ONE).apply(set("/a", "1"));

        assertThat(transition.applied()).hasSize(1);
        assertThat(transition.outcome())
                .isEqualTo(new KeyOutcome.Done(transition.applied().getFirst().event()));
    }

    @Test
    void rejectedWriteLeavesV2StoreUnchanged() {
        State state = State.initial(ONE);

        State.Transition<?> transition = state.apply(
                new Command.V2Write(new KeyCommand.Update(KeyPaths.of("/a/b"), value("1"), Expiry.NEVER), NOW));

        StoreError error = new StoreError(V2ErrorCode.KEY_NOT_FOUND, Bytes.of("/a"), 1);
        assertThat(transition.outcome()).isEqualTo(new KeyOutcome.Rejected(error));
        assertThat(transition.applied()).isEmpty();
        assertThat(transition.next().v2().store()).isSameAs(state.v2().store());
    }

    @Test
    void expiryEmitsEventPerRemoval() {
        State state = State.initial(ONE);
        for (String key : List.of("/b", "/a")) {
            Command<?> set =
                    new Command.V2Write(new KeyCommand.Set(KeyPaths.of(key), value("1"), Expiry.after(1, NOW)), NOW);
            state = state.apply(set).next();
        }

        State.Transition<?> tooEarly = state.apply(new Command.Expire(NOW));
        State.Transition<?> inTime = state.apply(new Command.Expire(NOW.plusSeconds(1)));

        assertThat(tooEarly.applied()).isEmpty();
        assertThat(tooEarly.next().v2().store().etcdIndex()).isEqualTo(3);
        assertThat(inTime.outcome()).isEqualTo(new Command.NoResult());
        assertThat(inTime.applied())
                .extracting(KeyChange.Applied::event)
                .extracting(event -> event.action() + " " + event.node().key())
                .containsExactly("EXPIRE /a", "EXPIRE /b");
        assertThat(inTime.next().v2().store().etcdIndex()).isEqualTo(5);
    }

    @Test
    void barrierChangesNothing() {
        State state = State.initial(ONE).apply(set("/a", "1")).next();

        State.Transition<?> transition = state.apply(new Command.Barrier(NOW));

        assertThat(transition.next()).isSameAs(state);
        assertThat(transition.outcome()).isEqualTo(new Command.NoResult());
        assertThat(transition.applied()).isEmpty();
    }

    @Test
    void memberUpdatesEvictOldEventsFromV2History() {
        State state = State.initial(ONE);
        state = state.apply(set("/a", "1")).next();
        for (int i = 0; i < 999; i++) {
            state = state.apply(publish(member(ONE, 0), "etcd1", "h:1")).next();
        }
        assertThat(state.v2().store().history().oldestIndex()).isEqualTo(2);
        assertThat(state.v2().store().history().events()).hasSize(1);

        state = state.apply(publish(member(ONE, 0), "etcd1", "h:1")).next();

        assertThat(state.v2().store().history().oldestIndex()).isEqualTo(3);
        assertThat(state.v2().store().history().events()).isEmpty();
    }

    private static State ready(Membership membership) {
        State state = State.initial(membership);
        for (ClusterMember member : membership.members()) {
            state = state.apply(publish(member.id(), member.name(), "h:1")).next();
        }
        return state.apply(new Command.DecideClusterVersion("3.4.0", NOW)).next();
    }

    private static Command<?> publish(MemberId id, String name, String address) {
        List<MemberUrl> clientUrls = urls(address);
        return new Command.Publish(id, name, clientUrls, DATA, 1 << 20, NOW);
    }

    private static NodeImage file(String key, String value, long index) {
        return new NodeImage(KeyPaths.of(key), false, Optional.of(Bytes.of(value)), Expiry.NEVER, 0, index, index);
    }
}
