package io.e3fx.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.e3fx.node.tls.TlsSettings;
import io.e3fx.node.tls.TlsSettings.AllowedName;
import io.e3fx.node.tls.TlsSettings.Certificates;
import io.e3fx.node.tls.TlsSettings.Clients;
import io.e3fx.node.tls.TlsSettings.Versions;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the TLS flags. Messages, exit statuses and flag precedence match etcd 3.4.23. */
class TlsAssemblyTest {
    private static final List<String> HTTPS = List.of(
            "--listen-client-urls=http://127.0.0.1:1,https://127.0.0.1:2", "--advertise-client-urls=https://h:2");

    private static final List<String> PEER_HTTPS =
            List.of("--listen-peer-urls=https://127.0.0.1:3", "--initial-advertise-peer-urls=https://h:3");

    @Test
    void mapsClientFlagsToTlsSettings() throws Exception {
        assertThat(tls(
                        "--cert-file=c.pem",
                        "--key-file=k.pem",
                        "--client-cert-auth",
                        "--trusted-ca-file=ca.pem",
                        "--client-crl-file=r.pem",
                        "--client-cert-allowed-hostname=h,i",
                        "--cipher-suites=A,B"))
                .contains(new TlsSettings(
                        Path.of("c.pem"),
                        Path.of("k.pem"),
                        new Clients(
                                Certificates.NAMES_USER,
                                Optional.of(Path.of("ca.pem")),
                                Optional.of(Path.of("r.pem")),
                                new AllowedName.Hostname(List.of("h", "i"))),
                        List.of("A", "B"),
                        Versions.BOTH));
    }

    @Test
    void requestsNoClientCertificateByDefault() throws Exception {
        assertThat(tls("--cert-file=c.pem", "--key-file=k.pem"))
                .contains(new TlsSettings(
                        Path.of("c.pem"),
                        Path.of("k.pem"),
                        new Clients(
                                Certificates.NOT_REQUESTED, Optional.empty(), Optional.empty(), new AllowedName.Any()),
                        List.of(),
                        Versions.BOTH));
    }

    @Test
    void trustedCaFileFlagMakesClientCertificatesMandatory() throws Exception {
        assertThat(certificates("--trusted-ca-file=ca.pem")).isEqualTo(Certificates.REQUIRED);
    }

    @Test
    void clientCertAuthIdentifiesUsersByCertificate() throws Exception {
        assertThat(certificates("--client-cert-auth")).isEqualTo(Certificates.NAMES_USER);
    }

