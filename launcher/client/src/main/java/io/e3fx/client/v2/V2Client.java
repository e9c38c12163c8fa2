package io.e3fx.client.v2;

import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Reply;
import io.e3fx.client.Retries;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.admin.AdminClient;
import io.e3fx.client.auth.AccountAccess;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.client.http.Failover;
import io.e3fx.client.http.RawReply;
import io.e3fx.client.http.Request;
import io.e3fx.client.http.Response;
import io.e3fx.client.http.Transport;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.RequestBudget.Priority;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Watch;
import io.e3fx.client.tree.WatchStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A client of etcd's v2 API.
 *
 * <p>A key is a path such as {@code /a/b} and may contain any character. The leading slash is optional; empty, {@code
 * .} and {@code ..} segments are normalized.
 */
public final class V2Client implements ClusterClient {

    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;
    private static final int UNAVAILABLE = 503;

    private final Transport transport;
    private final Failover failover;
    private final boolean ownsTransport;

    public V2Client(List<Endpoint> endpoints) {
        this(endpoints, ClientOptions.defaults());
    }

    public V2Client(List<Endpoint> endpoints, ClientOptions options) {
        this(endpoints, new Transport(options), true);
    }

    /**
     * Creates a client that authenticates to one e3fx member with that member's admin token. The token permits
     * membership changes while auth is enabled.
     */
    public static V2Client withAdminToken(Endpoint member, String token, ClientOptions options) {
        Transport transport = new Transport(options, Optional.of("Bearer " + token));
        return new V2Client(List.of(member), transport, true);
    }

    private V2Client(List<Endpoint> endpoints, Transport transport, boolean ownsTransport) {
        this(new Failover(endpoints, transport, ErrorCode::decode), transport, ownsTransport);
    }

    private V2Client(Failover failover, Transport transport, boolean ownsTransport) {
        this.transport = transport;
        this.failover = failover;
        this.ownsTransport = ownsTransport;
    }

    /** Loads and starts the HTTP client, which the first request would otherwise do. Sends nothing. */
    public void prepare() throws InterruptedException {
        transport.prepare(endpoints());
    }

    /** Returns an admin client for one e3fx member, which saves the time to start another HTTP client. */
    public AdminClient admin(Endpoint member, String token) {
        return new AdminClient(member, token, transport);
    }

    /** Returns a view whose requests wait for the connection's budget with this priority. */
    V2Client withPriority(Priority priority) {
        return new V2Client(failover.withPriority(priority), transport, false);
    }

    @Override
    public List<Endpoint> endpoints() {
        return failover.endpoints();
    }

    @Override
    public V2Client via(Endpoint endpoint) {
        return new V2Client(List.of(endpoint), transport, false);
    }

    @Override
    public Optional<String> guestClusterId(Endpoint address) throws EtcdException, InterruptedException {
        return transport.guestClusterId(address);
    }

    @Override
    public void useEndpoints(List<Endpoint> endpoints) {
        failover.useEndpoints(endpoints);
    }

    /**
     * Sends a raw request and returns the response, even if it is an error. A write fails over only if it was
     * definitely not sent.
     */
    public RawReply send(Request request) throws EtcdException, InterruptedException {
        return failover.execute(request, _ -> true, Response::raw).value();
    }

    /** Reads a key, or a directory with its visible children. */
    public Reply<V2Node> get(String key, ReadOption... options) throws EtcdException, InterruptedException {
        Request request = Request.ofKey(Request.Method.GET, key);
        for (ReadOption option : Arrays.asList(options)) {
            request = request.query(option.parameter(), "true");
        }
        return failover.execute(
                request, response -> response.json(KeysCodec::response).node());
    }

    @Override
    public Reply<Optional<Stored>> readSerializable(Key key) throws EtcdException, InterruptedException {
        return get(key.bytes().text()).map(node -> Optional.of(node.entry().stored()));
    }

    @Override
    public KeyAccess keys() {
        return new V2Keys(this, transport.cluster(), failover.scheduler(), Retries.brief(failover.scheduler()));
    }

    /** Reads a key, or a directory whose children are streamed to the listing. */
    Reply<V2Node> list(TreePath directory, Listing listing) throws EtcdException, InterruptedException {
        return failover.execute(Request.ofDirectory(Request.Method.GET, requestPath(directory)), response -> {
            listing.begin();
            return response.json(
                    listing::received, parser -> KeysCodec.listing(parser, child -> listing.child(child.entry())));
        });
    }

