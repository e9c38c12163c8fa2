package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.v2.Auth;

/**
 * The operations that differ between {@code /v2/auth/users} and {@code /v2/auth/roles}. Requests are already
 * authorized. Thread-safe.
 */
interface AuthCollection {
    /** Lists all users or roles. */
    Document list(Auth auth);

    /** Responds with the named user or role. */
    void get(ServerExchange exchange, String name);

    /** Creates or updates a user or role from the request body. */
    void put(ServerExchange exchange, String name, byte[] body) throws GoJson.MismatchException;

    void delete(ServerExchange exchange, String name);
}
