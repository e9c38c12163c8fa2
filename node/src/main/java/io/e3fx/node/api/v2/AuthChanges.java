package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.ContentType;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.machine.Command;
import io.e3fx.node.v2.AuthOutcome;
import io.e3fx.node.v2.AuthRefusal;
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
                context.consensus().propose(command),
                committed -> answer(exchange, change, committed.outcome()),
                failure -> ConsensusFailure.answerMessage(exchange, failure));
    }

    private static void answer(ServerExchange exchange, V2AuthChange change, AuthOutcome outcome) {
        switch (outcome) {
            case AuthOutcome.UserCreated(V2User user) -> {
                // etcd reports only a user without roles as created (case auth-users).
                boolean hasRoles = change instanceof V2AuthChange.PutUser put
                        && !put.roles().isEmpty();
                answer(exchange, hasRoles ? 200 : 201, AuthJson.user(user));
            }
            case AuthOutcome.UserUpdated(V2User user) -> answer(exchange, 200, AuthJson.user(user));
            case AuthOutcome.RoleCreated(V2Role role) -> answer(exchange, 201, AuthJson.role(role));
            case AuthOutcome.RoleUpdated(V2Role role) -> answer(exchange, 200, AuthJson.role(role));
            case AuthOutcome.Done() -> {
                exchange.answer(200, ContentType.JSON, NOTHING);
            }
            case AuthOutcome.Refused(AuthRefusal refusal) -> exchange.answerMessage(status(refusal), refusal.message());
        }
    }

    private static void answer(ServerExchange exchange, int status, JsonBytes body) {
        exchange.answer(status, ContentType.JSON, body.toBuffer());
    }

    private static int status(AuthRefusal refusal) {
        return switch (refusal) {
            case AuthRefusal.Invalid _ -> 400;
            case AuthRefusal.Forbidden _ -> 403;
            case AuthRefusal.Missing _ -> 404;
            case AuthRefusal.Conflict _ -> 409;
            case AuthRefusal.NoRoom _ -> 500;
        };
    }
}
