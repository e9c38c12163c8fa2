package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import java.util.BitSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.Locale;

/**
 * Makes any number of names unique by appending underscores. Names can collide only if they are equal without their
 * trailing underscores, so sorting by that stem finds all collisions without keeping every name in memory. Confined to
 * one thread.
 */
final class UniqueNames implements AutoCloseable {

    /**
     * The maximum number of underscores appended to a name. It limits the output size, which grows quadratically with
     * the number of names that collide.
     */
    static final int MAX_SUFFIX_LENGTH = 10_000;

    /**
     * Added to the sort rank of a key that keeps its name. The ranks ensure that names are assigned to directories
     * first, then to keys that can keep their name, then to the remaining keys in order.
     */
    private static final long UNCHANGED_RANK = 1L << Integer.SIZE;

    private static final long RENAMED_RANK = 2 * UNCHANGED_RANK;

    private static final Bytes UNCHANGED = Bytes.of("unchanged");

    private final FileFormat format;
    private final char separator;

    /**
     * The requested names. Each is stored in two parts: its stem (the name without trailing underscores) as the sort
     * key, and its trailing underscores as the entry's name.
     */
    private final Spool claims = new Spool();

    /** The assigned suffixes, sorted by the key's position and then by suffix length. */
    private final Spool suffixes = new Spool();

    private Iterator<Spool.Item> resolved = Collections.emptyIterator();
    private String previous = "";
    private int count;

    UniqueNames(FileFormat format, char separator) {
        this.format = format;
        this.separator = separator;
    }

    /**
     * Returns the character to append to names: an underscore, or a hyphen if the underscore is the directory
     * separator.
     */
    static char filler(FileFormat format, char separator) {
        return format.isTree() && separator == '_' ? '-' : '_';
    }

    /**
     * Registers the preferred name of the next key.
     *
     * @param isUnchanged whether this is the key's original name
     */
    void claim(String name, boolean isUnchanged) {
        int end = format.isTree() ? name.indexOf(separator) : -1;
        for (; end >= 0; end = name.indexOf(separator, end + 1)) {
            if (!previous.regionMatches(0, name, 0, end + 1)) {
                add(name.substring(0, end), 0, Bytes.EMPTY);
            }
        }
        previous = name;
        if (isUnchanged) {
            add(name, UNCHANGED_RANK + count, UNCHANGED);
        }
        if (!isUnchanged || format.isTree()) {
            add(name, RENAMED_RANK + count, isUnchanged ? UNCHANGED : Bytes.EMPTY);
        }
        count++;
    }

    private void add(String name, long rank, Bytes mark) {
        int end = name.length();
        while (end > 0 && name.charAt(end - 1) == filler(format, separator)) {
            end--;
        }
        // For a folder export, names that differ only in case collide, because some file systems ignore case.
        String stem =
                format == FileFormat.FOLDER ? name.substring(0, end).toLowerCase(Locale.ROOT) : name.substring(0, end);
        claims.add(Bytes.of(stem), rank, new FileEntry(Bytes.of(name.substring(end)), mark));
    }

    /** Resolves all name collisions. Call once, after the last call to {@code claim}. */
    void resolve() {
        Bytes stem = Bytes.EMPTY;
        BitSet directories = new BitSet();
        BitSet taken = new BitSet();
        for (Spool.Item claim : claims) {
            if (!claim.sortKey().equals(stem)) {
                stem = claim.sortKey();
                directories.clear();
                taken.clear();
            }
            int wanted = claim.entry().name().size();
            boolean keepsName = claim.entry().value().equals(UNCHANGED) && !directories.get(wanted);
            if (claim.rank() < UNCHANGED_RANK) {
                directories.set(wanted);
                taken.set(wanted);
            } else if (keepsName == (claim.rank() < RENAMED_RANK)) {
                int free = taken.nextClearBit(wanted);
                taken.set(free);
                long position = claim.rank() % UNCHANGED_RANK;
                suffixes.add(
                        Bytes.EMPTY,
                        (position << Integer.SIZE) + free - wanted,
                        new FileEntry(Bytes.EMPTY, Bytes.EMPTY));
            }
        }
        resolved = suffixes.iterator();
    }

    /**
     * Returns the number of underscores to append to the next name. Names come in the order in which they were claimed.
     */
    int nextSuffixLength() {
        return (int) resolved.next().rank();
    }

    @Override
    public void close() {
        claims.close();
        suffixes.close();
    }
}
