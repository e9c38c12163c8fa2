package io.e3fx.client.v3;

import com.google.protobuf.ByteString;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.InFlight;
import io.e3fx.client.v3.range.PageSize;
import io.e3fx.client.v3.range.RangeReader;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Searches the readable values below a directory at a bounded cost. It reads a page of each subdirectory in turn, so
 * that a large subdirectory cannot use up the whole budget. Used once, by one thread.
 */
public final class ValueSample {

    public record Bounds(int pageKeys, int maxRequests) {}

    public enum Outcome {
        FOUND,
        /** No readable value matches. */
        ABSENT,
        /** No match was found, but some values were not read. */
        NOT_SEEN
    }

    /**
     * A search stops once it has made etcd visit this many index entries. Even a small page can be costly, because etcd
     * walks its index to the end of the range regardless of the page size.
     */
    private static final long MAX_WALKED_KEYS = 3_000_000;

    private static final long MAX_BYTES = 16 << 20;

    /** The part of a directory's key range that has not been read yet, and the length of the directory's prefix. */
    private record Rest(ByteRange range, int prefixBytes) {}

    private final V3Calls calls;
    private final Bounds bounds;
    private final Deque<Rest> unread = new ArrayDeque<>();

    /** Prepares a search without sending any request. */
    public ValueSample(V3Client client, Bounds bounds) {
        this(client.calls(), bounds);
    }

    private ValueSample(V3Calls calls, Bounds bounds) {
        this.calls = calls;
        this.bounds = bounds;
    }

    /** Searches each prefix within the bounds, concurrently, and returns whether any search found a match. */
    public boolean findInAny(List<Bytes> prefixes, Predicate<Bytes> isWanted)
            throws EtcdException, InterruptedException {
        AtomicBoolean isFound = new AtomicBoolean();
        V3Calls limited = calls.inBulk();
        var _ = InFlight.map(calls.scheduler(), prefixes, prefix -> {
            if (!isFound.get() && new ValueSample(limited, bounds).find(prefix, isWanted) == Outcome.FOUND) {
                isFound.set(true);
            }
            return prefix;
        });
        return isFound.get();
    }

    /** Searches the values under a prefix, and stops at the first match. */
    public Outcome find(Bytes prefix, Predicate<Bytes> isWanted) throws EtcdException, InterruptedException {
        calls.readableOf(ByteRange.withPrefix(Pairs.bytes(prefix)))
                .forEach(range -> unread.add(new Rest(range, prefix.size())));
        RangeReader reader = new RangeReader(calls, 0);
        long walkedKeys = 0;
        long bytes = 0;
        for (int requests = 0; !unread.isEmpty(); requests++) {
            if (requests == bounds.maxRequests() || walkedKeys >= MAX_WALKED_KEYS || bytes >= MAX_BYTES) {
                return Outcome.NOT_SEEN;
            }
            Rest rest = unread.removeFirst();
            int maxKeys = requests == 0 ? Math.min(bounds.pageKeys(), PageSize.FIRST_KEYS) : bounds.pageKeys();
            RangeReader.Page read = reader.readPage(rest.range(), maxKeys, true);
            RangeResponse page = read.response();
            if (page.getKvsList().stream()
                    .map(KeyValue::getValue)
                    .map(Pairs::bytes)
                    .anyMatch(isWanted)) {
                return Outcome.FOUND;
            }
            walkedKeys += page.getCount();
            bytes += page.getSerializedSize();
            if (page.getMore()) {
                continueAfter(page.getKvsList().getLast().getKey(), rest);
            } else if (!read.range().equals(rest.range())) {
                unread.addLast(new Rest(rest.range().startingAt(read.range().end()), rest.prefixBytes()));
            }
        }
        return Outcome.ABSENT;
    }

    /**
     * Queues the part of the range that is still unread after a page. If the page ended inside a subdirectory, the rest
     * of that subdirectory is queued last, so that its siblings are sampled first.
     */
    private void continueAfter(ByteString last, Rest rest) {
        ByteRange remaining = rest.range().startingAt(ByteRange.after(last));
        int separator = Pairs.bytes(last).indexOf(calls.separator(), Math.max(1, rest.prefixBytes()));
        if (separator < 0) {
            remaining
                    .intersection(rest.range())
                    .ifPresent(range -> unread.addLast(new Rest(range, rest.prefixBytes())));
            return;
        }
        ByteRange subdirectory = ByteRange.withPrefix(last.substring(0, separator + 1));
        subdirectory.intersection(remaining).ifPresent(range -> unread.addLast(new Rest(range, separator + 1)));
        ByteRange.ALL
                .startingAt(subdirectory.end())
                .intersection(remaining)
                .ifPresent(range -> unread.addFirst(new Rest(range, rest.prefixBytes())));
    }
}
