package io.e3fx.app.files;

/** A file that cannot be imported. Immutable. */
public final class UnfitFileException extends Exception {

    private static final long serialVersionUID = 1;

    /** The cause. Its message is {@code file.fault.NAME} in the bundles, filled with the facts. */
    public enum Fault {
        /** Facts: the path. */
        NOT_FOUND,
        /** Facts: the path. */
        DENIED,
        /** Facts: the path, the system's message. */
        UNREADABLE,
        /** Facts: the path, the limit in bytes. */
        TOO_LARGE,
        /** Facts: the limit in characters. */
        TOO_LONG,
        /** Facts: the limit in keys. */
        TOO_MANY,
        /** Facts: the limit in levels. */
        TOO_DEEP,
        /** Neither UTF-8 nor UTF-16. Facts: the line. */
        ENCODING,
        /** Binary data. */
        NO_TEXT,
        /** Neither the name nor the content identifies a format. Facts: the file name. */
        UNKNOWN,
        /** A response of the v2 API. */
        V2_RESPONSE,
        /** The output of {@code consul kv export}. */
        CONSUL,
        /** Facts: the line, the column, the parser's message. */
        SYNTAX,
        /** Facts: the line. */
        UNCLOSED,
        /** Facts: the line. */
        NO_NAME,
        /** The top level is not a mapping. */
        NO_NAMES,
        /** Facts: the name, the line or 0 in a folder. */
        TWICE,
        /** A table has no header row. */
        NO_COLUMNS,
        /** A row has no key, no value or too many cells. Facts: the line. */
        CELLS,
        /** Facts: the line, the value. */
        TIME,
        /** Facts: the line, the content of the encoding column. */
        VALUE_ENCODING,
        /** Facts: the line. */
        BASE64,
        /** A malformed Unicode escape. Facts: the line. */
        ESCAPE,
        /** Facts: the line where the second YAML document starts. */
        DOCUMENTS,
        /** A YAML mapping contains an alias of itself. Facts: the line. */
        RECURSIVE,
        /** A YAML merge key has a value that is not a mapping. Facts: the line. */
        MERGE_KEY,
        /** There is no list of connections. */
        NO_CONNECTIONS,
        /** Facts: the connection, the fields. */
        UNKNOWN_FIELDS,
        /** Facts: the connection, the fields with their allowed values. */
        INVALID_FIELDS
    }

    private final Fault fault;
    private final transient Object[] facts;

    public UnfitFileException(Fault fault, Object... facts) {
        super(fault.toString());
        this.fault = fault;
        this.facts = facts.clone();
    }

    public Fault fault() {
        return fault;
    }

    /** The arguments of the fault's message. */
    public Object[] facts() {
        return facts.clone();
    }
}
