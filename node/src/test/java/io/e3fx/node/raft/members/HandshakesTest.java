package io.e3fx.node.raft.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.InitialMembers;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.Origin;
import io.e3fx.node.raft.peer.PeerMessages.Handshake;
import io.e3fx.node.raft.peer.PeerMessages.Verdict;
import io.e3fx.node.raft.peer.PeerMessages.View;
import io.e3fx.node.raft.peer.PeerMessages.Votes;
import io.e3fx.node.raft.settings.RaftSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HandshakesTest {
    private static final Membership THREE =
            new InitialMembers("t", new TreeMap<>(Map.of("a", urls(1), "b", urls(2), "c", urls(3)))).membership();
    private static final MemberId SELF = THREE.members().get(0).id();
    private static final MemberId OTHER = THREE.members().get(1).id();
    private static final MemberId THIRD = THREE.members().get(2).id();

    private final List<Handshake> sent = new ArrayList<>();
    private final List<CompletableFuture<View>> responses = new ArrayList<>();
    private long nanos;
    private boolean canCall = true;
    private final Handshakes handshakes = new Handshakes(
            new RaftSettings.Self(new Origin(SELF, 1), new DataId(9), RaftSettings.Entry.INITIAL),
            THREE.clusterId(),
            (to, handshake) -> {
                if (!canCall) {
                    throw new IllegalStateException("no");
                }
                assertThat(handshake.to()).isEqualTo(to);
                sent.add(handshake);
                responses.add(new CompletableFuture<>());
                return responses.getLast();
            },
            new MembershipLimits.HandshakeIntervals(
                    Duration.ofNanos(100), Duration.ofNanos(10), Duration.ofNanos(1000)),
            () -> nanos);

    @Test
    void keepsOneHandshakeInFlightPerPeer() {
        tick();
        assertThat(sent).extracting(Handshake::to).containsExactlyInAnyOrder(OTHER, THIRD);
        assertThat(sent.getFirst().from()).isEqualTo(SELF);
        assertThat(sent.getFirst().dataId()).isEqualTo(new DataId(9));
        nanos += 10_000;
        tick();
        assertThat(sent).hasSize(2);
    }

    @Test
    void needsNoTickBetweenHandshakesThatAreWelcome() {
        tick();
        assertThat(handshakes.areAllWelcome()).isFalse();
        respondToAll(Verdict.WELCOME);
        nanos += 99;
        assertThat(handshakes.areAllWelcome()).isTrue();
        assertThat(handshakes.isAnyDue()).isFalse();

        nanos += 1;
        assertThat(handshakes.isAnyDue()).isTrue();
        tick();
        respondToAll(Verdict.REMOVED);
        assertThat(handshakes.areAllWelcome()).isFalse();
    }

    @Test
    void retriesHandshakeIfSendingThrows() {
        canCall = false;
        tick();
        assertThat(sent).isEmpty();
        canCall = true;
        nanos += 10;
        tick();
        assertThat(sent).hasSize(2);
    }

    @Test
    void usesFastIntervalUntilPeersAcceptThisMember() {
        tick();
        respondToAll(Verdict.OTHER_DATA);
        nanos += 10;
        tick();
        assertThat(sent).hasSize(4);
        respondToAll(Verdict.WELCOME);
        nanos += 99;
        tick();
        assertThat(sent).hasSize(4);
        nanos += 1;
        tick();
        assertThat(sent).hasSize(6);
    }

    @Test
    void switchesToSlowIntervalAfterStartupEvenIfPeersRejectThisMember() {
        nanos += 1000;
        tick();
        respondToAll(Verdict.OTHER_DATA);
        nanos += 99;
        tick();
        assertThat(sent).hasSize(2);
        nanos += 1;
        tick();
        assertThat(sent).hasSize(4);
    }

    @Test
    void speedUpSwitchesToFastInterval() {
        tick();
        respondToAll(Verdict.WELCOME);
        handshakes.speedUp();
        nanos += 10;
        tick();
        assertThat(sent).hasSize(4);
    }

    @Test
    void sendsHandshakeEarlyWhenPreviouslyUnreachablePeerCalls() {
        tick();
        responses.get(0).complete(view(sent.get(0).to(), Verdict.WELCOME));
        responses.get(1).completeExceptionally(new IllegalStateException());
        assertThat(handshakes.receivedFrom(sent.get(1).to())).isTrue();
        tick();
        assertThat(sent).extracting(Handshake::to).endsWith(sent.get(1).to()).hasSize(3);
    }

    @Test
    void sendsNoEarlyHandshakeWhenCallingPeerHasAcceptedUs() {
        tick();
        respondToAll(Verdict.WELCOME);
        assertThat(handshakes.receivedFrom(THIRD)).isFalse();
        tick();
        assertThat(sent).hasSize(2);
    }

    @Test
    void sendsHandshakeEarlyWhenCallingPeerHasNotAcceptedUs() {
        tick();
        respondToAll(Verdict.OTHER_DATA);
        assertThat(handshakes.receivedFrom(THIRD)).isFalse();
        tick();
        assertThat(sent).extracting(Handshake::to).endsWith(THIRD).hasSize(3);
    }

    @Test
    void refreshWaitsForNewHandshakesNotThoseAlreadyInFlight() {
        tick();
        CompletableFuture<Void> requested = handshakes.refresh();
        respondToAll(Verdict.WELCOME);
        assertThat(requested).isNotDone();
        tick();
        assertThat(sent).hasSize(4);
        responses.get(2).complete(view(sent.get(2).to(), Verdict.WELCOME));
        assertThat(requested).isNotDone();
        responses.get(3).completeExceptionally(new IllegalStateException());
        assertThat(requested).isCompleted();
    }

    @Test
    void failedHandshakeResetsConnectedDuration() {
        tick();
        assertThat(handshakes.isConnectedFor(OTHER, Duration.ZERO)).isFalse();
        respondToAll(Verdict.WELCOME);
        assertThat(handshakes.isConnectedFor(OTHER, Duration.ZERO)).isTrue();
        nanos += 100;
        tick();
        respondToAll(Verdict.WELCOME);
        assertThat(handshakes.isConnectedFor(OTHER, Duration.ofNanos(100))).isTrue();
        assertThat(handshakes.isConnectedFor(OTHER, Duration.ofNanos(101))).isFalse();
        nanos += 100;
        tick();
        responses.forEach(response -> response.completeExceptionally(new IllegalStateException()));
        assertThat(handshakes.isConnectedFor(OTHER, Duration.ZERO)).isFalse();
        assertThat(handshakes.dataIdOf(OTHER)).isEmpty();
        nanos += 100;
        tick();
        respondToAll(Verdict.WELCOME);
        assertThat(handshakes.isConnectedFor(OTHER, Duration.ofNanos(1))).isFalse();
        assertThat(handshakes.dataIdOf(OTHER)).isPresent();
    }

    @Test
    void ignoresResponseFromWrongMember() {
        tick();
        responses.forEach(response -> response.complete(view(SELF, Verdict.WELCOME)));
        assertThat(handshakes.views()).isEmpty();
        assertThat(handshakes.isAcceptedBy(OTHER)).isFalse();
    }

    @Test
    void remembersAcceptanceByPeerWhenLaterHandshakeFails() {
        tick();
        respondToAll(Verdict.OTHER_DATA);
        assertThat(handshakes.isAcceptedBy(OTHER)).isFalse();
        assertThat(handshakes.views()).extracting(View::verdict).contains(Verdict.OTHER_DATA);
        nanos += 100;
        tick();
        respondToAll(Verdict.UNKNOWN);
        assertThat(handshakes.isAcceptedBy(OTHER)).isTrue();
        nanos += 100;
        tick();
        responses.forEach(response -> response.completeExceptionally(new IllegalStateException()));
        assertThat(handshakes.isAcceptedBy(OTHER)).isTrue();
    }

    @Test
    void countsNeitherLeaderNorUnreachablePeerAsFollower() {
        tick();
        assertThat(handshakes.isFollower(OTHER)).isFalse();
        respondToAll(Verdict.WELCOME);
        assertThat(handshakes.isFollower(OTHER)).isTrue();
        nanos += 100;
        tick();
        responses.forEach(response -> response.complete(view(OTHER, Verdict.WELCOME, true)));
        assertThat(handshakes.isAcceptedBy(OTHER)).isTrue();
        assertThat(handshakes.isFollower(OTHER)).isFalse();
        assertThat(handshakes.isFollower(THIRD)).isFalse();
    }

    @Test
    void forgetsHandshakeResultsOfRemovedMembers() {
        tick();
        respondToAll(Verdict.WELCOME);
        Membership two = ((Membership.Change.Done) THREE.remove(OTHER)).next();
        handshakes.tick(two);
        assertThat(handshakes.views()).extracting(View::member).containsExactly(THIRD);
        assertThat(handshakes.isConnectedFor(OTHER, Duration.ZERO)).isFalse();
    }

    @Test
    void unpublishedMemberBlocksFormatOnlyUntilFirstHandshakeFails() {
        ClusterMember other = THREE.member(OTHER).orElseThrow();
        assertThat(handshakes.supports(other, DataFormat.TWO)).isFalse();
        tick();
        assertThat(handshakes.supports(other, DataFormat.TWO)).isFalse();
        responses.forEach(response -> response.completeExceptionally(new IllegalStateException("down")));
        assertThat(handshakes.supports(other, DataFormat.THREE)).isTrue();
    }

    @Test
    void unpublishedMemberOfOlderReleaseBlocksFormatEvenWhenDown() {
        ClusterMember other = THREE.member(OTHER).orElseThrow();
        tick();
        respondToAll(Verdict.WELCOME);
        assertThat(handshakes.supports(other, DataFormat.THREE)).isFalse();
        loseAllPeers();
        assertThat(handshakes.supports(other, DataFormat.THREE)).isFalse();
        assertThat(handshakes.supports(other, DataFormat.TWO)).isTrue();
    }

    @Test
    void publishedMemberMustBeReachableAndSupportFormat() {
        ClusterMember other = new ClusterMember(
                OTHER, "b", urls(2), urls(4), Optional.of(new DataId(1)), 1, ClusterMember.Suffrage.VOTER);
        tick();
        respondToAll(Verdict.WELCOME);
        assertThat(handshakes.supports(other, DataFormat.TWO)).isTrue();
        assertThat(handshakes.supports(other, DataFormat.THREE)).isFalse();
        loseAllPeers();
        assertThat(handshakes.supports(other, DataFormat.TWO)).isFalse();
    }

    private void loseAllPeers() {
        canCall = false;
        nanos += 10_000;
        tick();
    }

    private void tick() {
        handshakes.tick(THREE);
    }

    private void respondToAll(Verdict verdict) {
        for (int i = 0; i < responses.size(); i++) {
            responses.get(i).complete(view(sent.get(i).to(), verdict));
        }
    }

    private static View view(MemberId from, Verdict verdict) {
        return view(from, verdict, false);
    }

    private static View view(MemberId from, Verdict verdict, boolean leads) {
        return new View(
                from, new DataId(from.value()), 2, verdict, new Votes(leads, 1, 1, Set.of(), true, Optional.empty()));
    }

    private static List<MemberUrl> urls(int port) {
        return List.of(new MemberUrl("http://h:" + port));
    }
}
