package io.e3fx.node.config;

import io.e3fx.node.tls.SelfSignedCertificate;
import io.e3fx.node.tls.TlsSettings;
import io.e3fx.node.tls.TlsSettings.AllowedName;
import io.e3fx.node.tls.TlsSettings.Certificates;
import io.e3fx.node.tls.TlsSettings.Clients;
import io.e3fx.node.tls.TlsSettings.Versions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the TLS settings from flags, without checking that the files exist. */
final class TlsAssembly {
    private TlsAssembly() {}

    /** Returns the client TLS settings; empty if no listen URL uses TLS. */
    static Optional<TlsSettings> client(
            FlagValues settings, List<NodeUrl> listen, Optional<SelfSignedCertificate> selfSigned)
            throws ConfigException {
        Optional<NodeUrl> secure = firstSecureUrl(listen);
        if (secure.isEmpty()) {
            return Optional.empty();
        }
        Path certificate =
                selfSigned.map(SelfSignedCertificate::certificate).orElse(settings.value(TlsFlags.CERT_FILE));
        Path key = selfSigned.map(SelfSignedCertificate::key).orElse(settings.value(TlsFlags.KEY_FILE));
        checkPair(
                certificate,
                key,
                "TLS key/cert (--cert-file, --key-file) must be provided for client url %s with HTTPS scheme"
                        .formatted(secure.get()));
        List<String> hostnames = settings.value(TlsFlags.CLIENT_CERT_ALLOWED_HOSTNAME);
        Certificates certificates = clientCertificates(settings);
        var clients = new Clients(
                certificates,
                clientCa(settings),
                given(settings.value(TlsFlags.CLIENT_CRL_FILE)).filter(_ -> certificates != Certificates.NOT_REQUESTED),
                hostnames.isEmpty() ? new AllowedName.Any() : new AllowedName.Hostname(hostnames));
        return Optional.of(
                new TlsSettings(certificate, key, clients, settings.value(TlsFlags.CIPHER_SUITES), versions(settings)));
    }

    /** Returns the peer TLS settings, or empty if the listen URLs use http. All of these URLs have the same scheme. */
    static Optional<TlsSettings> peer(
            FlagValues settings, List<NodeUrl> listen, Optional<SelfSignedCertificate> selfSigned)
            throws ConfigException {
        Optional<NodeUrl> secure = firstSecureUrl(listen);
        if (secure.isEmpty()) {
            return Optional.empty();
        }
        Path certificate =
                selfSigned.map(SelfSignedCertificate::certificate).orElse(settings.value(TlsFlags.PEER_CERT_FILE));
        Path key = selfSigned.map(SelfSignedCertificate::key).orElse(settings.value(TlsFlags.PEER_KEY_FILE));
        checkPair(
                certificate,
                key,
                "cannot listen on TLS for %s: KeyFile and CertFile are not presented"
                        .formatted(secure.get().text().substring("https://".length())));
        if (selfSigned.isPresent()
                && (peerCertificates(settings) != Certificates.NOT_REQUESTED
                        || !(allowedPeer(settings) instanceof AllowedName.Any))) {
            throw ConfigException.invalid(
                    "--peer-auto-tls cannot authenticate members; set --peer-cert-file and --peer-key-file.");
        }
        var clients = new Clients(
                selfSigned.isPresent() ? Certificates.UNVERIFIED : peerCertificates(settings),
                peerCa(settings),
                given(settings.value(TlsFlags.PEER_CRL_FILE)),
                allowedPeer(settings));
        Optional<TlsSettings.KeyPair> outgoing = given(settings.value(TlsFlags.PEER_CLIENT_CERT_FILE))
                .flatMap(file -> given(settings.value(TlsFlags.PEER_CLIENT_KEY_FILE))
                        .map(keyFile -> new TlsSettings.KeyPair(file, keyFile)));
        return Optional.of(new TlsSettings(
                certificate, key, clients, settings.value(TlsFlags.CIPHER_SUITES), versions(settings), outgoing));
    }

