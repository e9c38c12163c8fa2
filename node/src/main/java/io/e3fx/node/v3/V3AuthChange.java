package io.e3fx.node.v3;

import java.util.Optional;

/** A request to change users or roles, or to enable or disable auth. The outcome is a {@link V3Response.Done}. */
public sealed interface V3AuthChange {
    record Enable() implements V3AuthChange {}

    record Disable() implements V3AuthChange {}

    /** Creates a user. A user without a password can authenticate only by certificate. */
    record AddUser(String name, Optional<V3PasswordHash> password) implements V3AuthChange {}

    record DeleteUser(String name) implements V3AuthChange {}

    /** Changes a user's password. A user that was created without a password remains without one. */
    record ChangePassword(String user, V3PasswordHash password) implements V3AuthChange {}

    record GrantRole(String user, String role) implements V3AuthChange {}

    record RevokeRole(String user, String role) implements V3AuthChange {}

    /** Creates a role with no permissions. */
    record AddRole(String name) implements V3AuthChange {}

    /** Deletes a role and revokes it from all users. */
    record DeleteRole(String name) implements V3AuthChange {}

    /** Grants a permission, replacing any that the role has for the same range. */
    record GrantPermission(String role, V3Permission permission) implements V3AuthChange {}

    /** Revokes a role's permission for exactly this range. */
    record RevokePermission(String role, KeyRange keys) implements V3AuthChange {}

    /**
     * Distributes a user's token to all members, which hold it in memory. Does not change the stored data.
     *
     * @param password the hash against which the caller's password was verified
     * @param token generated randomly by the proposing member
     */
    record Login(String user, V3PasswordHash password, String token) implements V3AuthChange {
        /** Omits the token, which must not be logged. */
        @Override
        public String toString() {
            return "Login[user=" + user + "]";
        }
    }

    /** Returns the approximate payload size. */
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
