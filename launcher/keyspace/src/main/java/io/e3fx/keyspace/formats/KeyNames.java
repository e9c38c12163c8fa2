package io.e3fx.keyspace.formats;

/** How an export names its keys, in a format that {@linkplain FileFormat#offersFullNames offers the choice}. */
public enum KeyNames {
    FULL,
    /** Without the exported directory. */
    RELATIVE
}
