package io.e3fx.node.api.admin;

import io.e3fx.node.api.http.Api;
import io.e3fx.node.api.http.ContentType;
import io.e3fx.node.api.http.EtcdJson;
import io.e3fx.node.api.http.GoText;
import io.e3fx.node.api.http.RequestParameters;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.faults.FaultInjection;
import io.e3fx.node.machine.Administration;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.CommitUnknownException;
import io.e3fx.node.machine.EtcdApi;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.machine.NotPossibleException;
import io.e3fx.node.machine.RaftDetails;
import io.e3fx.node.machine.State;
import io.e3fx.node.stats.HttpMetrics;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JsonGenerator;

/**
 * {@code /e3fx/v1/admin}: operations beyond etcd's API (docs/administration.md). Errors are {@code {"message":...}}.
 * Thread-safe; nothing here blocks.
 */
public final class AdminEndpoint implements Api {
    private static final String PREFIX = "/e3fx/v1/admin";
    private static final byte[] NO_BODY = new byte[0];
    private static final Logger LOG = LoggerFactory.getLogger(AdminEndpoint.class);

    private final ServedMember member;
    private final AdminFaults faults;
    private final AdminGuard guard;

    /**
     * Administration of {@code member}.
     *
     * @param faults the faults on purpose; empty when they are not allowed
     * @param guard checks the callers
     */
    public AdminEndpoint(ServedMember member, Optional<FaultInjection> faults, AdminGuard guard) {
        this.member = member;
        this.faults = new AdminFaults(faults);
        this.guard = guard;
    }

    @Override
    public boolean serves(String path) {
        return path.startsWith(PREFIX) && (path.length() == PREFIX.length() || path.charAt(PREFIX.length()) == '/');
    }

    @Override
    public HttpMetrics.Endpoint group(String path) {
        return HttpMetrics.Endpoint.ADMIN;
    }

    @Override
    public boolean isForPages() {
        return false;
    }

    @Override
    public void handle(ServerExchange exchange) {
        guard.require(exchange, () -> route(exchange));
    }

    private void route(ServerExchange exchange) {
        switch (exchange.target().path().substring(PREFIX.length())) {
            case "/raft" -> exchange.only("GET", this::details);
            case "/auth" -> exchange.only("GET", this::auth);
            case "/quota" -> exchange.only("GET", this::quota);
            case "/leader" -> exchange.only("POST", this::makeLeader);
            case "/barrier" -> exchange.only("POST", this::barrier);
            case "/faults" -> faults.faults(exchange);
            case "/clock" -> faults.clock(exchange);
            case "/snapshot" -> exchange.only("POST", this::takeSnapshot);
            default -> exchange.answerNotFound();
        }
    }