    /** Returns whether the client listeners have a server certificate, either configured or self-signed. */
    static boolean hasServerCertificate(FlagValues settings) {
        return settings.value(TlsFlags.AUTO_TLS)
                || (isGiven(settings.value(TlsFlags.CERT_FILE)) && isGiven(settings.value(TlsFlags.KEY_FILE)));
    }

    /**
     * Returns the self-signed certificate for {@code --auto-tls}; empty if the flag is off, no URL uses TLS, or
     * certificate files are configured.
     */
    static Optional<SelfSignedCertificate> selfSignedForClients(
            FlagValues settings, Path dataDir, List<NodeUrl> listen) {
        boolean isWanted = settings.value(TlsFlags.AUTO_TLS)
                && settings.isDefault(TlsFlags.CERT_FILE)
                && settings.isDefault(TlsFlags.KEY_FILE);
        return isWanted ? selfSigned(settings, dataDir.resolve("fixtures", "client"), listen) : Optional.empty();
    }

    /**
     * Returns the self-signed certificate for {@code --peer-auto-tls}; empty if the flag is off, no URL uses TLS, or
     * certificate files are configured.
     */
    static Optional<SelfSignedCertificate> selfSignedForPeers(FlagValues settings, Path dataDir, List<NodeUrl> listen) {
        boolean isWanted = settings.value(TlsFlags.PEER_AUTO_TLS)
                && settings.isDefault(TlsFlags.PEER_CERT_FILE)
                && settings.isDefault(TlsFlags.PEER_KEY_FILE);
        return isWanted ? selfSigned(settings, dataDir.resolve("fixtures", "peer"), listen) : Optional.empty();
    }

    private static Optional<SelfSignedCertificate> selfSigned(FlagValues settings, Path folder, List<NodeUrl> listen) {
        List<String> hosts = listen.stream()
                .map(url -> url.scheme().isSocket() ? "localhost" : url.host())
                .distinct()
                .toList();
        int years = Math.clamp(settings.value(TlsFlags.SELF_SIGNED_YEARS), 1, 1000);
        return firstSecureUrl(listen).map(_ -> new SelfSignedCertificate(folder, hosts, years));
    }

    private static Versions versions(FlagValues settings) throws ConfigException {
        boolean only13 = settings.value(TlsFlags.MIN_VERSION).equals("TLS1.3");
        boolean only12 = settings.value(TlsFlags.MAX_VERSION).equals("TLS1.2");
        if (only13 && only12) {
            throw ConfigException.invalid("min version (TLS1.3) is greater than max version (TLS1.2).");
        }
        if (only13) {
            return Versions.ONLY_1_3;
        }
        return only12 ? Versions.ONLY_1_2 : Versions.BOTH;
    }

    /** Returns a warning for each TLS setting that is ignored. */
    static List<String> warnings(FlagValues settings) {
        var warnings = new ArrayList<String>();
        warnings.addAll(ignoredFlagWarnings(
                settings,
                Stream.concat(
                                settings.urls(Flags.LISTEN_CLIENT_URLS).stream(),
                                settings.value(Flags.LISTEN_CLIENT_HTTP_URLS).stream())
                        .toList(),
                new Port(
                        "client",
                        "key/cert files",
                        List.of(TlsFlags.CERT_FILE, TlsFlags.KEY_FILE),
                        TlsFlags.CLIENT_CERT_AUTH)));
        warnings.addAll(ignoredFlagWarnings(
                settings,
                settings.urls(Flags.LISTEN_PEER_URLS),
                new Port(
                        "peer",
                        "peer key/cert files",
                        List.of(TlsFlags.PEER_CERT_FILE, TlsFlags.PEER_KEY_FILE),
                        TlsFlags.PEER_CLIENT_CERT_AUTH)));
        if (settings.isDefault(TlsFlags.PEER_CLIENT_CERT_FILE) != settings.isDefault(TlsFlags.PEER_CLIENT_KEY_FILE)) {
            warnings.add("--peer-client-cert-file and --peer-client-key-file are ignored unless both are given.");
        }
        if (clientCertificates(settings) == Certificates.NOT_REQUESTED) {
            for (Flag<?> flag : List.of(TlsFlags.CLIENT_CRL_FILE, TlsFlags.CLIENT_CERT_ALLOWED_HOSTNAME)) {
                if (!settings.isDefault(flag)) {
                    warnings.add("--%s has no effect: client certificates are not requested without --client-cert-auth."
                            .formatted(flag.name()));
                }
            }
        }
        return warnings;
    }

