package io.e3fx.node.api.v2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.node.api.http.ContentType;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.api.http.Utf8;
import io.e3fx.node.machine.State;
import io.e3fx.node.v2.V2AuthChange;

/**
 * {@code /v2/auth}: manages users and roles, and enables or disables auth (recorded cases auth-enable-errors,
 * auth-off). Thread-safe and non-blocking.
 */
final class AuthEndpoint {
    private static final String ENABLE = "/v2/auth/enable";
    private static final String USERS = "/v2/auth/users";
    private static final String ROLES = "/v2/auth/roles";
    static final int SMALL_LISTING = 1 << 10;

    private final EndpointContext context;
    private final AuthChanges changes;
    private final AuthCollection users;
    private final AuthCollection roles;

    AuthEndpoint(EndpointContext context, Passwords passwords) {
        this.context = context;
        this.changes = new AuthChanges(context);
        this.users = new UserCollection(context, changes, passwords);
        this.roles = new RoleCollection(context, changes);
    }

    static boolean serves(String path) {
        return path.equals(ENABLE) || (path + "/").startsWith(USERS + "/") || (path + "/").startsWith(ROLES + "/");
    }

    void handle(ServerExchange exchange) {
        String path = exchange.target().path();
        if (path.equals(ENABLE)) {
            handleEnable(exchange);
        } else if (path.startsWith(USERS)) {
            handle(exchange, users, path.substring(USERS.length()));
        } else {
            handle(exchange, roles, path.substring(ROLES.length()));
        }
    }

    /**
     * Routes a request for users or roles.
     *
     * @param rest the path after the collection's prefix; it is empty or starts with a slash
     */
    private void handle(ServerExchange exchange, AuthCollection collection, String rest) {
        String name = rest.endsWith("/") ? rest.substring(0, rest.length() - 1) : rest;
        if (name.isEmpty()) {
            handleAll(exchange, collection);
        } else if (name.indexOf('/', 1) >= 0 || !Utf8.isValid(name)) {
            exchange.respondMessage(400, "Invalid path");
        } else {
            byte[] raw = name.substring(1).getBytes(ISO_8859_1);
            handleOne(exchange, collection, new String(raw, UTF_8));
        }
    }

    private void handleEnable(ServerExchange exchange) {
        switch (exchange.method()) {
            case "GET" -> {
                V2Headers.addClusterId(exchange, context.clusterId());
                State state = context.state();
                JsonBytes json =
                        AuthJson.enabled(state.v2().auth(), context.access().keysRequireV3Root(state));
                exchange.respond(200, ContentType.JSON, json.toBuffer());
            }
            case "PUT" -> asRootAfterBody(exchange, () -> changes.propose(exchange, new V2AuthChange.Enable()));
            case "DELETE" -> asRootAfterBody(exchange, () -> changes.propose(exchange, new V2AuthChange.Disable()));
            default -> exchange.respondMethodNotAllowed("GET,PUT,DELETE");
        }
    }

    private void handleAll(ServerExchange exchange, AuthCollection collection) {
        if (!exchange.method().equals("GET")) {
            exchange.respondMethodNotAllowed("GET");
            return;
        }
        asRoot(exchange, () -> {
            if (hasReadableQuery(exchange)) {
                collection
                        .list(context.state().v2().auth())
                        .respond(exchange, SMALL_LISTING, context.limits().chunkBytes());
            }
        });
    }

    private void handleOne(ServerExchange exchange, AuthCollection collection, String name) {
        switch (exchange.method()) {
            case "GET" -> asRoot(exchange, () -> collection.get(exchange, name));
            case "PUT" ->
                asRoot(exchange, () -> context.readJson(exchange, body -> put(exchange, collection, name, body)));
            case "DELETE" -> asRootAfterBody(exchange, () -> collection.delete(exchange, name));
            default -> exchange.respondMethodNotAllowed("GET,PUT,DELETE");
        }
    }

    /**
     * Runs {@code granted} if the caller is root. If only v3 has auth enabled, v2 cannot authenticate the caller, so
     * any request other than a GET requires a v3 root user.
     */
    private void asRoot(ServerExchange exchange, Runnable granted) {
        Runnable next = () -> {
            V2Headers.addClusterId(exchange, context.clusterId());
            granted.run();
        };
        if (exchange.method().equals("GET")) {
            context.access().requireRoot(exchange, next);
        } else {
            context.access().requireClusterRoot(exchange, next);
        }
    }

    private void asRootAfterBody(ServerExchange exchange, Runnable granted) {
        asRoot(exchange, () -> exchange.afterBody(granted));
    }

    /**
     * Returns whether the query string is well formed, and responds with 500 if it is not. etcd also rejects a
     * malformed query here, even though it uses none of the parameters.
     */
    static boolean hasReadableQuery(ServerExchange exchange) {
        boolean isReadable = exchange.target().parameters().isPresent();
        if (!isReadable) {
            exchange.respondMessage(500, "Internal Server Error");
        }
        return isReadable;
    }

    private static void put(ServerExchange exchange, AuthCollection collection, String name, byte[] body) {
        try {
            collection.put(exchange, name, body);
        } catch (GoJson.MismatchException _) {
            exchange.respondMessage(400, "Invalid JSON in request body.");
        }
    }
}
