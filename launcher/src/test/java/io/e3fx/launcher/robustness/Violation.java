package io.e3fx.launcher.robustness;

/** A broken guarantee, with the evidence. */
record Violation(Kind kind, String evidence) {
    enum Kind {
        /** The event log skips a revision or goes back to an earlier one. */
        BROKEN_LOG,
        /** An acknowledged write is missing from the event log at its revision. */
        LOST_WRITE,
        /**
         * No client request explains a revision. A write was never requested, or it was applied twice, applied in part,
         * or applied despite being rejected.
         */
        UNEXPLAINED_REVISION,
        /** A response differs from the model's response at the same revision. */
        WRONG_RESPONSE,
        /**
         * A linearizable operation ran on a stale state: a client had seen a newer state before the operation started.
         */
        STALE,
        /** A watch skipped, repeated, reordered, split or changed events. */
        WRONG_EVENTS,
        /** A watch or a read failed with a compaction error, although its revision was not compacted. */
        FALSE_COMPACTION,
        LEASE_EXPIRED_EARLY,
        LEASE_NOT_EXPIRED,
        /** The keys of a lease were not all deleted in the same revision. */
        LEASE_NOT_ATOMIC,
        /** A lease or one of its keys existed after the lease was gone. */
        LEASE_RESURRECTED,
        HASH_MISMATCH
    }
}
