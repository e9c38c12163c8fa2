package io.e3fx.node.api.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.messages.Member;
import io.e3fx.messages.MemberAddRequest;
import io.e3fx.messages.MemberAddResponse;
import io.e3fx.messages.MemberListRequest;
import io.e3fx.messages.MemberListResponse;
import io.e3fx.messages.MemberPromoteRequest;
import io.e3fx.messages.MemberPromoteResponse;
import io.e3fx.messages.MemberRemoveRequest;
import io.e3fx.messages.MemberRemoveResponse;
import io.e3fx.messages.MemberUpdateRequest;
import io.e3fx.messages.MemberUpdateResponse;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.machine.NotCommittedException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the Cluster service against the recorded cases in 09-cluster.json. */
class ClusterServiceTest {
    private static final String SERVICE = "/etcdserverpb.Cluster/";
    private static final String ADD = SERVICE + "MemberAdd";
    private static final String REMOVE = SERVICE + "MemberRemove";
    private static final String UPDATE = SERVICE + "MemberUpdate";
    private static final String PROMOTE = SERVICE + "MemberPromote";
    private static final MemberListRequest LINEARIZABLE =
            MemberListRequest.newBuilder().setLinearizable(true).build();
    private static final CallStatus NOT_FOUND = new CallStatus(StatusCode.NOT_FOUND, "etcdserver: member not found");

    private final ServedMethods methods = new ServedMethods();
    private final Member self = Member.newBuilder()
            .setID(methods.member.self().id().value())
            .setName("one")
            .addPeerURLs("http://127.0.0.1:2380")
            .addClientURLs("http://127.0.0.1:2379")
            .build();

    @Test
    void memberListHeaderHasNoRevision() {
        MemberListResponse list = list(LINEARIZABLE);

        assertThat(list.getMembersList()).containsExactly(self);
        assertThat(list.getHeader().getRevision()).isZero();
        assertThat(list.getHeader().getMemberId()).isEqualTo(self.getID());
    }

    @Test
    void onlyLinearizableListRequiresQuorum() {
        methods.consensus.failWith(new NotCommittedException("no quorum"));

        assertThat(list(MemberListRequest.getDefaultInstance()).getMembersList())
                .containsExactly(self);
        assertThat(methods.rejection(SERVICE + "MemberList", LINEARIZABLE))
                .isEqualTo(new CallStatus(StatusCode.UNAVAILABLE, "etcdserver: request timed out"));
    }

    @Test
    void addsUpdatesAndRemovesMember() {
        MemberAddResponse added = methods.response(ADD, add("http://h:1"), MemberAddResponse.class);
        Member member = added.getMember();
        assertThat(member.getPeerURLsList()).containsExactly("http://h:1");
        assertThat(added.getMembersList()).containsExactlyInAnyOrder(self, member);

        MemberUpdateRequest update = MemberUpdateRequest.newBuilder()
                .setID(member.getID())
                .addPeerURLs("http://h:2")
                .build();
        assertThat(methods.response(UPDATE, update, MemberUpdateResponse.class).getMembersList())
                .contains(member.toBuilder().setPeerURLs(0, "http://h:2").build());

        assertThat(remove(member.getID())).containsExactly(self);
        assertThat(methods.rejection(REMOVE, removal(member.getID()))).isEqualTo(NOT_FOUND);
    }

    @Test
    void rejectsDuplicatePeerUrl() {
        assertThat(methods.rejection(ADD, add("http://127.0.0.1:2380")))
                .isEqualTo(new CallStatus(StatusCode.FAILED_PRECONDITION, "etcdserver: Peer URLs already exists"));
    }

    @Test
    void rejectsInvalidUrls() {
        CallStatus bad = new CallStatus(StatusCode.INVALID_ARGUMENT, "etcdserver: given member URLs are invalid");

        assertThat(methods.rejection(ADD, MemberAddRequest.getDefaultInstance()))
                .isEqualTo(bad);
        assertThat(methods.rejection(ADD, add("ftp://h:1"))).isEqualTo(bad);
        assertThat(methods.rejection(UPDATE, MemberUpdateRequest.getDefaultInstance()))
                .isEqualTo(bad);
    }

    @Test
    void listsMemberAsLearnerUntilPromoted() {
        MemberAddRequest learner =
                add("http://h:1").toBuilder().setIsLearner(true).build();
        Member added = methods.response(ADD, learner, MemberAddResponse.class).getMember();
        assertThat(added.getIsLearner()).isTrue();
        assertThat(list(LINEARIZABLE).getMembersList()).containsExactlyInAnyOrder(self, added);
        assertThat(methods.rejection(ADD, learner))
                .isEqualTo(new CallStatus(
                        StatusCode.FAILED_PRECONDITION, "etcdserver: too many learner members in cluster"));
        assertThat(methods.response(PROMOTE, promotion(added.getID()), MemberPromoteResponse.class)
                        .getMembersList())
                .contains(added.toBuilder().setIsLearner(false).build());
    }

    @Test
    void unknownMembersCanBeNeitherPromotedNorRemoved() {
        assertThat(methods.rejection(REMOVE, removal(123))).isEqualTo(NOT_FOUND);
        assertThat(methods.rejection(PROMOTE, promotion(123))).isEqualTo(NOT_FOUND);
        assertThat(methods.rejection(PROMOTE, promotion(self.getID())).message())
                .isEqualTo("etcdserver: can only promote a learner member");
    }

    @Test
    void reportsUnhealthyClusterAsUnavailableWithEtcdMessage() {
        methods.consensus.failWith(new NotCommittedException("etcdserver: unhealthy cluster"));

        assertThat(methods.rejection(ADD, add("http://h:1")))
                .isEqualTo(new CallStatus(StatusCode.UNAVAILABLE, "etcdserver: unhealthy cluster"));
    }

    private MemberListResponse list(MemberListRequest request) {
        return methods.response(SERVICE + "MemberList", request, MemberListResponse.class);
    }

    private static MemberAddRequest add(String peerUrl) {
        return MemberAddRequest.newBuilder().addPeerURLs(peerUrl).build();
    }

    private List<Member> remove(long id) {
        return methods.response(REMOVE, removal(id), MemberRemoveResponse.class).getMembersList();
    }

    private static MemberRemoveRequest removal(long id) {
        return MemberRemoveRequest.newBuilder().setID(id).build();
    }

    private static MemberPromoteRequest promotion(long id) {
        return MemberPromoteRequest.newBuilder().setID(id).build();
    }
}
