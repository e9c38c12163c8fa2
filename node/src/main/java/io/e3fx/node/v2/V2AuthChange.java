package io.e3fx.node.v2;

import java.util.List;
import java.util.Optional;

/** A request to change users or roles, or to enable or disable auth. Passwords are already hashed. */
public sealed interface V2AuthChange {
    /** Returns the total length of the names and patterns. */
    default int textLength() {
        return switch (this) {
            case PutUser(var name, var _, var roles) -> name.length() + roles.textLength();
            case UpdateUser(var name, var _, var grant, var revoke) ->
                name.length() + TextList.textLength(grant) + TextList.textLength(revoke);
            case DeleteUser(var name) -> name.length();
            case CreateRole(var name, var permissions) -> name.length() + permissions.textLength();
            case UpdateRole(var name, var grant, var revoke) ->
                name.length()
                        + grant.map(V2Permissions::textLength).orElse(0)
                        + revoke.map(V2Permissions::textLength).orElse(0);
            case DeleteRole(var name) -> name.length();
            case Enable(), Disable() -> 0;
        };
    }

    /**
     * Creates a user. If the user already exists, a request without roles updates that user, and a request with roles
     * is rejected.
     *
     * @param password absent if the request's password is missing or empty; required for a new user
     */
    record PutUser(String name, Optional<V2PasswordHash> password, TextList roles) implements V2AuthChange {}

    /** Updates a user; grants are applied before revocations. */
    record UpdateUser(String name, Optional<V2PasswordHash> password, List<String> grant, List<String> revoke)
            implements V2AuthChange {
        public UpdateUser {
            grant = List.copyOf(grant);
            revoke = List.copyOf(revoke);
        }
    }

    record DeleteUser(String name) implements V2AuthChange {}

    record CreateRole(String name, V2Permissions permissions) implements V2AuthChange {}

    /** Updates a role; grants are applied before revocations. */
    record UpdateRole(String name, Optional<V2Permissions> grant, Optional<V2Permissions> revoke)
            implements V2AuthChange {}

    /** Deletes a role without removing it from the users' role lists. */
    record DeleteRole(String name) implements V2AuthChange {}

    /** Enables auth. Requires the root user, and creates the guest role if it is missing. */
    record Enable() implements V2AuthChange {}

    record Disable() implements V2AuthChange {}
}
