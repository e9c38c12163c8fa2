package io.e3fx.snapshot;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Consecutive entries of a {@link Wal}, whose checksums are valid and which no later record has replaced. It may be
 * empty. Only their positions are in memory. Confined to one thread.
 */
public final class WalRun {
    private static final int OFFSET_BITS = 40;

    /**
     * A Raft entry.
     *
     * @param isRequest false for a membership change
     * @param data an {@code InternalRaftRequest}, a v2 request or a membership change; empty for a new leader's entry
     */
    public record Entry(long index, long term, boolean isRequest, ByteString data) {}

    private final List<WalSegment> segments;
    private final long firstIndex;
    private final List<Entry> membershipChanges = new ArrayList<>();
    private long[] positions = new long[16];
    private long[] terms = new long[16];
    private int count;
    private int lastReadSegment;
    private long commitIndex;

    WalRun(List<WalSegment> segments, long firstIndex) {
        this.segments = segments;
        this.firstIndex = firstIndex;
    }

    public long firstIndex() {
        return firstIndex;
    }

    public long lastIndex() {
        return firstIndex + count - 1;
    }

    /** The last entry that the log records as committed, or 0. etcd does not fsync this, so later ones may be too. */
    public long commitIndex() {
        return commitIndex;
    }

    public boolean contains(long index) {
        return index >= firstIndex && index <= lastIndex();
    }

    /** Returns the term of an entry that this run contains. */
    public long term(long index) {
        return terms[(int) (index - firstIndex)];
    }

    public List<Entry> membershipChanges() {
        return List.copyOf(membershipChanges);
    }

    /** Reads an entry that this run contains. */
    public Entry entry(long index) throws IOException, InterruptedException {
        DatabaseFile.checkInterrupted();
        long position = positions[(int) (index - firstIndex)];
        int segment = (int) (position >>> OFFSET_BITS);
        if (segment != lastReadSegment) {
            segments.get(lastReadSegment).release();
            lastReadSegment = segment;
        }
        WalSegment.Frame frame = segments.get(segment)
                .frame(position & ((1L << OFFSET_BITS) - 1))
                .orElseThrow(DatabaseFile::changed);
        return entry(Fields.parse(Fields.parse(frame.record()).bytes(3)));
    }

    static Entry entry(Fields fields) {
        return new Entry(fields.number(3), fields.number(2), fields.number(1) == 0, fields.bytes(4));
    }

    /** Appends the entry that follows {@link #lastIndex}. */
    void add(Entry entry, int segment, long offset) {
        if (count == positions.length) {
            positions = Arrays.copyOf(positions, 2 * count);
            terms = Arrays.copyOf(terms, 2 * count);
        }
        positions[count] = (long) segment << OFFSET_BITS | offset;
        terms[count++] = entry.term();
        if (!entry.isRequest()) {
            membershipChanges.add(new Entry(
                    entry.index(),
                    entry.term(),
                    false,
                    ByteString.copyFrom(entry.data().toByteArray())));
        }
    }

    /** Drops the entries from this index on. */
    void truncate(long index) {
        if (index <= lastIndex()) {
            count = (int) Math.max(0, index - firstIndex);
            commitIndex = Math.min(commitIndex, lastIndex());
            membershipChanges.removeIf(change -> change.index() >= index);
        }
    }

    void commit(long index) {
        commitIndex = Math.max(commitIndex, index);
    }
}
