package io.e3fx.launcher.client.v3;

import com.google.protobuf.ByteString;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.RefusedException;
import io.e3fx.messages.RangeResponse;
import java.util.Arrays;
import java.util.List;

/**
 * Reads the sizes of all readable keys with a prefix at one revision, in key order, one request at a time. Unlike {@link
 * SubtreeRead} it spends more requests to keep each one cheap for the member. Confined to one thread.
 */
public final class PrefixPages {
    private static final int FIRST_PAGE_KEYS = 16;

    /** etcd builds a whole page in memory, and the next values may be far larger than the last ones. */
    private static final int MAX_PAGE_KEYS = 1_000;

    private static final int PAGE_BYTES = 1 << 20;
    private static final int MAX_PAGE_GROWTH = 4;
    private static final int MANY_PAGES = 4;

    private final RangeReader reader;
    private final List<ByteRange> ranges;
    private final boolean isRestricted;
    private int finishedRanges;
    private ByteString next = ByteString.EMPTY;
    private long limit = FIRST_PAGE_KEYS;
    private long knownKeys;

    /** etcd walks its index to the end of a range whatever the limit, so a request ends with the keys of this prefix. */
    private ByteString window = ByteString.EMPTY;

    private int wideningBytes = 1;

    /** A key without its value. */
    public record Entry(Bytes key, int valueBytes, long version) {}

    /** Reads the user's permissions, but no keys yet. */
    public PrefixPages(V3Client client, Bytes prefix, long revision) throws EtcdException, InterruptedException {
        ByteRange all = ByteRange.below(Pairs.bytes(prefix));
        this.reader = new RangeReader(client.calls().at(revision), revision);
        this.ranges = client.calls().readableOf(all);
        this.isRestricted = !ranges.equals(List.of(all));
    }

    /** Whether the user's roles grant only a part of the prefix. */
    public boolean isRestricted() {
        return isRestricted;
    }

    /** Returns the total number of keys in the readable ranges that have been started. */
    public long knownKeys() {
        return knownKeys;
    }

    /** Whether {@link #next} may be called. */
    public boolean hasNext() {
        return finishedRanges < ranges.size();
    }

    /**
     * Reads the next page, which may be empty.
     *
     * @throws RefusedException with {@link ErrorCode#EVENT_INDEX_CLEARED} if the revision is compacted
     */
    public List<Entry> next() throws EtcdException, InterruptedException {
        ByteRange range = ranges.get(finishedRanges);
        boolean isFirst = next.isEmpty();
        ByteRange asked = range.and(ByteRange.below(window).startingAt(next)).orElseThrow();
        RangeResponse page = reader.read(RangeReader.request(asked).setLimit(limit));
        knownKeys += isFirst ? page.getCount() : 0;
        long count = page.getKvsCount();
        if (count > 0) {
            long most = page.getMore() ? Math.min(count * MAX_PAGE_GROWTH, MAX_PAGE_KEYS) : limit;
            limit = Math.clamp(count * PAGE_BYTES / page.getSerializedSize(), 1, most);
            wideningBytes = 1;
        }
        if (page.getMore()) {
            next = ByteRange.after(page.getKvsList().getLast().getKey());
            window = page.getCount() > MANY_PAGES * limit ? commonPrefix(asked.from(), next) : window;
        } else if (asked.end().equals(range.end())) {
            finishedRanges++;
            next = ByteString.EMPTY;
            window = ByteString.EMPTY;
        } else {
            next = asked.end();
            window = commonPrefix(window.substring(0, Math.max(0, window.size() - wideningBytes)), next);
            wideningBytes *= 2;
        }
        return page.getKvsList().stream()
                .map(pair -> new Entry(
                        Bytes.of(pair.getKey().toByteArray()), pair.getValue().size(), pair.getVersion()))
                .toList();
    }

    private static ByteString commonPrefix(ByteString first, ByteString second) {
        int mismatch = Arrays.mismatch(first.toByteArray(), second.toByteArray());
        return mismatch < 0 ? first : first.substring(0, mismatch);
    }
}
