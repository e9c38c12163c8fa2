package io.e3fx.client.v3;

import com.google.protobuf.ByteString;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.PageCursor.Paging;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.GrpcErrors;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;

/** Scans a v3 store, one request at a time. A retry repeats only the failed request. Used once, by one thread. */
final class RangeScan {
    /** Receives each page, which may be empty. */
    interface PageSink {
        void accept(RangeResponse response, Scan.Page page) throws EtcdException, InterruptedException;
    }

    private final V3Calls calls;
    private final Retries retries;
    private final RangeReader reader;
    private final KeyExpirations leases;
    private final List<KeyRange> unreadable = new ArrayList<>();

    RangeScan(V3Calls calls, Retries retries) {
        this.calls = calls;
        this.retries = retries;
        this.reader = new RangeReader(calls, 0);
        this.leases = new KeyExpirations(calls);
    }

    Scan.Coverage read(Scan scan, Scan.Sink sink) throws EtcdException, InterruptedException {
        if (scan.mode() == Scan.Mode.ONE_REVISION) {
            reader.pin();
        }
        for (Key path : scan.paths()) {
            PathRead read = new PathRead(path, scan.wantsValues(), sink);
            switch (scan.mode()) {
                case SUBTREE, ONE_REVISION -> read.subtree();
                case BELOW -> read.below();
                case PREFIX_IN_SMALL_PAGES -> read.prefix(Paging.SMALL, scan.after());
                case NAMES -> read.prefix(Paging.NAMES, scan.after());
            }
        }
        return new Scan.Coverage(OptionalLong.of(reader.revision()), unreadable, false);
    }

    /** Reads the ranges page by page without filtering by permission. Fails unless the user may read all of them. */
    void readPages(List<ByteRange> ranges, Paging paging, boolean wantsValues, PageSink sink)
            throws EtcdException, InterruptedException {
        PageCursor cursor = new PageCursor(ranges, paging);
        while (cursor.hasNext()) {
            long startNanos = calls.scheduler().nanoTime();
            RangeResponse response = send(cursor.request().setKeysOnly(!wantsValues));
            Duration latency = Duration.ofNanos(calls.scheduler().nanoTime() - startNanos);
            cursor.advance(response);
            sink.accept(
                    response,
                    new Scan.Page(cursor.knownKeys(), response.getSerializedSize(), latency, !cursor.hasNext()));
        }
    }

    private RangeResponse send(RangeRequest.Builder request) throws EtcdException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return retries.read(() -> reader.read(request));
    }

    /** Returns the parts of a range that the user may read, and records the others. */
    private List<ByteRange> readable(ByteRange range) throws EtcdException, InterruptedException {
        List<ByteRange> parts = retries.read(() -> calls.readableOf(range));
        unreadable.addAll(range.without(parts));
        return parts;
    }

    private final class PathRead {
        private final Key path;
        private final boolean wantsValues;
        private final Scan.Sink sink;

        /** Keys that may still turn out to have keys below them. Each is a prefix of the one pushed after it. */
        private final Deque<KeyValue> undecided = new ArrayDeque<>();

        private boolean hasKeysBelow;

        PathRead(Key path, boolean wantsValues, Scan.Sink sink) {
            this.path = path;
            this.wantsValues = wantsValues;
            this.sink = sink;
        }

        void subtree() throws EtcdException, InterruptedException {
            ByteString key = Pairs.bytes(path.bytes());
            boolean isReadable =
                    !path.isRoot() && !readable(ByteRange.only(key)).isEmpty();
            List<KeyValue> own =
                    isReadable ? send(RangeRequest.newBuilder().setKey(key)).getKvsList() : List.of();
            if (!path.isOwn()) {
                below();
            }
            if (!own.isEmpty()) {
                report(hasKeysBelow ? path.own() : path, own.getFirst());
            } else if (!hasKeysBelow && !path.isRoot()) {
                Endpoint endpoint = calls.rotation().endpoints().getFirst();
                throw !isReadable
                                && readable(ByteRange.below(Pairs.bytes(path.prefix())))
                                        .isEmpty()
                        ? GrpcErrors.rejected(
                                EtcdException.Reason.PERMISSION_DENIED,
                                "permission denied",
                                path,
                                reader.revision(),
                                endpoint)
                        : GrpcErrors.notFound(path, reader.revision(), endpoint);
            }
        }

        void below() throws EtcdException, InterruptedException {
            readPages(
                    readable(ByteRange.below(Pairs.bytes(path.prefix()))),
                    Paging.LARGE,
                    wantsValues,
                    (response, page) -> {
                        for (KeyValue pair : response.getKvsList()) {
                            hasKeysBelow = true;
                            settle(pair.getKey());
                            undecided.push(pair);
                        }
                        sink.pageEnded(page);
                    });
            settle(ByteString.EMPTY);
        }

        void prefix(Paging paging, Bytes after) throws EtcdException, InterruptedException {
            ByteRange rest =
                    after.isEmpty() ? ByteRange.ALL : ByteRange.ALL.startingAt(ByteRange.after(Pairs.bytes(after)));
            readPages(
                    readable(ByteRange.below(Pairs.bytes(path.bytes()))).stream()
                            .flatMap(range -> range.and(rest).stream())
                            .toList(),
                    paging,
                    wantsValues,
                    (response, page) -> {
                        for (KeyValue pair : response.getKvsList()) {
                            report(calls.path(pair.getKey()), pair);
                        }
                        sink.pageEnded(page);
                    });
        }

        /** Reports each undecided key once {@code next} shows whether there are keys below it. */
        private void settle(ByteString next) throws EtcdException, InterruptedException {
            while (!undecided.isEmpty()) {
                ByteString key = undecided.getFirst().getKey();
                boolean isPrefix = next.startsWith(key);
                if (isPrefix && next.byteAt(key.size()) != calls.separator()) {
                    return;
                }
                report(isPrefix ? calls.path(key).own() : calls.path(key), undecided.pop());
            }
        }

        private void report(Key key, KeyValue pair) throws EtcdException, InterruptedException {
            KeyEntry node = wantsValues ? Pairs.withValue(key, pair) : Pairs.withoutValue(key, pair);
            boolean needsTtl = pair.getLease() != 0 && wantsValues && sink.wantsTtl(node);
            sink.entry(needsTtl ? retries.read(() -> leases.withTtl(node)) : node);
        }
    }
}
