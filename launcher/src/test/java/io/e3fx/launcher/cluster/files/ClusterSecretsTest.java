package io.e3fx.launcher.cluster.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import io.e3fx.launcher.cluster.spec.Security;
import io.e3fx.pem.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterSecretsTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    /** The files that the last release before format 3 stored for a cluster with TLS and auth. */
    private static final Path RECORDED = Path.of("src/test/resources/cluster-format-2");

    private final LocalAccess access;
    private final ClusterSecrets secrets;

    ClusterSecretsTest(@TempDir Path folder) throws IOException {
        access = new LocalAccess(folder, new Security(true, true), Optional.empty(), Optional.empty());
        secrets = new ClusterSecrets(access);
        secrets.prepare(NOW);
    }

    @Test
    void recordedClusterKeepsItsSettingsWhenItMoves(@TempDir Path folder) throws Exception {
        Files.copy(RECORDED.resolve("cluster.json"), folder.resolve("cluster.json"));
        ClusterFiles files = new ClusterFiles(folder);
        ClusterRecord recorded = files.record().orElseThrow();

        ClusterRecord moved = recorded.movedTo(19_000);
        files.save(moved);

        assertThat(files.record()).contains(moved);
        assertThat(moved.firstPort()).isEqualTo(19_000);
        assertThat(moved.settings())
                .usingRecursiveComparison()
                .ignoringFields("initialPeerPorts")
                .isEqualTo(recorded.settings());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX file permissions")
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
    void erasedPasswordStaysErasedUntilTheDataIsDeleted() throws IOException {
        Files.createFile(secrets.authMarker());
        secrets.storePassword(Optional.empty());
        secrets.prepare(NOW);
        assertThat(secrets.isAuthPending()).isFalse();
        assertThat(access.credentials()).isEmpty();
        assertThat(access.curlConfig()).doesNotExist();

        Files.delete(secrets.authMarker());
        secrets.prepare(NOW);
        assertThat(access.curlConfig()).content().contains(access.login().orElseThrow());
    }

    @Test
    void deletingThePasswordFileDoesNotReplaceThePassword() throws IOException {
        Files.createFile(secrets.authMarker());
        secrets.prepare(NOW);
        assertThat(secrets.isAuthPending()).isFalse();

        Files.delete(access.passwordFile());
        secrets.prepare(NOW);
        assertThat(secrets.isAuthPending()).isFalse();
        assertThat(access.credentials()).isEmpty();
        assertThat(access.curlConfig()).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void clusterFileKeepsTlsAndAuth(boolean tls, boolean auth) throws Exception {
        ClusterRecord cluster = ClusterRecord.bootstrap(ClusterSpec.defaultPorts())
                .with(ClusterSettings.NONE.changedBy(ClusterSpec.ANY.withSecurity(new Security(tls, auth))));
        String text = ClusterRecordCodec.render(cluster);

        assertThat(ClusterRecordCodec.parse(text)).isEqualTo(cluster);
    }

    @Test
    void recordedFormat2KeepsAllItsFields() throws Exception {
        String text = Files.readString(RECORDED.resolve("cluster.json"));
        ClusterRecord old = ClusterRecordCodec.parse(text);
        assertThat(old.settings().security()).isEqualTo(new Security(true, true));
        String current = text.replace("\"format\":2", "\"format\":5");
        assertThat(ClusterRecordCodec.render(old)).isEqualTo(current);

        ClusterRecord listening = listenOn(old, "fd00::1");
        String migrated = ClusterRecordCodec.render(listening);
        assertThat(migrated).contains("\"listen\":\"fd00::1\"");
        assertThat(ClusterRecordCodec.parse(migrated)).isEqualTo(listening);

        assertThat(ClusterRecordCodec.render(listenOn(listening, "127.0.0.1"))).isEqualTo(current);
    }

    @Test
    void tlsWithoutClientCertificatesIsFormat3() throws Exception {
        ClusterRecord cluster = ClusterRecord.bootstrap(ClusterSpec.defaultPorts())
                .with(ClusterSettings.NONE.changedBy(
                        ClusterSpec.ANY.withSecurity(new Security(Security.Transport.SERVER_TLS, false))));
        String text = ClusterRecordCodec.render(cluster);

        assertThat(ClusterRecordCodec.parse(text)).isEqualTo(cluster);
    }

    @Test
    void recordedSecretsGetPublicKeysAndMissingNamesButKeepTheirCa() throws Exception {
        try (Stream<Path> files = Files.list(RECORDED.resolve("secrets"))) {
            for (Path file : files.toList()) {
                Files.copy(file, access.secrets().resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        X509Certificate ca = certificate("ca");
        X509Certificate client = certificate("client");
        ECPrivateKey key = (ECPrivateKey) Pem.privateKey(access.key("client"));
        Instant soon = ca.getNotBefore().toInstant().plus(Duration.ofDays(2));
        ClusterSecrets named = new ClusterSecrets(new LocalAccess(
                access.folder(),
                access.security(),
                Optional.of("*, Etcd.Test.,fd00::2,not a name"),
                Optional.of(ListenAddress.parse("192.0.2.1"))));
        assertThat(holdsPublicKey("client")).isFalse();

        named.renew(soon);

        assertThat(holdsPublicKey("client")).isTrue();
        assertThat(((ECPrivateKey) Pem.privateKey(access.key("client"))).getS()).isEqualTo(key.getS());
        assertThat(List.of(certificate("ca"), certificate("client"))).containsExactly(ca, client);
        X509Certificate member = certificate("member");
        member.verify(ca.getPublicKey());
        assertThat(member.getSubjectAlternativeNames().stream().map(name -> String.valueOf(name.get(1))))
                .containsExactly(
                        "localhost",
                        "127.0.0.1",
                        "0:0:0:0:0:0:0:1",
                        "host.docker.internal",
                        "host.containers.internal",
                        "192.0.2.1",
                        "etcd.test",
                        "fd00:0:0:0:0:0:0:2",
                        "*.localhost");

        named.renew(soon);
        assertThat(certificate("member")).isEqualTo(member);
    }

    @Test
    void newKeyHoldsItsPublicKey() throws IOException {
        assertThat(holdsPublicKey("client")).isTrue();
    }

    private boolean holdsPublicKey(String name) throws IOException {
        byte[] info = certificate(name).getPublicKey().getEncoded();
        String point = HexFormat.of().formatHex(info, info.length - 65, info.length);
        return HexFormat.of()
                .formatHex(Pem.privateKey(access.key(name)).getEncoded())
                .endsWith(point);
    }

    private static ClusterRecord listenOn(ClusterRecord cluster, String address) {
        return cluster.with(
                cluster.settings().changedBy(ClusterSpec.ANY.withListen(Optional.of(ListenAddress.parse(address)))));
    }

    private X509Certificate certificate(String name) throws IOException {
        return Pem.certificates(access.certificate(name)).getFirst();
    }
}
