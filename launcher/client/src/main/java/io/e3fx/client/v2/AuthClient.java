package io.e3fx.client.v2;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.auth.Permission.Access;
import io.e3fx.client.auth.User;
import io.e3fx.client.http.Failover;
import io.e3fx.client.http.Request;
import io.e3fx.client.http.Response;
import java.util.List;

/**
 * A client for {@code /v2/auth}, obtained from {@link V2Client#auth()} and subject to that client's contract.
 * Thread-safe. While authentication is enabled, every method except {@link #isEnabled} requires the {@code root} role
 * and otherwise fails with HTTP status 401.
 */
public final class AuthClient {

    private final Failover failover;

    AuthClient(Failover failover) {
        this.failover = failover;
    }

    public Reply<Boolean> isEnabled() throws EtcdException, InterruptedException {
        return failover.executeJson(Request.get("/v2/auth/enable"), AuthCodec::enabled);
    }

    /** What restricts access to the v2 keys. */
    public enum Protection {
        NONE,
        V2_AUTH,
        /** Only v3 has auth enabled, and this e3fx member admits only its root users. */
        V3_ROOT
    }

    /** Like {@link #isEnabled}, this needs no login. */
    public Reply<Protection> protection() throws EtcdException, InterruptedException {
        return failover.executeJson(Request.get("/v2/auth/enable"), AuthCodec::protection);
    }

    /** Enables authentication. Rejected if it is already enabled or there is no {@code root} user. */
    public Reply<Boolean> enable() throws EtcdException, InterruptedException {
        return switchTo(Request.Method.PUT);
    }

    /** Disables authentication. Rejected if it is already disabled. */
    public Reply<Boolean> disable() throws EtcdException, InterruptedException {
        return switchTo(Request.Method.DELETE);
    }

    /** All users, in the order of their names. */
    public Reply<List<User>> users() throws EtcdException, InterruptedException {
        return failover.executeJson(Request.get("/v2/auth/users"), AuthCodec::users);
    }

    /** Reads a user. Rejected if one of the user's roles does not exist. */
    public Reply<User> user(String name) throws EtcdException, InterruptedException {
        return failover.executeJson(Request.get(userPath(name)), AuthCodec::user);
    }

    /**
     * Creates a user without roles, or changes a user's password.
     *
     * @param password not empty
     */
    public Reply<String> putUser(String name, String password) throws EtcdException, InterruptedException {
        return failover.execute(put(userPath(name), AuthCodec.userWithPassword(name, password)), Response::text)
                .map(_ -> name);
    }

    public Reply<String> changePassword(String name, String password) throws EtcdException, InterruptedException {
        return failover.execute(put(userPath(name), AuthCodec.userWithNewPassword(name, password)), Response::text)
                .map(_ -> name);
    }

    /** Grants roles, which need not exist. Rejected if the user already has one of them. */
    public Reply<User> grantRoles(String name, List<String> roles) throws EtcdException, InterruptedException {
        return failover.executeJson(
                put(userPath(name), AuthCodec.userWithRoles(name, "grant", roles)), AuthCodec::user);
    }

    /** Revokes roles. Rejected if the user lacks one of them. */
    public Reply<User> revokeRoles(String name, List<String> roles) throws EtcdException, InterruptedException {
        return failover.executeJson(
                put(userPath(name), AuthCodec.userWithRoles(name, "revoke", roles)), AuthCodec::user);
    }

    public Reply<String> removeUser(String name) throws EtcdException, InterruptedException {
        return failover.execute(Request.of(Request.Method.DELETE, userPath(name)), Response::text)
                .map(_ -> name);
    }

    /** Returns all roles sorted by name, always including {@code root}. */
    public Reply<List<AuthRole>> roles() throws EtcdException, InterruptedException {
        return failover.executeJson(Request.get("/v2/auth/roles"), AuthCodec::roles);
    }

    public Reply<AuthRole> role(String name) throws EtcdException, InterruptedException {
        return failover.executeJson(Request.get(rolePath(name)), AuthCodec::role);
    }

    /** Creates a role without permissions. Rejected if the role already exists. */
    public Reply<AuthRole> createRole(String name) throws EtcdException, InterruptedException {
        return failover.executeJson(put(rolePath(name), AuthCodec.emptyRole(name)), AuthCodec::role);
    }

    /** Grants permissions. Rejected if the role already has one of them. */
    public Reply<AuthRole> grant(String name, Access access, List<String> patterns)
            throws EtcdException, InterruptedException {
        return failover.executeJson(
                put(rolePath(name), AuthCodec.roleChange(name, "grant", access, patterns)), AuthCodec::role);
    }

    /** Revokes permissions. Rejected if the role has none of them. */
    public Reply<AuthRole> revoke(String name, Access access, List<String> patterns)
            throws EtcdException, InterruptedException {
        return failover.executeJson(
                put(rolePath(name), AuthCodec.roleChange(name, "revoke", access, patterns)), AuthCodec::role);
    }

    /** Deletes a role, but does not remove its name from users' role lists. */
    public Reply<String> removeRole(String name) throws EtcdException, InterruptedException {
        return failover.execute(Request.of(Request.Method.DELETE, rolePath(name)), Response::text)
                .map(_ -> name);
    }

    private Reply<Boolean> switchTo(Request.Method method) throws EtcdException, InterruptedException {
        return failover.execute(Request.of(method, "/v2/auth/enable"), Response::text)
                .map(_ -> method == Request.Method.PUT);
    }

    private static Request put(String path, String json) {
        return Request.of(Request.Method.PUT, path).json(json);
    }

    private static String userPath(String name) {
        return "/v2/auth/users/" + name;
    }

    private static String rolePath(String name) {
        return "/v2/auth/roles/" + name;
    }
}
