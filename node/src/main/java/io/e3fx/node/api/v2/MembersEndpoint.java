package io.e3fx.node.api.v2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.json.JsonObject;
import io.e3fx.node.api.http.ContentType;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.MembershipChanges;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code /v2/members}: the members of the cluster and their leader. Thread-safe and non-blocking. */
final class MembersEndpoint {
    static final String PREFIX = "/v2/members";
    private static final String ALLOWED_METHODS = "GET,POST,DELETE,PUT";
    private static final String SERVER_ERROR = "Internal Server Error";
    private static final Logger LOG = LoggerFactory.getLogger(MembersEndpoint.class);

    private final EndpointContext context;
    private final MembershipChanges changes;
    private final Predicate<ServerExchange> hasAdminToken;

    MembersEndpoint(EndpointContext context, MembershipChanges changes, Predicate<ServerExchange> hasAdminToken) {
        this.context = context;
        this.changes = changes;
        this.hasAdminToken = hasAdminToken;
    }

    void handle(ServerExchange exchange) {
        switch (exchange.method()) {
            case "GET" -> {
                Membership membership = context.state().membership();
                V2Headers.addClusterId(exchange, membership.clusterId());
                get(exchange, membership);
            }
            case "POST" -> asRoot(exchange, () -> withPeerUrls(exchange, peerUrls -> add(exchange, peerUrls)));
            case "PUT" ->
                asRoot(
                        exchange,
                        () -> withMember(
                                exchange,
                                id -> withPeerUrls(exchange, peerUrls -> updatePeerUrls(exchange, id, peerUrls))));
            case "DELETE" ->
                asRoot(exchange, () -> withMember(exchange, id -> exchange.afterBody(() -> remove(exchange, id))));
            default -> exchange.respondMethodNotAllowed(ALLOWED_METHODS);
        }
    }

    /** {@code /v2/machines}: the client URLs of all members. */
    void machines(ServerExchange exchange) {
        switch (exchange.method()) {
            case "GET", "HEAD" -> {
                String urls = context.state().membership().members().stream()
                        .flatMap(member -> member.clientUrlsAt(exchange.sharedHost()).stream())
                        .map(MemberUrl::text)
                        .sorted()
                        .collect(Collectors.joining(", "));
                exchange.respondText(200, ContentType.TEXT, urls);
            }
            default -> exchange.respondMethodNotAllowed("GET,HEAD");
        }
    }

    private void asRoot(ServerExchange exchange, Runnable granted) {
        Runnable next = () -> {
            V2Headers.addClusterId(exchange, context.clusterId());
            granted.run();
        };
        if (hasAdminToken.test(exchange)) {
            next.run();
        } else {
            context.access().requireClusterRoot(exchange, next);
        }
    }

    private void get(ServerExchange exchange, Membership membership) {
        switch (exchange.target().path().substring(PREFIX.length())) {
            case "", "/" -> {
                List<JsonObject> members = membership.members().stream()
                        .map(member -> json(member, exchange))
                        .toList();
                respond(exchange, 200, JsonObject.EMPTY.with("members", members));
            }
            case "/leader" -> {
                Optional<ClusterMember> leader =
                        context.consensus().leadership().leader().flatMap(membership::member);
                if (leader.isPresent()) {
                    respond(exchange, 200, json(leader.get(), exchange));
                } else {
                    exchange.respondMessage(503, "During election");
                }
            }
            default -> exchange.respondMessage(404, "Not found");
        }
    }

    private void add(ServerExchange exchange, List<MemberUrl> peerUrls) {
        Instant now = context.clock().instant();
        MemberId id = MemberId.added(peerUrls, now);
        request(
                exchange,
                new Command.AddMember(id, peerUrls, now),
                () -> respond(exchange, 201, json(ClusterMember.unstarted(id, "", peerUrls), exchange)));
    }

    private void updatePeerUrls(ServerExchange exchange, MemberId id, List<MemberUrl> peerUrls) {
        request(
                exchange,
                new Command.MoveMember(id, peerUrls, context.clock().instant()),
                () -> exchange.respondEmpty(204));
    }

    private void remove(ServerExchange exchange, MemberId id) {
        request(exchange, new Command.RemoveMember(id, context.clock().instant()), () -> exchange.respondEmpty(204));
    }

    private void request(ServerExchange exchange, Command.MemberChange change, Runnable done) {
        exchange.whenDone(
                changes.request(change),
                rejection -> rejection.ifPresentOrElse(problem -> respondRejected(exchange, change, problem), done),
                failure -> {
                    LOG.warn("membership change failed: {}", failure.toString());
                    exchange.respondMessage(500, SERVER_ERROR);
                });
    }

    private static void respondRejected(
            ServerExchange exchange, Command.MemberChange change, Membership.Problem problem) {
        switch (problem) {
            case ID_EXISTS -> exchange.respondMessage(409, "membership: ID exists");
            case PEER_URL_EXISTS -> exchange.respondMessage(409, "membership: peerURL exists");
            case ID_NOT_FOUND -> exchange.respondMessage(404, "No such member: " + change.member());
            case ID_REMOVED -> {
                if (change instanceof Command.RemoveMember) {
                    exchange.respondMessage(410, "Member permanently removed: " + change.member());
                } else {
                    exchange.respondMessage(500, SERVER_ERROR);
                }
            }
            case OTHER_DATA, LAST_MEMBER, TOO_MANY_LEARNERS, NOT_LEARNER, NO_LEARNER_IN_SYNC ->
                exchange.respondMessage(500, SERVER_ERROR);
        }
    }

    private static void withMember(ServerExchange exchange, Consumer<MemberId> next) {
        String suffix = exchange.target().path().substring(PREFIX.length());
        String hex = suffix.startsWith("/") ? suffix.substring(1) : suffix;
        if (hex.isEmpty()) {
            exchange.respondPlainText(405, "Method Not Allowed");
            return;
        }
        Optional<MemberId> id = MemberId.parse(hex);
        if (id.isPresent()) {
            next.accept(id.get());
        } else {
            String text = new String(hex.getBytes(ISO_8859_1), UTF_8);
            exchange.respondMessage(404, "No such member: " + text);
        }
    }

    private void withPeerUrls(ServerExchange exchange, Consumer<List<MemberUrl>> next) {
        String contentType = exchange.header("Content-Type").orElse("");
        int semicolon = contentType.indexOf(';');
        String type = semicolon < 0
                ? contentType
                : contentType.substring(0, semicolon).toLowerCase(Locale.ROOT).strip();
        if (!type.equals("application/json")) {
            exchange.respondMessage(415, "Bad Content-Type " + type + ", accept application/json");
            return;
        }
        context.readJson(exchange, body -> {
            try {
                next.accept(PeerUrlsBody.read(body));
            } catch (PeerUrlsBody.MalformedException e) {
                exchange.respondMessage(400, e.text());
            }
        });
    }

    private static void respond(ServerExchange exchange, int status, JsonObject json) {
        exchange.respondText(status, ContentType.JSON, json + "\n");
    }

    private static JsonObject json(ClusterMember member, ServerExchange exchange) {
        return JsonObject.EMPTY
                .with("id", member.id().text())
                .with("name", member.name())
                .with(
                        "peerURLs",
                        member.peerUrls().stream().map(MemberUrl::text).toList())
                .with(
                        "clientURLs",
                        member.clientUrlsAt(exchange.sharedHost()).stream()
                                .map(MemberUrl::text)
                                .toList());
    }
}
