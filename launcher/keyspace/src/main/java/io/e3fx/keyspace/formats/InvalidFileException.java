package io.e3fx.keyspace.formats;

import io.e3fx.keyspace.task.Messages;

/** A file that cannot be imported. Immutable. */
public final class InvalidFileException extends Exception {

    private static final long serialVersionUID = 1;

    /** The cause. Its message is {@code file.fault.NAME} in the bundles, formatted with the listed arguments. */
    public enum Fault {
        /** Arguments: the path. */
        NOT_FOUND,
        /** Arguments: the path. */
        DENIED,
        /** The file was modified while it was being read. Arguments: the path. */
        MODIFIED,
        /** Arguments: the path, the system's message. */
        UNREADABLE,
        /** Arguments: the path, the limit in bytes. */
        TOO_LARGE,
        /** Arguments: the limit in characters. */
        TOO_LONG,
        /** Arguments: the limit in keys. */
        TOO_MANY,
        /** Arguments: the limit in levels. */
        TOO_DEEP,
        /** Neither UTF-8 nor UTF-16. Arguments: the line. */
        ENCODING,
        /** Binary data. */
        NOT_TEXT,
        /** Neither the name nor the content identifies a format. Arguments: the file name. */
        UNKNOWN,
        /** A response of the v2 API. */
        V2_RESPONSE,
        /** The output of {@code consul kv export}. */
        CONSUL,
        /** Arguments: the line, the column, the parser's message. */
        SYNTAX,
        /** Arguments: the line. */
        UNCLOSED,
        /** Arguments: the line. */
        NO_NAME,
        /** The top level is not a mapping. */
        NO_NAMES,
        /** Arguments: the name, the line or 0 in a folder. */
        DUPLICATE_KEY,
        /** A table has no header row. */
        NO_COLUMNS,
        /** A row has no key, no value or too many cells. Arguments: the line. */
        CELLS,
        /** Arguments: the line, the value. */
        TTL,
        /** Arguments: the line, the content of the encoding column. */
        VALUE_ENCODING,
        /** Arguments: the line. */
        BASE64,
        /** A malformed Unicode escape. Arguments: the line. */
        ESCAPE,
        /** Arguments: the line where the second YAML document starts. */
        DOCUMENTS,
        /** A YAML mapping contains an alias of itself. Arguments: the line. */
        RECURSIVE,
        /** A YAML merge key has a value that is not a mapping. Arguments: the line. */
        MERGE_KEY,
        /** There is no list of connections. */
        NO_CONNECTIONS,
        /** Arguments: the connection, the fields. */
        UNKNOWN_FIELDS,
        /** Arguments: the connection, the fields with their allowed values. */
        INVALID_FIELDS
    }

    private final Fault fault;
    private final transient Object[] arguments;

    public InvalidFileException(Fault fault, Object... arguments) {
        super(fault.toString());
        this.fault = fault;
        this.arguments = arguments.clone();
    }

    public String describe(Messages texts) {
        return texts.get("file.fault." + fault, arguments);
    }

    public Fault fault() {
        return fault;
    }

    /** The arguments of the fault's message. */
    public Object[] arguments() {
        return arguments.clone();
    }
}
