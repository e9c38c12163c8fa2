package io.e3fx.client.auth;

import io.e3fx.client.Credentials;

/** A change to users or roles. Its string form never contains a password. Immutable. */
public sealed interface AccountChange {

    /** Enables authentication. Rejected unless a root user with the root role exists. */
    record Enable() implements AccountChange {}

    record Disable() implements AccountChange {}

    /** Creates a user without roles. Rejected if the user already exists. */
    record AddUser(Credentials user) implements AccountChange {}

    record SetPassword(Credentials user) implements AccountChange {}

    record RemoveUser(String name) implements AccountChange {}

    /** Grants a role to a user. Does nothing if the user already has it. */
    record GrantRole(String user, String role) implements AccountChange {}

    record RevokeRole(String user, String role) implements AccountChange {}

    /** Creates a role without permissions. Rejected if the role already exists. */
    record AddRole(String name) implements AccountChange {}

    record RemoveRole(String name) implements AccountChange {}

    /** Sets a role's permission for the given keys. */
    record GrantPermission(String role, Permission permission) implements AccountChange {}

    /** Revokes a role's permission for exactly the given keys. */
    record RevokePermission(String role, Permission permission) implements AccountChange {}
}