    @Override
    public Reply<Boolean> exists(KeyRange range) throws EtcdException, InterruptedException {
        return failover.execute(
                        Request.ofDirectory(Request.Method.HEAD, requestPath(V2Names.directory(range))),
                        status -> status == NOT_FOUND,
                        Response::raw)
                .map(RawReply::isSuccess);
    }

    @Override
    public long newestIndex(KeyRange readable) throws EtcdException, InterruptedException {
        // With authentication, even this request is costly, because the server hashes the password.
        return withPriority(Priority.BACKGROUND)
                .probe(V2Names.directory(readable))
                .etcdIndex()
                .orElse(0);
    }

    @Override
    public Reply<KeyCount> count(KeyRange range) throws EtcdException, InterruptedException {
        TreePath directory = V2Names.directory(range);
        Reply<Boolean> before = probe(directory);
        KeyCount count = new BoundedCount(via(before.endpoint()).withPriority(Priority.BACKGROUND)).count(directory);
        return before.map(_ -> count);
    }

    /**
     * Gets the current etcd index cheaply, by requesting a key that is unlikely to exist. A HEAD request for the
     * directory itself would make etcd list it.
     */
    private Reply<Boolean> probe(TreePath directory) throws EtcdException, InterruptedException {
        return exists(directory.child("_index").range());
    }

    /** Creates or replaces a key without a TTL. */
    public Reply<V2Response> set(String key, String value) throws EtcdException, InterruptedException {
        return set(key, value, Ttl.NONE);
    }

    /** Creates or replaces a key. {@link Ttl#NONE} removes an existing TTL. */
    public Reply<V2Response> set(String key, String value, Ttl ttl) throws EtcdException, InterruptedException {
        return write(Request.ofKey(Request.Method.PUT, key).form("value", value), ttl);
    }

    /** Creates a key. Fails with {@link ErrorCode#KEY_EXISTS} if the path exists. */
    public Reply<V2Response> create(String key, String value, Ttl ttl) throws EtcdException, InterruptedException {
        return write(
                Request.ofKey(Request.Method.PUT, key)
                        .query("prevExist", "false")
                        .form("value", value),
                ttl);
    }

    /** Updates a key. Fails with {@link ErrorCode#KEY_NOT_FOUND} if it does not exist. */
    public Reply<V2Response> update(String key, String value, Ttl ttl) throws EtcdException, InterruptedException {
        return write(
                Request.ofKey(Request.Method.PUT, key)
                        .query("prevExist", "true")
                        .form("value", value),
                ttl);
    }

    /** Sets a new TTL on an existing key without changing its value or notifying watchers. */
    public Reply<V2Response> refresh(String key, Ttl.Seconds ttl) throws EtcdException, InterruptedException {
        return write(
                Request.ofKey(Request.Method.PUT, key)
                        .query("prevExist", "true")
                        .form("refresh", "true"),
                ttl);
    }

    /** Refreshes the TTL if the condition holds, and otherwise fails with {@link ErrorCode#COMPARE_FAILED}. */
    public Reply<V2Response> refresh(String key, Ttl.Seconds ttl, Guard.Matches condition)
            throws EtcdException, InterruptedException {
        return write(conditional(Request.Method.PUT, key, condition).form("refresh", "true"), ttl);
    }

    /** Updates a key if the condition holds, and otherwise fails with {@link ErrorCode#COMPARE_FAILED}. */
    public Reply<V2Response> compareAndSwap(String key, String value, Guard.Matches condition, Ttl ttl)
            throws EtcdException, InterruptedException {
        return write(conditional(Request.Method.PUT, key, condition).form("value", value), ttl);
    }

    /** Deletes a key. Fails with {@link ErrorCode#NOT_A_FILE} for a directory. */
    public Reply<V2Response> delete(String key) throws EtcdException, InterruptedException {
        return write(Request.ofKey(Request.Method.DELETE, key));
    }

    /**
     * Deletes a key or an empty directory. Fails with {@link ErrorCode#DIRECTORY_NOT_EMPTY} even if all children are
     * hidden.
     */
    public Reply<V2Response> deleteDirectory(String key) throws EtcdException, InterruptedException {
        return write(Request.ofKey(Request.Method.DELETE, key).query("dir", "true"));
    }

    /** Deletes a key, or a directory recursively, including hidden keys. */
    public Reply<V2Response> deleteRecursively(String key) throws EtcdException, InterruptedException {
        return write(Request.ofKey(Request.Method.DELETE, key).query("recursive", "true"));
    }

