package io.e3fx.node.config;

import static io.e3fx.node.config.Flag.Group.SECURITY;

import java.nio.file.Path;
import java.util.List;

/** The supported TLS flags. */
final class TlsFlags {

    static final FlagTable TABLE = new FlagTable();
    static final Flag<Path> CERT_FILE =
            path("cert-file", "Server certificate for client connections, in PEM format; required for https.");
    static final Flag<Path> KEY_FILE =
            path("key-file", "Private key for --cert-file, in PEM format: unencrypted PKCS #8, PKCS #1 or SEC 1.");
    static final Flag<Path> TRUSTED_CA_FILE = path(
            "trusted-ca-file",
            "CA certificates for verifying clients, in PEM format; if set, clients must present" + " a certificate.");
    static final Flag<Boolean> CLIENT_CERT_AUTH = TABLE.define(
            "client-cert-auth",
            FlagTypes.SWITCH,
            "false",
            SECURITY,
            "Require a client certificate, whose CN is the user name. Uses the system CAs"
                    + " without --trusted-ca-file.");
    static final Flag<Path> CLIENT_CRL_FILE =
            path("client-crl-file", "Revocation list for client certificates, in PEM or DER format.");
    static final Flag<List<String>> CLIENT_CERT_ALLOWED_HOSTNAME = TABLE.define(
            "client-cert-allowed-hostname",
            FlagTypes.NAMES,
            "",
            SECURITY,
            "Comma-separated names or IP addresses; a client certificate must be issued for one of them.");
    static final Flag<Path> PEER_CERT_FILE =
            path("peer-cert-file", "Certificate for peer connections, in PEM format; required for https.");
    static final Flag<Path> PEER_KEY_FILE = path("peer-key-file", "Private key for --peer-cert-file, in PEM format.");
    static final Flag<Path> PEER_TRUSTED_CA_FILE = path(
            "peer-trusted-ca-file",
            "CA certificates for verifying peers, in PEM format; if set, peers must present a" + " certificate.");
    static final Flag<Boolean> PEER_CLIENT_CERT_AUTH = TABLE.define(
            "peer-client-cert-auth",
            FlagTypes.SWITCH,
            "false",
            SECURITY,
            "Require a certificate from connecting peers.");
    static final Flag<Path> PEER_CRL_FILE =
            path("peer-crl-file", "Revocation list for peer certificates, in PEM or DER format.");
    static final Flag<List<String>> PEER_CERT_ALLOWED_CN = TABLE.define(
            "peer-cert-allowed-cn",
            FlagTypes.NAMES,
            "",
            SECURITY,
            "Comma-separated common names; a peer certificate must have one of them.");
    static final Flag<List<String>> PEER_CERT_ALLOWED_HOSTNAME = TABLE.define(
            "peer-cert-allowed-hostname",
            FlagTypes.NAMES,
            "",
            SECURITY,
            "Comma-separated names or IP addresses; a peer certificate must be issued for one of them.");
    static final Flag<List<String>> CIPHER_SUITES = TABLE.define(
            "cipher-suites",
            FlagTypes.NAMES,
            "",
            SECURITY,
            "Comma-separated TLS 1.2 cipher suites; TLS 1.3 suites are always enabled.");

    static final Flag<String> MIN_VERSION = TABLE.define(
            "tls-min-version",
            FlagTypes.oneOf("", "TLS1.0", "TLS1.1", "TLS1.2", "TLS1.3"),
            "TLS1.2",
            SECURITY,
            "The minimum TLS version for clients and peers: TLS1.2 or TLS1.3; older versions are"
                    + " treated as TLS1.2.");
    static final Flag<String> MAX_VERSION = TABLE.define(
            "tls-max-version",
            FlagTypes.lenient(FlagTypes.oneOf("", "TLS1.2", "TLS1.3")),
            "",
            SECURITY,
            "The maximum TLS version for clients and peers: TLS1.2 or TLS1.3; TLS1.3 if empty.");
    static final Flag<Path> CA_FILE = path("ca-file", "Former name of --trusted-ca-file, which takes precedence.");
    static final Flag<Path> PEER_CA_FILE =
            path("peer-ca-file", "Former name of --peer-trusted-ca-file, which takes precedence.");

    static final Flag<Path> PEER_CLIENT_CERT_FILE =
            path("peer-client-cert-file", "Certificate for outgoing peer connections; --peer-cert-file if empty.");
    static final Flag<Path> PEER_CLIENT_KEY_FILE =
            path("peer-client-key-file", "Private key for --peer-client-cert-file, in PEM format.");
    static final Flag<Boolean> AUTO_TLS = TABLE.define(
            "auto-tls",
            FlagTypes.SWITCH,
            "false",
            SECURITY,
            "Without --cert-file, use a self-signed certificate in DATA-DIR/fixtures/client.");
    static final Flag<Boolean> PEER_AUTO_TLS = TABLE.define(
            "peer-auto-tls",
            FlagTypes.SWITCH,
            "false",
            SECURITY,
            "Without --peer-cert-file, use a self-signed certificate; members then do not verify each other.");
    static final Flag<Long> SELF_SIGNED_YEARS = TABLE.define(
            "self-signed-cert-validity",
            FlagTypes.lenient(FlagTypes.COUNT),
            "1",
            SECURITY,
            "Validity of self-signed certificates in years; an expired one is replaced at startup.");

    private TlsFlags() {}

    private static Flag<Path> path(String name, String help) {
        return TABLE.define(name, FlagTypes.PATH, "", SECURITY, help);
    }
}
