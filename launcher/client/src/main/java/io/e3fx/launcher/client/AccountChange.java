package io.e3fx.launcher.client;

/** What can be done with users and roles. No text of it shows a password. Immutable. */
public sealed interface AccountChange {

    /** Switches authentication on; refused without a user root with the role root. */
    record Enable() implements AccountChange {}

    /** Switches authentication off. */
    record Disable() implements AccountChange {}

    /** Makes a user without roles; refused when there is one of that name. */
    record AddUser(Credentials user) implements AccountChange {}

    /** Gives a user another password. */
    record SetPassword(Credentials user) implements AccountChange {}

    /** Removes a user. */
    record RemoveUser(String name) implements AccountChange {}

    /** Gives a user a role; does nothing when the user has it. */
    record GrantRole(String user, String role) implements AccountChange {}

    /** Takes a role from a user. */
    record RevokeRole(String user, String role) implements AccountChange {}

    /** Makes a role that allows nothing; refused when there is one of that name. */
    record AddRole(String name) implements AccountChange {}

    /** Removes a role. */
    record RemoveRole(String name) implements AccountChange {}

    /** Sets what a role may do with these keys. */
    record Allow(String role, Permission permission) implements AccountChange {}

    /** Takes from a role its permission for exactly these keys. */
    record Forbid(String role, Permission permission) implements AccountChange {}
}
