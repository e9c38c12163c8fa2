package io.e3fx.launcher.client.admin;

import io.e3fx.json.JsonObject;
import io.e3fx.launcher.client.ClientLimits;
import io.e3fx.launcher.client.ClientOptions;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.OutcomeUnknownException;
import io.e3fx.launcher.client.RefusedException;
import io.e3fx.launcher.client.admin.MemberFault.Effect;
import io.e3fx.launcher.client.http.Answer;
import io.e3fx.launcher.client.http.Failover;
import io.e3fx.launcher.client.http.Request;
import io.e3fx.launcher.client.http.Transport;
import io.e3fx.launcher.client.v2.V2Client;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * The administration of a member beyond etcd's API (docs/administration.md). Thread-safe; blocks and throws as {@link
 * V2Client} does.
 */
public final class AdminClient implements AutoCloseable {

    private static final String PATH = "/e3fx/v1/admin/";

    private final Transport transport;
    private final Failover failover;

    /**
     * A client of one member.
     *
     * @param member where it listens for clients
     * @param token the content of its file {@code admin-token}, which changes with each start
     * @param limits the bounds
     */
    public AdminClient(Endpoint member, String token, ClientLimits limits) {
        this.transport = new Transport(ClientOptions.defaults().withLimits(limits), Optional.of("Bearer " + token));
        this.failover = new Failover(List.of(member), transport);
    }

    /**
     * Makes this member leader, and returns when it leads and serves.
     *
     * @throws RefusedException with HTTP status 409 when it is not possible now: there is no leader, or this member is far
     *     behind
     * @throws OutcomeUnknownException when it is not known whether the leadership has moved
     */
    public void lead() throws EtcdException, InterruptedException {
        var _ = failover.ask(Request.of(Request.Method.POST, PATH + "leader"), Answer::text);
    }

    /**
     * Takes a snapshot of this member's state, with all that was committed before, and returns where the member keeps it for a while.
     *
     * @throws RefusedException with HTTP status 409 when it is out of touch with a majority
     */
    public Path snapshot() throws EtcdException, InterruptedException {
        Request request = Request.of(Request.Method.POST, PATH + "snapshot").query("quorum", "true");
        return ask(request, json -> Path.of(json.require("file", String.class)));
    }

    /** Commits a log entry that changes no key or revision, and returns when this member has applied it. */
    public void barrier() throws EtcdException, InterruptedException {
        var _ = failover.ask(Request.of(Request.Method.POST, PATH + "barrier"), Answer::text);
    }

    /** The member's own view of the consensus. Needs no quorum. */
    public RaftStatus raft() throws EtcdException, InterruptedException {
        JsonObject raft = ask(Request.get(PATH + "raft"), json -> json);
        return new RaftStatus(
                raft.text("member"),
                Optional.of(raft.text("leader")).filter(id -> !id.isEmpty()),
                raft.number("raftTerm"),
                raft.object("log").number("flushedIndex"),
                raft.object("log").number("committedIndex"),
                raft.object("log").number("appliedIndex"),
                raft.texts("voters"),
                raft.texts("learners"));
    }

    /** The keyspace, {@code v2} or {@code v3}, that has auth disabled while the other has it enabled. */
    public Optional<String> unprotectedKeyspace() throws EtcdException, InterruptedException {
        return ask(Request.get(PATH + "auth"), json -> json.get("unprotectedKeyspace", String.class));
    }

    /** The size of the v3 store, its quota and the alarms, as this member has applied them. */
    public SpaceQuota quota() throws EtcdException, InterruptedException {
        return ask(
                Request.get(PATH + "quota"),
                json -> new SpaceQuota(
                        json.number("usedBytes"), json.number("quotaBytes"), json.list("alarms", String.class)));
    }

    /**
     * The faults on purpose.
     *
     * @throws RefusedException with HTTP status 409 when it was started without {@code --fault-injection}
     */
    public MemberFaults faults() throws EtcdException, InterruptedException {
        return ask(Request.get(PATH + "faults"));
    }

    /**
     * Begins a fault between the member and all others, in both directions, beside those that there are; the same one again
     * only gets a new end.
     *
     * @param lasting after that it ends by itself; 1 ms to 1 h
     * @throws RefusedException with HTTP status 409 when it was started without {@code --fault-injection}, or has 64 faults
     */
    public MemberFaults begin(Effect effect, Duration lasting) throws EtcdException, InterruptedException {
        Request request = Request.of(Request.Method.POST, PATH + "faults");
        Request complete = switch (effect) {
            case Effect.Drop() -> request.query("effect", "drop");
            case Effect.Refuse() -> request.query("effect", "refuse");
            case Effect.Delay(Duration by) ->
                request.query("effect", "delay").query("delayMillis", Long.toString(by.toMillis()));
        };
        return ask(complete.query("lastingMillis", Long.toString(lasting.toMillis())));
    }

    /** Ends all faults; the clock stays as it is. Refused as {@link #faults} is. */
    public MemberFaults heal() throws EtcdException, InterruptedException {
        return ask(Request.of(Request.Method.DELETE, PATH + "faults"));
    }

    /**
     * Sets by how much the clock is wrong that requests are stamped with. Refused as {@link #faults} is.
     *
     * @param shift either way; zero makes it right
     */
    public MemberFaults shiftClock(Duration shift) throws EtcdException, InterruptedException {
        return ask(
                Request.of(Request.Method.POST, PATH + "clock").query("shiftMillis", Long.toString(shift.toMillis())));
    }

    private MemberFaults ask(Request request) throws EtcdException, InterruptedException {
        return ask(
                request,
                json -> new MemberFaults(
                        json.list("faults", JsonObject.class).stream()
                                .map(AdminClient::fault)
                                .toList(),
                        Duration.ofMillis(json.number("clockShiftMillis"))));
    }

    private <T> T ask(Request request, Function<JsonObject, T> decoder) throws EtcdException, InterruptedException {
        return failover.ask(request, answer -> answer.object(decoder)).value();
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
