package io.e3fx.node.tls;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The TLS configuration of one port. Immutable.
 *
 * @param certificate the member's certificate and any intermediates, in PEM
 * @param key the unencrypted private key in PEM: PKCS #8, PKCS #1 (RSA) or SEC 1 (EC)
 * @param clients which clients are accepted
 * @param cipherSuites the enabled TLS 1.2 suites; empty for secure defaults
 * @param outgoing the key pair for outgoing peer connections; if empty, {@code certificate} and {@code key} are used
 */
public record TlsSettings(
        Path certificate,
        Path key,
        Clients clients,
        List<String> cipherSuites,
        Versions versions,
        Optional<KeyPair> outgoing) {

    public TlsSettings {
        cipherSuites = List.copyOf(cipherSuites);
    }

    /** Creates settings without a separate certificate for outgoing connections. */
    public TlsSettings(Path certificate, Path key, Clients clients, List<String> cipherSuites, Versions versions) {
        this(certificate, key, clients, cipherSuites, versions, Optional.empty());
    }

    /** The PEM files of a certificate, with its intermediates, and of its private key. */
    public record KeyPair(Path certificate, Path key) {}

    /**
     * Settings for verifying client certificates. On a peer port, they also apply to the other members' server
     * certificates.
     *
     * @param certificates whether clients must present a certificate
     * @param trustedCas the CA certificates in PEM; empty to use the system CAs
     * @param crlFile a CRL in PEM or DER
     * @param allowed the name that a client certificate must have
     */
    public record Clients(
            Certificates certificates, Optional<Path> trustedCas, Optional<Path> crlFile, AllowedName allowed) {}

    /** The name that a certificate must be issued for. */
    public sealed interface AllowedName {
        /** Any certificate signed by a trusted CA. */
        record Any() implements AllowedName {}

        /** One of these host names or IP addresses must be a subject alternative name. */
        record Hostname(List<String> names) implements AllowedName {}

        /**
         * The subject's common name must equal one of these names. The whole comma-separated list is also accepted as
         * one name, because a common name may contain commas.
         */
        record CommonName(List<String> names) implements AllowedName {}
    }

    /** The TLS versions that are offered. */
    public enum Versions {
        /** TLS 1.2 and 1.3. */
        BOTH,
        ONLY_1_2,
        ONLY_1_3;

        /** Returns the JSSE protocol names, newest first. */
        List<String> protocols() {
            return switch (this) {
                case BOTH -> List.of("TLSv1.3", "TLSv1.2");
                case ONLY_1_2 -> List.of("TLSv1.2");
                case ONLY_1_3 -> List.of("TLSv1.3");
            };
        }
    }

    /** Whether clients must present a certificate. */
    public enum Certificates {
        /** No client certificate is requested. */
        NOT_REQUESTED,
        /**
         * No client certificate is requested, and a connecting member accepts any server certificate ({@code
         * --peer-auto-tls}).
         */
        UNVERIFIED,
        /** The handshake fails without a valid client certificate. */
        REQUIRED,
        /**
         * A valid client certificate is required, and its common name identifies the user ({@code --client-cert-auth}).
         */
        NAMES_USER
    }
}
