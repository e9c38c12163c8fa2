package io.e3fx.client.v3.range;

import com.google.protobuf.ByteString;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the key range and limit of each {@link RangeScan} page, based on the previous page. Confined to one thread.
 */
public final class PageCursor {
    /**
     * The page sizes of a scan. Pages grow gradually, because etcd builds each page in memory and later values may be
     * far larger than earlier ones.
     */
    public enum Paging {
        /** Large pages, for few requests. Only the first page is small, so that its keys arrive quickly. */
        LARGE(100, 5_000, 8),
        /** Small pages, so that each request is cheap for the member. */
        SMALL(16, 1_000, 4),
        /**
         * Large pages of keys without values. As with {@link #SMALL}, each request of a long scan covers only one key
         * prefix, so that etcd walks less of its index.
         */
        NAMES(500, 10_000, 8),
        /**
         * For callers that abort if the first page reports too many keys. Such a scan is short, so its range is never
         * narrowed.
         */
        BOUNDED(16, 5_000, 5_000);

        private final int firstKeys;
        private final int maxKeys;
        private final int maxGrowth;

        Paging(int firstKeys, int maxKeys, int maxGrowth) {
            this.firstKeys = firstKeys;
            this.maxKeys = maxKeys;
            this.maxGrowth = maxGrowth;
        }
    }

    /** The target page size. A page always holds at least one key, however large its value. */
    private static final int PAGE_BYTES = 1 << 20;

    /**
     * The number of remaining pages above which requests are narrowed to a key prefix. For fewer pages, narrowing is
     * not worth the extra request that it costs.
     */
    private static final int MANY_PAGES = 4;

    private final Deque<ByteRange> ranges;
    private final Paging paging;
    private long limit;
    private long knownKeys;

    /** The key at which the next page starts; empty at the start of a range. */
    private ByteString next = ByteString.EMPTY;

    /**
     * The prefix to which requests are currently narrowed. Narrow requests are cheaper, because etcd walks its index to
     * the end of the range regardless of the limit.
     */
    private ByteString window = ByteString.EMPTY;

    private int wideningBytes = 1;

    PageCursor(List<ByteRange> ranges, Paging paging) {
        this.ranges = new ArrayDeque<>(ranges);
        this.ranges.removeIf(range -> !range.contains(range.from()));
        this.paging = paging;
        this.limit = paging.firstKeys;
    }

    boolean hasNext() {
        return !ranges.isEmpty();
    }

    /** Returns the total number of keys in all ranges whose first page has been read. */
    long knownKeys() {
        return knownKeys;
    }

    RangeRequest.Builder request() {
        return RangeReader.request(requested()).setLimit(limit);
    }

    /** Advances the cursor past the page that was returned for {@link #request}. */
    void advance(RangeResponse page) {
        ByteRange requested = requested();
        boolean isSmall = paging == Paging.SMALL || paging == Paging.NAMES;
        knownKeys += next.isEmpty() ? page.getCount() : 0;
        long count = page.getKvsCount();
        if (count > 0 && (isSmall || page.getMore())) {
            long maxKeys = page.getMore() ? Math.min(count * paging.maxGrowth, paging.maxKeys) : limit;
            limit = Math.clamp(count * PAGE_BYTES / page.getSerializedSize(), 1, maxKeys);
            wideningBytes = 1;
        }
        if (page.getMore()) {
            next = ByteRange.after(page.getKvsList().getLast().getKey());
            if (page.getCount() > MANY_PAGES * limit && mayNarrow(count)) {
                window = commonPrefix(requested.from(), next);
            }
        } else if (requested.end().equals(ranges.getFirst().end())) {
            ranges.removeFirst();
            next = ByteString.EMPTY;
            window = ByteString.EMPTY;
            limit = isSmall ? limit : paging.firstKeys;
        } else {
            next = requested.end();
            int keptBytes = isSmall ? Math.max(0, window.size() - wideningBytes) : 0;
            window = commonPrefix(window.substring(0, keptBytes), next);
            wideningBytes *= 2;
        }
    }

    private ByteRange requested() {
        return ranges.getFirst()
                .intersection(ByteRange.withPrefix(window).startingAt(next))
                .orElseThrow();
    }

    /**
     * Whether requests may be narrowed to a {@link #window}. For {@link Paging#LARGE}, this requires that the page size
     * has stopped growing and that the range is not narrowed already.
     */
    private boolean mayNarrow(long lastPageKeys) {
        ByteRange range = ranges.getFirst();
        return switch (paging) {
            case LARGE ->
                limit <= lastPageKeys * 2
                        && range.intersection(ByteRange.withPrefix(window)).equals(Optional.of(range));
            case SMALL, NAMES -> true;
            case BOUNDED -> false;
        };
    }

    private static ByteString commonPrefix(ByteString first, ByteString second) {
        int mismatch = Arrays.mismatch(first.toByteArray(), second.toByteArray());
        return mismatch < 0 ? first : first.substring(0, mismatch);
    }
}
