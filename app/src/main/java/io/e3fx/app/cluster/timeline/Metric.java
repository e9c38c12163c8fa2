package io.e3fx.app.cluster.timeline;

/** A charted value. */
enum Metric {
    /** Revisions per second. */
    REVISIONS,
    /** The slowest member's response to a status request, in milliseconds. */
    STATUS_LATENCY,
    /** The duration of a write probe, in milliseconds. */
    WRITE_LATENCY,
    /** The largest lag of a member, in Raft entries. */
    LAG,
    /** The largest database of a member, in bytes. */
    DB_SIZE
}
