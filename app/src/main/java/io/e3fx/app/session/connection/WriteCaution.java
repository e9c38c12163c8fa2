package io.e3fx.app.session.connection;

/** A write safeguard that the user can enable for a cluster. */
public enum WriteCaution {
    /** All writes are rejected. */
    READ_ONLY,
    /** The user must type a confirmation before changing many keys. */
    PRODUCTION
}
