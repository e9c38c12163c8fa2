package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.Api;
import io.e3fx.node.api.http.Readiness;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.machine.EtcdApi;
import io.e3fx.node.machine.MembershipChanges;
import io.e3fx.node.machine.State;
import io.e3fx.node.stats.ClientStats;
import io.e3fx.node.stats.HttpMetrics;
import java.util.Optional;
import java.util.function.Predicate;

/** Routes all paths under {@code /v2/} to their endpoints (recorded case unknown-paths). Thread-safe. */
public final class V2Api implements Api {
    private static final String PREFIX = "/v2/";

    private final Availability availability;
    private final Readiness readiness;
    private final AccessControl access;
    private final KeysEndpoint keys;
    private final MembersEndpoint members;
    private final AuthEndpoint auth;
    private final StatsEndpoints stats;
    private final ClientStats clients;

    /**
     * The setting of {@code --enable-v2}. It only decides which requests a member admits, and never how it applies the
     * log, so members may differ in it.
     */
    public enum Availability {
        /** While only v3 has auth enabled, v2 keys require a v3 root user. */
        SERVED,
        /** As in etcd, v3 auth does not protect the v2 keys. */
        OPEN,
        OFF;

        /** Returns the keyspace that is served to everyone although the other API has auth enabled, if any. */
        public Optional<EtcdApi> unprotectedKeyspace(State state) {
            return EtcdApi.unprotected(state).filter(api -> api == EtcdApi.V3 || this == OPEN);
        }
    }

    /**
     * Creates the v2 API of {@code member}.
     *
     * @param hub holds the watchers; must be notified of every state that the member applies
     * @param availability whether the API is served; v2 users can administer the member either way
     * @param hasAdminToken tests whether a request has this member's admin token, which permits membership changes
     */
    public V2Api(
            ServedMember member,
            MembershipChanges changes,
            WatchHub hub,
            Availability availability,
            V2Limits limits,
            Predicate<ServerExchange> hasAdminToken) {
        this.availability = availability;
        readiness = member.readiness();
        clients = member.stats().clients();
        Passwords passwords = new Passwords(limits.passwords(), member.passwordThreads());
        access = new AccessControl(member.consensus(), passwords, availability);
        EndpointContext context = new EndpointContext(member.consensus(), access, member.clock(), limits);
        WatchStarter watches = new WatchStarter(hub, member.stats().metrics());
        keys = new KeysEndpoint(context, watches, member.stats().reads());
        members = new MembersEndpoint(context, changes, hasAdminToken);
        auth = new AuthEndpoint(context, passwords);
        stats = new StatsEndpoints(member, hub);
    }

    @Override
    public boolean serves(String path) {
        return path.startsWith(PREFIX);
    }

    @Override
    public HttpMetrics.Endpoint group(String path) {
        if (path.startsWith(KeysEndpoint.PREFIX)) {
            return HttpMetrics.Endpoint.KEYS;
        }
        if (path.startsWith("/v2/stats/")) {
            return HttpMetrics.Endpoint.STATS;
        }
        if (AuthEndpoint.serves(path)) {
            return HttpMetrics.Endpoint.AUTH;
        }
        return path.startsWith(MembersEndpoint.PREFIX) || path.equals("/v2/machines")
                ? HttpMetrics.Endpoint.MEMBERS
                : HttpMetrics.Endpoint.OTHER;
    }

    @Override
    public void handle(ServerExchange exchange) {
        exchange.recordIn(
                clients,
                switch (group(exchange.target().path())) {
                    case KEYS -> "v2 keys";
                    case STATS -> "v2 stats";
                    case AUTH -> "v2 auth";
                    case MEMBERS -> "v2 members";
                    default -> "v2 other";
                });
        switch (availability) {
            case OFF -> exchange.respondNotFound();
            case SERVED, OPEN -> {
                if (!readiness.setup().admits(exchange::header)) {
                    ConsensusFailure.respondNotReady(exchange);
                } else if (readiness.isReady()) {
                    route(exchange);
                } else {
                    exchange.whenDone(
                            readiness.await(),
                            _ -> route(exchange),
                            failure -> ConsensusFailure.respond(exchange, failure));
                }
            }
        }
    }

    private void route(ServerExchange exchange) {
        String path = exchange.target().path();
        if (isAtOrBelow(KeysEndpoint.PREFIX, path)) {
            keys.handle(exchange);
        } else if (isAtOrBelow(MembersEndpoint.PREFIX, path)) {
            members.handle(exchange);
        } else if (AuthEndpoint.serves(path)) {
            auth.handle(exchange);
        } else {
            switch (path) {
                case "/v2/machines" -> members.machines(exchange);
                case "/v2/stats/self" -> exchange.requireMethod("GET", stats::self);
                case "/v2/stats/store" -> exchange.requireMethod("GET", stats::store);
                case "/v2/stats/leader" -> exchange.requireMethod("GET", stats::leader);
                default -> exchange.respondNotFound();
            }
        }
    }

    /** See {@link Availability#unprotectedKeyspace}. */
    public Optional<EtcdApi> unprotectedKeyspace(State state) {
        return availability.unprotectedKeyspace(state);
    }

    private static boolean isAtOrBelow(String prefix, String path) {
        return path.startsWith(prefix) && (path.length() == prefix.length() || path.charAt(prefix.length()) == '/');
    }

    /**
     * Runs {@code granted} if auth is enabled and the request has the name and password of a user with the root role.
     * Otherwise responds with 401. The credentials are normally checked against the v2 users. If only v3 has auth
     * enabled, they are checked against the v3 users.
     */
    public void requireRootUser(ServerExchange exchange, Runnable granted) {
        access.requireRootUser(exchange, granted);
    }
}