    private static Certificates certificates(String flag) throws Exception {
        return tls("--cert-file=c.pem", "--key-file=k.pem", flag)
                .orElseThrow()
                .clients()
                .certificates();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--debug | TLS key/cert (--cert-file, --key-file) must be provided for client url https://127.0.0.1:2 with HTTPS scheme",
                "--trusted-ca-file=x.pem | TLS key/cert (--cert-file, --key-file) must be provided for client url https://127.0.0.1:2 with HTTPS scheme",
                "--cert-file=x.pem | KeyFile and CertFile must both be present[key: , cert: x.pem]",
                "--key-file=x.pem | KeyFile and CertFile must both be present[key: x.pem, cert: ]"
            })
    void requiresBothCertificateAndKey(String flag, String message) {
        var rejected = catchThrowableOfType(ConfigException.class, () -> tls(flag));

        assertThat(rejected.line()).isEqualTo(message);
        assertThat(rejected.exitStatus()).isEqualTo(1);
    }

    @Test
    void warnsThatTlsFlagsAreIgnoredForHttpUrl() throws Exception {
        var run = run(Stream.of(
                "--listen-client-urls=http://127.0.0.1:1",
                "--advertise-client-urls=https://h:1",
                "--cert-file=c.pem",
                "--client-cert-auth"));

        assertThat(run.config().access().clientTls()).isEmpty();
        assertThat(run.warnings())
                .containsExactly(
                        "The scheme of client url http://127.0.0.1:1 is HTTP while key/cert files are presented. Ignored key/cert files.",
                        "The scheme of client url http://127.0.0.1:1 is HTTP while client cert auth (--client-cert-auth) is enabled. Ignored client cert auth for this url.");
    }

    @Test
    void warnsThatCrlAndHostnameFlagsNeedClientCertAuth() throws Exception {
        assertThat(run(Stream.of("--client-crl-file=r.pem", "--client-cert-allowed-hostname=h"))
                        .warnings())
                .containsExactly(
                        "--client-crl-file has no effect: client certificates are not requested without --client-cert-auth.",
                        "--client-cert-allowed-hostname has no effect: client certificates are not requested without --client-cert-auth.");
    }

    @Test
    void mapsPeerFlagsToTlsSettings() throws Exception {
        assertThat(run(Stream.concat(
                                PEER_HTTPS.stream(),
                                Stream.of(
                                        "--peer-cert-file=c.pem",
                                        "--peer-key-file=k.pem",
                                        "--peer-trusted-ca-file=ca.pem",
                                        "--peer-crl-file=r.pem",
                                        "--peer-cert-allowed-cn=n",
                                        "--cipher-suites=A")))
                        .config()
                        .access()
                        .peerTls())
                .contains(new TlsSettings(
                        Path.of("c.pem"),
                        Path.of("k.pem"),
                        new Clients(
                                Certificates.REQUIRED,
                                Optional.of(Path.of("ca.pem")),
                                Optional.of(Path.of("r.pem")),
                                new AllowedName.CommonName(List.of("n"))),
                        List.of("A"),
                        Versions.BOTH));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--debug | cannot listen on TLS for 127.0.0.1:3: KeyFile and CertFile are not presented",
                "--peer-cert-file=x.pem | KeyFile and CertFile must both be present[key: , cert: x.pem]",
                "--peer-cert-file=c --peer-key-file=k --peer-cert-allowed-cn=a --peer-cert-allowed-hostname=b | AllowedCN and AllowedHostname are mutually exclusive (cn=\"a\", hostname=\"b\")"
            })
    void reportsInvalidPeerSettings(String flags, String message) {
        var rejected = catchThrowableOfType(
                ConfigException.class, () -> run(Stream.concat(PEER_HTTPS.stream(), Stream.of(flags.split(" ")))));

        assertThat(rejected.line()).isEqualTo(message);
        assertThat(rejected.exitStatus()).isEqualTo(1);
    }

    @Test
    void rejectsMixedPeerSchemes() throws Exception {
        var rejected = catchThrowableOfType(
                ConfigException.class,
                () -> run(Stream.of("--listen-peer-urls=https://127.0.0.1:3,http://127.0.0.1:4")));

        assertThat(rejected.line())
                .isEqualTo(
                        "error verifying flags, --listen-peer-urls=http://127.0.0.1:4,https://127.0.0.1:3 must be all http or all https. See 'e3fx node --help'.");
        assertThat(run(Stream.of("--peer-cert-file=c", "--peer-client-cert-auth"))
                        .warnings())
                .containsExactly(
                        "The scheme of peer url http://localhost:2380 is HTTP while peer key/cert files are presented. Ignored peer key/cert files.",
                        "The scheme of peer url http://localhost:2380 is HTTP while client cert auth (--peer-client-cert-auth) is enabled. Ignored client cert auth for this url.");
    }

    @Test
    void restrictsTlsVersions() throws Exception {
        assertThat(versions("TLS1.2", "TLS1.3")).isEqualTo(Versions.BOTH);
        assertThat(versions("TLS1.3", "")).isEqualTo(Versions.ONLY_1_3);
        assertThat(versions("", "TLS1.2")).isEqualTo(Versions.ONLY_1_2);
        assertThatThrownBy(() -> versions("TLS1.3", "TLS1.2")).isInstanceOf(ConfigException.class);
    }

    private static Versions versions(String min, String max) throws ConfigException {
        return tls("--cert-file=c", "--key-file=k", "--tls-min-version=" + min, "--tls-max-version=" + max)
                .orElseThrow()
                .versions();
    }

    private static Optional<TlsSettings> tls(String... flags) throws ConfigException {
        return run(Stream.concat(HTTPS.stream(), Stream.of(flags)))
                .config()
                .access()
                .clientTls();
    }

    private static Invocation.Run run(Stream<String> words) throws ConfigException {
        return (Invocation.Run) Invocation.of(words.toList(), Map.of());
    }
}
