package io.e3fx.app.session;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.CuttableProxy;
import io.e3fx.app.OneMember;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Key;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.members.MemberRoute;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.client.members.TwinCheck;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.V3Client;
import io.e3fx.testkit.Needs;
import io.e3fx.testkit.Writes;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a session that reaches real etcd through a mapped port. */
@Tag("long")
@Needs(ETCD)
class MemberAddressesIT {

    private final BlockingQueue<ObservedCluster> views = new LinkedBlockingQueue<>();

    /**
     * The session must not fall back to the member's advertised URL. The server there reports the same cluster and
     * member IDs, but so would a separate cluster that was started with the same flags.
     */
    @Test
    @Timeout(120)
    void usesOnlyEnteredAddressEvenWhileItIsDown(@TempDir Path folder) throws Exception {
        try (OneMember member = OneMember.ofEtcd(folder).awaitReady();
                CuttableProxy mapping = new CuttableProxy()) {
            mapping.connect(member.port());
            Endpoint entered = Endpoint.parse(mapping.url());
            ConnectionSettings access = ConnectionSettings.of(List.of(entered)).with(ApiVersion.V3);
            try (Session session = new Session(
                    access,
                    _ -> {},
                    poll -> views.add(poll.cluster()),
                    _ -> {},
                    _ -> {},
                    new PasswordGuard.Sightings())) {
                session.start();

                ObservedMember leader = await(ObservedState.LEADER);
                assertThat(leader.clientUrl()).contains(entered.uri());
                assertThat(leader.status()).isPresent();
                assertThat(leader.route().kind()).isEqualTo(MemberRoute.Kind.ENTERED);

                mapping.cut();
                assertThat(await(ObservedState.DOWN).clientUrl()).contains(entered.uri());
                assertThat(session.endpoints()).containsExactly(entered);
                assertThat(session.writeProbe().orElseThrow().endpoints()).containsExactly(entered);
            }
        }
    }

    @Test
    @Timeout(120)
    void usesRevisionToDistinguishClustersWithSameIds(@TempDir Path folder) throws Exception {
        try (OneMember member = OneMember.ofEtcd(folder.resolve("member")).awaitReady();
                OneMember twin = member.twin(folder.resolve("twin")).awaitReady();
                V3Client client = new V3Client(Endpoint.parseList(twin.url()), ClientOptions.defaults())) {
            var _ = Writes.applied(client, Write.create(Key.of("/a"), Bytes.of("1"), Ttl.NONE));
            Endpoint entered = Endpoint.parse(member.url());
            Endpoint other = Endpoint.parse(twin.url());
            TwinCheck twins = TwinCheck.of(client);

            assertThat(twins.check(entered, other)).isEqualTo(TwinCheck.Verdict.TWIN);
            assertThat(twins.check(other, entered)).isEqualTo(TwinCheck.Verdict.TWIN);
            assertThat(twins.check(entered, Endpoint.parse("localhost:" + member.port())))
                    .isEqualTo(TwinCheck.Verdict.PLAUSIBLE);
        }
    }

    private ObservedMember await(ObservedState observedState) throws InterruptedException {
        while (true) {
            for (ObservedMember member : views.take().members()) {
                if (member.observedState() == observedState) {
                    return member;
                }
            }
        }
    }
}
