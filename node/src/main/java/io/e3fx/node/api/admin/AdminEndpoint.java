package io.e3fx.node.api.admin;

import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toList;

import io.e3fx.json.JsonObject;
import io.e3fx.node.api.http.Api;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.faults.FaultInjection;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.CommitUnknownException;
import io.e3fx.node.machine.EtcdApi;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.machine.NotPossibleException;
import io.e3fx.node.machine.RaftDetails;
import io.e3fx.node.machine.State;
import io.e3fx.node.stats.HttpMetrics;
import io.e3fx.text.GoFormat;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code /e3fx/v1/admin}: operations beyond etcd's API (docs/members.md). Errors are {@code {"message":...}}.
 * Thread-safe; nothing here blocks.
 */
public final class AdminEndpoint implements Api {
    private static final String PREFIX = "/e3fx/v1/admin";
    private static final Logger LOG = LoggerFactory.getLogger(AdminEndpoint.class);

    private final ServedMember member;
    private final AdminFaults faults;
    private final AdminGuard guard;
    private final RootSetup root;
    private final AdminLearners learners;
    private final Function<State, Optional<EtcdApi>> unprotectedKeyspace;

    /**
     * Creates the admin endpoint of {@code member}.
     *
     * @param faults empty if fault injection is disabled
     * @param unprotectedKeyspace finds the keyspace that this member serves to everyone, although the other has auth
     */
    public AdminEndpoint(
            ServedMember member,
            Optional<FaultInjection> faults,
            AdminGuard guard,
            AdminLearners learners,
            Function<State, Optional<EtcdApi>> unprotectedKeyspace) {
        this.member = member;
        this.faults = new AdminFaults(faults, new StoreFaults(member));
        this.guard = guard;
        this.learners = learners;
        this.unprotectedKeyspace = unprotectedKeyspace;
        this.root = new RootSetup(member);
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
    public boolean allowsCors() {
        return false;
    }

    @Override
    public void handle(ServerExchange exchange) {
        guard.require(exchange, () -> route(exchange));
    }

    private void route(ServerExchange exchange) {
        switch (exchange.target().path().substring(PREFIX.length())) {
            case "/raft" -> exchange.requireMethod("GET", this::details);
            case "/auth" -> exchange.requireMethod("GET", this::auth);
            case "/root" -> guard.requireToken(exchange, () -> exchange.requireMethod("PUT", root::handle));
            case "/learners" -> guard.requireToken(exchange, () -> exchange.requireMethod("POST", learners::add));
            case "/promote" -> guard.requireToken(exchange, () -> exchange.requireMethod("POST", learners::promote));
            case "/quota" -> exchange.requireMethod("GET", this::quota);
            case "/clients" -> exchange.requireMethod("GET", this::clients);
            case "/leader" -> exchange.requireMethod("POST", this::makeLeader);
            case "/barrier" -> exchange.requireMethod("POST", this::barrier);
            case "/faults" -> faults.faults(exchange);
            case "/clock" -> faults.clock(exchange);
            case "/snapshot" -> exchange.requireMethod("POST", this::takeSnapshot);
            default -> exchange.respondNotFound();
        }
    }

    private void auth(ServerExchange exchange) {
        Optional<String> keyspace = unprotectedKeyspace.apply(state()).map(EtcdApi::text);
        exchange.respondJson(
                200, JsonObject.EMPTY.with("unprotectedKeyspace", keyspace).withoutNulls());
    }

    private void quota(ServerExchange exchange) {
        State state = state();
        List<String> alarms = state.v3().spaceQuota().alarms().stream()
                .map(alarm -> alarm.kind().name())
                .distinct()
                .toList();
        JsonObject json = JsonObject.EMPTY
                .with("usedBytes", state.v3().bytes())
                .with("historyBytes", state.v3().keyspace().historyBytes())
                .with("quotaBytes", state.v3QuotaBytes())
                .with("alarms", alarms)
                .with("hasV2Keys", state.v2().store().files() > 0);
        exchange.respondJson(200, json);
    }

    /**
     * Commits a no-op entry through Raft. The entry is replicated like a write, but auth and alarms do not block it,
     * and it changes no key or revision.
     */
    private void barrier(ServerExchange exchange) {
        exchange.whenDone(
                member.consensus().propose(new Command.Barrier(member.clock().instant())),
                committed -> exchange.respondJson(
                        200,
                        JsonObject.EMPTY.with("raftIndex", committed.applied().raftIndex())),
                failure -> respondFailure(exchange, failure));
    }

    private void makeLeader(ServerExchange exchange) {
        Optional<MemberId> requested = requestedMember(exchange);
        if (requested.isEmpty()) {
            exchange.respondMessage(400, "member must be a member ID");
            return;
        }
        MemberId leader = requested.get();
        if (state().membership().member(leader).isEmpty()) {
            exchange.respondMessage(404, "No such member: " + leader.text());
            return;
        }
        LOG.info("leadership transfer requested member={}", leader);
        exchange.whenDone(
                member.administration().makeLeader(leader),
                leadership -> exchange.respondJson(200, leader(leadership)),
                failure -> respondFailure(exchange, failure));
    }

    /** Returns the member named in the query, defaulting to this member; empty if the query is invalid. */
    private Optional<MemberId> requestedMember(ServerExchange exchange) {
        return exchange.target().parameters().flatMap(form -> {
            Optional<String> named = form.firstText("member");
            return named.isEmpty() ? Optional.of(member.self().id()) : MemberId.parse(named.get());
        });
    }

    private void takeSnapshot(ServerExchange exchange) {
        LOG.info("snapshot requested");
        boolean isQuorum = exchange.target().query().equals("quorum=true");
        CompletableFuture<?> before =
                isQuorum ? member.consensus().readBarrier() : CompletableFuture.completedFuture(null);
        exchange.whenDone(
                before.thenCompose(_ -> member.administration().takeSnapshot()),
                snapshot -> exchange.respondJson(
                        200,
                        JsonObject.EMPTY.with("raftIndex", snapshot.raftIndex()).with("file", snapshot.file())),
                failure -> respondFailure(exchange, failure));
    }

    static void respondFailure(ServerExchange exchange, Throwable failure) {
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
        exchange.respondMessage(status, String.valueOf(cause.getMessage()));
    }

    private void details(ServerExchange exchange) {
        Leadership leadership = member.consensus().leadership();
        Map<Boolean, List<String>> byIsLearner = state().membership().members().stream()
                .collect(partitioningBy(
                        ClusterMember::isLearner, mapping(one -> one.id().text(), toList())));
        RaftDetails details = member.administration().details();
        JsonObject proposals = JsonObject.EMPTY
                .with("pending", details.proposals().pending())
                .with("failed", details.proposals().failed());
        JsonObject json = JsonObject.EMPTY
                .with("member", member.self().id().text())
                .with("role", leadership.role().name().toLowerCase(Locale.ROOT))
                .withAll(leader(leadership))
                .with("leaderSince", GoFormat.time(leadership.since()))
                .with("leaderChanges", details.leaderChanges())
                .with("uptimeMillis", uptime().toMillis())
                .with("etcdIndex", state().v2().store().etcdIndex())
                .with("log", json(details.log()))
                .with("proposals", proposals)
                .with(
                        "followers",
                        details.followers().stream().map(AdminEndpoint::json).toList())
                .with("voters", byIsLearner.getOrDefault(false, List.of()))
                .with("learners", byIsLearner.getOrDefault(true, List.of()));
        exchange.respondJson(200, json);
    }

    private void clients(ServerExchange exchange) {
        LongPredicate leaseExists = state().v3().leases().byId()::containsKey;
        exchange.onPool(() -> exchange.respondJson(200, member.stats().clients().report(leaseExists)));
    }

    private State state() {
        return member.consensus().applied().state();
    }

    private Duration uptime() {
        return Duration.between(member.self().startedAt(), member.clock().instant());
    }

    private static JsonObject leader(Leadership leadership) {
        return JsonObject.EMPTY
                .with("leader", leadership.leader().map(MemberId::text).orElse(""))
                .with("raftTerm", leadership.raftTerm());
    }

    private static JsonObject json(RaftDetails.Log log) {
        return JsonObject.EMPTY
                .with("firstIndex", log.first())
                .with("lastIndex", log.last())
                .with("flushedIndex", log.flushed())
                .with("committedIndex", log.committed())
                .with("appliedIndex", log.applied())
                .with("snapshotIndex", log.snapshot());
    }

    private static JsonObject json(RaftDetails.Follower follower) {
        return JsonObject.EMPTY
                .with("member", follower.member().text())
                .with("nextIndex", follower.nextIndex())
                .with("matchIndex", follower.matchIndex())
                .with("sinceAnswerMillis", follower.sinceResponse().toMillis());
    }
}
