package io.e3fx.node.api.metrics;

import static java.util.stream.Collectors.joining;

import io.e3fx.node.api.http.ContentType;
import io.e3fx.node.api.http.Readiness;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.v3.Alarm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Reports a member's health as etcd 3.5 does (recorded case health). The query parameter {@code exclude=NAME} ignores
 * the named alarm, or skips the named check of {@code /livez} or {@code /readyz}. The parameter {@code verbose} lists
 * the checks. Thread-safe.
 */
final class HealthEndpoints {
    /** The URL paths that each run a single health check. */
    static final Set<String> SINGLE_CHECKS = Set.of(
            "/livez/serializable_read",
            "/readyz/data_corruption",
            "/readyz/non_learner",
            "/readyz/serializable_read",
            "/readyz/linearizable_read");

    /** The timeout for reaching a quorum, as in etcd. */
    private static final Duration QUORUM_TIMEOUT = Duration.ofSeconds(1);

    private final ServedMember member;
    private final Consensus consensus;
    private final Readiness readiness;

    HealthEndpoints(ServedMember member) {
        this.member = member;
        this.consensus = member.consensus();
        this.readiness = member.readiness();
    }

    /** The result of one check; {@code failure} is empty if it passed. */
    private record Check(String name, Optional<String> failure) {
        String line() {
            return failure.map(reasonText -> "[-]" + name + " failed: " + reasonText)
                    .orElseGet(() -> "[+]" + name + " ok");
        }
    }

    /**
     * Handles {@code /health}. A member is healthy if it is ready, has no alarm, has a leader and reaches a quorum
     * within a second. With {@code serializable=true} it needs no leader or quorum.
     */
    void health(ServerExchange exchange) {
        Query query = Query.of(exchange);
        Optional<String> alarm = alarms(query).stream().findFirst();
        boolean isSerializable = query.has("serializable", "true");
        if (alarm.isPresent()) {
            respondUnhealthy(exchange, "ALARM " + alarm.get());
        } else if (!isReadyFor(exchange)) {
            respondUnhealthy(exchange, "NOT READY");
        } else if (isSerializable) {
            respondHealthy(exchange);
        } else if (consensus.leadership().leader().isEmpty()) {
            respondUnhealthy(exchange, "RAFT NO LEADER");
        } else {
            exchange.whenDone(
                    quorum(),
                    _ -> respondHealthy(exchange),
                    _ -> respondUnhealthy(exchange, "RANGE ERROR:etcdserver: request timed out"));
        }
    }

    /** Handles the liveness probe, which needs no quorum and passes during the cluster's setup. */
    void live(ServerExchange exchange) {
        respond(exchange, withoutExcluded(exchange, List.of(serializableRead(readiness.isReady()))));
    }

    /** Handles the readiness probe, which reports whether the member can serve clients. */
    void ready(ServerExchange exchange) {
        List<Check> local = localChecks(exchange);
        checkQuorum(exchange, quorum -> {
            List<Check> all = new ArrayList<>(local);
            all.add(quorum);
            respond(exchange, withoutExcluded(exchange, all));
        });
    }

    /** Runs the check for the request's path, which is one of {@link #SINGLE_CHECKS}. */
    void singleCheck(ServerExchange exchange) {
        String path = exchange.target().path();
        if (path.startsWith("/livez/")) {
            respond(exchange, List.of(serializableRead(readiness.isReady())));
            return;
        }
        List<Check> local = localChecks(exchange).stream()
                .filter(check -> path.endsWith("/" + check.name()))
                .toList();
        if (local.isEmpty()) {
            checkQuorum(exchange, quorum -> respond(exchange, List.of(quorum)));
        } else {
            respond(exchange, local);
        }
    }

    private List<Check> localChecks(ServerExchange exchange) {
        Optional<String> corruption = alarms(Query.of(exchange)).stream()
                .filter(alarm -> alarm.equals(Alarm.Kind.CORRUPT.name()))
                .findFirst()
                .map(alarm -> "alarm activated: " + alarm);
        Optional<String> learner = member.isLearner() ? Optional.of("not supported for learner") : Optional.empty();
        return List.of(
                new Check("data_corruption", corruption),
                new Check("non_learner", learner),
                serializableRead(isReadyFor(exchange)));
    }

    private void checkQuorum(ServerExchange exchange, Consumer<Check> then) {
        if (!hasV3Store() || !readiness.setup().admits(exchange::header)) {
            then.accept(new Check("linearizable_read", Optional.of("not ready")));
            return;
        }
        exchange.whenDone(
                quorum(),
                _ -> then.accept(new Check("linearizable_read", Optional.empty())),
                _ -> then.accept(new Check("linearizable_read", Optional.of("etcdserver: request timed out"))));
    }

    private boolean isReadyFor(ServerExchange exchange) {
        return readiness.isReady() && hasV3Store() && readiness.setup().admits(exchange::header);
    }

    private boolean hasV3Store() {
        return consensus.applied().state().format() != DataFormat.ONE;
    }

    private static Check serializableRead(boolean isReady) {
        return new Check("serializable_read", isReady ? Optional.empty() : Optional.of("not ready"));
    }

    private CompletableFuture<Applied> quorum() {
        return consensus.readBarrier().copy().orTimeout(QUORUM_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private List<String> alarms(Query query) {
        return consensus.applied().state().v3().spaceQuota().alarms().stream()
                .map(alarm -> alarm.kind().name())
                .filter(alarm -> !query.has("exclude", alarm))
                .toList();
    }

    private static List<Check> withoutExcluded(ServerExchange exchange, List<Check> checks) {
        Query query = Query.of(exchange);
        return checks.stream()
                .filter(check -> !query.has("exclude", check.name()))
                .toList();
    }

    private static void respond(ServerExchange exchange, List<Check> results) {
        String lines = results.stream().map(check -> check.line() + "\n").collect(joining());
        if (results.stream().anyMatch(check -> check.failure().isPresent())) {
            exchange.respondPlainText(503, lines);
        } else {
            exchange.respondText(200, ContentType.TEXT, Query.of(exchange).has("verbose") ? lines + "ok\n" : "ok\n");
        }
    }

    private static void respondHealthy(ServerExchange exchange) {
        exchange.respondText(200, ContentType.TEXT, "{\"health\":\"true\",\"reason\":\"\"}");
    }

    private static void respondUnhealthy(ServerExchange exchange, String reason) {
        exchange.respondPlainText(503, "{\"health\":\"false\",\"reason\":\"" + reason + "\"}");
    }

    /** The raw query parameters; none of the supported ones needs unescaping. */
    private record Query(List<String> parameters) {
        static Query of(ServerExchange exchange) {
            return new Query(List.of(exchange.target().query().split("&", -1)));
        }

        boolean has(String name) {
            return parameters.stream().anyMatch(one -> one.equals(name) || one.startsWith(name + "="));
        }

        boolean has(String name, String value) {
            return parameters.contains(name + "=" + value);
        }
    }
}
