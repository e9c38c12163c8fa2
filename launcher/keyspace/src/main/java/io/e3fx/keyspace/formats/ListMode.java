package io.e3fx.keyspace.formats;

/** How the lists of a JSON or YAML file are imported. */
public enum ListMode {
    /** Each item is named by its index: {@code NAME/0}, {@code NAME/1}. This is the default. */
    KEYS,
    /** The list is one key, whose value is compact JSON. */
    JSON,
    /** The list is skipped and reported. */
    SKIP
}
