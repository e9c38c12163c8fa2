package io.e3fx.app.session.connection;

import io.e3fx.app.ssh.ProcessTunnel;
import io.e3fx.app.ssh.Route;
import io.e3fx.app.ssh.SshHost;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.Credentials;
import io.e3fx.client.Key;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.Role;
import io.e3fx.client.members.AddressSurvey;
import io.e3fx.client.members.EnteredAddresses;
import io.e3fx.client.tls.CertificateChain;
import io.e3fx.client.tls.TlsContext;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Environment;
import io.e3fx.client.transport.LocalPorts;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.transport.Tunnel;
import io.e3fx.client.tree.TreePath;
import java.io.IOException;
import java.net.URI;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The settings of a connection to a cluster. Kept in memory only. Immutable.
 *
 * @param endpoints at least one client URL; the other members are discovered
 * @param credentials absent to connect without a password
 * @param tls the certificates for https; absent to use Java's default trust store
 * @param addresses overrides for the members' advertised URLs
 * @param start the directory whose keys are shown and watched
 * @param api selects the v2 or v3 keyspace
 * @param cautions the safeguards that apply to writes
 * @param separator the path separator for v3 keys, one of {@link TreePath#SEPARATORS}
 * @param via the tunnel for all traffic, which stays open while it is {@linkplain #hold held}; absent for a direct
 *     connection
 * @param metricsUrl the scheme, host and port of a separate metrics listener
 * @param expectedId etcd's ID of the only cluster to accept; absent to accept the first one that responds
 * @param members where other members have been found; absent if that is unknown
 */
public record ConnectionSettings(
        List<Endpoint> endpoints,
        Optional<Credentials> credentials,
        Optional<Tls> tls,
        AddressMap addresses,
        TreePath start,
        ApiVersion api,
        Set<WriteCaution> cautions,
        char separator,
        Optional<ProcessTunnel> via,
        Optional<URI> metricsUrl,
        Environment environment,
        Optional<String> expectedId,
        Optional<MemberAddresses> members) {

    /** The TLS files and their parsed contents, which follow a renewal. */
    public record Tls(TlsFiles files, TlsContext context) {

        /**
         * Reads the files. Blocks on disk I/O.
         *
         * @param password the private key's password; empty if it has none
         * @throws IOException with the path in its message
         */
        public static Tls read(TlsFiles files, String password) throws IOException {
            return new Tls(files, files.context(password));
        }

        public Optional<String> commonName() {
            return context.commonName();
        }

        public Optional<CertificateChain> clientCertificate() {
            return context.clientChain();
        }
    }

    public ConnectionSettings {
        endpoints = List.copyOf(endpoints);
        cautions = Set.copyOf(cautions);
        members = members.filter(known -> expectedId.stream().allMatch(known.clusterId()::equals));
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("a connection requires an address");
        }
    }

    /** Creates settings for a connection without a tunnel. */
    public ConnectionSettings(
            List<Endpoint> endpoints,
            Optional<Credentials> credentials,
            Optional<Tls> tls,
            AddressMap addresses,
            TreePath start,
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
                Optional.empty(),
                Environment.SYSTEM,
                Optional.empty(),
                Optional.empty());
    }

    /** Creates settings that use the v2 API and start at the root directory. */
    public ConnectionSettings(
            List<Endpoint> endpoints, Optional<Credentials> credentials, Optional<Tls> tls, AddressMap addresses) {
        this(endpoints, credentials, tls, addresses, TreePath.ROOT, ApiVersion.V2, Set.of(), TreePath.SLASH);
    }

    /** Creates a connection without credentials or TLS files. */
    public static ConnectionSettings of(List<Endpoint> endpoints) {
        return new ConnectionSettings(endpoints, Optional.empty(), Optional.empty(), AddressMap.NONE);
    }

    /** Returns a copy that follows a local cluster to its {@linkplain #current current} addresses. */
    public ConnectionSettings following(LocalPorts cluster) {
        return withEnvironment(environment.following(cluster)).current();
    }

    /** Returns these settings with the addresses that a local cluster has now. Those of a remote cluster never change. */
    public ConnectionSettings current() {
        List<Endpoint> now = environment.local().map(LocalPorts::endpoints).orElse(endpoints);
        return now.equals(endpoints) ? this : withEndpoints(now);
    }

    /** Identifies a local cluster in the app's files; absent for a remote cluster, even at a local address. */
    public Optional<String> localId() {
        return environment.local().map(LocalPorts::storageId);
    }

    /** Returns a copy with the given endpoint first. */
    public ConnectionSettings preferring(Endpoint first) {
        return withEndpoints(
                Stream.concat(Stream.of(first), endpoints.stream()).distinct().toList());
    }

    public ConnectionSettings withEndpoints(List<Endpoint> others) {
        return copy(next -> next.endpoints = others);
    }

    /**
     * Returns a copy that uses only one of the clusters that a survey has found. Another cluster with the same ID could
     * pass for this one at a member's advertised URL, so its addresses are mapped to this cluster.
     */
    public ConnectionSettings restrictedTo(AddressSurvey.Cluster selected, AddressSurvey survey) {
        Map<Endpoint, Endpoint> mapped = new HashMap<>(addresses.reachable());
        Endpoint own = selected.addresses().getFirst();
        for (AddressSurvey.Cluster other : survey.clusters()) {
            if (!other.equals(selected) && other.id().equals(selected.id())) {
                mapped.replaceAll((_, reachable) -> other.addresses().contains(reachable) ? own : reachable);
                other.addresses().forEach(address -> mapped.putIfAbsent(address, own));
            }
        }
        return copy(next -> {
            next.endpoints = selected.addresses();
            next.addresses = new AddressMap(mapped);
            next.expectedId = selected.id();
            next.members = Optional.empty();
        });
    }

    public ConnectionSettings withTunnel(ProcessTunnel tunnel) {
        return copy(next -> next.via = Optional.of(tunnel));
    }

    public ConnectionSettings withEnvironment(Environment other) {
        return copy(next -> next.environment = other.forConnection());
    }

    public ConnectionSettings withMetricsUrl(Optional<URI> url) {
        return copy(next -> next.metricsUrl = url);
    }

    /** Returns a copy that accepts only this cluster. A local cluster is identified by its directory instead. */
    public ConnectionSettings expecting(Optional<String> id) {
        if (localId().isPresent()) {
            return this;
        }
        return copy(next -> next.expectedId = id);
    }

    public ConnectionSettings forAnyCluster() {
        return expecting(Optional.empty()).withMembers(Optional.empty());
    }

    /** Ignores those of another cluster than the expected one. */
    public ConnectionSettings withMembers(Optional<MemberAddresses> known) {
        return copy(next -> next.members = known);
    }

    public Scheduler scheduler() {
        return environment.scheduler();
    }

    /** Returns the tunnel's route; absent for a direct connection. */
    public Optional<Route> route() {
        return via.map(ProcessTunnel::route);
    }

    public Optional<SshHost> sshHost() {
        return route().map(route -> route instanceof Route.Ssh login ? login.host() : null);
    }

    /** Keeps the tunnel, if there is one, open until the returned hold is closed. */
    public ProcessTunnel.Hold hold() {
        return via.map(ProcessTunnel::hold).orElse(() -> {});
    }

    public Optional<Tunnel> tunnel() {
        return via.map(Tunnel.class::cast);
    }

    public ConnectionSettings startingAt(TreePath directory) {
        return copy(next -> next.start = directory);
    }

    public ConnectionSettings with(ApiVersion other) {
        return copy(next -> next.api = other);
    }

    /** Returns a copy with another v3 separator and the root as its start directory. */
    public ConnectionSettings withSeparator(char other) {
        return copy(next -> {
            next.start = TreePath.ROOT;
            next.separator = other;
        });
    }

    /**
     * Returns a copy that logs in as the given user. A restricted v2 user starts in the first directory that this user
     * may read, because v2 would deny listing the directories above it.
     */
    public ConnectionSettings withCredentials(Credentials login, Accounts accounts) {
        TreePath directory =
                api == ApiVersion.V2 && accounts.isEnabled() ? readableDirectory(login.user(), accounts) : start;
        return copy(next -> {
            next.credentials = Optional.of(login);
            next.start = directory;
        });
    }

    public ConnectionSettings withoutCredentials() {
        return copy(next -> next.credentials = Optional.empty());
    }

    private TreePath readableDirectory(String user, Accounts accounts) {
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
        boolean keepsStart = roles.isEmpty() || directories.contains("/") || directories.isEmpty();
        return keepsStart ? start : TreePath.of(directories.getFirst().replaceFirst("/$", ""));
    }

    public ConnectionSettings with(WriteCaution caution) {
        Set<WriteCaution> more = EnumSet.of(caution);
        more.addAll(cautions);
        return withCautions(more);
    }

    public ConnectionSettings withCautions(Set<WriteCaution> others) {
        return copy(next -> next.cautions = others);
    }

    /** Returns the directory whose keys are shown. For v2, its separator is always a slash. */
    @Override
    public TreePath start() {
        return api == ApiVersion.V2 ? path(start.toString()) : start;
    }

    /** Returns the character that separates the segments of a key. For v2, this is always a slash. */
    @Override
    public char separator() {
        return api == ApiVersion.V2 ? TreePath.SLASH : separator;
    }

    /** Parses a path that the user typed, dropping a trailing separator. */
    public TreePath path(String typed) {
        TreePath key = TreePath.parse(typed, separator());
        return api == ApiVersion.V2 ? v2Path(key) : key;
    }

    /** Returns the path as v2 reads it: with a leading slash, and without empty segments. */
    public static TreePath v2Path(TreePath key) {
        return key.bytes().isText()
                ? TreePath.of(("/" + key.bytes().text()).replaceAll("/+", "/").replaceFirst("(?<=.)/$", ""))
                : key;
    }

    public boolean has(Trait trait) {
        return Trait.of(api).contains(trait);
    }

    /** Returns the client certificate's CN, which etcd takes as the user name unless there are credentials. */
    public Optional<String> certificateUser() {
        return credentials.isPresent() ? Optional.empty() : tls.flatMap(Tls::commonName);
    }

    /** Returns a short title with the user and the address. */
    public String title() {
        String address = endpoints.getFirst().authority();
        TreePath top = start();
        String place =
                top.isRoot() ? address : address + (top.bytes().indexOf(TreePath.SLASH, 0) == 0 ? "" : "/") + top;
        return credentials.map(login -> login.user() + "@" + place).orElse(place) + tunnelSuffix();
    }

    /** Returns the endpoints in the form stored in the settings. */
    public List<String> addressTexts() {
        return endpoints.stream().map(Endpoint::toString).toList();
    }

    /** Returns the addresses under which the app stores data about each endpoint. */
    public List<Address> storageKeys() {
        return endpoints.stream()
                .map(endpoint -> Address.of(endpoint, tunnelSuffix()))
                .toList();
    }

    /** Returns the text that is appended to an address to identify the tunnel; empty for a direct connection. */
    public String tunnelSuffix() {
        return route().map(Route::suffix).orElse("");
    }

    /**
     * Returns a value that decides whether two connections share a tab. It consists of the endpoints, tunnel, user,
     * start directory, separator and read-only setting. A local cluster is identified by its {@link #localId} instead of its endpoints.
     */
    public Object identity() {
        return List.of(
                localId().isPresent() ? localId() : endpoints,
                tunnelSuffix(),
                credentials.map(Credentials::user),
                certificateUser(),
                start,
                separator,
                cautions.contains(WriteCaution.READ_ONLY));
    }

    /**
     * Returns the start directory with a trailing slash, for use in requests. The slash is needed because a v2
     * permission for {@code /app/*} covers {@code /app/}, but not {@code /app}.
     */
    public String startRequestPath() {
        return start().bytes().text() + "/";
    }

    /** Returns client options that accept responses only from the expected cluster, or else the first one. */
    public ClientOptions options() {
        return options(newIdentity(new PasswordGuard.Sightings()));
    }

    public ClusterIdentity newIdentity(PasswordGuard.Sightings seen) {
        return new ClusterIdentity(startRequestPath(), scheduler(), expectedId, seen);
    }

    /** Returns client options that accept responses only from the given cluster. */
    public ClientOptions options(ClusterIdentity cluster) {
        return optionsForAnyCluster().withCluster(cluster);
    }

    /** Returns client options that accept responses from any cluster. Only the expected one gets the password. */
    public ClientOptions optionsForAnyCluster() {
        ClientOptions options = ClientOptions.defaults()
                .withEnvironment(environment)
                .withSeparator(separator)
                .withTunnel(tunnel())
                .withPasswordGuard(newIdentity(new PasswordGuard.Sightings()).passwordGuard());
        if (credentials.isPresent()) {
            options = options.withCredentials(credentials.get());
        }
        return tls.isPresent()
                ? options.withTls(tls.get().context()).withCertificateUser(tls.get()::commonName)
                : options;
    }

    /** Returns whether the connection initially allows writes or is read-only. */
    public ConnectionWriteRule.State initialWriteState() {
        return cautions.contains(WriteCaution.READ_ONLY)
                ? ConnectionWriteRule.State.READ_ONLY
                : ConnectionWriteRule.State.ALLOWED;
    }

    public EnteredAddresses enteredAddresses() {
        return new EnteredAddresses(endpoints, addresses.reachable());
    }

    /** Whether TLS is used without certificate verification, so that another server could impersonate the cluster. */
    public boolean isUnverified() {
        return tls.filter(files -> files.files().check() == TlsFiles.Check.OFF).isPresent()
                && endpoints.stream().anyMatch(Endpoint::isSecure);
    }

    /**
     * Returns the key's path, split at this connection's separator. This does not check whether a directory has the
     * same name as the key, so the result is never an {@linkplain TreePath#asOwnKey own-key} path.
     */
    public TreePath path(Key key) {
        return TreePath.of(key.bytes(), separator());
    }

    private ConnectionSettings copy(Consumer<Copy> change) {
        Copy next = new Copy();
        change.accept(next);
        return new ConnectionSettings(
                next.endpoints,
                next.credentials,
                next.tls,
                next.addresses,
                next.start,
                next.api,
                next.cautions,
                next.separator,
                next.via,
                next.metricsUrl,
                next.environment,
                next.expectedId,
                next.members);
    }

    /** The components of a copy. They start as the fields, because v2's accessors would lose the v3 start and separator. */
    private final class Copy {
        List<Endpoint> endpoints = ConnectionSettings.this.endpoints;
        Optional<Credentials> credentials = ConnectionSettings.this.credentials;
        Optional<Tls> tls = ConnectionSettings.this.tls;
        AddressMap addresses = ConnectionSettings.this.addresses;
        TreePath start = ConnectionSettings.this.start;
        ApiVersion api = ConnectionSettings.this.api;
        Set<WriteCaution> cautions = ConnectionSettings.this.cautions;
        char separator = ConnectionSettings.this.separator;
        Optional<ProcessTunnel> via = ConnectionSettings.this.via;
        Optional<URI> metricsUrl = ConnectionSettings.this.metricsUrl;
        Environment environment = ConnectionSettings.this.environment;
        Optional<String> expectedId = ConnectionSettings.this.expectedId;
        Optional<MemberAddresses> members = ConnectionSettings.this.members;
    }
}
