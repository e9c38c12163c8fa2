package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.disk.Spool;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;

/**
 * Finds the directories of a nested export that are keys too. One name cannot be both a value and a mapping, so such a
 * directory gets no mapping: {@code db/host} is written as one name, beside {@code db}. An external sort bounds the
 * memory. Confined to one thread.
 */
final class NestedNames implements AutoCloseable {

    private final char separator;

    /** Each name with a separator after it, so that the names below it follow it directly. */
    private final Spool<FileEntry> claims = FileEntryCodec.newSpool();

    /** The results, in the order of the claims. */
    private final Spool<FileEntry> joined = FileEntryCodec.newSpool();

    private Iterator<Spool.Item<FileEntry>> resolved = Collections.emptyIterator();
    private int count;

    NestedNames(char separator) {
        this.separator = separator;
    }

    /** Registers the name of the next key. */
    void claim(String name) {
        claims.add(Bytes.of(name + separator), count++, new FileEntry(name, ""));
    }

    /** Call once, after the last call to {@link #claim}. */
    void resolve() {
        Deque<String> keysAbove = new ArrayDeque<>();
        for (Spool.Item<FileEntry> claim : claims) {
            String name = claim.entry().name().text();
            while (!keysAbove.isEmpty() && !name.startsWith(keysAbove.element() + separator)) {
                keysAbove.pop();
            }
            joined.add(Bytes.EMPTY, claim.rank(), new FileEntry(join(name, keysAbove), ""));
            keysAbove.push(name);
        }
        resolved = joined.iterator();
    }

    private String join(String name, Iterable<String> keysAbove) {
        StringBuilder marked = new StringBuilder(name);
        int firstSplit = NestedWriter.firstSplit(name, separator);
        for (String key : keysAbove) {
            // A leading separator starts no level anyway.
            if (firstSplit >= 0 && key.length() >= firstSplit) {
                marked.setCharAt(key.length(), NestedWriter.JOINT);
            }
        }
        return marked.toString();
    }

    /** Returns the next claimed name, with a {@link NestedWriter#JOINT} after each directory that is a key. */
    Bytes next() {
        return resolved.next().entry().name();
    }

    @Override
    public void close() {
        claims.close();
        joined.close();
    }
}
