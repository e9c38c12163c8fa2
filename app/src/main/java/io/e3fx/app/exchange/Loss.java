package io.e3fx.app.exchange;

/** What does not go along between a cluster and a file. */
public enum Loss {
    /** The key goes along, its time to live does not. */
    TIME,
    /** The file can have no bytes that are no text: the key is left out. */
    BYTES,
    /** The key has another name in the file. */
    RENAMED,
    /** Too many other keys have the same name in the file: the key is omitted. */
    NAME_TAKEN,
    /** The value has characters that stand for bytes which the API does not show. */
    DAMAGED,
    /** A directory with nothing in it. */
    EMPTY_DIRECTORY,
    /** A key by which e3w marks a directory. */
    MARKER,
    /** The value of the directory itself, which has no name in it. */
    OWN_VALUE,
    /** In the file a name without a value. */
    NO_VALUE,
    /** In the file a list, which has no names. */
    LIST,
    /** In the file an empty name. */
    NAME,
    /** A range of keys that the user may not read. */
    UNREADABLE,
    /** The value is imported, but backslashes that may be meant literally were read as escapes. */
    ESCAPES,
    /** A file or folder of Git or the Finder is skipped. */
    METADATA,
    /** The file has only part of a range. The count is that of the range; the only name is the number of keys in the file. */
    PARTIAL
}
