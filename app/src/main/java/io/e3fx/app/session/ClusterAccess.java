package io.e3fx.app.session;

import io.e3fx.app.ssh.SshHost;
import io.e3fx.app.ssh.SshTunnel;
import io.e3fx.launcher.client.Accounts;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ClientOptions;
import io.e3fx.launcher.client.ClusterIdentity;
import io.e3fx.launcher.client.Credentials;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.Environment;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.Permission;
import io.e3fx.launcher.client.Role;
import io.e3fx.launcher.client.Scheduler;
import io.e3fx.launcher.client.Tunnel;
import io.e3fx.launcher.client.tls.TlsFiles;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * The settings of a connection to a cluster. Kept in memory only. Immutable.
 *
 * @param endpoints client URLs of one cluster, at least one; the other members are found
 * @param credentials the user; absent: none
 * @param tls the certificates for https; absent: those that Java trusts
 * @param addresses where members are reached, if not at the URLs that they advertise
 * @param start the directory in which keys are shown and watched; the root shows all
 * @param api which keys are shown
 * @param cautions what the window is careful about
 * @param separator what separates the names in keys of the v3 API, one of {@link Key#SEPARATORS}
 * @param ssh carries all traffic while it is {@linkplain #hold held}; absent: connections are direct
 */
public record ClusterAccess(
        List<Endpoint> endpoints,
        Optional<Credentials> credentials,
        Optional<Tls> tls,
        AddressMap addresses,
        Key start,
        ApiVersion api,
        Set<WriteCaution> cautions,
        char separator,
        Optional<SshTunnel> ssh,
        Environment environment) {

    /** Files for TLS, and what was read from them. */
    public record Tls(
            TlsFiles files, SSLContext context, Optional<String> commonName, Optional<Validity> clientCertificate) {

        /**
         * Reads the files; waits for the disk.
         *
         * @param password of the key; empty: none
         * @throws IOException with the path in its message
         */
        public static Tls read(TlsFiles files, String password) throws IOException {
            return new Tls(
                    files,
                    files.context(password),
                    files.commonName(password),
                    files.clientCertificate(password).map(Validity::of));
        }
    }

    public ClusterAccess {
        endpoints = List.copyOf(endpoints);
        cautions = Set.copyOf(cautions);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("a connection requires an address");
        }
    }

    /** A direct connection. */
    public ClusterAccess(
            List<Endpoint> endpoints,
            Optional<Credentials> credentials,
            Optional<Tls> tls,
            AddressMap addresses,
            Key start,
            ApiVersion api,
            Set<WriteCaution> cautions,
            char separator) {
        this(
                endpoints,
                credentials,
                tls,
                addresses,
                start,
                api,
                cautions,
                separator,
                Optional.empty(),
                Environment.SYSTEM);
    }

    /** A connection that shows all keys of the v2 API. */
    public ClusterAccess(
            List<Endpoint> endpoints, Optional<Credentials> credentials, Optional<Tls> tls, AddressMap addresses) {
        this(endpoints, credentials, tls, addresses, Key.ROOT, ApiVersion.V2, Set.of(), Key.SLASH);
    }

    /** A connection without a user and without certificates of its own. */
    public static ClusterAccess of(List<Endpoint> endpoints) {
        return new ClusterAccess(endpoints, Optional.empty(), Optional.empty(), AddressMap.NONE);
    }

    /** The same with other addresses of the members. */
    public ClusterAccess with(AddressMap other) {
        return new ClusterAccess(endpoints, credentials, tls, other, start, api, cautions, separator, ssh, environment);
    }

    /** The same with one of its endpoints moved to the front. */
    ClusterAccess preferring(Endpoint first) {
        List<Endpoint> ordered =
                Stream.concat(Stream.of(first), endpoints.stream()).distinct().toList();
        return new ClusterAccess(
                ordered, credentials, tls, addresses, start, api, cautions, separator, ssh, environment);
    }

    /** The same through an SSH tunnel. */
    public ClusterAccess through(SshTunnel tunnel) {
        return new ClusterAccess(
                endpoints,
                credentials,
                tls,
                addresses,
                start,
                api,
                cautions,
                separator,
                Optional.of(tunnel),
                environment);
    }

    public ClusterAccess in(Environment other) {
        return new ClusterAccess(endpoints, credentials, tls, addresses, start, api, cautions, separator, ssh, other);
    }

    Scheduler scheduler() {
        return environment.scheduler();
    }

    /** The SSH host; absent for a direct connection. */
    public Optional<SshHost> sshHost() {
        return ssh.map(SshTunnel::host);
    }

    /** Keeps the SSH tunnel open, if there is one. */
    public SshTunnel.Hold hold() {
        return ssh.map(SshTunnel::hold).orElse(() -> {});
    }

    Optional<Tunnel> tunnel() {
        return ssh.map(Tunnel.class::cast);
    }

    /** The same, starting at another directory. */
    public ClusterAccess startingAt(Key directory) {
        return new ClusterAccess(
                endpoints, credentials, tls, addresses, directory, api, cautions, separator, ssh, environment);
    }

    /** The same for the keys of this API. */
    public ClusterAccess with(ApiVersion other) {
        return new ClusterAccess(
                endpoints, credentials, tls, addresses, start, other, cautions, separator, ssh, environment);
    }

    /** The same with another separator of v3 keys, starting at the root. */
    public ClusterAccess withSeparator(char other) {
        return new ClusterAccess(
                endpoints, credentials, tls, addresses, Key.ROOT, api, cautions, other, ssh, environment);
    }

    /**
     * The same for this user. In the v2 API a user who may not read all keys starts at the first directory that it may read,
     * because the cluster refuses those above as a whole.
     */
    public ClusterAccess as(Credentials who, Accounts accounts) {
        Key directory = api == ApiVersion.V2 && accounts.isOn() ? readable(who.user(), accounts) : start;
        return new ClusterAccess(
                endpoints, Optional.of(who), tls, addresses, directory, api, cautions, separator, ssh, environment);
    }

    private Key readable(String user, Accounts accounts) {
        List<Role> roles = accounts.user(user).stream()
                .flatMap(known -> known.roles().stream())
                .flatMap(role -> accounts.role(role).stream())
                .toList();
        List<String> directories = roles.stream()
                .flatMap(role -> role.permissions().stream())
                .filter(permission -> permission.access() != Permission.Access.WRITE)
                .flatMap(permission -> permission.keys() instanceof Permission.Keys.Prefix(Bytes prefix)
                        ? Stream.of(prefix.text())
                        : Stream.empty())
                .filter(prefix -> prefix.endsWith("/"))
                .toList();
        boolean isFree = roles.isEmpty() || directories.contains("/") || directories.isEmpty();
        return isFree ? start : Key.of(directories.getFirst().replaceFirst("/$", ""));
    }

    /** The same with one more caution. */
    public ClusterAccess with(WriteCaution caution) {
        Set<WriteCaution> more = EnumSet.of(caution);
        more.addAll(cautions);
        return new ClusterAccess(endpoints, credentials, tls, addresses, start, api, more, separator, ssh, environment);
    }

    /** The start directory; in the v2 API always a path with slashes. */
    @Override
    public Key start() {
        return api == ApiVersion.V2 ? path(start.toString()) : start;
    }

    /** The separator of the names in keys; in the v2 API always a slash. */
    @Override
    public char separator() {
        return api == ApiVersion.V2 ? Key.SLASH : separator;
    }

    /** The path of a key or directory as a person types it; a separator at the end is dropped. */
    public Key path(String typed) {
        Key key = Key.parse(typed, separator());
        return api == ApiVersion.V2 && key.bytes().isText()
                ? Key.of(("/" + key.bytes().text()).replaceAll("/+", "/").replaceFirst("(?<=.)/$", ""))
                : key;
    }

    /** Whether this is true of the keyspace. */
    public boolean has(Trait trait) {
        return Trait.of(api).contains(trait);
    }

    /** The user and the address, in short. */
    public String title() {
        String address = endpoints.getFirst().authority();
        String place =
                start.isRoot() ? address : address + (start.bytes().indexOf(Key.SLASH, 0) == 0 ? "" : "/") + start;
        return credentials.map(who -> who.user() + "@" + place).orElse(place) + sshSuffix();
    }

    /** The endpoints as the settings keep them. */
    public List<String> addressTexts() {
        return endpoints.stream().map(Endpoint::toString).toList();
    }

    /** The endpoints as keys of what is stored per address: behind another SSH host, the same URL is another cluster. */
    public List<String> places() {
        return endpoints.stream().map(endpoint -> endpoint + sshSuffix()).toList();
    }

    /** What follows an address to name its SSH host; empty for a direct connection. */
    public String sshSuffix() {
        return sshHost().map(host -> " (ssh " + host + ")").orElse("");
    }

    /** Equal for connections that share a tab: the same endpoints, SSH host, user, start, separator and permission to write. */
    public Object identity() {
        return List.of(
                endpoints,
                sshHost(),
                credentials.map(Credentials::user),
                start,
                separator,
                cautions.contains(WriteCaution.READ_ONLY));
    }

    /**
     * The start as it is asked for, with a slash at its end: a user whose role is for {@code /app/*} may list and watch
     * {@code /app/}, but not {@code /app}.
     */
    String startToAsk() {
        return start().bytes().text() + "/";
    }

    /** How the clients of one connection ask: the cluster that answers first is theirs. */
    ClientOptions options() {
        return options(newIdentity());
    }

    ClusterIdentity newIdentity() {
        return new ClusterIdentity(startToAsk(), scheduler());
    }

    /** How the clients of a connection to this cluster ask. */
    ClientOptions options(ClusterIdentity cluster) {
        return anyCluster().withCluster(cluster);
    }

    /** The options of clients that take answers of any cluster. */
    ClientOptions anyCluster() {
        ClientOptions options = ClientOptions.defaults()
                .in(environment)
                .withSeparator(separator)
                .withTunnel(tunnel());
        if (credentials.isPresent()) {
            options = options.withCredentials(credentials.get());
        }
        return tls.isPresent()
                ? options.withTls(tls.get().context())
                        .withCertificateUser(tls.get().commonName())
                : options;
    }

    /** The write rule's first state. */
    ConnectionWriteRule.State writing() {
        return cautions.contains(WriteCaution.READ_ONLY)
                ? ConnectionWriteRule.State.READ_ONLY
                : ConnectionWriteRule.State.ALLOWED;
    }

    /**
     * Whether a member may be asked at this endpoint. A connection over TLS never goes on without TLS because a member
     * advertises such a URL.
     */
    boolean mayAsk(Endpoint member) {
        boolean isSecure = endpoints.stream().allMatch(Endpoint::isSecure);
        return !isSecure || member.isSecure();
    }

    /** Whether another server could pose as the cluster, and read what is sent. */
    public boolean isUnchecked() {
        return tls.filter(files -> files.files().check() == TlsFiles.Check.OFF).isPresent()
                && endpoints.stream().anyMatch(Endpoint::isSecure);
    }
}
