package io.e3fx.launcher.cli.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cli.CommandRun;
import io.e3fx.launcher.cluster.RealEtcdCluster;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.pem.CertificateIssuer;
import io.e3fx.pem.CertificateIssuer.Purpose;
import io.e3fx.pem.Pem;
import io.e3fx.testkit.ExternalProgram;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyPair;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands against real etcd, which reads its certificate files again for each handshake. */
@Tag("long")
@Needs(ExternalProgram.ETCD)
class EtcdCertificatesIT {

    private static final Purpose LOCAL = new Purpose.Server(List.of("127.0.0.1"));
    private static final int VALID = 200;
    private static final int EXPIRED = -3;
    private static final int NOT_YET_VALID = 400;

    @TempDir
    private Path folder;

    @AutoClose
    private RealEtcdCluster etcd;

    private CertificateIssuer ca;
    private String url;

    @BeforeEach
    void start() throws Exception {
        ca = new CertificateIssuer("CN=ca", CertificateIssuer.newKeys());
        issue(ca, "ca", ca.keys(), new Purpose.Ca(), VALID);
        for (String name : List.of("server", "client", "peer")) {
            issue(ca, name, LOCAL, VALID);
        }
        etcd = new RealEtcdCluster(folder.resolve("etcd"), 1);
        url = "https://" + etcd.endpoints().getFirst().authority();
        etcd.command(0).replaceAll(flag -> flag.replace("http://", "https://"));
        Map.of("--", "server", "--peer-", "peer")
                .forEach((prefix, name) -> etcd.command(0)
                        .addAll(List.of(
                                prefix + "cert-file=" + crt(name),
                                prefix + "key-file=" + key(name),
                                prefix + "trusted-ca-file=" + crt("ca"),
                                prefix + "client-cert-auth")));
        etcd.startMember(0);
        ClusterFixture.await(
                "etcd is ready",
                ClusterFixture.TIMEOUT,
                () -> run("etcdctl", "put", "a", "1").startsWith("OK"));
    }

    @Test
    void commandsNameTheCauseOfAFailedHandshake() throws Exception {
        issue(ca, "server", LOCAL, EXPIRED);
        assertCause("the server certificate (CN=server) expired on");
        issue(ca, "server", LOCAL, NOT_YET_VALID);
        assertCause("the server certificate (CN=server) is not yet valid");
        issue(ca, "server", new Purpose.Server(List.of("etcd.example")), VALID);
        assertCause("was issued for etcd.example, not for 127.0.0.1");
        issue(new CertificateIssuer("CN=ca", CertificateIssuer.newKeys()), "server", LOCAL, VALID);
        assertCause("not signed by a trusted CA");
        issueServerThroughIntermediate(EXPIRED);
        assertCause("the CA certificate (CN=intermediate) expired on");
        issue(ca, "server", LOCAL, VALID);
        issue(ca, "client", LOCAL, EXPIRED);
        assertCause("the client certificate (CN=client) expired on");
    }

    @Test
    void commandsVerifyTheServerName() throws Exception {
        issue(ca, "server", new Purpose.Server(List.of("etcd.example")), VALID);
        String name = "--tls-server-name=etcd.example";

        assertThat(run("etcdctl", "put", "a", "2", name)).startsWith("OK");
        assertThat(run("du", name)).contains("(all keys)");
        assertThat(run("du", "--tls-server-name=other.example")).contains("not for other.example");
    }

    @Test
    void commandsTakeTheKeyPasswordFromAPromptOrAVariable() throws Exception {
        encryptKey("client", "walnut");
        for (String[] command : List.of(connected("du"), connected("etcdctl", "get", "a"))) {
            CommandRun asked = CommandRun.untimed("walnut\n", Map.of(), command);
            assertThat(asked.err()).contains("Private key password:");
            assertThat(asked.status()).isZero();
            assertThat(CommandRun.untimed("", Map.of("E3FX_KEY_PASSWORD", "walnut"), command)
                            .status())
                    .isZero();
            assertThat(CommandRun.untimed("", Map.of(), command).err()).contains("a password is required");
        }
    }

    private void encryptKey(String name, String password) throws Exception {
        String scheme = "PBEWithSHA1AndDESede";
        Cipher cipher = Cipher.getInstance(scheme);
        cipher.init(
                Cipher.ENCRYPT_MODE,
                SecretKeyFactory.getInstance(scheme).generateSecret(new PBEKeySpec(password.toCharArray())));
        byte[] encrypted = cipher.doFinal(Pem.privateKey(key(name)).getEncoded());
        byte[] der = new EncryptedPrivateKeyInfo(cipher.getParameters(), encrypted).getEncoded();
        Files.writeString(
                key(name),
                "-----BEGIN ENCRYPTED PRIVATE KEY-----\n%s\n-----END ENCRYPTED PRIVATE KEY-----\n"
                        .formatted(Base64.getMimeEncoder().encodeToString(der)));
    }

