package io.e3fx.keyspace.formats;

import io.e3fx.keyspace.task.Messages;

/** Thrown when a file cannot be imported. Immutable. */
public final class InvalidFileException extends Exception {

    /** Why the file cannot be imported. Each constant's message has the resource bundle key {@code file.fault.NAME}. */
    public enum Fault {
        /** The file does not exist. Message argument: the path. */
        NOT_FOUND,
        /** The user has no permission to read the file. Message argument: the path. */
        DENIED,
        /** The file was modified while it was being read. Message argument: the path. */
        MODIFIED,
        /** Standard input has no bytes. */
        EMPTY_INPUT,
        /** Standard input has a CSV export that ends inside a row. */
        TRUNCATED_INPUT,
        /** The file has only whitespace, which its format does not allow. */
        EMPTY_FILE,
        /** The clipboard has no text. */
        EMPTY_TEXT,
        /** JSON, YAML or CSV starts with a backtick. */
        CODE_FENCE,
        /** Standard input is not JSON, and no format was given. */
        UNKNOWN_INPUT,
        /** The format was not detected, and the user can select one. */
        UNKNOWN_TEXT,
        /** A script is too long. Message arguments: the limits in characters and in lines. */
        LONG_SCRIPT,
        /** The file cannot be read. Message arguments: the path and the system's error message. */
        UNREADABLE,
        /** The file is too large. Message arguments: the path and the limit in bytes. */
        TOO_LARGE,
        /** The text is too long. Message argument: the limit in characters. */
        TOO_LONG,
        /** A key with its value is too large. Message arguments: the line number and the limit in MiB. */
        ENTRY_TOO_LARGE,
        /** The keys and values together are too large. Message argument: the limit in MiB. */
        TOTAL_TOO_LARGE,
        /** Lists would become too many keys. Message argument: the limit. */
        LONG_LISTS,
        /** The keys have too many directories above them for a preview. Message argument: the limit in MiB. */
        LONG_PATHS,
        /** A row has too many cells. Message arguments: the line number and the limit. */
        TOO_WIDE,
        /** YAML anchors or aliases expand too far. Message argument: the limit in nodes. */
        ALIASES,
        /** A folder contains a device, a pipe or a link to a folder. Message argument: the path. */
        NOT_REGULAR,
        /** A file's name is not in the locale's charset. Message argument: the path. */
        NAME_ENCODING,
        /** There are too many keys. Message argument: the maximum number of keys. */
        TOO_MANY,
        /** The keys are nested too deeply. Message argument: the maximum depth. */
        TOO_DEEP,
        /** The text is neither UTF-8 nor UTF-16. Message argument: the line number. */
        ENCODING,
        /** The file contains binary data instead of text. */
        NOT_TEXT,
        /** Neither the file's name nor its content identifies a format. Message argument: the file name. */
        UNKNOWN,
        /** The file is a shell script, which only the app reads. */
        SCRIPT,
        /** The file is a v2 API response, which cannot be imported. */
        V2_RESPONSE,
        /** The file is etcdctl's output with {@code -w fields} or {@code -w protobuf}. */
        ETCDCTL_OUTPUT,
        /** A pasted text looks like the plain output of {@code etcdctl get}. */
        GET_OUTPUT,
        /** The file is a DBX export of an unknown version. Message argument: the version. */
        DBX_VERSION,
        /** A dump has only a count, or its entries lack values although no store has omitted them. */
        KEYS_ONLY,
        /** A dump without values would empty existing keys. Message arguments: their number and the first one. */
        BLANKS_VALUES,
        /** The cluster has keys in lists that the file lacks. Message arguments: their number and the first ones. */
        LEFTOVER_KEYS,
        /** A dump's keys may or may not be base64. Message argument: the line number. */
        UNCLEAR_KEYS,
        /** A dump's values may or may not be base64. Message argument: the line number. */
        UNCLEAR_VALUES,
        /** A dump was decoded with replacement characters. Message argument: the line number. */
        LOST_BYTES,
        /** A field of a dump's entry is an object or an array. Message argument: the line number. */
        NOT_STRING,
        /** A dump's entries are inside an unknown envelope. Message argument: the line number. */
        NESTED_DUMP,
        /** The file has a syntax error. Message arguments: the line number, the column and the parser's message. */
        SYNTAX,
        /** YAML is indented with a space that it reads as text. Message arguments: the line number and the character. */
        FALSE_INDENT,
        /** A quote is not closed, or text follows the closing quote. Message argument: the line number. */
        UNCLOSED,
        /** The value of a variable starts with a backtick. Message argument: the line number. */
        BACKTICKS,
        /** An entry's name is missing or invalid. Message argument: the line number. */
        NO_NAME,
        /** The top level of the file is not a mapping of keys to values. */
        NO_NAMES,
        /** A key occurs twice. Message arguments: the key and the line number, which is 0 when a folder is imported. */
        DUPLICATE_KEY,
        /** A table has no header row. */
        NO_COLUMNS,
        /** A row has no key, no value or too many cells. Message argument: the line number. */
        CELLS,
        /**
         * A TTL is not a whole number of seconds, or is out of range. Message arguments: the line number and the
         * invalid text.
         */
        TTL,
        /** A row names an unknown value encoding. Message arguments: the line number and the encoding. */
        VALUE_ENCODING,
        /** The file contains invalid base64. Message argument: the line number. */
        BASE64,
        /** A Unicode escape is malformed. Message argument: the line number. */
        ESCAPE,
        /** Two YAML documents disagree. Message arguments: the name, the number and line of each, and where all start. */
        DOCUMENTS,
        /** A selected document does not exist. Message arguments: its number, and the number of documents. */
        NO_DOCUMENT,
        /** The selection of documents is not a list of numbers. Message argument: the text. */
        DOCUMENT_NUMBERS,
        /** A YAML mapping contains an alias of itself. Message argument: the line number. */
        RECURSIVE,
        /** A YAML merge key has a value that is not a mapping. Message argument: the line number. */
        MERGE_KEY,
        /** The file has no {@code connections} list. */
        NO_CONNECTIONS,
        /** A connection has unknown fields. Message arguments: the connection and the fields. */
        UNKNOWN_FIELDS,
        /**
         * A connection has invalid field values. Message arguments: the connection, and the fields with their allowed
         * values.
         */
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
