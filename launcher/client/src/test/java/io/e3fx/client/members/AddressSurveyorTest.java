package io.e3fx.client.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.cluster.MemberChange;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.V3Client;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.TestMember;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class AddressSurveyorTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster(3);
    private final TestMember m1 = cluster.member("m1");
    private final TestMember m2 = cluster.member("m2");
    private ClientOptions options = kit.options();

    @Test
    void busyClusterWithALearnerIsOneCluster() throws Exception {
        TestMember learner = cluster.addLearner();
        cluster.traffic().beforeEach(SentRequest::isRead, _ -> cluster.put("/a", "1"));

        AddressSurvey survey = survey(m1, m2, learner);

        assertThat(survey.isOneCluster()).isTrue();
        assertThat(survey.divergedRevisions()).isEmpty();
        assertThat(cluster.traffic().takeRequests())
                .filteredOn(request -> request.member().equals(learner))
                .noneMatch(SentRequest::isRead);
    }

    @Test
    void membershipChangeDuringSurveyIsNoSplit() throws Exception {
        cluster.traffic()
                .beforeNext(
                        SentRequest.named("MemberList")
                                .and(request -> request.member().equals(m2)),
                        cluster::addLearner);

        assertThat(survey(m1, m2).isSplit()).isFalse();
    }

    @Test
    void silentAddressIsNeitherAnotherClusterNorProofOfOne() throws Exception {
        m2.freeze();

        AddressSurvey survey = survey(m1, m2);

        assertThat(addresses(survey)).containsExactly(List.of(m1.endpoint()));
        assertThat(survey.unidentified()).containsExactly(m2.endpoint());
        assertThat(survey.isOneCluster()).isFalse();
    }

    @Test
    void separatesClustersByIdEvenWithoutQuorum() throws Exception {
        TestCluster other = kit.cluster(2);
        other.member("m2").kill();

        assertThat(addresses(survey(m1, other.member("m1"), m2)))
                .containsExactly(
                        List.of(m1.endpoint(), m2.endpoint()),
                        List.of(other.member("m1").endpoint()));
    }

    @Test
    void separatesClustersWithEqualIdsByTheirMembers() throws Exception {
        TestCluster twin = cluster.twin();
        try (V3Client client = new V3Client(twin.endpoints(), options)) {
            var _ = client.change(new MemberChange.Remove(twin.member("m3").id().text()));
        }

        assertThat(survey(m1, twin.member("m2")).clusters())
                .extracting(AddressSurvey.Cluster::memberNames)
                .containsExactly(List.of("m1", "m2", "m3"), List.of("m1", "m2"));
    }

    @Test
    void differentRevisionsMeanTwinsForOneMemberAndDivergenceForTwo() throws Exception {
        TestCluster twin = cluster.twin();
        cluster.put("/a", "1");

        assertThat(survey(m1, twin.member("m1")).isSplit()).isTrue();
        assertThat(survey(m1, twin.member("m2")).divergedRevisions())
                .isEqualTo(Map.of(m1.endpoint(), 2L, twin.member("m2").endpoint(), 1L));
    }

    @Test
    void addressThatRejectsAWorkingLoginIsAnotherCluster() throws Exception {
        TestCluster other = kit.cluster();
        other.enableAuth();
        options = options.withCredentials(cluster.addUser("alice"));
        cluster.enableAuth();

        assertThat(addresses(survey(other.member("m1"), m1, m2)))
                .containsExactly(List.of(other.member("m1").endpoint()), List.of(m1.endpoint(), m2.endpoint()));
    }

    private AddressSurvey survey(TestMember... members) throws Exception {
        List<Endpoint> addresses = Stream.of(members).map(TestMember::endpoint).toList();
        try (V3Client client = new V3Client(addresses, options)) {
            return kit.clock().call(() -> new AddressSurveyor(client, true, kit.clock()).run(addresses));
        }
    }

    private static List<List<Endpoint>> addresses(AddressSurvey survey) {
        return survey.clusters().stream().map(AddressSurvey.Cluster::addresses).toList();
    }
}
