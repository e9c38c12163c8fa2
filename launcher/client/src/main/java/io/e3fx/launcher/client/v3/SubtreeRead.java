package io.e3fx.launcher.client.v3;

import com.google.protobuf.ByteString;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Reads a subtree at one revision, page by page in key order. Each directory is reported when its first key arrives.
 * Used once, by one thread.
 */
final class SubtreeRead {

    /** Small, so that the first keys arrive quickly. */
    private static final int FIRST_PAGE = 100;

    private static final int LARGEST_PAGE = 5_000;

    /** The target page size. A page always holds at least one key, however large its value. */
    private static final int PAGE_BYTES = 1 << 20;

    /** With more pages to go, a window saves more than its extra request costs; see {@link DirectoryRead}. */
    private static final int MANY_PAGES = 4;

    /** The values so far may be much smaller than the next ones. */
    private static final int MAX_PAGE_GROWTH = 8;

    private final V3Calls calls;
    private final RangeReader reader;
    private final KeyExpirations leases;
    private final Listing listing;
    private final boolean wantsDirectories;

    /** Keys that a later key may still reveal to be directories as well. */
    private final Deque<KeyValue> undecided = new ArrayDeque<>();

    private ByteString previous = ByteString.EMPTY;
    private long bytes;
    private boolean isEmpty;

    /** Reports only keys unless {@code wantsDirectories} is set. */
    SubtreeRead(V3Calls calls, RangeReader reader, Listing listing, boolean wantsDirectories) {
        this.calls = calls;
        this.reader = reader;
        this.leases = new KeyExpirations(calls);
        this.listing = listing;
        this.wantsDirectories = wantsDirectories;
    }

    /** Reads the readable keys below a directory, and returns whether there are any. */
    boolean readBelow(Key directory) throws EtcdException, InterruptedException {
        ByteString prefix = Pairs.bytes(directory.prefix());
        isEmpty = true;
        for (ByteRange range : readable(ByteRange.below(prefix))) {
            read(range, prefix.size());
        }
        settle(ByteString.EMPTY);
        return !isEmpty;
    }

    /** Reads a key, or a subtree including the key that has the directory's name. */
    void readWhole(Key path) throws EtcdException, InterruptedException {
        ByteString key = Pairs.bytes(path.bytes());
        boolean isReadable = !path.isRoot() && !readable(ByteRange.only(key)).isEmpty();
        List<KeyValue> own =
                isReadable ? reader.read(RangeRequest.newBuilder().setKey(key)).getKvsList() : List.of();
        boolean isDirectory = !path.isOwn() && readBelow(path);
        if (!own.isEmpty()) {
            tell(isDirectory ? path.own() : path, own.getFirst());
        } else if (!isDirectory && !path.isRoot()) {
            Endpoint endpoint = calls.rotation().endpoints().getFirst();
            throw !isReadable
                            && calls.readableOf(ByteRange.below(Pairs.bytes(path.prefix())))
                                    .isEmpty()
                    ? GrpcErrors.refused(ErrorCode.UNAUTHORIZED, "permission denied", path, reader.revision(), endpoint)
                    : GrpcErrors.notFound(path, reader.revision(), endpoint);
        }
    }

    /** The parts of a range that the user may read. Reports the others. */
    private List<ByteRange> readable(ByteRange range) throws EtcdException, InterruptedException {
        List<ByteRange> parts = calls.readableOf(range);
        range.without(parts).forEach(listing::unreadable);
        return parts;
    }

    /** All keys of the range are in a directory whose prefix has {@code depth} bytes. */
    private void read(ByteRange range, int depth) throws EtcdException, InterruptedException {
        ByteString next = range.from();
        ByteRange window = range;
        long limit = FIRST_PAGE;
        while (range.has(next)) {
            RangeResponse page = reader.read(RangeReader.request(window.startingAt(next))
                    .setKeysOnly(!listing.wantsValues())
                    .setLimit(limit));
            bytes += page.getSerializedSize();
            listing.received(bytes);
            ByteString from = next;
            for (KeyValue pair : page.getKvsList()) {
                take(pair, depth);
                next = ByteRange.after(pair.getKey());
            }
            if (page.getMore()) {
                long count = page.getKvsCount();
                long fitting = count * PAGE_BYTES / page.getSerializedSize();
                limit = Math.clamp(fitting, 1, Math.min(count * MAX_PAGE_GROWTH, LARGEST_PAGE));
                if (window.equals(range) && limit <= count * 2 && page.getCount() > MANY_PAGES * limit) {
                    window = range.around(from, next);
                }
            } else if (window.end().equals(range.end())) {
                break;
            } else {
                next = window.end();
                window = range;
            }
        }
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

    /** Emits the undecided keys that, given the next key, cannot be directories. */
    private void settle(ByteString next) throws EtcdException, InterruptedException {
        while (!undecided.isEmpty() && !next.startsWith(undecided.peek().getKey())) {
            KeyValue pair = undecided.pop();
            tell(calls.path(pair.getKey()), pair);
        }
    }

    private void directory(ByteString name) throws EtcdException, InterruptedException {
        Key path = calls.path(name);
        if (wantsDirectories) {
            listing.child(Pairs.directory(path, 0));
        }
        if (!undecided.isEmpty() && undecided.peek().getKey().equals(name)) {
            tell(path.own(), undecided.pop());
        }
    }

    private void tell(Key path, KeyValue pair) throws EtcdException, InterruptedException {
        KeyNode node = listing.wantsValues() ? Pairs.withValue(path, pair) : Pairs.withoutValue(path, pair);
        boolean needsTtl = pair.getLease() != 0 && listing.wantsValues() && listing.wantsTime(node);
        listing.child(needsTtl ? leases.withTtl(Pairs.withValue(path, pair)) : node);
    }
}
