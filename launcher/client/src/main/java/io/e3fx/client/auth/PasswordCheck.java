package io.e3fx.client.auth;

/**
 * What a login proves about a password. The v3 API acknowledges a new password for a user who was added with
 * {@code --no-password}, but ignores it. Only a login reveals such a user, and only while authentication is enabled.
 */
public enum PasswordCheck {
    ACCEPTED,
    /** The user cannot have a password. */
    IGNORED,
    /** Authentication is disabled, or the login has failed for another reason. */
    UNVERIFIED
}
