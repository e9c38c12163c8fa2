package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.ContentType;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.SharedRoot;
import io.e3fx.node.v2.AuthOutcome;
import io.e3fx.node.v2.AuthRejection;
import io.e3fx.node.v2.V2AuthChange;
import io.e3fx.node.v2.V2Role;
import io.e3fx.node.v2.V2User;
import java.nio.ByteBuffer;

/**
 * Proposes auth changes (users, roles, enabling and disabling) and responds with the outcome. Thread-safe and
 * non-blocking.
 */
final class AuthChanges {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final EndpointContext context;

    AuthChanges(EndpointContext context) {
        this.context = context;
    }

    /** Proposes the change and responds asynchronously. */
    void propose(ServerExchange exchange, V2AuthChange change) {
        Command<AuthOutcome> command =
                new Command.ChangeAuth(change, context.clock().instant());
        exchange.whenDone(
                SharedRoot.propose(context.consensus(), command),
                committed -> respond(exchange, change, committed.outcome()),
                failure -> {
                    if (failure.getCause() instanceof SharedRoot.PartialChangeException partial) {
                        exchange.respondMessage(500, String.valueOf(partial.getMessage()));
                    } else {
                        ConsensusFailure.respondMessage(exchange, failure);
                    }
                });
    }

    private static void respond(ServerExchange exchange, V2AuthChange change, AuthOutcome outcome) {
        switch (outcome) {
            case AuthOutcome.UserCreated(V2User user) -> {
                // etcd responds with 201 Created only if the new user has no roles (recorded case auth-users).
                boolean hasRoles = change instanceof V2AuthChange.PutUser put
                        && !put.roles().isEmpty();
                respond(exchange, hasRoles ? 200 : 201, AuthJson.user(user));
            }
            case AuthOutcome.UserUpdated(V2User user) -> respond(exchange, 200, AuthJson.user(user));
            case AuthOutcome.RoleCreated(V2Role role) -> respond(exchange, 201, AuthJson.role(role));
            case AuthOutcome.RoleUpdated(V2Role role) -> respond(exchange, 200, AuthJson.role(role));
            case AuthOutcome.Done() -> {
                exchange.respond(200, ContentType.JSON, NOTHING);
            }
            case AuthOutcome.Rejected(AuthRejection rejection) ->
                exchange.respondMessage(status(rejection), rejection.message());
        }
    }

    private static void respond(ServerExchange exchange, int status, JsonBytes body) {
        exchange.respond(status, ContentType.JSON, body.toBuffer());
    }

    private static int status(AuthRejection rejection) {
        return switch (rejection) {
            case AuthRejection.Invalid _ -> 400;
            case AuthRejection.Forbidden _ -> 403;
            case AuthRejection.Missing _ -> 404;
            case AuthRejection.Conflict _ -> 409;
            case AuthRejection.NoSpace _ -> 500;
        };
    }
}
