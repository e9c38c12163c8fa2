package io.e3fx.launcher.client.v2;

/** The health of a member, by {@code /health}. */
public enum Health {
    /** The member is in touch with a leader and can serve. */
    HEALTHY,
    /** The member runs, but knows no leader. */
    UNHEALTHY
}
