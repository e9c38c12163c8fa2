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

    /** Notes a list that has become keys, and is in no other list. */
    void endList(String name) throws InvalidFileException;

    /** Reports content that yields no entry, or a different one than the user may expect. */
    void skip(Loss loss, String name) throws InvalidFileException;
}
