package io.e3fx.client.v2;

import static io.e3fx.json.JsonObject.EMPTY;
import static io.e3fx.json.JsonObject.NULL;
import static io.e3fx.json.JsonStyle.PLAIN;

import io.e3fx.client.auth.Permission.Access;
import io.e3fx.client.auth.User;
import io.e3fx.json.JsonObject;
import java.util.List;

/** Reads and writes the bodies of {@code /v2/auth}. */
final class AuthCodec {

    private AuthCodec() {}

    static boolean enabled(JsonObject json) {
        return json.isTrue("enabled");
    }

    static AuthClient.Protection protection(JsonObject json) {
        if (enabled(json)) {
            return AuthClient.Protection.V2_AUTH;
        }
        return json.isTrue("v3RootRequired") ? AuthClient.Protection.V3_ROOT : AuthClient.Protection.NONE;
    }

    static List<User> users(JsonObject json) {
        return json.list("users", JsonObject.class).stream()
                .map(AuthCodec::user)
                .toList();
    }

    /** Parses a user. etcd sends the roles as names in response to a change, but as objects in response to a read. */
    static User user(JsonObject json) {
        List<String> roles = json.list("roles", Object.class).stream()
                .map(role -> role instanceof JsonObject object ? object.text("role") : role.toString())
                .toList();
        return new User(json.text("user"), roles);
    }

    static List<AuthRole> roles(JsonObject json) {
        return json.list("roles", JsonObject.class).stream()
                .map(AuthCodec::role)
                .toList();
    }

    static AuthRole role(JsonObject json) {
        JsonObject keys = json.object("permissions").object("kv");
        return new AuthRole(json.text("role"), keys.list("read", String.class), keys.list("write", String.class));
    }

    static String userWithPassword(String name, String password) {
        return PLAIN.write(EMPTY.with("user", name).with("password", password).with("roles", NULL));
    }

    /**
     * Encodes a password change. etcd ignores the empty role list. It is sent so that the app's request log can tell a
     * password change from the creation of a user.
     */
    static String userWithNewPassword(String name, String password) {
        return PLAIN.write(EMPTY.with("user", name).with("password", password).with("roles", List.of()));
    }

    /** Encodes a change of a user's roles; {@code field} is {@code grant} or {@code revoke}. */
    static String userWithRoles(String name, String field, List<String> roles) {
        return PLAIN.write(EMPTY.with("user", name).with("roles", NULL).with(field, roles.isEmpty() ? NULL : roles));
    }

    static String emptyRole(String name) {
        return PLAIN.write(EMPTY.with("role", name).with("permissions", permissions(NULL, NULL)));
    }

    /** Encodes a change of a role's permissions; {@code field} is {@code grant} or {@code revoke}. */
    static String roleChange(String name, String field, Access access, List<String> patterns) {
        Object keys = patterns.isEmpty() ? NULL : patterns;
        return PLAIN.write(EMPTY.with("role", name)
                .with("permissions", permissions(NULL, NULL))
                .with(field, permissions(access == Access.WRITE ? NULL : keys, access == Access.READ ? NULL : keys)));
    }

    /**
     * Encodes read and write permissions as etcd's own client does. Each argument is a list of keys, or JSON null if
     * there are none.
     */
    private static JsonObject permissions(Object read, Object write) {
        return EMPTY.with("kv", EMPTY.with("read", read).with("write", write));
    }
}