    /** Deletes a key if the condition holds, and otherwise fails with {@link ErrorCode#COMPARE_FAILED}. */
    public Reply<V2Response> compareAndDelete(String key, Guard.Matches condition)
            throws EtcdException, InterruptedException {
        return write(conditional(Request.Method.DELETE, key, condition));
    }

    /** Creates a key in a directory. The key's name is the cluster's next index, padded to 20 digits. */
    public Reply<V2Response> createInOrder(String directory, String value, Ttl ttl)
            throws EtcdException, InterruptedException {
        return write(Request.ofKey(Request.Method.POST, directory).form("value", value), ttl);
    }

    /** Creates a directory. Fails with {@link ErrorCode#KEY_EXISTS} if the path exists. */
    public Reply<V2Response> mkdir(String key, Ttl ttl) throws EtcdException, InterruptedException {
        return write(directory(key).query("prevExist", "false"), ttl);
    }

    /**
     * Creates a directory, replacing any key with that name. Fails with {@link ErrorCode#NOT_A_FILE} if the directory
     * exists.
     */
    public Reply<V2Response> setDirectory(String key, Ttl ttl) throws EtcdException, InterruptedException {
        return write(directory(key), ttl);
    }

    /** Sets or removes the TTL of an existing directory. */
    public Reply<V2Response> updateDirectory(String key, Ttl ttl) throws EtcdException, InterruptedException {
        return write(directory(key).query("prevExist", "true"), ttl);
    }

    /**
     * Waits for the first event at or after the watch's waitIndex. Without a waitIndex, waits for the next event. Fails
     * with {@link ErrorCode#EVENT_INDEX_CLEARED} if the index is too old. Does not fail over once the response has
     * started.
     *
     * @param maxWait how long to wait once the response has started
     * @return the event, which is absent after a timeout, and the {@code etcdIndex} at the start of the watch
     */
    public Reply<Optional<Event>> poll(Watch watch, Duration maxWait) throws EtcdException, InterruptedException {
        return new LongPoll(failover).poll(watch, maxWait);
    }

    /**
     * Waits for one event as {@link #poll} does, but without a timeout. If the connection breaks, resumes from the
     * original index so that no event is missed.
     *
     * @throws UnavailableException if no endpoint accepts the watch, or it is repeatedly closed immediately
     */
    public Reply<V2Response> await(Watch watch) throws EtcdException, InterruptedException {
        return new LongPoll(failover).await(watch);
    }

    WatchStream follow(TreePath directory, long since) throws EtcdException, InterruptedException {
        WatchStream stream = stream(Watch.subtree(TreePath.of(requestPath(directory))));
        return since == 0 ? stream : CaughtUpStream.open(this, stream, since);
    }

    /** Opens a streaming watch. The caller closes it. */
    public WatchStream stream(Watch watch) throws EtcdException, InterruptedException {
        return new HttpWatchStream(failover.open(LongPoll.request(watch).query("stream", "true")), watch);
    }

    @Override
    public Reply<Boolean> confirm() throws EtcdException, InterruptedException {
        return failover.confirm();
    }

    @Override
    public Reply<List<Member>> members() throws EtcdException, InterruptedException {
        return failover.executeJson(Request.get("/v2/members"), ClusterCodec::members);
    }

    /** Returns the leader; absent if no responding member knows one. */
    public Reply<Optional<Member>> leader() throws EtcdException, InterruptedException {
        Optional<Reply<Optional<Member>>> none = Optional.empty();
        Optional<UnavailableException> failure = Optional.empty();
        for (Endpoint endpoint : endpoints()) {
            try {
                Reply<Optional<Member>> reply = new Failover(List.of(endpoint), transport, ErrorCode::decode)
                        .execute(Request.get("/v2/members/leader"), status -> status == UNAVAILABLE, V2Client::leader);
                if (reply.value().isPresent()) {
                    return reply;
                }
                none = Optional.of(reply);
            } catch (UnavailableException e) {
                failure = Optional.of(e);
            }
        }
        if (none.isPresent()) {
            return none.get();
        }
        throw failure.orElseThrow();
    }

    public MembersClient membership() {
        return new MembersClient(failover);
    }

    public AuthClient auth() {
        return new AuthClient(failover);
    }

    @Override
    public AccountAccess accounts() {
        return new V2AccountAccess(auth());
    }

    @Override
    public Reply<MemberStats> stats() throws EtcdException, InterruptedException {
        return failover.executeJson(Request.get("/v2/stats/self"), ClusterCodec::stats);
    }

