package io.e3fx.client.admin;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.OutcomeUnknownException;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.RejectedException;
import io.e3fx.client.admin.MemberFault.Effect;
import io.e3fx.client.http.Failover;
import io.e3fx.client.http.Request;
import io.e3fx.client.http.Response;
import io.e3fx.client.http.Transport;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.V2Client;
import io.e3fx.json.JsonObject;
import io.e3fx.json.JsonStyle;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A client for the e3fx admin API of a member (docs/members.md). Thread-safe; blocks and throws as {@link
 * V2Client} does.
 */
public final class AdminClient implements AutoCloseable {

    private static final String PATH = "/e3fx/v1/admin/";

    private final Transport transport;
    private final Failover failover;

    /**
     * Creates a client for one member.
     *
     * @param member the member's client URL
     * @param token the content of the member's {@code admin-token} file, which changes with each start
     */
    public AdminClient(Endpoint member, String token, ClientOptions options) {
        this(member, new Transport(options, Optional.of("Bearer " + token)));
    }

    /** Creates a client that authenticates with the user and password in {@code options}. */
    public AdminClient(Endpoint member, ClientOptions options) {
        // A member without the v2 API needs the password for this API too.
        this(member, new Transport(options.withPasswordGuard(PasswordGuard.NONE)));
    }

    /** Creates a client that uses the connections of another one. */
    public AdminClient(Endpoint member, String token, Transport shared) {
        this(member, shared.withAuthorization("Bearer " + token));
    }

    private AdminClient(Endpoint member, Transport transport) {
        this.transport = transport;
        this.failover = new Failover(List.of(member), transport, (_, response) -> response.error());
    }

    /**
     * Transfers leadership to this member and waits until it is ready.
     *
     * @throws RejectedException with HTTP status 409 if there is no leader or this member lags too far behind
     * @throws OutcomeUnknownException if it is unknown whether leadership was transferred
     */
    public void takeLeadership() throws EtcdException, InterruptedException {
        var _ = failover.execute(Request.of(Request.Method.POST, PATH + "leader"), Response::text);
    }

    /**
     * Takes a snapshot that includes all committed writes, and returns its temporary location on the member.
     *
     * @throws RejectedException with HTTP status 409 if the member has no quorum
     */
    public Path snapshot() throws EtcdException, InterruptedException {
        Request request = Request.of(Request.Method.POST, PATH + "snapshot").query("quorum", "true");
        return execute(request, json -> Path.of(json.require("file", String.class)));
    }

    /** Commits a log entry that changes no key or revision, and returns when this member has applied it. */
    public void barrier() throws EtcdException, InterruptedException {
        var _ = failover.execute(Request.of(Request.Method.POST, PATH + "barrier"), Response::text);
    }

    /**
     * Adds a learner. Requires the admin token.
     *
     * @throws RejectedException with HTTP status 409 if the member exists, or the cluster is not healthy enough yet
     */
    public void addLearner(URI peerUrl) throws EtcdException, InterruptedException {
        Request request = Request.of(Request.Method.POST, PATH + "learners").query("peerURL", peerUrl.toString());
        var _ = failover.execute(request, Response::text);
    }

    /**
     * Makes a learner a voter. Requires the admin token. Idempotent.
     *
     * @throws RejectedException with HTTP status 409 if it has not caught up yet
     */
    public void promote(String memberId) throws EtcdException, InterruptedException {
        Request request = Request.of(Request.Method.POST, PATH + "promote").query("member", memberId);
        var _ = failover.execute(request, Response::text);
    }

    /** The member's own view of the consensus. Needs no quorum. */
    public RaftStatus raft() throws EtcdException, InterruptedException {
        JsonObject raft = execute(Request.get(PATH + "raft"), json -> json);
        return new RaftStatus(
                raft.text("member"),
                Optional.of(raft.text("leader")).filter(id -> !id.isEmpty()),
                raft.number("raftTerm"),
                raft.object("log").number("flushedIndex"),
                raft.object("log").number("committedIndex"),
                raft.object("log").number("appliedIndex"),
                raft.number("etcdIndex"),
                raft.texts("voters"),
                raft.texts("learners"));
    }

    /**
     * Sets root's password and makes both the v2 and the v3 API require a login. Requires the admin token. Idempotent.
     */
    public void enableAuth(String rootPassword) throws EtcdException, InterruptedException {
        var _ = failover.execute(
                Request.of(Request.Method.PUT, PATH + "root")
                        .json(JsonStyle.PLAIN.write(JsonObject.EMPTY.with("password", rootPassword))),
                Response::text);
    }

    /** If auth is enabled for only one keyspace, returns the name of the other: {@code v2} or {@code v3}. */
    public Optional<String> unprotectedKeyspace() throws EtcdException, InterruptedException {
        return execute(Request.get(PATH + "auth"), json -> json.get("unprotectedKeyspace", String.class));
    }

    /** Whether this member has v2 keys, including hidden ones; empty if its release does not report that. */
    public Optional<Boolean> hasV2Keys() throws EtcdException, InterruptedException {
        return execute(Request.get(PATH + "quota"), json -> json.get("hasV2Keys", Boolean.class));
    }

    /** Returns the v3 store's size, quota and alarms from this member's local state. */
    public SpaceQuota quota() throws EtcdException, InterruptedException {
        return execute(
                Request.get(PATH + "quota"),
                json -> new SpaceQuota(
                        json.number("usedBytes"),
                        json.get("historyBytes", Number.class)
                                .map(Number::longValue)
                                .orElse(json.number("usedBytes")),
                        json.number("quotaBytes"),
                        json.list("alarms", String.class)));
    }

