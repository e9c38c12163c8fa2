package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.connection.AddressMap;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.members.WriteProbe;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.cluster.MemberChange;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.V3Client;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.StatusRequest;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.TestMember;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an open session sends a learner nothing that it must reject. */
class LearnerRequestsTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster(3);
    private final TestMember learner = cluster.addLearner();

    @ParameterizedTest
    @CsvSource({"V3, ''", "V3, root"})
    @Tag("long")
    void routineRequestsOfOtherUsersSpareTheLearner(ApiVersion api, String user) throws Exception {
        routineRequestsSpareTheLearnerUntilItIsPromoted(api, user);
    }

    @ParameterizedTest
    @CsvSource({"V3, alice", "V2, ''"})
    void routineRequestsSpareTheLearnerUntilItIsPromoted(ApiVersion api, String user) throws Exception {
        Credentials alice = cluster.addUser("alice", "/");
        Optional<Credentials> credentials = Optional.empty();
        if (!user.isEmpty()) {
            cluster.enableAuth();
            credentials = Optional.of(user.equals("root") ? TestCluster.ROOT : alice);
        }
        List<Endpoint> entered =
                List.of(learner.endpoint(), cluster.member("m1").endpoint());
        var access = new ConnectionSettings(entered, credentials, Optional.empty(), AddressMap.NONE)
                .with(api)
                .withEnvironment(kit.options().environment());
        try (Session session = new Session(access, _ -> {}, _ -> {}, _ -> {}, _ -> {}, new PasswordGuard.Sightings())) {
            session.start();
            WriteProbe probe = session.writeProbe().orElseThrow();
            runForAMinute(probe);
            var _ = cluster.traffic().takeRequests();

            runForAMinute(probe);

            assertThat(cluster.traffic().takeRequests())
                    .filteredOn(request -> request.member().equals(learner))
                    .isNotEmpty()
                    .allMatch(LearnerRequestsTest::isServed);
            assertThat(session.evidence().survey().isOneCluster()).isTrue();

            try (V3Client root = new V3Client(entered, kit.options().withCredentials(TestCluster.ROOT))) {
                var _ = root.change(new MemberChange.Promote(learner.id().text()));
            }
            runForAMinute(probe);
            assertThat(probe.endpoints()).contains(learner.endpoint());
        }
    }

    private void runForAMinute(WriteProbe probe) {
        kit.clock().advance(Duration.ofMinutes(1));
        for (Endpoint member : probe.endpoints()) {
            var _ = kit.clock().submit(() -> probe.send(member));
            kit.clock().settle();
        }
    }

    private static boolean isServed(SentRequest request) {
        return request.message()
                .map(message -> message instanceof StatusRequest
                        || (message instanceof RangeRequest range && range.getSerializable()))
                .orElse(true);
    }
}
