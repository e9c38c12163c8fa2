package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.ContentType;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.v2.Auth;
import io.e3fx.node.v2.V2AuthChange;
import io.e3fx.node.v2.V2Role;
import java.util.Optional;

/** Handles {@code /v2/auth/roles} (recorded case auth-roles). Thread-safe. */
final class RoleCollection implements AuthCollection {
    private final EndpointContext context;
    private final AuthChanges changes;

    RoleCollection(EndpointContext context, AuthChanges changes) {
        this.context = context;
        this.changes = changes;
    }

    @Override
    public Document list(Auth auth) {
        return AuthJson.roles(auth);
    }

    @Override
    public void get(ServerExchange exchange, String name) {
        Optional<V2Role> role = context.state().v2().auth().role(name);
        if (role.isPresent()) {
            exchange.respond(200, ContentType.JSON, AuthJson.role(role.get()).toBuffer());
        } else {
            respondMissing(exchange, name);
        }
    }

    /** Responds with 404. Also used when a user refers to a role that does not exist. */
    static void respondMissing(ServerExchange exchange, String name) {
        exchange.respondMessage(404, "auth: Role " + name + " does not exist.");
    }

    @Override
    public void put(ServerExchange exchange, String name, byte[] body) throws GoJson.MismatchException {
        RoleRequest request = RoleRequest.read(body);
        if (!request.name().equals(name)) {
            exchange.respondMessage(400, "Role JSON name does not match the name in the URL");
        } else if (!request.isUpdate()) {
            changes.propose(exchange, new V2AuthChange.CreateRole(name, request.permissions()));
        } else if (!request.permissions().isEmpty()) {
            exchange.respondMessage(400, "Role JSON contains both permissions and grant/revoke");
        } else {
            changes.propose(exchange, new V2AuthChange.UpdateRole(name, request.grant(), request.revoke()));
        }
    }

    @Override
    public void delete(ServerExchange exchange, String name) {
        changes.propose(exchange, new V2AuthChange.DeleteRole(name));
    }
}
