package io.e3fx.launcher.robustness;

import java.util.List;

/** A request to the KV service. */
sealed interface Request {
    long NO_LEASE = 0;
    long LATEST = 0;

    /** A put that returns the previous entry. Every put has a unique value. */
    record Put(String key, String value, long lease) implements Request {}

    /** A delete that returns the previous entry. */
    record Delete(String key) implements Request {}

    /** Reads the keys with a prefix at the given revision, which may be {@link #LATEST}. */
    record Range(String prefix, long revision, boolean serializable) implements Request {}

    /** A transaction whose condition compares a key's mod revision, which is 0 if the key does not exist. */
    record Txn(String key, long modRevision, List<Request> success, List<Request> failure) implements Request {}
}
