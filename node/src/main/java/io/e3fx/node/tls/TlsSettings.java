package io.e3fx.node.tls;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The files and rules of one TLS port. Immutable.
 *
 * @param certificate the member's certificate, and those between it and its authority, in PEM
 * @param key its private key in PEM: PKCS #8, PKCS #1 (RSA) or SEC 1 (EC), not encrypted
 * @param clients which clients are taken
 * @param cipherSuites names of the suites of TLS 1.2 that are offered; empty for a safe choice
 * @param versions the TLS versions that are offered
 * @param outgoing what a member presents when it connects to another one; empty for {@code certificate} and {@code key}
 */
public record TlsSettings(
        Path certificate,
        Path key,
        Clients clients,
        List<String> cipherSuites,
        Versions versions,
        Optional<KeyPair> outgoing) {

    /** Keeps a copy of the list. */
    public TlsSettings {
        cipherSuites = List.copyOf(cipherSuites);
    }

    /** Settings with one certificate. */
    public TlsSettings(Path certificate, Path key, Clients clients, List<String> cipherSuites, Versions versions) {
        this(certificate, key, clients, cipherSuites, versions, Optional.empty());
    }

    /**
     * A certificate and its private key, both in PEM.
     *
     * @param certificate the certificate and its intermediates
     * @param key the private key
     */
    public record KeyPair(Path certificate, Path key) {}

    /**
     * The clients that are accepted.
     *
     * @param certificates whether they have to show a certificate; the rest counts only then
     * @param trustedAuthorities certificates of the authorities, in PEM; those of the system when there is none
     * @param revoked a list of revoked certificates, in PEM or DER
     * @param allowed the name in their certificate
     */
    public record Clients(
            Certificates certificates,
            Optional<Path> trustedAuthorities,
            Optional<Path> revoked,
            AllowedName allowed) {}

    /** The name that a certificate must be made out to. */
    public sealed interface AllowedName {
        /** Anybody that the authorities trust. */
        record Any() implements AllowedName {}

        /**
         * A name or IP address, among the alternative names.
         *
         * @param names any of these matches
         */
        record Hostname(List<String> names) implements AllowedName {}

        /**
         * The common name of the subject.
         *
         * @param names any of these matches, and so does a name that is all of them joined by commas
         */
        record CommonName(List<String> names) implements AllowedName {}
    }

    /** The TLS versions that are offered. */
    public enum Versions {
        /** TLS 1.2 and 1.3. */
        BOTH,
        /** TLS 1.2. */
        ONLY_1_2,
        /** TLS 1.3. */
        ONLY_1_3;

        /** Java's names, the newest first. */
        List<String> protocols() {
            return switch (this) {
                case BOTH -> List.of("TLSv1.3", "TLSv1.2");
                case ONLY_1_2 -> List.of("TLSv1.2");
                case ONLY_1_3 -> List.of("TLSv1.3");
            };
        }
    }

    /** Whether clients have to show a certificate. */
    public enum Certificates {
        /** They are not asked for one. */
        NOT_ASKED,
        /** They are not asked for one, and a connecting member accepts any certificate ({@code --peer-auto-tls}). */
        UNVERIFIED,
        /** Without a good one the handshake fails. */
        REQUIRED,
        /** The same, and its common name is that of a user ({@code --client-cert-auth}). */
        NAMES_USER
    }
}
