package io.e3fx.client.v3.tree;

import com.google.protobuf.ByteString;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Reply;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyAccess.Lookup;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.range.KeyExpirations;
import io.e3fx.client.v3.range.PageSize;
import io.e3fx.client.v3.range.RangeReader;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.GrpcErrors;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Reads the children of a directory page by page. All pages come from one revision, unless that revision is compacted
 * during the read. Used once, by one thread.
 *
 * <p>A listing needs only one key of each subdirectory, to learn its name. So if subdirectories are large, the pages
 * stay small, and each request jumps past the rest of the last subdirectory.
 *
 * <p>However, every request is costly: etcd walks its index to the end of the range to compute {@code count},
 * regardless of the limit. So if subdirectories are small, they are read through in a few large pages. If many pages
 * remain, each request covers only a part of the range, called a window.
 */
final class DirectoryRead {

    /**
     * The first page is small, because all of its keys may belong to one subdirectory, and the listing needs only one
     * of those.
     */
    private static final int FIRST_PAGE = PageSize.FIRST_KEYS;

    private static final int MAX_PAGE = PageSize.MAX_KEYS;

    /** Pages that include values are kept small, because values may be large. */
    private static final int MAX_PAGE_WITH_VALUES = 200;

    /**
     * In etcd, reading a key takes about this many times as much CPU time as counting it. This ratio decides whether it
     * is cheaper to read through a subdirectory or to jump past it with a new request.
     */
    private static final int READ_TO_COUNT_COST = 16;

    /**
     * If more than this many pages remain, the requests are narrowed to a part of the remaining range, so that etcd has
     * fewer keys to count. Narrowing costs an extra request.
     */
    private static final int MANY_PAGES = 4;

    private final V3Calls calls;
    private final RangeReader reader;
    private final KeyExpirations leases;
    private final Listing listing;

    /** Keys that have not been emitted yet, because a later key may show that they are also directories. */
    private final Deque<KeyValue> undecided = new ArrayDeque<>();

    /** Keys whose values are yet to be read. */
    private final List<ByteString> heldBack = new ArrayList<>();

    /** Keys with values, which are emitted together so that their TTLs can be read concurrently. */
    private final List<KeyValue> ready = new ArrayList<>();

    private ByteString lastDirectory = ByteString.EMPTY;
    private boolean hasValuesInPages;
    private long bytes;
    private int count;

    private DirectoryRead(V3Calls calls, Listing listing, long revision) {
        this.calls = calls;
        this.reader = new RangeReader(calls, revision);
        this.leases = new KeyExpirations(calls);
        this.listing = listing;

        this.hasValuesInPages = listing.wantsValues();
    }

    /** Implements {@link KeyAccess#list}. */
    static Lookup list(V3Calls calls, TreePath path, Listing listing) throws EtcdException, InterruptedException {

        boolean isRoot = path.isRoot();
        listing.begin();
        boolean mayHaveOwn = !isRoot
                && !calls.readableOf(ByteRange.singleKey(Pairs.bytes(path.bytes())))
                        .isEmpty();
        Reply<RangeResponse> reply = calls.call(
                V3Method.RANGE,
                mayHaveOwn
                        ? RangeRequest.newBuilder()
                                .setKey(Pairs.bytes(path.bytes()))
                                .setRevision(calls.pinnedRevision())
                                .build()
                        : calls.probeRequest());
        Optional<KeyValue> own =
                mayHaveOwn ? reply.value().getKvsList().stream().findFirst() : Optional.empty();
        long revision = reply.etcdIndex().orElse(0);
        DirectoryRead level = new DirectoryRead(calls, listing, revision);
        if (!path.isOwnKey()) {
            for (Part part : Part.of(path, ByteString.copyFromUtf8(String.valueOf(calls.separator())))) {
                for (ByteRange range : calls.readableOf(part.range())) {
                    level.read(range, part.prefix());
                }
            }
            level.end();
        }
        boolean isMarked = own.isPresent() && TreeNodes.isMarker(own.get());
        if (isRoot || isMarked || level.count > 0) {
            if (own.isPresent() && !isMarked) {
                listing.child(
                        listing.wantsValues()
                                ? level.ownKey(path.asOwnKey(), own.get())
                                : TreeNodes.of(path.asOwnKey(), own.get()));
            }
            return new Lookup(Optional.of(new DirectoryNode(path)), revision);
        }
        if (!mayHaveOwn && calls.readableOf(ByteRange.of(path.range())).isEmpty()) {
            throw GrpcErrors.rejected(
                    Reason.PERMISSION_DENIED, "permission denied", path.toString(), revision, reply.endpoint());
        }
        return new Lookup(own.isPresent() ? Optional.of(level.ownKey(path, own.get())) : Optional.empty(), revision);
    }

    private KeyNode ownKey(TreePath path, KeyValue pair) throws EtcdException, InterruptedException {
        return TreeNodes.withTtl(path, pair, new KeyExpirations(calls));
    }

    /**
     * A range of a directory's keys.
     *
     * @param prefix the part of each key that precedes the child's name
     */
    private record Part(ByteRange range, ByteString prefix) {
        /**
         * Returns the key ranges that make up a directory. The root has three: the keys that start with the separator,
         * the keys that sort before those, and the keys that sort after them. Any other directory has one.
         */
        static List<Part> of(TreePath directory, ByteString separator) {
            if (!directory.isRoot()) {
                ByteString prefix = Pairs.bytes(directory.prefix());
                return List.of(new Part(ByteRange.withPrefix(prefix), prefix));
            }
            ByteRange separated = ByteRange.withPrefix(separator);
            return List.of(
                    new Part(new ByteRange(ByteString.EMPTY, separator), ByteString.EMPTY),
                    new Part(separated, separator),
                    new Part(new ByteRange(separated.end(), ByteString.EMPTY), ByteString.EMPTY));
        }
    }

