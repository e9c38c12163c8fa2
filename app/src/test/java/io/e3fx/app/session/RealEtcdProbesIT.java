package io.e3fx.app.session;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.OPENSSL;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Certificates;
import io.e3fx.app.OneMember;
import io.e3fx.app.session.connection.AddressMap;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.health.MemberFacts;
import io.e3fx.testkit.Needs;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Needs({ETCD, OPENSSL})
@Tag("extended")
class RealEtcdProbesIT {

    @Test
    @Timeout(120)
    void quotaAndCertificatesAreReadOverMutualTls(@TempDir Path folder) throws Exception {
        Certificates files = Certificates.in(folder.resolve("pki"));
        ConnectionSettings.Tls tls = ConnectionSettings.Tls.read(
                new TlsFiles(
                        Optional.of(files.file("ca.crt")),
                        Optional.of(files.file("client.crt")),
                        Optional.of(files.file("client.key"))),
                "");
        BlockingQueue<ObservedCluster> polls = new LinkedBlockingQueue<>();
        try (OneMember member = OneMember.ofEtcdWithoutV2(folder, files).awaitReady();
                Session session = new Session(
                        new ConnectionSettings(
                                        Endpoint.parseList(member.url()),
                                        Optional.empty(),
                                        Optional.of(tls),
                                        AddressMap.NONE)
                                .with(ApiVersion.V3),
                        _ -> {},
                        poll -> polls.add(poll.cluster()),
                        _ -> {},
                        _ -> {},
                        new PasswordGuard.Sightings())) {
            session.start();
            Optional<MemberFacts> facts = Optional.empty();
            while (facts.isEmpty()) {
                facts = polls.take().members().stream()
                        .findFirst()
                        .flatMap(session::facts)
                        .filter(known -> known.quotaBytes().isPresent());
            }

            assertThat(facts.get().quotaBytes()).hasValue(2L << 30);
            assertThat(facts.get()
                            .certificates()
                            .server()
                            .orElseThrow()
                            .chain()
                            .leaf()
                            .validity()
                            .notAfter())
                    .isAfter(Instant.now());
            assertThat(tls.clientCertificate().orElseThrow().leaf().validity().notAfter())
                    .isAfter(Instant.now());
        }
    }
}
