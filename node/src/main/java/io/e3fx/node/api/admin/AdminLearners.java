package io.e3fx.node.api.admin;

import io.e3fx.json.JsonObject;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.CommitUnknownException;
import io.e3fx.node.machine.MembershipChanges;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Adds and promotes learners for the holder of the admin token. {@code /v2/members} has no learners, and v3 needs root's
 * password. Status 409 means that a later attempt may succeed. Thread-safe and non-blocking.
 */
public record AdminLearners(MembershipChanges changes, int maxLearners, InstantSource clock) {

    void add(ServerExchange exchange) {
        Optional<String> url = parameter(exchange, "peerURL")
                .filter(text -> MemberUrl.problem(text).isEmpty());
        if (url.isEmpty()) {
            exchange.respondMessage(400, "peerURL must be a URL with a port");
            return;
        }
        List<MemberUrl> peerUrls = List.of(new MemberUrl(url.get()));
        Instant now = clock.instant();
        request(exchange, new Command.AddLearner(MemberId.added(peerUrls, now), peerUrls, maxLearners, now));
    }

    /** Also succeeds for a voter, so that a request whose response was lost can be repeated. */
    void promote(ServerExchange exchange) {
        Optional<MemberId> id = parameter(exchange, "member").flatMap(MemberId::parse);
        if (id.isEmpty()) {
            exchange.respondMessage(400, "member must be a member ID");
            return;
        }
        request(exchange, new Command.PromoteMember(id.get(), clock.instant()));
    }

    private void request(ServerExchange exchange, Command.MemberChange change) {
        exchange.whenDone(changes.request(change), problem -> respond(exchange, change, problem), failure -> {
            if (failure instanceof CommitUnknownException || failure.getCause() instanceof CommitUnknownException) {
                exchange.respondMessage(504, "the change may or may not have been applied");
            } else {
                AdminEndpoint.respondFailure(exchange, failure);
            }
        });
    }

    private static void respond(
            ServerExchange exchange, Command.MemberChange change, Optional<Membership.Problem> problem) {
        switch (problem.orElse(null)) {
            case null -> respondDone(exchange, change);
            case NOT_LEARNER -> respondDone(exchange, change);
            case ID_EXISTS, PEER_URL_EXISTS -> exchange.respondMessage(409, "the member exists");
            case NO_LEARNER_IN_SYNC -> exchange.respondMessage(409, "the learner has not caught up with the leader");
            case TOO_MANY_LEARNERS ->
                exchange.respondMessage(400, "too many learners: promote or remove one, or raise --max-learners");
            case ID_NOT_FOUND, ID_REMOVED -> exchange.respondMessage(404, "No such member: " + change.member());
            case OTHER_DATA, LAST_MEMBER -> exchange.respondMessage(500, "unexpected rejection: " + problem.get());
        }
    }

    private static void respondDone(ServerExchange exchange, Command.MemberChange change) {
        exchange.respondJson(
                200, JsonObject.EMPTY.with("member", change.member().text()));
    }

    private static Optional<String> parameter(ServerExchange exchange, String name) {
        return exchange.target().parameters().flatMap(form -> form.firstText(name));
    }
}
