package io.e3fx.keyspace.formats;

/** What happens to a key that expires, if the file cannot say when. An import would make it permanent, even a lock. */
public enum LeasedKeys {
    SKIP,
    INCLUDE
}
