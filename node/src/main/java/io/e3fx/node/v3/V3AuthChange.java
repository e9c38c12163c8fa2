package io.e3fx.node.v3;

import java.util.Optional;

/** A change of users, roles or the switch, in etcd's words. The outcome is a {@link V3Response.Done}. */
public sealed interface V3AuthChange {
    /** From now on users need rights. */
    record Enable() implements V3AuthChange {}

    /** From now on everybody may do everything. */
    record Disable() implements V3AuthChange {}

    /** Makes a user; without a password only a certificate can name it. */
    record AddUser(String name, Optional<V3PasswordHash> password) implements V3AuthChange {}

    /** Removes a user. */
    record DeleteUser(String name) implements V3AuthChange {}

    /** Gives a user another password; one without a password stays so. */
    record ChangePassword(String user, V3PasswordHash password) implements V3AuthChange {}

    /** Gives a user a role. */
    record GrantRole(String user, String role) implements V3AuthChange {}

    /** Takes a role from a user. */
    record RevokeRole(String user, String role) implements V3AuthChange {}

    /** Makes a role without permissions. */
    record AddRole(String name) implements V3AuthChange {}

    /** Removes a role, from its users too. */
    record DeleteRole(String name) implements V3AuthChange {}

    /** Gives a role a permission, in place of another one for the same range. */
    record GrantPermission(String role, V3Permission permission) implements V3AuthChange {}

    /** Takes from a role the permission for this very range. */
    record RevokePermission(String role, KeyRange keys) implements V3AuthChange {}

    /**
     * Makes a token for a user known. It changes no data: members keep tokens in memory.
     *
     * @param password the password that the caller has shown
     * @param token random, picked by the proposing member
     */
    record Login(String user, V3PasswordHash password, String token) implements V3AuthChange {
        /** Leaves the token out, which no log may show. */
        @Override
        public String toString() {
            return "Login[user=" + user + "]";
        }
    }

    /** About how many bytes it takes. */
    default int bytes() {
        return switch (this) {
            case Enable _, Disable _ -> 0;
            case AddUser(var name, var _) -> name.length();
            case DeleteUser(var name) -> name.length();
            case ChangePassword(var user, var _) -> user.length();
            case GrantRole(var user, var role) -> user.length() + role.length();
            case RevokeRole(var user, var role) -> user.length() + role.length();
            case AddRole(var name) -> name.length();
            case DeleteRole(var name) -> name.length();
            case GrantPermission(var role, var permission) ->
                role.length() + permission.keys().bytes();
            case RevokePermission(var role, var keys) -> role.length() + keys.bytes();
            case Login(var user, var _, var _) -> user.length();
        };
    }
}