    /**
     * Returns what this member has recorded about its clients. {@code name} is the member name to put in the reports.
     * Needs no quorum.
     */
    public List<ClientReport> clients(String name) throws EtcdException, InterruptedException {
        return execute(
                Request.get(PATH + "clients"),
                json -> json.objects("clients").stream()
                        .map(client -> ClientReport.of(name, client))
                        .toList());
    }

    /**
     * Returns the injected faults.
     *
     * @throws RejectedException with HTTP status 409 if the member was started without {@code --fault-injection}
     */
    public MemberFaults faults() throws EtcdException, InterruptedException {
        return execute(Request.get(PATH + "faults"));
    }

    /**
     * Injects an additional fault between this member and all its peers, in both directions. Injecting the same fault
     * again only resets its expiry.
     *
     * @param duration the time until the fault expires, from 1 ms to 1 h
     * @throws RejectedException with HTTP status 409 if the member was started without {@code --fault-injection}, or
     *     already has 64 faults
     */
    public MemberFaults inject(Effect effect, Duration duration) throws EtcdException, InterruptedException {
        Request request = Request.of(Request.Method.POST, PATH + "faults");
        Request complete = switch (effect) {
            case Effect.Drop() -> request.query("effect", "drop");
            case Effect.Refuse() -> request.query("effect", "refuse");
            case Effect.Delay(Duration by) ->
                request.query("effect", "delay").query("delayMillis", Long.toString(by.toMillis()));
        };
        return execute(complete.query("lastingMillis", Long.toString(duration.toMillis())));
    }

    /**
     * Injects a fault that affects clients. If the fault is a one-time event, such as a compaction, {@code duration} is
     * ignored and the result is the member's message about what it did.
     */
    public Optional<String> inject(ClientFault fault, Duration duration) throws EtcdException, InterruptedException {
        SortedMap<String, String> query = new TreeMap<>(Map.of(
                "kind",
                fault.kind().toString(),
                "prefix",
                fault.prefix(),
                "lease",
                fault.lease(),
                "delayMillis",
                fault.delay().isZero() ? "" : Long.toString(fault.delay().toMillis()),
                "lastingMillis",
                fault.kind().hasDuration() ? Long.toString(duration.toMillis()) : ""));
        fault.count().ifPresent(count -> {
            query.put("count", Integer.toString(count.requests()));
            query.put("countId", count.id() == 0 ? "" : Long.toString(count.id()));
        });
        query.values().removeIf(String::isEmpty);
        return execute(
                new Request(Request.Method.POST, PATH + "faults", query, Optional.empty()),
                json -> json.get("message", String.class));
    }

    /** Removes only the faults in peer traffic. */
    public MemberFaults healPeers() throws EtcdException, InterruptedException {
        return execute(Request.of(Request.Method.DELETE, PATH + "faults").query("only", "peers"));
    }

    /** Removes all faults except the clock shift. Rejected in the same cases as {@link #faults}. */
    public MemberFaults heal() throws EtcdException, InterruptedException {
        return execute(Request.of(Request.Method.DELETE, PATH + "faults"));
    }

    /**
     * Sets the offset of the clock that timestamps requests. Rejected in the same cases as {@link #faults}.
     *
     * @param shift positive or negative; zero resets the clock
     */
    public MemberFaults shiftClock(Duration shift) throws EtcdException, InterruptedException {
        return execute(
                Request.of(Request.Method.POST, PATH + "clock").query("shiftMillis", Long.toString(shift.toMillis())));
    }

    private MemberFaults execute(Request request) throws EtcdException, InterruptedException {
        return execute(
                request,
                json -> new MemberFaults(
                        json.list("faults", JsonObject.class).stream()
                                .map(AdminClient::fault)
                                .toList(),
                        Duration.ofMillis(json.number("clockShiftMillis")),
                        json.objects("clientFaults").stream()
                                .map(one -> new MemberFaults.Active(
                                        clientFault(one), Duration.ofMillis(one.number("remainingMillis"))))
                                .toList(),
                        json.objects("pastFaults").stream()
                                .map(one -> new MemberFaults.Past(
                                        clientFault(one), Instant.ofEpochMilli(one.number("atMillis"))))
                                .toList()));
    }

    private <T> T execute(Request request, Function<JsonObject, T> decoder) throws EtcdException, InterruptedException {
        return failover.executeJson(request, decoder).value();
    }

    private static ClientFault clientFault(JsonObject json) {
        return new ClientFault(
                ClientFault.Kind.parse(json.text("kind")),
                json.text("prefix"),
                Duration.ofMillis(json.number("delayMillis")),
                "",
                Optional.of((int) json.number("remainingCount"))
                        .filter(count -> count > 0)
                        .map(count -> new ClientFault.Count(count, 0)));
    }

    private static MemberFault fault(JsonObject json) {
        Effect effect = switch (json.text("effect")) {
            case "drop" -> new Effect.Drop();
            case "refuse" -> new Effect.Refuse();
            case "delay" -> new Effect.Delay(Duration.ofMillis(json.number("delayMillis")));
            case String other -> throw new IllegalArgumentException("unknown fault effect '" + other + "'");
        };
        String direction = json.get("direction", String.class).orElse("both").toUpperCase(Locale.ROOT);
        return new MemberFault(
                effect,
                json.get("peer", String.class),
                MemberFault.Direction.valueOf(direction),
                Duration.ofMillis(json.number("remainingMillis")));
    }

    @Override
    public void close() {
        transport.close();
    }
}
