package io.e3fx.client.v3.tree;

import com.google.protobuf.ByteString;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Walk;
import io.e3fx.client.v3.range.RangeScan;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.GrpcErrors;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Scans the keys at and below a tree path. A key that has the same name as a directory is reported as that directory's
 * {@linkplain TreePath#asOwnKey own key}. Used once, by one thread.
 */
final class PathRead {
    private final V3Calls calls;
    private final RangeScan ranges;
    private final TreePath path;
    private final boolean wantsValues;
    private final Scan.Sink<KeyRow> sink;

    /**
     * A stack of scanned keys that are not reported yet, because later keys may show that they are also directories.
     * Each key is a prefix of the key that was pushed after it.
     */
    private final Deque<KeyValue> undecided = new ArrayDeque<>();

    private final List<KeyRow> decided = new ArrayList<>();
    private boolean hasOwnKey;
    private boolean hasKeysBelow;

    PathRead(V3Calls calls, RangeScan ranges, TreePath path, boolean wantsValues, Scan.Sink<KeyRow> sink) {
        this.calls = calls;
        this.ranges = ranges;
        this.path = path;
        this.wantsValues = wantsValues;
        this.sink = sink;
    }

    /** Returns the ranges that {@link #subtree} reads, in that order. */
    static List<ByteRange> ranges(TreePath path) {
        List<ByteRange> ranges = new ArrayList<>();
        if (!path.isRoot()) {
            ranges.add(ByteRange.singleKey(Pairs.bytes(path.bytes())));
        }
        if (!path.isOwnKey()) {
            ranges.add(ByteRange.of(path.range()));
        }
        return ranges;
    }

    /** Reads the key at the path and all keys below it, as specified by {@link Walk.Mode#SUBTREE}. */
    void subtree() throws EtcdException, InterruptedException {
        subtreeIfPresent();
        if (hasOwnKey || hasKeysBelow || path.isRoot()) {
            return;
        }
        Endpoint endpoint = calls.rotation().endpoints().getFirst();
        throw !ranges.mayRead(Pairs.bytes(path.bytes()))
                        && ranges.readable(ByteRange.of(path.range())).isEmpty()
                ? GrpcErrors.rejected(
                        EtcdException.Reason.PERMISSION_DENIED,
                        "permission denied",
                        path.toString(),
                        ranges.revision(),
                        endpoint)
                : GrpcErrors.notFound(path.toString(), ranges.revision(), endpoint);
    }

    /** Like {@link #subtree}, but finding no key is not a failure. */
    void subtreeIfPresent() throws EtcdException, InterruptedException {
        ByteString key = Pairs.bytes(path.bytes());
        boolean isReadable = !path.isRoot() && ranges.mayRead(key);
        List<KeyValue> own =
                isReadable ? ranges.send(RangeRequest.newBuilder().setKey(key)).getKvsList() : List.of();
        if (!path.isOwnKey()) {
            below();
        }
        hasOwnKey = !own.isEmpty();
        if (hasOwnKey) {
            report(hasKeysBelow ? path.asOwnKey() : path, own.getFirst());
            emitDecided();
        }
    }

    /** Reads only the keys below the path, as specified by {@link Walk.Mode#BELOW}. */
    void below() throws EtcdException, InterruptedException {
        ranges.readPages(ranges.readable(ByteRange.of(path.range())), wantsValues, (response, page) -> {
            for (KeyValue pair : response.getKvsList()) {
                hasKeysBelow = true;
                resolveUndecided(pair.getKey());
                undecided.push(pair);
            }
            if (page.isLast()) {
                resolveUndecided(ByteString.EMPTY);
            }
            emitDecided();
            sink.pageEnded(page);
        });
    }

    /**
     * Reports each key in {@code undecided} once it is known whether that key is also a directory. The scan is in key
     * order, so the next scanned key, {@code next}, reveals whether there are keys below it.
     */
    private void resolveUndecided(ByteString next) {
        while (!undecided.isEmpty()) {
            ByteString key = undecided.getFirst().getKey();
            boolean isPrefix = next.startsWith(key);
            if (isPrefix && next.byteAt(key.size()) != calls.separator()) {
                return;
            }
            report(isPrefix ? TreeNodes.path(calls, key).asOwnKey() : TreeNodes.path(calls, key), undecided.pop());
        }
    }

    private void report(TreePath keyPath, KeyValue pair) {
        decided.add(new KeyRow(
                keyPath, wantsValues ? Pairs.withValue(keyPath.key(), pair) : Pairs.withoutValue(keyPath.key(), pair)));
    }

    private void emitDecided() throws EtcdException, InterruptedException {
        ranges.emit(decided, KeyRow::entry, (row, entry) -> new KeyRow(row.path(), entry), sink);
        decided.clear();
    }
}
