package io.e3fx.node.v3;

/** The boolean flags of etcd's requests. A request ignores flags that do not apply to it. */
public enum Option {
    /** Range: omit the values. */
    KEYS_ONLY,

    /** Range: return only the number of keys. */
    COUNT_ONLY,

    /** Put, DeleteRange: also return the previous key-values. */
    PREV_KV,

    /** Put: keep the current value; the key must exist. */
    IGNORE_VALUE,

    /** Put: keep the current lease; the key must exist. */
    IGNORE_LEASE
}
