package io.e3fx.client.v2;

/** The health of a member according to {@code /health}. */
public enum Health {
    /** The member is connected to a leader and ready for requests. */
    HEALTHY,
    /** The member runs, but knows no leader. */
    UNHEALTHY
}
