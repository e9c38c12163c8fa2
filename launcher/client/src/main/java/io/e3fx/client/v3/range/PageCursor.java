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
        /**
         * Large pages, to minimize the number of requests. Only the first page is small, so that its keys arrive
         * quickly.
         */
        LARGE(100, 5_000, 8),
        /** Small pages, so that each request is cheap for the member. */
        SMALL(16, 1_000, 4),
        /**
         * Large pages of keys without values. As with {@link #SMALL}, each request of a long scan covers only one key
         * prefix, so that etcd walks less of its index.
         */
        NAMES(500, 10_000, 8),
        /**
         * Paging for callers that abort the scan if its first page reports too many keys. Such a scan is always short,
         * so its requests are never restricted to a key prefix.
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
     * If more pages than this remain, requests are restricted to a key prefix, which makes them cheaper for etcd. A
     * shorter scan would not gain enough, because the restriction costs an extra request.
     */
    private static final int MANY_PAGES = 4;

    private final Deque<ByteRange> ranges;
    private final Paging paging;
    private long limit;
    private long knownKeys;

    /** The key at which the next page starts; empty at the start of a range. */
    private ByteString next = ByteString.EMPTY;

    /**
     * The key prefix to which requests are currently restricted. A narrower range makes a request cheaper, because etcd
     * walks its index to the end of the range, even if the request has a small limit.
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

    /** Returns the number of keys known to exist so far. The first page of each range reports that range's total. */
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
     * Whether requests may be restricted to a key prefix ({@link #window}). {@link Paging#LARGE} allows this only after
     * the page size has stopped growing, and only if requests are not restricted yet.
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
