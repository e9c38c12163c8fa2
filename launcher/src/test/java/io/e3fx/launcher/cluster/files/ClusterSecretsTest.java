package io.e3fx.launcher.cluster.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import io.e3fx.launcher.cluster.spec.Security;
import io.e3fx.pem.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterSecretsTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private final LocalAccess access;
    private final ClusterSecrets secrets;

    ClusterSecretsTest(@TempDir Path folder) throws IOException {
        access = new LocalAccess(folder, new Security(true, true));
        secrets = new ClusterSecrets(access);
        secrets.prepare(NOW);
    }

    @Test
    void onlyTheUserCanAccessSecretFiles() throws IOException {
        try (Stream<Path> files = Files.walk(access.secrets())) {
            assertThat(files)
                    .hasSize(11)
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .endsWith("------"));
        }
    }

    @ParameterizedTest
    @CsvSource({"member, 365", "peer, 365", "client, 1826", "ca, 1826"})
    void renewsCertificateAtHalfItsLifetimeAndKeepsKeyPair(String name, int days) throws Exception {
        X509Certificate first = certificate(name);
        X509Certificate ca = certificate("ca");

        secrets.renew(NOW.plus(Duration.ofDays(days - 3)));
        assertThat(certificate(name)).isEqualTo(first);

        secrets.renew(NOW.plus(Duration.ofDays(days)));
        assertThat(certificate(name).getNotAfter()).isAfter(first.getNotAfter());
        assertThat(certificate(name).getPublicKey()).isEqualTo(first.getPublicKey());
        certificate(name).verify(ca.getPublicKey());
    }

    @Test
    void replacesCaIfItsKeyIsMissingButFailsIfKeyIsCorrupt() throws Exception {
        Files.writeString(access.key("ca"), "corrupt");
        assertThatThrownBy(() -> secrets.renew(NOW)).hasMessageContaining("ca.key");

        Files.delete(access.key("ca"));
        secrets.renew(NOW);
        certificate("client").verify(certificate("ca").getPublicKey());
    }

    @Test
    void regeneratesDeletedPasswordAndMarksAuthAsPending() throws IOException {
        Files.createFile(secrets.authMarker());
        secrets.prepare(NOW);
        assertThat(secrets.isAuthPending()).isFalse();

        Files.delete(access.passwordFile());
        secrets.prepare(NOW);
        assertThat(secrets.isAuthPending()).isTrue();
        assertThat(access.curlConfig()).content().contains(access.login().orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({"false, false, 1", "true, false, 2", "false, true, 2"})
    void tlsOrAuthRaisesClusterFileFormatFrom1To2(boolean tls, boolean auth, int format) throws Exception {
        ClusterRecord cluster = ClusterRecord.bootstrap(ClusterSpec.defaultPorts())
                .with(ClusterSettings.NONE.changedBy(ClusterSpec.ANY.withSecurity(new Security(tls, auth))));
        String text = ClusterRecordCodec.render(cluster);

        assertThat(JsonObject.parse(text).number("format")).isEqualTo(format);
        assertThat(ClusterRecordCodec.parse(text)).isEqualTo(cluster);
    }

    private X509Certificate certificate(String name) throws IOException {
        return Pem.certificates(access.certificate(name)).getFirst();
    }
}
