package io.e3fx.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.InitialMembers;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.cluster.MovedPeers;
import io.e3fx.node.machine.ClusterInfo;
import io.e3fx.node.machine.ClusterInfoCodec;
import io.e3fx.node.storage.DataFolder;
import io.e3fx.node.storage.Identity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BootstrapTest {
    private static final InitialMembers INITIAL_MEMBERS =
            new InitialMembers("t", new TreeMap<>(Map.of("a", urls(1), "b", urls(2))));
    private static final MemberId A = MemberId.initial(urls(1), "t");
    private static final MemberId NEW = new MemberId(7);
    private static final DataId DATA = new DataId(9);
    private static final SortedMap<String, List<MemberUrl>> ALL =
            new TreeMap<>(Map.of("a", urls(1), "b", urls(2), "c", urls(3)));

    private final List<MemberUrl> requested = new ArrayList<>();
    private List<ClusterInfo> responses = List.of();
    private final Bootstrap bootstrap = new Bootstrap(this::fetch, this::fetch);

    private List<ClusterInfo> fetch(Collection<MemberUrl> urls) {
        requested.addAll(urls);
        return responses;
    }

    @Test
    void addedMemberLearnsItsId() throws Exception {
        ClusterInfo newest = known(added(INITIAL_MEMBERS.membership()), 9);
        responses = List.of(known(INITIAL_MEMBERS.membership(), 5), newest);
        DataFolder.BootstrapResult result = bootstrap.join("c", ALL, DATA);
        assertThat(result.identity()).isEqualTo(new Identity("c", INITIAL_MEMBERS, Optional.of(NEW), DATA, 0));
        assertThat(result.peers().map(ClusterInfoCodec::decode)).contains(newest);
        assertThat(requested).containsExactlyInAnyOrderElementsOf(List.of(url(1), url(2)));
    }

    @Test
    void joinAcceptsLocalhostAsAliasOfLoopbackAddress() throws Exception {
        responses = List.of(known(added(INITIAL_MEMBERS.membership()), 9));
        SortedMap<String, List<MemberUrl>> local = new TreeMap<>(ALL);
        local.put("c", List.of(new MemberUrl("http://localhost:3")));
        assertThat(bootstrap.join("c", local, DATA).identity().memberId()).isEqualTo(NEW);
    }

    @Test
    void joinFailsIfNoPeerResponds() {
        assertJoinFails(
                ALL,
                "cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs");
    }

    @Test
    void joinFailsIfMemberWasNotAdded() {
        responses = List.of(known(INITIAL_MEMBERS.membership(), 9));
        assertJoinFails(
                ALL,
                "error validating peerURLs {ClusterID:"
                        + INITIAL_MEMBERS.membership().clusterId()
                        + " Members:["
                        + INITIAL_MEMBERS.membership().members().stream()
                                .map(BootstrapTest::etcdFormat)
                                .reduce((one, two) -> one + " " + two)
                                .orElseThrow()
                        + "] RemovedMemberIDs:[]}: member count is unequal");
    }

    @Test
    void joinFailsIfAnotherMembersPeerUrlsAreWrong() {
        responses = List.of(known(added(INITIAL_MEMBERS.membership()), 9));
        SortedMap<String, List<MemberUrl>> wrong = new TreeMap<>(ALL);
        wrong.put("a", urls(8));
        assertThatThrownBy(() -> bootstrap.join("c", wrong, DATA))
                .hasMessageEndingWith(
                        ": PeerURLs: no match found for existing member (" + A + ", [http://127.0.0.1:1])");
    }

    @Test
    void joinFailsIfOwnPeerUrlsAreWrong() {
        responses = List.of(known(added(INITIAL_MEMBERS.membership()), 9));
        SortedMap<String, List<MemberUrl>> swapped = new TreeMap<>(ALL);
        swapped.put("c", urls(4));
        assertThatThrownBy(() -> bootstrap.join("c", swapped, DATA))
                .hasMessageContaining("no match found for existing member (" + NEW);
    }

    @Test
    void registeredMemberCannotRejoinWithoutData() {
        Membership admitted = done(added(INITIAL_MEMBERS.membership()).admit(NEW, new DataId(1)));
        responses = List.of(known(admitted, 9));
        assertThatThrownBy(() -> bootstrap.join("c", ALL, DATA))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("member 7 has already been bootstrapped");
    }

    @Test
    void initialMemberStartsIfUnknownToPeers() throws Exception {
        Identity identity = initialMember();
        responses = List.of(
                known(INITIAL_MEMBERS.membership(), 0),
                known(
                        done(INITIAL_MEMBERS
                                .membership()
                                .publish(MemberId.initial(urls(2), "t"), "b", urls(5), new DataId(3), 1)),
                        4));
        assertThat(bootstrap.bootstrapNew(identity, MovedPeers.NONE))
                .isEqualTo(new DataFolder.BootstrapResult(identity, Optional.empty()));
        assertThat(requested).containsExactly(url(2));
    }

    @Test
    void initialMemberThatVotedCannotRejoinWithoutData() {
        Membership published = done(INITIAL_MEMBERS.membership().publish(A, "a", urls(5), new DataId(1), 1));
        responses = List.of(known(INITIAL_MEMBERS.membership(), 0), known(published, 3));
        assertThatThrownBy(() -> bootstrap.bootstrapNew(initialMember(), MovedPeers.NONE))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("member " + A + " has already been bootstrapped");
    }

    @Test
    void initialMemberSeenByPeersCannotRejoinWithoutData() {
        responses = List.of(
                known(INITIAL_MEMBERS.membership(), 0),
                new ClusterInfo(INITIAL_MEMBERS, INITIAL_MEMBERS.membership(), 0, Set.of(A), Map.of(A, new DataId(1))));
        assertThatThrownBy(() -> bootstrap.bootstrapNew(initialMember(), MovedPeers.NONE))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("member " + A + " has already been bootstrapped");
    }

    @Test
    void removedInitialMemberCannotRejoin() {
        responses = List.of(known(done(INITIAL_MEMBERS.membership().remove(A)), 3));
        assertThatThrownBy(() -> bootstrap.bootstrapNew(initialMember(), MovedPeers.NONE))
                .isInstanceOf(RemovedException.class)
                .hasMessage("the member has been permanently removed from the cluster");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bootstrapFailsIfStartedMemberHasSamePeerUrls(boolean isRestored) {
        InitialMembers others = new InitialMembers("t", new TreeMap<>(Map.of("b", urls(2))));
        Membership joined = done(done(others.membership().add(NEW, urls(1))).admit(NEW, new DataId(1)));
        InitialMembers origin = isRestored ? restored(others) : others;
        responses = List.of(new ClusterInfo(origin, joined, 3, Set.of(), Map.of()));
        assertThatThrownBy(() -> bootstrap.bootstrapNew(initialMember(), MovedPeers.NONE))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("member 7 has already been bootstrapped");
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true", "true, true"})
    void newTokenRebuildsClusterInPlace(boolean isOldRestored, boolean isNewRestored) throws Exception {
        InitialMembers others = new InitialMembers("u", INITIAL_MEMBERS.peerUrlsByName());
        Membership membership = done(others.membership().publish(others.id("a"), "a", urls(5), new DataId(1), 1));
        Identity identity = new Identity(
                "a", isNewRestored ? restored(INITIAL_MEMBERS) : INITIAL_MEMBERS, Optional.empty(), DATA, 0);
        responses =
                List.of(new ClusterInfo(isOldRestored ? restored(others) : others, membership, 3, Set.of(), Map.of()));
        assertThat(bootstrap.bootstrapNew(identity, MovedPeers.NONE).identity()).isEqualTo(identity);
    }

    private static InitialMembers restored(InitialMembers members) {
        Map<String, MemberId> ids =
                members.peerUrlsByName().keySet().stream().collect(Collectors.toMap(name -> name, members::id));
        return new InitialMembers("", members.peerUrlsByName(), Optional.of(new InitialMembers.Restore(ids, 1)));
    }

    private void assertJoinFails(SortedMap<String, List<MemberUrl>> initial, String message) {
        assertThatThrownBy(() -> bootstrap.join("c", initial, DATA))
                .isInstanceOf(IOException.class)
                .hasMessage(message);
    }

    private static String etcdFormat(ClusterMember member) {
        return "&{ID:%s RaftAttributes:{PeerURLs:[%s] IsLearner:false} Attributes:{Name:%s ClientURLs:[]}}"
                .formatted(member.id(), member.peerUrls().getFirst(), member.name());
    }

    private static Identity initialMember() {
        return new Identity("a", INITIAL_MEMBERS, Optional.empty(), DATA, 0);
    }

    private static ClusterInfo known(Membership membership, long raftIndex) {
        return new ClusterInfo(INITIAL_MEMBERS, membership, raftIndex, Set.of(A), Map.of());
    }

    private static Membership added(Membership membership) {
        return done(membership.add(NEW, urls(3)));
    }

    private static Membership done(Membership.Change change) {
        return ((Membership.Change.Done) change).next();
    }

    private static List<MemberUrl> urls(int port) {
        return List.of(url(port));
    }

    private static MemberUrl url(int port) {
        return new MemberUrl("http://127.0.0.1:" + port);
    }
}
