package io.e3fx.keyspace.formats;

/** A kind of data loss in an import or export. */
public enum Loss {
    /** A put of a script is not taken. The name of this loss has its line number and the reason. It is reported first. */
    PUT,
    /** A script is not plain, so its puts may not run. The only name of this loss says which line makes it so. */
    UNFOLLOWED,
    /** A script that is not plain has several values for a key. Each name of this loss has one, with its line. */
    VALUES,
    /** The key is transferred without its TTL. */
    TTL,
    /** The key is omitted, because it would lose its lease or TTL. */
    LEASED,
    /** The key is omitted, because no spelling in a .env file gives a shell and docker compose its value. */
    UNQUOTABLE,
    /** The key is omitted because the format cannot represent its bytes or its nesting depth. */
    BYTES,
    /** The key is written to the file under a different name. */
    RENAMED,
    /** The key is omitted, because too many other keys map to the same name in the exported file. */
    NAME_TAKEN,
    /** The value contains replacement characters for bytes that the API cannot return. */
    LOST_BYTES,
    /** An empty directory is omitted. */
    EMPTY_DIRECTORY,
    /** The key is omitted, because it is a directory placeholder of e3w, a web UI for etcd. */
    MARKER,
    /**
     * The key that has the same name as the exported directory is omitted, because it has no relative name. For
     * example, {@code /a} does not start with the prefix {@code /a/}.
     */
    OWN_VALUE,
    /** An entry in the file is skipped, because it has a name but no value. */
    NO_VALUE,
    /** A list in the file is skipped, as the user has asked. */
    LIST,
    /** A list in the file yields no key, because it has no items. */
    EMPTY_LIST,
    /** An empty mapping becomes a key with an empty value, if that key and its subtree are absent. */
    EMPTY_MAPPING,
    /** All YAML documents are imported. The only name of this loss lists the lines on which they start. */
    MERGED,
    /** A YAML document is not selected. The name of this loss is its number. */
    DOCUMENT,
    /** A value or a list is skipped, because another selected document overrides it. */
    OVERRIDDEN,
    /** A dump, or a page of it, has no values. They may be empty, or may not have been requested. */
    KEYS_ONLY,
    /** Numbered keys are exported as a mapping, because an import would reject the list. */
    LIST_AS_MAPPING,
    /** A YAML value is imported without its application-specific tag. */
    TAG,
    /** A column of a table is ignored. */
    COLUMN,
    /** A row above a table's header is ignored. The name of this loss is the line number. */
    ABOVE_HEADER,
    /** A field of a dump's entries is ignored. */
    FIELD,
    /** The names are imported as they are, although each is the base64 of a path. The first one is listed. */
    BASE64,
    /** An entry in the file is skipped, because its key would be empty. */
    NAME,
    /** A range of keys is omitted, because the user may not read it. */
    UNREADABLE,
    /**
     * The value is imported, but may be wrong: its backslashes were read as escapes, although they may be meant
     * literally.
     */
    ESCAPES,
    /** The value refers to a variable, which is not expanded. */
    VARIABLE,
    /** A property is imported without backslashes that escape nothing. The name of this loss lists them after its own. */
    BACKSLASHES,
    /**
     * The value is imported including its surrounding quotes, because a properties file treats quotes as ordinary
     * characters.
     */
    QUOTES,
    /** The value is imported including what looks like a comment, because no ordinary space precedes the {@code #}. */
    APPARENT_COMMENT,
    /** The key gets a doubled separator after the prefix, because the file looks like an export of release 1.0. */
    DOUBLED_SEPARATOR,
    /**
     * All names are below an empty name, which release 1.0 wrote both for whole keys and for a doubled separator. They
     * are read as whole keys. The only name of this loss is the prefix that would double the separator.
     */
    EMPTY_TOP,
    /** A whole key keeps its name, because it is already inside the directory into which other keys are moved. */
    ALREADY_INSIDE,
    /** Every name starts with the destination, and gets it a second time. The only name of this loss is one such key. */
    REPEATED_DIRECTORY,
    /** Another command of a script that may write is skipped. The name of this loss has its number and the reason. */
    LINE,
    /** A command names an address or a machine, which is ignored. */
    OTHER_ADDRESS,
    /** A command is for the other API. The only name of this loss is that API. */
    OTHER_API,
    /** The file has no keys. */
    NO_KEYS,
    /** Metadata of Git, the Finder or a Kubernetes volume is skipped. */
    METADATA,
    /**
     * The file is a truncated range response, so it lacks some of the range's keys.
     *
     * <p>{@link Losses} stores this loss differently from others. Its count is the number of keys in the whole range,
     * or 0 if that is unknown.
     * Its list of names has one element: the number of keys in the file.
     */
    PARTIAL
}