    private void auth(ServerExchange exchange) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = EtcdJson.writeTo(bytes)) {
            json.writeStartObject();
            EtcdApi.unprotected(state()).ifPresent(api -> json.writeStringProperty("unprotectedKeyspace", api.text()));
            json.writeEndObject();
        }
        exchange.answer(200, ContentType.JSON, ByteBuffer.wrap(bytes.toByteArray()));
    }

    private void quota(ServerExchange exchange) {
        State state = state();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = EtcdJson.writeTo(bytes)) {
            json.writeStartObject();
            json.writeNumberProperty("usedBytes", state.v3().bytes());
            json.writeNumberProperty("quotaBytes", state.v3QuotaBytes());
            json.writeArrayPropertyStart("alarms");
            state.v3().spaceQuota().alarms().stream()
                    .map(alarm -> alarm.kind().name())
                    .distinct()
                    .forEach(json::writeString);
            json.writeEndArray().writeEndObject();
        }
        exchange.answer(200, ContentType.JSON, ByteBuffer.wrap(bytes.toByteArray()));
    }

    /** Takes the path of a write, whatever auth and alarms allow, and changes no key or revision. */
    private void barrier(ServerExchange exchange) {
        exchange.whenDone(
                member.consensus().propose(new Command.Barrier(member.clock().instant())),
                committed -> exchange.answer(
                        200, ContentType.JSON, raftIndex(committed.applied().raftIndex())),
                failure -> answerFailure(exchange, failure));
    }

    private static ByteBuffer raftIndex(long raftIndex) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = EtcdJson.writeTo(bytes)) {
            json.writeStartObject().writeNumberProperty("raftIndex", raftIndex).writeEndObject();
        }
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    private void makeLeader(ServerExchange exchange) {
        Optional<MemberId> asked = askedMember(exchange);
        if (asked.isEmpty()) {
            exchange.answerMessage(400, "member must be a member ID");
            return;
        }
        MemberId leader = asked.get();
        if (state().membership().member(leader).isEmpty()) {
            exchange.answerMessage(404, "No such member: " + leader.text());
            return;
        }
        LOG.info("leadership transfer requested member={}", leader);
        exchange.whenDone(
                member.administration().makeLeader(leader),
                leadership -> exchange.answer(200, ContentType.JSON, leader(leadership)),
                failure -> answerFailure(exchange, failure));
    }

    /** The member in the query, or else this one; empty when the query makes no sense. */
    private Optional<MemberId> askedMember(ServerExchange exchange) {
        try {
            RequestParameters form =
                    RequestParameters.parse(NO_BODY, exchange.target().queryBytes());
            Optional<String> named = form.firstText("member");
            return named.isEmpty() ? Optional.of(member.self().id()) : MemberId.parse(named.get());
        } catch (RequestParameters.MalformedException _) {
            return Optional.empty();
        }
    }

    private static ByteBuffer leader(Leadership leadership) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = EtcdJson.writeTo(bytes)) {
            json.writeStartObject();
            writeLeader(json, leadership);
            json.writeEndObject();
        }
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    private void takeSnapshot(ServerExchange exchange) {
        LOG.info("snapshot requested");
        boolean isOfAll = exchange.target().query().equals("quorum=true");
        CompletableFuture<?> before =
                isOfAll ? member.consensus().readBarrier() : CompletableFuture.completedFuture(null);
        exchange.whenDone(
                before.thenCompose(_ -> member.administration().takeSnapshot()),
                snapshot -> exchange.answer(200, ContentType.JSON, snapshot(snapshot)),
                failure -> answerFailure(exchange, failure));
    }

    private static ByteBuffer snapshot(Administration.Snapshot snapshot) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = EtcdJson.writeTo(bytes)) {
            json.writeStartObject();
            json.writeNumberProperty("raftIndex", snapshot.raftIndex());
            json.writeStringProperty("file", snapshot.file().toString());
            json.writeEndObject();
        }
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    private static void answerFailure(ServerExchange exchange, Throwable failure) {
        Throwable cause = failure instanceof CompletionException wrapped && wrapped.getCause() != null
                ? wrapped.getCause()
                : failure;
        int status = switch (cause) {
            case NotPossibleException _, NotCommittedException _, CommitUnknownException _ -> 409;
            case TimeoutException _ -> 504;
            default -> {
                LOG.warn("admin request failed", cause);
                yield 500;
            }
        };
        exchange.answerMessage(status, String.valueOf(cause.getMessage()));
    }

    private void details(ServerExchange exchange) {
        Leadership leadership = member.consensus().leadership();
        List<ClusterMember> members = state().membership().members();
        RaftDetails details = member.administration().details();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = EtcdJson.writeTo(bytes)) {
            json.writeStartObject();
            json.writeStringProperty("member", member.self().id().text());
            json.writeStringProperty("role", leadership.role().name().toLowerCase(Locale.ROOT));
            writeLeader(json, leadership);
            json.writeStringProperty("leaderSince", GoText.time(leadership.since()));
            json.writeNumberProperty("leaderChanges", details.leaderChanges());
            json.writeNumberProperty("uptimeMillis", uptime().toMillis());
            json.writeNumberProperty("etcdIndex", state().v2().store().etcdIndex());
            write(json, details.log());
            json.writeName("proposals").writeStartObject();
            json.writeNumberProperty("pending", details.proposals().pending());
            json.writeNumberProperty("failed", details.proposals().failed());
            json.writeEndObject();
            json.writeName("followers").writeStartArray();
            details.followers().forEach(follower -> write(json, follower));
            json.writeEndArray().writeArrayPropertyStart("voters");
            members.stream()
                    .filter(one -> !one.isLearner())
                    .forEach(one -> json.writeString(one.id().text()));
            json.writeEndArray().writeArrayPropertyStart("learners");
            members.stream()
                    .filter(ClusterMember::isLearner)
                    .forEach(one -> json.writeString(one.id().text()));
            json.writeEndArray().writeEndObject();
        }
        exchange.answer(200, ContentType.JSON, ByteBuffer.wrap(bytes.toByteArray()));
    }

    private State state() {
        return member.consensus().applied().state();
    }

    private Duration uptime() {
        return Duration.between(member.self().startedAt(), member.clock().instant());
    }

    private static void writeLeader(JsonGenerator json, Leadership leadership) {
        json.writeStringProperty(
                "leader", leadership.leader().map(MemberId::text).orElse(""));
        json.writeNumberProperty("raftTerm", leadership.raftTerm());
    }

    private static void write(JsonGenerator json, RaftDetails.Log log) {
        json.writeName("log").writeStartObject();
        json.writeNumberProperty("firstIndex", log.first());
        json.writeNumberProperty("lastIndex", log.last());
        json.writeNumberProperty("flushedIndex", log.flushed());
        json.writeNumberProperty("committedIndex", log.committed());
        json.writeNumberProperty("appliedIndex", log.applied());
        json.writeNumberProperty("snapshotIndex", log.snapshot());
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, RaftDetails.Follower follower) {
        json.writeStartObject();
        json.writeStringProperty("member", follower.member().text());
        json.writeNumberProperty("nextIndex", follower.nextIndex());
        json.writeNumberProperty("matchIndex", follower.matchIndex());
        json.writeNumberProperty("sinceAnswerMillis", follower.sinceAnswer().toMillis());
        json.writeEndObject();
    }
}