    /** Reads those children whose keys are in the range and begin with the prefix. */
    private void read(ByteRange range, ByteString prefix) throws EtcdException, InterruptedException {
        ByteString first = Pairs.bytes(listing.firstKey());
        ByteString next = ByteRange.ORDER.compare(first, range.from()) > 0 ? first : range.from();
        ByteRange window = range;
        // One key proves that a directory exists.
        int limit = listing.equals(Listing.NONE) ? 1 : FIRST_PAGE;
        long unread = 0;
        while (range.contains(next) && !listing.isFull()) {
            ByteString from = next;
            RangeReader.Page read = reader.readPage(
                    window.startingAt(from),
                    hasValuesInPages ? Math.min(limit, MAX_PAGE_WITH_VALUES) : limit,
                    hasValuesInPages);
            RangeResponse page = read.response();
            window = read.range();
            boolean endsInSubdirectory = false;
            for (KeyValue pair : page.getKvsList()) {
                if (ByteRange.ORDER.compare(pair.getKey(), next) >= 0) {
                    int end = endOfName(pair.getKey(), prefix.size());
                    endsInSubdirectory = end >= 0;
                    next = take(pair, end);
                }
            }
            emitReady();
            bytes += page.getSerializedSize();
            listing.received(bytes);
            if (listing.equals(Listing.NONE)) {
                return;
            }
            long skipped = unread - page.getCount();
            boolean isWorthSkipping =
                    limit < MAX_PAGE && (unread == 0 || skipped * READ_TO_COUNT_COST >= page.getCount());
            limit = endsInSubdirectory && isWorthSkipping ? FIRST_PAGE : Math.min(limit * 16, MAX_PAGE);
            if (endsInSubdirectory && !isWorthSkipping) {
                // Stop requesting values. The larger pages will include keys inside subdirectories, whose values are
                // not needed.
                hasValuesInPages = false;
            }
            unread = page.getCount() - page.getKvsCount();
            boolean isNarrowed = !window.end().equals(range.end());
            if (!page.getMore() || !window.contains(next)) {
                if (!isNarrowed) {
                    break;
                }
                next = window.contains(next) ? window.end() : next;
                window = range;
            } else if (!isNarrowed && limit == MAX_PAGE && unread > (long) MANY_PAGES * page.getKvsCount()) {
                window = range.narrowToCommonPrefix(from, next);
            }
        }
    }

    /** Emits the remaining keys. Call this after reading the last range. */
    private void end() throws EtcdException, InterruptedException {
        resolveUndecided(ByteString.EMPTY);
        readHeldBack();
    }

    private void readHeldBack() throws EtcdException, InterruptedException {
        List<RangeRequest.Builder> requests = heldBack.stream()
                .map(key -> RangeRequest.newBuilder().setKey(key))
                .toList();
        heldBack.clear();
        reader.readAll(requests).forEach(response -> ready.addAll(response.getKvsList()));
        emitReady();
    }

    /**
     * Adds the child (a key or a subdirectory) to which {@code pair} belongs. Returns the key at which to continue
     * reading. For a subdirectory, that is the end of its range.
     */
    private ByteString take(KeyValue pair, int endOfName) throws EtcdException, InterruptedException {
        ByteString key = pair.getKey();
        if (endOfName < 0) {
            resolveUndecided(key);
            undecided.push(pair);
            return ByteRange.after(key);
        }
        ByteString name = key.substring(0, endOfName);
        resolveUndecided(name);
        directory(name);
        return ByteRange.withPrefix(key.substring(0, endOfName + 1)).end();
    }

    private int endOfName(ByteString key, int from) {
        for (int i = from; i < key.size(); i++) {
            if (key.byteAt(i) == calls.separator()) {
                return i;
            }
        }
        return -1;
    }

    /**
     * Emits the {@code undecided} keys that can no longer turn out to be directories. Because keys arrive in order,
     * those are the ones that are not a prefix of {@code next}.
     */
    private void resolveUndecided(ByteString next) throws EtcdException, InterruptedException {
        while (!undecided.isEmpty() && !next.startsWith(undecided.peek().getKey())) {
            key(undecided.pop());
        }
    }

    private void directory(ByteString name) {
        // Skip a repeated subdirectory, which occurs if the user's permissions split it into several ranges.
        if (name.equals(lastDirectory)) {
            return;
        }
        lastDirectory = name;
        if (!undecided.isEmpty() && undecided.peek().getKey().equals(name)) {
            undecided.pop();
        }
        count++;
        listing.child(new DirectoryNode(TreeNodes.path(calls, name)));
    }

    private void key(KeyValue pair) throws EtcdException, InterruptedException {
        count++;
        if (hasValuesInPages) {
            ready.add(pair);
        } else if (!listing.wantsValues()) {
            listing.child(TreeNodes.withoutValue(TreeNodes.path(calls, pair.getKey()), pair));
        } else {
            heldBack.add(pair.getKey());
            if (heldBack.size() >= MAX_PAGE_WITH_VALUES) {
                readHeldBack();
            }
        }
    }

    private void emitReady() throws EtcdException, InterruptedException {
        leases.prefetch(ready.stream().map(KeyValue::getLease).toList());
        for (KeyValue pair : ready) {
            listing.child(TreeNodes.withTtl(TreeNodes.path(calls, pair.getKey()), pair, leases));
        }
        ready.clear();
    }
}
