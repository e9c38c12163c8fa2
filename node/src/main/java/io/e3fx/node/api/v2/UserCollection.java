package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.v2.Auth;
import io.e3fx.node.v2.V2AuthChange;
import io.e3fx.node.v2.V2PasswordHash;
import io.e3fx.node.v2.V2User;
import java.util.Optional;

/**
 * {@code /v2/auth/users} (recorded case auth-users). Passwords are hashed here, before anything is proposed.
 * Thread-safe.
 */
final class UserCollection implements AuthCollection {
    private final EndpointContext context;
    private final AuthChanges changes;
    private final Passwords passwords;

    UserCollection(EndpointContext context, AuthChanges changes, Passwords passwords) {
        this.context = context;
        this.changes = changes;
        this.passwords = passwords;
    }

    @Override
    public Document list(Auth auth) {
        return AuthJson.users(auth);
    }

    @Override
    public void get(ServerExchange exchange, String name) {
        Auth auth = context.state().v2().auth();
        Optional<V2User> user = auth.user(name);
        if (user.isEmpty()) {
            exchange.respondMessage(404, "auth: User " + name + " does not exist.");
        } else if (AuthEndpoint.hasReadableQuery(exchange)) {
            user.get().roles().texts().stream()
                    .filter(role -> auth.role(role).isEmpty())
                    .findFirst()
                    .ifPresentOrElse(
                            missing -> RoleCollection.respondMissing(exchange, missing),
                            () -> AuthJson.userWithRoles(auth, user.get())
                                    .respond(
                                            exchange,
                                            AuthEndpoint.SMALL_LISTING,
                                            context.limits().chunkBytes()));
        }
    }

    @Override
    public void put(ServerExchange exchange, String name, byte[] body) throws GoJson.MismatchException {
        UserRequest request = UserRequest.read(body);
        if (!request.name().equals(name)) {
            exchange.respondMessage(400, "User JSON name does not match the name in the URL");
        } else if (request.isUpdate() && !request.roles().isEmpty()) {
            exchange.respondMessage(400, "User JSON contains both roles and grant/revoke");
        } else if (request.password().isEmpty()) {
            changes.propose(exchange, change(request, Optional.empty()));
        } else {
            exchange.whenDone(
                    passwords.hash(request.password()),
                    hash -> changes.propose(exchange, change(request, Optional.of(hash))),
                    failure -> AccessControl.respondFailure(exchange, failure));
        }
    }

    private static V2AuthChange change(UserRequest request, Optional<V2PasswordHash> password) {
        return request.isUpdate()
                ? new V2AuthChange.UpdateUser(request.name(), password, request.grant(), request.revoke())
                : new V2AuthChange.PutUser(request.name(), password, request.roles());
    }

    @Override
    public void delete(ServerExchange exchange, String name) {
        changes.propose(exchange, new V2AuthChange.DeleteUser(name));
    }
}