    @Test
    void doctorChecksEveryCertificateInUse() throws Exception {
        issueServerThroughIntermediate(20);
        issue(ca, "ca", ca.keys(), new Purpose.Ca(), 20);
        issue(ca, "unused", new Purpose.Ca(), EXPIRED);
        append("ca", "unused");
        issue(ca, "client", LOCAL, 20);
        issue(ca, "peer", LOCAL, EXPIRED);

        assertThat(run("doctor", "--window=5s"))
                .contains(
                        "Peer certificate expired on",
                        "Client certificate expires on",
                        "CA certificate expires on",
                        "Renew CN=intermediate, CN=ca,")
                .doesNotContain("Server certificate", "CN=unused");
    }

    @Test
    void doctorExplainsMemberThatItsPeerCertificateLocksOut() throws Exception {
        issue(ca, "old", LOCAL, VALID);
        try (RealEtcdCluster three = new RealEtcdCluster(folder.resolve("three"), 3)) {
            for (int i = 0; i < 3; i++) {
                String name = i == 2 ? "old" : "peer";
                three.command(i)
                        .replaceAll(flag -> flag.contains("client-urls") ? flag : flag.replace("http:", "https:"));
                three.command(i)
                        .addAll(List.of(
                                "--peer-cert-file=" + crt(name),
                                "--peer-key-file=" + key(name),
                                "--peer-trusted-ca-file=" + crt("ca"),
                                "--peer-client-cert-auth"));
                three.startMember(i);
            }
            String first = "--endpoints=" + three.endpoints().getFirst();
            awaitHealthy("--endpoints=" + three.endpoints().getLast());
            three.kill(2);
            issue(ca, "old", LOCAL, EXPIRED);
            String metrics = "http://127.0.0.1:" + ClusterFixture.freePorts(1).getFirst();
            three.command(2).add("--listen-metrics-urls=" + metrics);
            three.startMember(2);
            awaitHealthy(first);

            CommandRun doctor =
                    CommandRun.of(folder.resolve("home"), "doctor", first, "--metrics-url=" + metrics, "--window=5s");
            assertThat(doctor.out())
                    .contains("Peer certificate expired on", "Running, but waiting for a quorum: etcd3");
        }
    }

    private void awaitHealthy(String endpoints) throws Exception {
        ClusterFixture.await(
                "etcd is healthy",
                ClusterFixture.TIMEOUT,
                () -> CommandRun.of(folder.resolve("home"), "etcdctl", endpoints, "endpoint", "health")
                                .status()
                        == 0);
    }

    private void assertCause(String cause) {
        assertThat(List.of(run("doctor"), run("du"), run("etcdctl", "get", "a")))
                .allSatisfy(output -> assertThat(output).contains(cause));
    }

    private String run(String... words) {
        var run = CommandRun.of(folder.resolve("home"), connected(words));
        return run.out() + run.err();
    }

    private String[] connected(String... words) {
        Stream<String> connection = Stream.of(
                "--endpoints=" + url, "--cacert=" + crt("ca"), "--cert=" + crt("client"), "--key=" + key("client"));
        return Stream.concat(Stream.of(words), connection).toArray(String[]::new);
    }

    private void issueServerThroughIntermediate(int daysLeft) throws Exception {
        var intermediate = new CertificateIssuer("CN=intermediate", CertificateIssuer.newKeys());
        issue(ca, "intermediate", intermediate.keys(), new Purpose.Ca(), daysLeft);
        issue(intermediate, "server", LOCAL, VALID);
        append("server", "intermediate");
    }

    private void issue(CertificateIssuer issuer, String name, Purpose purpose, int daysLeft) throws Exception {
        issue(issuer, name, CertificateIssuer.newKeys(), purpose, daysLeft);
    }

    /** Writes a certificate with a lifetime of one year. */
    private void issue(CertificateIssuer issuer, String name, KeyPair keys, Purpose purpose, int daysLeft)
            throws Exception {
        OffsetDateTime start =
                OffsetDateTime.now(ZoneOffset.UTC).plusDays(daysLeft).minusYears(1);
        Pem.writeKey(key(name), keys);
        Pem.writeCertificate(crt(name), issuer.issue("CN=" + name, keys.getPublic(), purpose, start, 1));
    }

    private void append(String bundle, String name) throws IOException {
        Files.write(crt(bundle), Files.readAllBytes(crt(name)), StandardOpenOption.APPEND);
    }

    private Path crt(String name) {
        return folder.resolve(name + ".crt");
    }

    private Path key(String name) {
        return folder.resolve(name + ".key");
    }
}
