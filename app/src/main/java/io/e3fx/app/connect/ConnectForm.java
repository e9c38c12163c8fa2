package io.e3fx.app.connect;

import io.e3fx.app.session.connection.Address;
import io.e3fx.app.session.connection.AddressMap;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ssh.ProcessTunnel;
import io.e3fx.app.ssh.RemoteFiles;
import io.e3fx.app.ssh.Route;
import io.e3fx.app.ssh.SshHost;
import io.e3fx.app.ssh.TunnelException;
import io.e3fx.app.ssh.Tunnels;
import io.e3fx.app.ui.HomeDirectory;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.InvalidUrlException;
import io.e3fx.client.tree.TreePath;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The unparsed input of the Connect dialog. Immutable; {@code toString} omits the passwords.
 *
 * @param texts the stored texts; a missing one is empty
 * @param check whether the server's certificate is verified
 * @param separator the character between the segments of a key
 */
public record ConnectForm(
        Map<FormText, String> texts,
        Passwords passwords,
        TlsFiles.Check check,
        Location location,
        Set<WriteCaution> cautions,
        char separator) {

    public ConnectForm {
        Map<FormText, String> given = texts;
        Map<FormText, String> all = FormText.collect(field -> field.normalize(given.getOrDefault(field, "")));
        if (given.getOrDefault(FormText.SSH, "").isBlank()) {
            all.put(FormText.SSH_KEY, "");
            location = Location.LOCAL;
        }
        texts = Map.copyOf(all);
    }

    /** The passwords of the user and of the private key, which are never stored with the form. Each may be empty. */
    public record Passwords(String user, String key) {
        public static final Passwords NONE = new Passwords("", "");

        @Override
        public String toString() {
            return "Passwords";
        }
    }

    /** Where the TLS files are read from: this machine, the SSH host, or the SSH host with sudo. */
    public enum Location {
        LOCAL,
        SSH,
        SUDO
    }

    /** What is invalid in the form. */
    public enum Field {
        ADDRESS,
        BRACKETS,
        URL_SCHEME,
        URL_USER,
        URL_PATH,
        USER,
        TLS,
        SSH,
        SSH_KEY,
        COMMAND,
        TWO_TUNNELS,
        FORWARDED_ADDRESS,
        METRICS,
        PASTED_SYNTAX,
        PASTED_OPTION,
        MAPPING
    }

    /** Thrown when a field of the form is invalid. */
    public static final class InvalidFieldException extends Exception {
        private final Field field;

        InvalidFieldException(Field field, String details) {
            super(details);
            this.field = field;
        }

        public Field field() {
            return field;
        }

        /** Says what is invalid, in the app's language. */
        public String describe(Texts texts) {
            return texts.get("connect.wrong." + field, String.valueOf(getMessage()));
        }
    }

    public static ConnectForm of(String addresses, char separator) {
        return new ConnectForm(
                Map.of(FormText.ADDRESSES, addresses),
                Passwords.NONE,
                TlsFiles.Check.ON,
                Location.LOCAL,
                Set.of(),
                separator);
    }

    public String text(FormText field) {
        return texts.getOrDefault(field, "");
    }

    public String addresses() {
        return text(FormText.ADDRESSES);
    }

    public String user() {
        return text(FormText.USER);
    }

    public String password() {
        return passwords.user();
    }

    public String start() {
        return text(FormText.START);
    }

    public String ssh() {
        return text(FormText.SSH);
    }

    public String command() {
        return text(FormText.COMMAND);
    }

    public ConnectForm with(FormText field, String text) {
        Map<FormText, String> changed = new EnumMap<>(texts);
        changed.put(field, text);
        return new ConnectForm(changed, passwords, check, location, cautions, separator);
    }

    /** Returns a copy with the given passwords for the user and the private key. */
    public ConnectForm withPasswords(String userPassword, String keyPassword) {
        return new ConnectForm(texts, new Passwords(userPassword, keyPassword), check, location, cautions, separator);
    }

    /** Returns a copy with more client URLs after the present ones. */
    public ConnectForm withMoreAddresses(List<Endpoint> others) {
        StringBuilder all = new StringBuilder(addresses().replaceFirst("[,\\s]+$", ""));
        others.forEach(other -> all.append(',').append(other));
        return with(FormText.ADDRESSES, all.toString());
    }

    public boolean hasTunnel() {
        return !ssh().isEmpty() || !command().isEmpty();
    }

    /** Returns a copy for another user, without that user's password. */
    public ConnectForm withLogin(String otherUser, String directory) {
        return with(FormText.USER, otherUser).with(FormText.START, directory).withPasswords("", passwords.key());
    }

    public ConnectForm withCautions(Set<WriteCaution> others) {
        return new ConnectForm(texts, passwords, check, location, others, separator);
    }

    /** Returns a copy that is read-only if either form is. */
    public ConnectForm withReadOnlyOf(ConnectForm other) {
        Set<WriteCaution> both = new HashSet<>(cautions);
        if (other.cautions.contains(WriteCaution.READ_ONLY)) {
            both.add(WriteCaution.READ_ONLY);
        }
        return withCautions(Set.copyOf(both));
    }

    /** Whether the forms differ at most in their passwords and safeguards. */
    public boolean connectsLike(ConnectForm other) {
        return withCautions(other.cautions).withPasswords("", "").equals(other.withPasswords("", ""));
    }

    /** Whether the forms have a client URL in common, with the same scheme and through the same tunnel. */
    public boolean sharesUrlWith(ConnectForm other) {
        List<Address> theirs = other.storageKeys();
        return connectsLike(other)
                || storageKeys().stream().anyMatch(own -> theirs.stream().anyMatch(own::isSameUrl));
    }

    /** Whether the forms have the same addresses, in the same spelling and order. */
    public boolean hasAddressesOf(ConnectForm other) {
        return storageKeys().equals(other.storageKeys());
    }

    public boolean hasUserOf(ConnectForm other) {
        return user().strip().equals(other.user().strip());
    }

    /** Whether this form may get the other's password without asking: it has that user, and one of those addresses. */
    public boolean mayReusePasswordOf(ConnectForm other) {
        return hasUserOf(other) && sharesUrlWith(other);
    }

    /** Whether the form has a user name but no password. */
    public boolean lacksPassword() {
        return !user().isBlank() && Credentials.isMissing(password());
    }

    /**
     * Parses the form into connection settings. Reads the TLS files, so do not call it on the FX thread.
     *
     * @throws InvalidFieldException if a field is invalid
     * @throws TunnelException if the TLS files are on the SSH host and cannot be fetched
     */
    public ConnectionSettings access(Tunnels tunnels)
            throws InvalidFieldException, TunnelException, InterruptedException {
        if (!command().isEmpty()) {
            if (!ssh().isEmpty()) {
                throw new InvalidFieldException(Field.TWO_TUNNELS, "");
            }
            ConnectionSettings access = parse(TlsFiles.Source.LOCAL);
            return access.withTunnel(tunnels.to(TunnelCommand.parse(command(), access.endpoints())));
        }
        if (ssh().isEmpty()) {
            return access();
        }
        SshHost host = sshHost();
        List<String> paths = Stream.of(text(FormText.CA), text(FormText.CERTIFICATE), text(FormText.KEY))
                .filter(path -> !path.isBlank())
                .map(ConnectForm::remotePath)
                .distinct()
                .toList();
        if (location == Location.LOCAL || paths.isEmpty()) {
            return parse(TlsFiles.Source.LOCAL).withTunnel(tunnels.to(host));
        }
        RemoteFiles remote = new RemoteFiles(paths, location == Location.SUDO);
        ProcessTunnel tunnel = tunnels.to(new Route.Ssh(host, remote));
        try (var _ = tunnel.hold()) {
            TunnelException.check(tunnel.open());
            return parse(file -> tunnel.file(remotePath(file.toString()))).withTunnel(tunnel);
        }
    }

    /** The tunnel's SSH host; empty if there is none, or it is invalid. */
    public Optional<SshHost> validSshHost() {
        return SshHost.isValid(ssh()) ? Optional.of(new SshHost(ssh(), text(FormText.SSH_KEY))) : Optional.empty();
    }

    private SshHost sshHost() throws InvalidFieldException {
        if (!SshHost.isValid(ssh())) {
            throw new InvalidFieldException(Field.SSH, ssh());
        }
        String sshKey = text(FormText.SSH_KEY);
        // A relative path would depend on where the app was started.
        File key = new File(HomeDirectory.expand(sshKey));
        boolean isReadable = key.isAbsolute() && key.isFile() && key.canRead();
        if (!sshKey.isEmpty() && !isReadable) {
            throw new InvalidFieldException(Field.SSH_KEY, sshKey);
        }
        return new SshHost(ssh(), sshKey);
    }

    /**
     * Normalizes a path on the SSH host, so that a round trip through {@link Path} does not change it, even on Windows.
     */
    private static String remotePath(String path) {
        return path.strip().replaceAll("[/\\\\]+", "/");
    }

    /** Parses a form that has no tunnel. */
    public ConnectionSettings access() throws InvalidFieldException {
        if (hasTunnel()) {
            throw new IllegalStateException("the connection needs a tunnel");
        }
        return parse(TlsFiles.Source.LOCAL);
    }

    /**
     * Returns the {@linkplain ConnectionSettings#storageKeys storage keys} that this form would connect with, or none if
     * it is invalid. Does no I/O.
     */
    public List<Address> storageKeys() {
        try {
            String suffix = tunnelSuffix();
            return endpoints(tlsFiles(TlsFiles.Source.LOCAL)).stream()
                    .map(endpoint -> Address.of(endpoint, suffix))
                    .toList();
        } catch (InvalidFieldException | IllegalArgumentException _) {
            return List.of();
        }
    }

    /** Returns the URLs, followed by the tunnel through which they are reached, if any. */
    String withTunnel(String urls) {
        String tunnel = ssh().isEmpty() ? command() : "ssh " + ssh();
        return tunnel.isEmpty() ? urls : urls + " (" + tunnel + ")";
    }

    private ConnectionSettings parse(TlsFiles.Source source) throws InvalidFieldException {
        try {
            TlsFiles tls = tlsFiles(source);
            List<Endpoint> endpoints = endpoints(tls);
            Optional<Credentials> credentials = credentials();
            AddressMap map = parseMapping(text(FormText.MAPPING), tls);
            boolean isPlain = !tls.isConfigured() && endpoints.stream().noneMatch(Endpoint::isSecure);
            ConnectionSettings access = new ConnectionSettings(
                    endpoints,
                    credentials,
                    isPlain ? Optional.empty() : Optional.of(ConnectionSettings.Tls.read(tls, passwords.key())),
                    map,
                    TreePath.ROOT,
                    ApiVersion.V2,
                    cautions,
                    separator);
            return access.startingAt(TreePath.parse(start(), separator)).withMetricsUrl(metricsUrl());
        } catch (IOException | InvalidPathException e) {
            ShownErrors.logCause(e);
            throw new InvalidFieldException(Field.TLS, String.valueOf(e.getMessage()));
        }
    }

    /** Formats an address mapping as lines of {@code advertised = reachable}. */
    static String formatMapping(Map<Endpoint, Endpoint> reachable) {
        StringBuilder lines = new StringBuilder();
        reachable.forEach((advertised, here) ->
                lines.append(advertised).append(" = ").append(here).append('\n'));
        return lines.toString().strip();
    }

    @Override
    public String toString() {
        return "ConnectForm[" + addresses() + "]";
    }

    private TlsFiles tlsFiles(TlsFiles.Source source) {
        return new TlsFiles(
                path(text(FormText.CA)),
                path(text(FormText.CERTIFICATE)),
                path(text(FormText.KEY)),
                check,
                Optional.of(text(FormText.SERVER_NAME)).filter(name -> !name.isEmpty()),
                source);
    }

    private String tunnelSuffix() throws InvalidFieldException {
        if (!command().isEmpty()) {
            return TunnelCommand.parse(command(), List.of()).suffix();
        }
        return ssh().isEmpty() ? "" : new Route.Ssh(new SshHost(ssh()), RemoteFiles.NONE).suffix();
    }

    private List<Endpoint> endpoints(TlsFiles tls) throws InvalidFieldException {
        try {
            return Endpoint.parseList(addresses(), tls.isConfigured());
        } catch (InvalidUrlException e) {
            Field field = switch (e.problem()) {
                case EMPTY, SYNTAX, HOST -> Field.ADDRESS;
                case BRACKETS -> Field.BRACKETS;
                case SCHEME -> Field.URL_SCHEME;
                case USER -> Field.URL_USER;
                case PATH -> Field.URL_PATH;
            };
            throw new InvalidFieldException(field, e.url());
        }
    }

    private Optional<URI> metricsUrl() throws InvalidFieldException {
        try {
            return Optional.of(text(FormText.METRICS))
                    .filter(url -> !url.isEmpty())
                    .map(url -> Endpoint.parse(url.replaceFirst("(?<!/)/metrics/?$", ""))
                            .uri());
        } catch (InvalidUrlException e) {
            throw new InvalidFieldException(Field.METRICS, e.url());
        }
    }

    private Optional<Credentials> credentials() throws InvalidFieldException {
        if (user().isBlank()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Credentials(user().strip(), password()));
        } catch (IllegalArgumentException e) {
            throw new InvalidFieldException(Field.USER, String.valueOf(e.getMessage()));
        }
    }

    private static AddressMap parseMapping(String text, TlsFiles tls) throws InvalidFieldException {
        Map<Endpoint, Endpoint> reachable = new HashMap<>();
        for (String line :
                text.lines().map(String::strip).filter(l -> !l.isEmpty()).toList()) {
            int equals = line.indexOf('=');
            if (equals < 0) {
                throw new InvalidFieldException(Field.MAPPING, line);
            }
            try {
                reachable.put(
                        Endpoint.parse(line.substring(0, equals), tls.isConfigured()),
                        Endpoint.parse(line.substring(equals + 1), tls.isConfigured()));
            } catch (IllegalArgumentException e) {
                throw new InvalidFieldException(Field.MAPPING, String.valueOf(e.getMessage()));
            }
        }
        return new AddressMap(reachable);
    }

    private Optional<Path> path(String text) {
        String path = location == Location.LOCAL ? HomeDirectory.expand(text.strip()) : text.strip();
        return path.isEmpty() ? Optional.empty() : Optional.of(Path.of(path));
    }
}
