package io.e3fx.keyspace.formats;

import java.util.List;
import java.util.Optional;

/**
 * The ways to read a text that give different keys. Immutable.
 *
 * @param all at least one; a preview shows the first
 * @param line the first line on which they differ, from 1; 0 if there is one reading
 */
public record Readings(List<Reading> all, int line) {

    /**
     * One way to read the text.
     *
     * @param difference its first key that another reading lacks, or gives another value
     * @param fault why the reader rejects a text that may still be meant for it
     */
    public record Reading(TextFormat format, Optional<FileEntry> difference, Optional<InvalidFileException> fault) {}

    public Readings {
        all = List.copyOf(all);
    }

    public static Readings only(TextFormat format) {
        return new Readings(List.of(new Reading(format, Optional.empty(), Optional.empty())), 0);
    }

    public TextFormat shown() {
        return all.getFirst().format();
    }

    /** Whether the user has to choose. */
    public boolean differ() {
        return all.size() > 1;
    }
}
