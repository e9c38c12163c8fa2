package io.e3fx.launcher.robustness;

/** A broken guarantee, with the evidence. */
record Violation(Kind kind, String evidence) {
    enum Kind {
        /** The log skips a revision or goes back. */
        BROKEN_LOG,
        /** An acknowledged write is not in the log at its revision. */
        LOST_WRITE,
        /** No request explains a revision: a write was invented, applied twice, applied in part or applied after a rejection. */
        UNEXPLAINED_REVISION,
        /** A response differs from the model's response at the same revision. */
        WRONG_RESPONSE,
        /** An operation is ordered before a revision that a client had seen when the operation started. */
        STALE,
        /** A watch skipped, repeated, reordered, split or changed events. */
        WRONG_EVENTS,
        /** A watch or a read failed although its revision was not compacted. */
        FALSE_COMPACTION,
        LEASE_EXPIRED_EARLY,
        LEASE_NOT_EXPIRED,
        /** Only some keys of a lease were deleted in one revision. */
        LEASE_NOT_ATOMIC,
        /** A lease or one of its keys existed after the lease was gone. */
        LEASE_RESURRECTED,
        HASH_MISMATCH
    }
}
