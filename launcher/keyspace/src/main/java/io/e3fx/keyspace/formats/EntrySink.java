package io.e3fx.keyspace.formats;

/** Receives what {@link NestedKeys} finds. */
interface EntrySink {

    /** Announces a value that is in no list. The items of a list belong to the list's setting. */
    default void beginSetting(CharSequence name, int line) {}

    /** Adds an entry that starts on the given line. The line is 0 for an entry that was read from a folder. */
    void add(FileEntry entry, int line) throws InvalidFileException;

    /** Adds the entry that stands for a mapping without keys. */
    default void addEmptyMapping(FileEntry entry, int line) throws InvalidFileException {
        add(entry.asEmptyMapping(), line);
        skip(Loss.EMPTY_MAPPING, entry.name().text());
    }

    /** Notes the name that one more item of a list would have. */
    void endList(String nextName) throws InvalidFileException;

    /** Reports content that yields no entry, or a different one than the user may expect. */
    void skip(Loss loss, String name) throws InvalidFileException;
}
