package io.e3fx.keyspace.formats;

/** A kind of data loss in an import or export. */
public enum Loss {
    /** The key is transferred without its TTL. */
    TTL,
    /** The key is omitted because the format cannot represent its bytes or its nesting depth. */
    BYTES,
    /** The key has another name in the file. */
    RENAMED,
    /** Too many other keys have the same name in the file: the key is omitted. */
    NAME_TAKEN,
    /** The value contains replacement characters for bytes that the API cannot return. */
    LOST_BYTES,
    /** An empty directory is omitted. */
    EMPTY_DIRECTORY,
    /** A key that e3w uses as a directory marker is omitted. */
    MARKER,
    /** The exported directory's own value is omitted, because it has no relative name. */
    OWN_VALUE,
    /** The file has a name without a value. */
    NO_VALUE,
    /** The file has a list, whose elements have no names. */
    LIST,
    /** The file has an empty name. */
    NAME,
    /** A range of keys that the user may not read. */
    UNREADABLE,
    /** The value is imported, but backslashes that may be meant literally were read as escapes. */
    ESCAPES,
    /** The value is imported with its quotes, which have no meaning in a properties file. */
    QUOTES,
    /** The file has no keys. */
    NO_KEYS,
    /** Git or Finder metadata is skipped. */
    METADATA,
    /**
     * The file contains only part of a range. In {@link Losses}, the count is the number of keys in the whole range,
     * and the only name is the number of keys in the file.
     */
    PARTIAL
}
