package io.e3fx.client.v3.range;

import com.google.protobuf.ByteString;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.messages.RangeResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Chooses the key range of each {@link RangeScan} page. etcd walks its index to the end of the range, even if the
 * request has a small limit. So while many keys remain, requests keep to a key prefix, the window. Confined to one
 * thread.
 */
final class PageCursor {

    /** A range with more keys than this is worth narrowing, although each window costs an extra request. */
    private static final int MANY_KEYS = 100_000;

    /** A window is the common prefix of at least this many keys, so that the next one is likely to hold as many. */
    private static final int MIN_WINDOW_KEYS = 20_000;

    private final Deque<ByteRange> ranges;
    private long knownKeys;

    /** The key at which the next page starts; empty at the start of a range. */
    private ByteString next = ByteString.EMPTY;

    /** The number of unread keys in the range, at {@link #countedRevision}. */
    private long unread;

    private long countedRevision;
    private ByteString window = ByteString.EMPTY;

    /** The length of the last window, if it held enough keys; otherwise 0. */
    private int provenLength;

    /** The key from which {@link #keysSinceAnchor} counts. */
    private ByteString anchor = ByteString.EMPTY;

    private long keysSinceAnchor;
    private long keysInWindow;

    PageCursor(List<ByteRange> ranges) {
        this.ranges = new ArrayDeque<>(ranges);
        this.ranges.removeIf(range -> !range.contains(range.from()));
    }

    boolean hasNext() {
        return !ranges.isEmpty();
    }

    /** Returns the number of keys known to exist so far. The first page of each range reports that range's total. */
    long knownKeys() {
        return knownKeys;
    }

    ByteRange range() {
        return ranges.getFirst()
                .intersection(ByteRange.withPrefix(window).startingAt(next))
                .orElseThrow();
    }

    boolean isAtStartOfRange() {
        return next.isEmpty();
    }

    /** Returns the unread part of a range that has been started, regardless of the window. */
    ByteRange restOfRange() {
        return ranges.getFirst().startingAt(next);
    }

    /** The first page of a range is small, so that it arrives quickly and counts the whole range. */
    long maxKeys() {
        return next.isEmpty() ? PageSize.FIRST_KEYS : Math.max(unread, PageSize.FIRST_KEYS);
    }

    /** Advances the cursor past a page that was read from {@link #range} at this revision. */
    void advance(RangeReader.Page page, long revision) {
        RangeResponse response = page.response();
        if (next.isEmpty()) {
            knownKeys += response.getCount();
            unread = response.getCount();
            countedRevision = revision;
        }
        // A compaction can move the scan to a newer revision, at which the count does not hold.
        unread = revision == countedRevision ? unread - response.getKvsCount() : Long.MAX_VALUE;
        if (keysSinceAnchor == 0 && response.getKvsCount() > 0) {
            anchor = response.getKvs(0).getKey();
        }
        keysSinceAnchor += response.getKvsCount();
        keysInWindow += response.getKvsCount();
        if (response.getMore()) {
            next = ByteRange.after(response.getKvsList().getLast().getKey());
            narrow(response.getCount());
        } else if (unread == 0 || page.range().end().equals(ranges.getFirst().end())) {
            ranges.removeFirst();
            next = ByteString.EMPTY;
            widen();
        } else {
            next = page.range().end();
            if (!next.startsWith(window)) {
                widen();
                // The next prefix is likely to be as full, and trying it saves a walk over all remaining keys.
                window = provenLength == next.size() && unread > MANY_KEYS ? next : window;
            }
        }
    }

    private void narrow(long walkedKeys) {
        boolean hasAnchor = keysSinceAnchor >= MIN_WINDOW_KEYS;
        int length = hasAnchor ? PageSize.sharedLength(anchor, next) : Math.min(provenLength, next.size());
        if (walkedKeys > MANY_KEYS && length > window.size()) {
            window = next.substring(0, length);
            keysInWindow = keysSinceAnchor;
        }
        keysSinceAnchor = hasAnchor ? 0 : keysSinceAnchor;
    }

    private void widen() {
        provenLength = keysInWindow >= MIN_WINDOW_KEYS ? window.size() : 0;
        window = ByteString.EMPTY;
        keysSinceAnchor = 0;
        keysInWindow = 0;
    }
}
