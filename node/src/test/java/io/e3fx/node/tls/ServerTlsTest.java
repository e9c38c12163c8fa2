package io.e3fx.node.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.tls.TlsSettings.AllowedName;
import io.e3fx.node.tls.TlsSettings.Certificates;
import io.e3fx.node.tls.TlsSettings.Clients;
import io.e3fx.node.tls.TlsSettings.Versions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerTlsTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"rsa", "ec", "ed25519"})
    void enablesTls12And13WithModernSuites(String name) throws Exception {
        var engine = ServerTls.open(TestTls.files(name, TestTls.ANY_CLIENT)).newEngine();

        assertThat(engine.getEnabledProtocols()).containsExactly("TLSv1.3", "TLSv1.2");
        assertThat(engine.getEnabledCipherSuites())
                .isNotEmpty()
                .allMatch(suite -> suite.contains("_GCM_") || suite.contains("_CHACHA20_"))
                .noneMatch(suite -> suite.startsWith("TLS_RSA_"));
        assertThat(engine.getNeedClientAuth()).isFalse();
    }

    @Test
    void addsTls13SuitesToConfiguredSuites() throws Exception {
        var files = withSuites("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256", "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305");

        assertThat(ServerTls.open(files).newEngine().getEnabledCipherSuites())
                .containsExactlyInAnyOrder(
                        "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
                        "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
                        "TLS_AES_256_GCM_SHA384",
                        "TLS_AES_128_GCM_SHA256",
                        "TLS_CHACHA20_POLY1305_SHA256");
    }

    @ParameterizedTest
    @CsvSource({"ONLY_1_2, TLSv1.2", "ONLY_1_3, TLSv1.3"})
    void versionLimitAppliesToClientsAndPeers(Versions versions, String protocol) throws Exception {
        var files = new TlsSettings(
                TestTls.file("rsa.pem"), TestTls.file("rsa.key"), TestTls.ANY_CLIENT, List.of(), versions);

        assertThat(ServerTls.open(files).newEngine().getEnabledProtocols()).containsExactly(protocol);
        assertThat(PeerTls.open(files).protocols()).containsExactly(protocol);
    }

    @Test
    void reportsUnknownSuite() {
        assertThatThrownBy(() -> ServerTls.open(withSuites("FOO")))
                .isInstanceOf(IOException.class)
                .hasMessage("unexpected TLS cipher suite \"FOO\"");
    }

    @ParameterizedTest
    @CsvSource({"rsa, ec", "ec, client", "ed25519, rsa"})
    void reportsMismatchedKey(String certificate, String key) {
        Path pem = TestTls.file(certificate + ".pem");
        Path wrong = TestTls.file(key + ".key");

        assertThatThrownBy(
                        () -> ServerTls.open(new TlsSettings(pem, wrong, TestTls.ANY_CLIENT, List.of(), Versions.BOTH)))
                .isInstanceOf(IOException.class)
                .hasMessage("tls: private key does not match public key (%s, %s)", wrong, pem);
    }

    @Test
    void reportsInvalidCaOrCrlFile() {
        Path noList = TestTls.file("ca.pem");
        assertThatThrownBy(() -> ServerTls.open(required(TestTls.file("make.sh"), noList)))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("tls: failed to find any PEM data in certificate input");
        assertThatThrownBy(() -> ServerTls.open(required(TestTls.file("ca.pem"), noList)))
                .isInstanceOf(IOException.class)
                .hasMessage("x509: malformed revocation list (%s)", noList);
    }

    @Test
    void reloadsValidFilesForNewConnectionsAndIgnoresInvalidOnes() throws Exception {
        Path pem = folder.resolve("server.pem");
        Path key = folder.resolve("server.key");
        copy("ec", pem, key, 1);
        ServerTls tls = ServerTls.open(new TlsSettings(pem, key, TestTls.ANY_CLIENT, List.of(), Versions.BOTH));
        assertThat(Handshake.serverName(tls)).isEqualTo("CN=ec");

        copy("rsa", pem, key, 2);
        assertThat(Handshake.serverName(tls)).isEqualTo("CN=rsa");

        Files.copy(TestTls.file("ed25519.pem"), pem, StandardCopyOption.REPLACE_EXISTING);
        Files.setLastModifiedTime(pem, FileTime.fromMillis(3000));
        assertThat(Handshake.serverName(tls)).isEqualTo("CN=rsa");

        Files.delete(pem);
        assertThat(Handshake.serverName(tls)).isEqualTo("CN=rsa");

        copy("ed25519", pem, key, 4);
        assertThat(Handshake.serverName(tls)).isEqualTo("CN=ed25519");
    }

    private static void copy(String name, Path pem, Path key, int seconds) throws IOException {
        Files.write(pem, Files.readAllBytes(TestTls.file(name + ".pem")));
        Files.write(key, Files.readAllBytes(TestTls.file(name + ".key")));
        Files.setLastModifiedTime(pem, FileTime.fromMillis(seconds * 1000L));
        Files.setLastModifiedTime(key, FileTime.fromMillis(seconds * 1000L));
    }

    private static TlsSettings withSuites(String... suites) {
        return new TlsSettings(
                TestTls.file("rsa.pem"), TestTls.file("rsa.key"), TestTls.ANY_CLIENT, List.of(suites), Versions.BOTH);
    }

    private static TlsSettings required(Path caFile, Path revoked) {
        return TestTls.files(
                "ec",
                new Clients(Certificates.REQUIRED, Optional.of(caFile), Optional.of(revoked), new AllowedName.Any()));
    }
}
