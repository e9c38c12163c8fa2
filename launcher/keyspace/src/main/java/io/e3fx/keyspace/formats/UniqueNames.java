package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.disk.Spool;
import java.util.BitSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.Locale;

/**
 * Makes names unique by appending underscores. Two names can collide only if they have the same stem, which is the name
 * without trailing underscores. So an external sort by stem finds all collisions without keeping every name in memory.
 * Confined to one thread.
 */
final class UniqueNames implements AutoCloseable {

    /**
     * The maximum number of underscores appended to a name. Each colliding name needs one more underscore than the
     * last, so without a limit the output would grow quadratically.
     */
    static final int MAX_SUFFIX_LENGTH = 10_000;

    /**
     * The base rank of keys that ask for their original name. When names collide, the lowest rank wins. Directories
     * rank lowest, then these keys, then renamed keys.
     */
    private static final long UNCHANGED_RANK = 1L << Integer.SIZE;

    private static final long RENAMED_RANK = 2 * UNCHANGED_RANK;

    private static final Bytes UNCHANGED = Bytes.of("unchanged");

    private final FileFormat format;
    private final char separator;

    /**
     * The requested names. Each item's sort key is the name without its trailing underscores. Those underscores are
     * stored as the name of the item's entry.
     */
    private final Spool<FileEntry> claims = FileEntryCodec.newSpool();

    /** The number of underscores to append to each name, in the order of the {@code claim} calls. */
    private final Spool<FileEntry> suffixes = FileEntryCodec.newSpool();

    private Iterator<Spool.Item<FileEntry>> resolved = Collections.emptyIterator();
    private String previous = "";
    private int count;

    UniqueNames(FileFormat format, char separator) {
        this.format = format;
        this.separator = separator;
    }

    /**
     * Returns the character to append to names. It is normally an underscore, but a hyphen if underscores separate
     * directories.
     */
    static char filler(FileFormat format, char separator) {
        return format == FileFormat.FOLDER && separator == '_' ? '-' : '_';
    }

    /**
     * Registers the preferred name of the next key.
     *
     * @param isUnchanged whether this is the key's original name
     */
    void claim(String name, boolean isUnchanged) {
        int end = format == FileFormat.FOLDER ? NestedWriter.firstSplit(name, separator) : -1;
        for (; end >= 0; end = name.indexOf(separator, end + 1)) {
            if (!previous.regionMatches(0, name, 0, end + 1)) {
                add(name.substring(0, end), 0, Bytes.EMPTY);
            }
        }
        previous = name;
        if (isUnchanged) {
            add(name, UNCHANGED_RANK + count, UNCHANGED);
        }
        if (!isUnchanged || format == FileFormat.FOLDER) {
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
        for (Spool.Item<FileEntry> claim : claims) {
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
     * Returns the number of underscores to append to the next name. Successive calls follow the order of the
     * {@code claim} calls.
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