    /**
     * The TLS flags of either the client port or the peer port. Used to warn that they are ignored for a plain HTTP
     * URL.
     */
    private record Port(String kind, String filesText, List<Flag<Path>> files, Flag<Boolean> certAuth) {}

    private static List<String> ignoredFlagWarnings(FlagValues settings, List<NodeUrl> listen, Port port) {
        var warnings = new ArrayList<String>();
        for (NodeUrl url : listen) {
            if (url.scheme().isSecure()) {
                continue;
            }
            if (port.files().stream().anyMatch(file -> isGiven(settings.value(file)))) {
                warnings.add("The scheme of %s url %s is HTTP while %s are presented. Ignored %s."
                        .formatted(port.kind(), url, port.filesText(), port.filesText()));
            }
            if (settings.value(port.certAuth())) {
                warnings.add(
                        "The scheme of %s url %s is HTTP while client cert auth (--%s) is enabled. Ignored client cert auth for this url."
                                .formatted(port.kind(), url, port.certAuth().name()));
            }
        }
        return warnings;
    }

    private static Optional<NodeUrl> firstSecureUrl(List<NodeUrl> urls) {
        return urls.stream().filter(url -> url.scheme().isSecure()).findFirst();
    }

    private static void checkPair(Path certificate, Path key, String missing) throws ConfigException {
        if (isGiven(certificate) != isGiven(key)) {
            throw ConfigException.plain(
                    "KeyFile and CertFile must both be present[key: %s, cert: %s]".formatted(key, certificate));
        }
        if (!isGiven(certificate)) {
            throw ConfigException.plain(missing);
        }
    }

    private static AllowedName allowedPeer(FlagValues settings) throws ConfigException {
        List<String> commonNames = settings.value(TlsFlags.PEER_CERT_ALLOWED_CN);
        List<String> hostnames = settings.value(TlsFlags.PEER_CERT_ALLOWED_HOSTNAME);
        if (!commonNames.isEmpty() && !hostnames.isEmpty()) {
            throw ConfigException.plain("AllowedCN and AllowedHostname are mutually exclusive (cn=%s, hostname=%s)"
                    .formatted(
                            FlagTexts.quote(String.join(",", commonNames)),
                            FlagTexts.quote(String.join(",", hostnames))));
        }
        if (!commonNames.isEmpty()) {
            return new AllowedName.CommonName(commonNames);
        }
        return hostnames.isEmpty() ? new AllowedName.Any() : new AllowedName.Hostname(hostnames);
    }

    private static Certificates clientCertificates(FlagValues settings) {
        return settings.value(TlsFlags.CLIENT_CERT_AUTH) ? Certificates.NAMES_USER : requiredWithCa(clientCa(settings));
    }

    private static Certificates peerCertificates(FlagValues settings) {
        return settings.value(TlsFlags.PEER_CLIENT_CERT_AUTH)
                ? Certificates.REQUIRED
                : requiredWithCa(peerCa(settings));
    }

    private static Optional<Path> clientCa(FlagValues settings) {
        return given(settings.value(TlsFlags.TRUSTED_CA_FILE)).or(() -> given(settings.value(TlsFlags.CA_FILE)));
    }

    private static Optional<Path> peerCa(FlagValues settings) {
        return given(settings.value(TlsFlags.PEER_TRUSTED_CA_FILE))
                .or(() -> given(settings.value(TlsFlags.PEER_CA_FILE)));
    }

    private static Certificates requiredWithCa(Optional<Path> caFile) {
        return caFile.isPresent() ? Certificates.REQUIRED : Certificates.NOT_REQUESTED;
    }

    private static boolean isGiven(Path path) {
        return !path.toString().isEmpty();
    }

    private static Optional<Path> given(Path path) {
        return Optional.of(path).filter(TlsAssembly::isGiven);
    }
}
