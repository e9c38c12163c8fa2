package io.e3fx.client.v3;

import com.google.protobuf.ByteString;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.DirectoryNode;
import io.e3fx.client.kv.Listing;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/**
 * Reads the children of a directory page by page. All pages come from one revision, unless that revision is compacted
 * during the read. Used once, by one thread.
 *
 * <p>Regardless of the page limit, etcd walks its index to the end of the requested range to compute {@code count}. To
 * keep this cheap, a large subdirectory is skipped after one small page, whereas many small subdirectories are read in
 * large pages. If many pages remain, each request covers only a part of the range, called a window.
 */
final class DirectoryRead {

    /** The first page is small, because all of its keys may belong to a single subdirectory. */
    private static final int FIRST_PAGE = 100;

    private static final int MAX_PAGE = 10_000;

    /** Pages that include values are kept small, because values may be large. */
    private static final int MAX_PAGE_WITH_VALUES = 200;

    /** In etcd, reading a key takes about this many times as much CPU time as counting it. */
    private static final int READ_TO_COUNT_COST = 16;

    /** If more than this many pages remain, narrowing the requests to a window is worth the extra request. */
    private static final int MANY_PAGES = 4;

    private final V3Calls calls;
    private final RangeReader reader;
    private final KeyExpirations leases;
    private final Listing listing;
    private final Set<Key> directories;

    /** Keys that may also be directories, depending on the keys that follow. */
    private final Deque<KeyValue> undecided = new ArrayDeque<>();

    /** Keys whose values are yet to be read. */
    private final List<ByteString> heldBack = new ArrayList<>();

    private ByteString lastDirectory = ByteString.EMPTY;
    private boolean hasValuesInPages;
    private long bytes;
    private int count;

    /**
     * Creates a reader for one directory.
     *
     * @param directories receives the child directories that are found
     */
    DirectoryRead(V3Calls calls, Listing listing, Set<Key> directories, long revision) {
        this.calls = calls;
        this.reader = new RangeReader(calls, revision);
        this.leases = new KeyExpirations(calls);
        this.listing = listing;
        this.directories = directories;
        this.hasValuesInPages = listing.wantsValues();
    }

    /** How many children were found. */
    int count() {
        return count;
    }

    /** Reads those children whose keys are in the range and begin with the prefix. */
    void read(ByteRange range, ByteString prefix) throws EtcdException, InterruptedException {
        ByteString next = range.from();
        ByteRange window = range;
        int limit = FIRST_PAGE;
        long unread = 0;
        while (range.has(next)) {
            ByteString from = next;
            RangeResponse page = reader.read(RangeReader.request(window.startingAt(from))
                    .setKeysOnly(!hasValuesInPages)
                    .setLimit(hasValuesInPages ? Math.min(limit, MAX_PAGE_WITH_VALUES) : limit));
            boolean endsInSubdirectory = false;
            for (KeyValue pair : page.getKvsList()) {
                if (ByteRange.ORDER.compare(pair.getKey(), next) >= 0) {
                    int end = endOfName(pair.getKey(), prefix.size());
                    endsInSubdirectory = end >= 0;
                    next = take(pair, end);
                }
            }
            bytes += page.getSerializedSize();
            listing.received(bytes);
            if (listing.equals(Listing.NONE)) {
                return;
            }
            long skipped = unread - page.getCount();
            boolean isWorthSkipping =
                    limit < MAX_PAGE && (unread == 0 || skipped * READ_TO_COUNT_COST >= page.getCount());
            limit = endsInSubdirectory && isWorthSkipping ? FIRST_PAGE : Math.min(limit * 10, MAX_PAGE);
            if (endsInSubdirectory && !isWorthSkipping) {
                // Large pages must not carry the values of subdirectories.
                hasValuesInPages = false;
            }
            unread = page.getCount() - page.getKvsCount();
            boolean isNarrowed = !window.end().equals(range.end());
            if (!page.getMore() || !window.has(next)) {
                if (!isNarrowed) {
                    break;
                }
                next = window.has(next) ? window.end() : next;
                window = range;
            } else if (!isNarrowed && limit == MAX_PAGE && unread > (long) MANY_PAGES * page.getKvsCount()) {
                window = range.around(from, next);
            }
        }
    }

    /** Emits the remaining keys. Call this after reading the last range. */
    void end() throws EtcdException, InterruptedException {
        found(ByteString.EMPTY);
        readHeldBack();
    }

    private void readHeldBack() throws EtcdException, InterruptedException {
        List<RangeRequest.Builder> requests = heldBack.stream()
                .map(key -> RangeRequest.newBuilder().setKey(key))
                .toList();
        heldBack.clear();
        for (RangeResponse response : reader.readAll(requests)) {
            for (KeyValue pair : response.getKvsList()) {
                emit(pair);
            }
        }
    }

    /** Processes the first key of a child, and returns the smallest key that can follow that child. */
    private ByteString take(KeyValue pair, int endOfName) throws EtcdException, InterruptedException {
        ByteString key = pair.getKey();
        if (endOfName < 0) {
            found(key);
            undecided.push(pair);
            return ByteRange.after(key);
        }
        ByteString name = key.substring(0, endOfName);
        found(name);
        directory(name);
        return ByteRange.below(key.substring(0, endOfName + 1)).end();
    }

    private int endOfName(ByteString key, int from) {
        for (int i = from; i < key.size(); i++) {
            if (key.byteAt(i) == calls.separator()) {
                return i;
            }
        }
        return -1;
    }

    /** Emits the undecided keys that, given the next child's name, cannot be directories. */
    private void found(ByteString next) throws EtcdException, InterruptedException {
        while (!undecided.isEmpty() && !next.startsWith(undecided.peek().getKey())) {
            key(undecided.pop());
        }
    }

    private void directory(ByteString name) {
        // A user's permissions may split a subdirectory into several ranges.
        if (name.equals(lastDirectory)) {
            return;
        }
        lastDirectory = name;
        if (!undecided.isEmpty() && undecided.peek().getKey().equals(name)) {
            undecided.pop();
        }
        Key path = calls.path(name);
        directories.add(path);
        count++;
        listing.child(new DirectoryNode(path));
    }

    private void key(KeyValue pair) throws EtcdException, InterruptedException {
        count++;
        if (hasValuesInPages) {
            emit(pair);
        } else if (!listing.wantsValues()) {
            listing.child(Pairs.withoutValue(calls.path(pair.getKey()), pair));
        } else {
            heldBack.add(pair.getKey());
            if (heldBack.size() >= FIRST_PAGE) {
                readHeldBack();
            }
        }
    }

    private void emit(KeyValue pair) throws EtcdException, InterruptedException {
        listing.child(leases.treeNode(calls.path(pair.getKey()), pair));
    }
}
