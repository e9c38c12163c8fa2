package io.e3fx.launcher.client.v3;

import com.google.protobuf.ByteString;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Reads all that is below a directory at one revision, page by page in the order of the keys. Directories are told when their
 * first key comes. Used once, by one thread.
 */
final class SubtreeRead {

    /** Small, so that the first keys come soon. */
    private static final int FIRST_PAGE = 100;

    private static final int LARGEST_PAGE = 5_000;

    /** A page is about as large as this; one of very large values has one of them at least. */
    private static final int PAGE_BYTES = 1 << 20;

    private final V3Calls calls;
    private final RangeReader reader;
    private final KeyExpirations leases;
    private final Listing listing;

    /** Keys that may be directories, too: the keys so far do not tell. */
    private final Deque<KeyValue> undecided = new ArrayDeque<>();

    private ByteString previous = ByteString.EMPTY;
    private long bytes;
    private boolean isEmpty = true;

    SubtreeRead(V3Calls calls, Listing listing) {
        this.calls = calls;
        this.reader = new RangeReader(calls, 0);
        this.leases = new KeyExpirations(calls);
        this.listing = listing;
    }

    /** Whether nothing was found. */
    boolean isEmpty() {
        return isEmpty;
    }

    /**
     * Reads the keys of a range.
     *
     * @param depth how many bytes the name of the directory has that all of them are in
     */
    void read(ByteRange range, int depth) throws EtcdException, InterruptedException {
        ByteString next = range.from();
        long limit = FIRST_PAGE;
        boolean hasMore = true;
        while (hasMore) {
            RangeResponse page = reader.read(RangeReader.request(range.startingAt(next))
                    .setKeysOnly(!listing.wantsValues())
                    .setLimit(limit));
            bytes += page.getSerializedSize();
            listing.received(bytes);
            for (KeyValue pair : page.getKvsList()) {
                take(pair, depth);
                next = ByteRange.after(pair.getKey());
            }
            hasMore = page.getMore();
            limit = limit * PAGE_BYTES / Math.max(1, page.getSerializedSize());
            limit = Math.clamp(limit, 1, LARGEST_PAGE);
        }
        settle(ByteString.EMPTY);
    }

    private void take(KeyValue pair, int depth) throws EtcdException, InterruptedException {
        isEmpty = false;
        ByteString key = pair.getKey();
        settle(key);
        for (int i = Math.max(1, depth); i < key.size(); i++) {
            if (key.byteAt(i) == calls.separator() && !previous.startsWith(key.substring(0, i + 1))) {
                directory(key.substring(0, i));
            }
        }
        previous = key;
        undecided.push(pair);
    }

    /** Hands over the keys that are no directories, as the next key shows. */
    private void settle(ByteString next) throws EtcdException, InterruptedException {
        while (!undecided.isEmpty() && !next.startsWith(undecided.peek().getKey())) {
            KeyValue pair = undecided.pop();
            tell(calls.path(pair.getKey()), pair);
        }
    }

    private void directory(ByteString name) throws EtcdException, InterruptedException {
        Key path = calls.path(name);
        listing.child(Pairs.directory(path, 0));
        if (!undecided.isEmpty() && undecided.peek().getKey().equals(name)) {
            KeyValue own = undecided.pop();
            if (!Pairs.isDirectory(own)) {
                tell(path.own(), own);
            }
        }
    }

    private void tell(Key path, KeyValue pair) throws EtcdException, InterruptedException {
        KeyNode node = listing.wantsValues() ? Pairs.key(path, pair, Optional.empty()) : Pairs.withoutValue(path, pair);
        if (pair.getLease() != 0 && listing.wantsTime(node)) {
            Optional<Duration> left = leases.left(pair.getLease());
            node = listing.wantsValues() ? Pairs.key(path, pair, left) : Pairs.withoutValue(path, pair, left);
        }
        listing.child(node);
    }
}
