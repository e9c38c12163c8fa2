package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.disk.Spool;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A format of files with keys: its name, its reader and its writer. {@link FileFormat} lists them. Stateless. */
interface FormatDefinition {

    enum Trait {
        TTLS,
        /** An export can have either full or relative names. */
        OFFERS_FULL_NAMES,
        ONLY_FULL_NAMES,
        /** Directories are levels. */
        TREE,
        /** Those levels are mappings and lists. */
        LISTS,
        BINARY_VALUES,
        BINARY_NAMES,
        /** A file can have several documents. */
        DOCUMENTS,
        /** Each line stands alone, so a blank file is valid. */
        LINES,
        /** An import cannot read it from one file. */
        NOT_READABLE
    }

    /** Whether a text without a file name is in this format. */
    enum Claim {
        NONE,
        POSSIBLE,
        /** The text names the format at its start, so whatever resembles another format in it is a value. */
        CERTAIN
    }

    /**
     * A text without a file name.
     *
     * @param attempt what {@link #tryRead} makes of it
     * @param namesProgram the script reader's test of whether a part of the text may be a command
     */
    record Sample(
            String content,
            TextFile text,
            Supplier<ReadAttempt> attempt,
            char separator,
            Predicate<String> namesProgram) {
        ReadAttempt keys() {
            return attempt.get();
        }
    }

    /**
     * What an export writes.
     *
     * @param items the same entries, with their sort keys
     * @param top as in {@link Export}
     */
    record Output(Iterable<FileEntry> entries, Iterable<Spool.Item<FileEntry>> items, String top, char separator) {}

    /** The value of {@code --format}. */
    String name();

    /** Without their dots. An export suggests the first. */
    List<String> extensions();

    Set<Trait> traits();

    void read(TextFile text, char separator, EntryCollector entries) throws IOException, InvalidFileException;

    void write(Output keys, Writer out) throws IOException;

    /** Whether a file name, in lower case and without a known extension, indicates this format. */
    default boolean isUsualName(String fileName) {
        return false;
    }

    /** Returns why the format has no spelling for a value. */
    default Optional<Loss> misfit(Bytes value) {
        return value.isText() || traits().contains(Trait.BINARY_VALUES) ? Optional.empty() : Optional.of(Loss.BYTES);
    }

    /** Returns the nearest name that the format allows. */
    default String validName(String name, char separator) {
        return name;
    }

    /** Reads a text that may be meant for another format. */
    default void tryRead(TextFile text, char separator, EntryCollector entries)
            throws IOException, InvalidFileException {
        KeyFiles.parse(text, this, separator, entries);
    }

    default Claim claim(Sample sample) throws IOException {
        return sample.keys().givesKeys() ? Claim.POSSIBLE : Claim.NONE;
    }

    /** Whether this reader's fault best explains a text that no format claims. */
    default boolean explains(Sample sample) throws IOException, InvalidFileException {
        return false;
    }
}