    /**
     * After any change of its Raft state or leader, etcd reports {@code StateLeader} until it receives entries from a
     * leader. A member without a quorum therefore always claims to lead. {@code /v2/members/leader} has the true state.
     */
    @Override
    public Reply<MemberStats> withVerifiedRole(Reply<MemberStats> stats) throws InterruptedException {
        MemberStats claim = stats.value();
        if (claim.role() != MemberStats.Role.LEADER) {
            return stats;
        }
        Optional<String> leaderId;
        try {
            leaderId = via(stats.endpoint()).leader().value().map(Member::id);
        } catch (EtcdException _) {
            // The member has just responded, and nothing contradicts its claim.
            return stats;
        }
        MemberStats.Role role = leaderId.map(
                        id -> id.equals(claim.id()) ? MemberStats.Role.LEADER : MemberStats.Role.FOLLOWER)
                .orElse(MemberStats.Role.CANDIDATE);
        return stats.map(_ -> new MemberStats(claim.id(), role, leaderId, claim.status()));
    }

    /** Returns the version of the responding member. */
    public Reply<ServerVersion> version() throws EtcdException, InterruptedException {
        return failover.executeJson(Request.get("/version"), ClusterCodec::version);
    }

    /** Checks whether the responding member is connected to a leader. Ignores NOSPACE, which does not affect v2. */
    public Reply<Health> health() throws EtcdException, InterruptedException {
        return healthReply().map(reply -> reply.isSuccess() ? Health.HEALTHY : Health.UNHEALTHY);
    }

    /** Whether an e3fx member is ready and has a quorum, regardless of active alarms. */
    public boolean isReady() throws EtcdException, InterruptedException {
        String verdict = healthReply().value().body();
        if (verdict.contains("ALARM")) {
            // An alarm makes /health fail even if the member has a quorum, so ask /readyz instead. /readyz is only the
            // fallback because it blocks while there is no leader.
            Request ready = Request.get("/readyz").query("exclude", "data_corruption");
            return failover.execute(ready, status -> status == UNAVAILABLE, Response::text)
                    .value()
                    .startsWith("ok");
        }
        return verdict.contains("\"true\"");
    }

    private Reply<RawReply> healthReply() throws EtcdException, InterruptedException {
        Request health = Request.get("/health").query("exclude", "NOSPACE");
        return failover.execute(health, status -> status == UNAVAILABLE, Response::raw);
    }

    @Override
    public void close() {
        if (ownsTransport) {
            transport.close();
        }
    }

    private Reply<V2Response> write(Request request, Ttl ttl) throws EtcdException, InterruptedException {
        return write(ttl.toSeconds()
                .map(time -> request.form("ttl", Long.toString(time.seconds())))
                .orElseGet(request::withForm));
    }

    private Reply<V2Response> write(Request request) throws EtcdException, InterruptedException {
        return failover.execute(request, response -> response.json(KeysCodec::response));
    }

    /**
     * Returns the key name to use in a request. If the key is the connection's start directory, appends a slash. The
     * slash is needed because a role with permission for {@code /app/*} may read {@code /app/}, but not {@code /app}.
     */
    private String requestPath(TreePath key) {
        String prefix = key.prefix().text();
        return prefix.equals(transport.directory()) ? prefix : key.bytes().text();
    }

    private static Request directory(String key) {
        return Request.ofKey(Request.Method.PUT, key).query("dir", "true");
    }

    /** Creates the rejection for a request that the API cannot express. */
    static RejectedException unsupported(String message) {
        return unsupported(FailureCause.OTHER, message);
    }

    static RejectedException unsupported(FailureCause cause, String message) {
        return new RejectedException(EtcdError.of(EtcdException.Reason.REJECTED, cause, BAD_REQUEST, message));
    }

    private static Request conditional(Request.Method method, String key, Guard.Matches condition)
            throws RejectedException {
        if (condition.value().filter(Bytes::isEmpty).isPresent()) {
            throw unsupported("the v2 API cannot compare with an empty value");
        }
        Request request = Request.ofKey(method, key);
        if (condition.modRevision().isPresent()) {
            request = request.query(
                    "prevIndex", Long.toString(condition.modRevision().getAsLong()));
        }
        return condition.value().isPresent()
                ? request.query("prevValue", condition.value().get().text())
                : request;
    }

    private static Optional<Member> leader(Response response) throws IOException {
        if (response.isSuccess()) {
            return Optional.of(response.object(ClusterCodec::member));
        }
        response.text();
        return Optional.empty();
    }
}
