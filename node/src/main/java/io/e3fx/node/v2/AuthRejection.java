package io.e3fx.node.v2;

/**
 * A v2 auth error. It is a normal, replicated result that is sent to the client, never thrown. Its message matches
 * etcd's in the recorded cases {@code auth-roles} and {@code auth-users}.
 */
public sealed interface AuthRejection {
    String message();

    /** The change conflicts with existing users or roles, or with the auth status. */
    record Conflict(String message) implements AuthRejection {}

    /** There is no such user or role. */
    record Missing(String message) implements AuthRejection {}

    /** The root role cannot be modified, and the root user cannot be deleted while auth is enabled. */
    record Forbidden(String message) implements AuthRejection {}

    /** The change would exceed the storage limit for keys, users and roles. */
    record NoSpace(String message) implements AuthRejection {}

    /** The request is invalid or would change nothing. */
    record Invalid(String message) implements AuthRejection {}
}
