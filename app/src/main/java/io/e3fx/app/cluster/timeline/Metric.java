package io.e3fx.app.cluster.timeline;

import java.util.List;

/** A charted value. */
enum Metric {
    /** Revisions per second. */
    REVISIONS,
    /** The longest time that any member took to respond to a status request, in milliseconds. */
    STATUS_LATENCY,
    /** The duration of a write probe, in milliseconds. */
    WRITE_LATENCY,
    /** The largest lag of a member, in Raft entries. */
    LAG,
    /** The largest database size among the members, in bytes. */
    DB_SIZE,
    // Each metric below charts the Signal constant of the same name. A latency chart shows the maximum over all
    // members. The other charts show the sum.
    FSYNC,
    COMMIT,
    ROUND_TRIP,
    PENDING,
    FAILED,
    SLOW_APPLIES,
    WATCHERS,
    SLOW_WATCHERS;

    /** A group of charts that are shown together. */
    enum Charts {
        STATUS,
        METRICS;

        /** The series of each chart. */
        List<List<Metric>> series() {
            return switch (this) {
                case STATUS ->
                    List.of(List.of(REVISIONS), List.of(WRITE_LATENCY, STATUS_LATENCY), List.of(LAG), List.of(DB_SIZE));
                case METRICS ->
                    List.of(
                            List.of(FSYNC, COMMIT),
                            List.of(ROUND_TRIP),
                            List.of(PENDING),
                            List.of(FAILED, SLOW_APPLIES),
                            List.of(WATCHERS, SLOW_WATCHERS));
            };
        }

        List<Metric> metrics() {
            return series().stream().flatMap(List::stream).sorted().toList();
        }
    }
}
