package io.e3fx.app.session.requests;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.Reply;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.v3.range.PageSize;
import io.e3fx.client.v3.range.RangeReader;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.GatewayCall;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.LeaseRevokeRequest;
import io.e3fx.messages.LeaseTimeToLiveRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.TxnResponse;
import io.e3fx.messages.WatchRequest;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Sends the v3 requests of the etcdctl and curl commands that the user enters, within limits that protect the cluster.
 * Sending blocks the caller. Thread-safe.
 */
public record CommandCalls(V3Calls calls) {

    public static final int MAX_KEYS = 1000;

    /**
     * The maximum number of keys that a request may make etcd load into memory. etcd loads a whole range to sort it, to
     * filter it, or to return its previous values.
     */
    public static final int MAX_LOADED_KEYS = 10_000;

    public static final int MAX_COMPLETIONS = 16;

    /** The estimated size of the values that one request may make etcd load. */
    public static final long MAX_LOADED_BYTES = PageSize.SAFE_BYTES;

    private static final long MAX_RANGE_BYTES = 2 * MAX_LOADED_BYTES;

    /** Returns the keys that a revoke of the lease would delete if it were sent now. */
    List<Key> attachedKeys(long lease) throws EtcdException, InterruptedException {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true);
        return calls.call(V3Method.TIME_TO_LIVE, request.build()).value().getKeysList().stream()
                .map(key -> new Key(Bytes.of(key.toByteArray())))
                .toList();
    }

    /** Returns an upper bound on the number of keys that the request would delete if it were sent now. */
    public long countDeleted(Message request) throws EtcdException, InterruptedException {
        if (request instanceof LeaseRevokeRequest revoke) {
            return attachedKeys(revoke.getID()).size();
        }
        long count = 0;
        for (Message operation : GatewayCall.operations(request)) {
            if (operation instanceof DeleteRangeRequest delete) {
                count += count(RangeRequest.newBuilder().setKey(delete.getKey()).setRangeEnd(delete.getRangeEnd()));
            }
        }
        return count;
    }

    /**
     * Sends a request, limiting each of its ranges to {@link #MAX_KEYS} keys, and to fewer where the values are large.
     * A watch is closed after its first response.
     *
     * @throws TooLargeException if etcd would have to load more than {@link #MAX_LOADED_KEYS} keys or {@link
     *     #MAX_LOADED_BYTES}; the request is then not sent
     */
    public <A extends Message> Reply<A> send(V3Method<A> method, Message request)
            throws EtcdException, InterruptedException {
        if (request instanceof WatchRequest) {
            V3Calls.Opened<A> opened = calls.open(method, List.of(request));
            opened.response().close();
            return opened.first();
        }
        Allowance allowance = new Allowance(calls);
        for (Message operation : GatewayCall.operations(request)) {
            if (operation instanceof DeleteRangeRequest delete && delete.getPrevKv()) {
                requireLoadable(
                        RangeRequest.newBuilder().setKey(delete.getKey()).setRangeEnd(delete.getRangeEnd()), allowance);
            }
        }
        Message.Builder bounded = request.toBuilder();
        if (bounded instanceof RangeRequest.Builder range) {
            limit(range, allowance);
            return calls.withMaxReplyBytes(MAX_RANGE_BYTES).call(method, range.build());
        }
        if (bounded instanceof TxnRequest.Builder txn) {
            limit(txn.getSuccessBuilderList(), allowance);
            limit(txn.getFailureBuilderList(), allowance);
        }
        return calls.call(method, bounded.build());
    }

    private void limit(List<RequestOp.Builder> branch, Allowance allowance) throws EtcdException, InterruptedException {
        for (RequestOp.Builder operation : branch) {
            if (operation.hasRequestRange()) {
                limit(operation.getRequestRangeBuilder(), allowance);
            } else if (operation.hasRequestTxn()) {
                limit(operation.getRequestTxnBuilder().getSuccessBuilderList(), allowance);
                limit(operation.getRequestTxnBuilder().getFailureBuilderList(), allowance);
            }
        }
    }

    private void limit(RangeRequest.Builder range, Allowance allowance) throws EtcdException, InterruptedException {
        if (range.getSortTarget() != RangeRequest.SortTarget.KEY
                && range.getSortOrder() == RangeRequest.SortOrder.NONE) {
            // Set an explicit order, because without one etcd applies the limit before it sorts.
            range.setSortOrder(RangeRequest.SortOrder.ASCEND);
        }
        boolean isFiltered = range.getMinModRevision() != 0
                || range.getMaxModRevision() != 0
                || range.getMinCreateRevision() != 0
                || range.getMaxCreateRevision() != 0;
        boolean loadsAll = isFiltered || range.getSortOrder() != RangeRequest.SortOrder.NONE;
        if (loadsAll) {
            requireLoadable(range.clone(), allowance);
        }
        if (needsLimit(range.build())) {
            long wanted = range.getLimit() > 0 ? Math.min(range.getLimit(), MAX_KEYS) : MAX_KEYS;
            range.setLimit(loadsAll ? wanted : allowance.take(range, wanted));
        }
    }

    /** Whether the request contains a range that may return fewer keys than it asks for. */
    public static boolean needsLimit(Message request) {
        return GatewayCall.operations(request).stream()
                .anyMatch(one -> one instanceof RangeRequest range
                        && !range.getRangeEnd().isEmpty()
                        && !range.getCountOnly()
                        && (range.getLimit() <= 0 || range.getLimit() > PageSize.FIRST_KEYS));
    }

    /** Returns the number of keys that were read from each range of the request that {@link #send} has truncated. */
    public static List<Integer> truncatedAt(Message request, Message response) {
        if (request instanceof TxnRequest txn && response instanceof TxnResponse result) {
            List<RequestOp> branch = result.getSucceeded() ? txn.getSuccessList() : txn.getFailureList();
            return IntStream.range(0, Math.min(branch.size(), result.getResponsesCount()))
                    .mapToObj(i -> truncatedAt(
                            branch.get(i).getRequestRange(),
                            result.getResponses(i).getResponseRange()))
                    .flatMap(List::stream)
                    .toList();
        }
        return request instanceof RangeRequest range
                        && response instanceof RangeResponse page
                        && page.getMore()
                        && page.getKvsCount() != range.getLimit()
                ? List.of(page.getKvsCount())
                : List.of();
    }

    private long count(RangeRequest.Builder range) throws EtcdException, InterruptedException {
        return calls.call(V3Method.RANGE, range.setCountOnly(true).build())
                .value()
                .getCount();
    }

    private void requireLoadable(RangeRequest.Builder range, Allowance allowance)
            throws EtcdException, InterruptedException {
        long count = count(range);
        if (count > MAX_LOADED_KEYS || (count > PageSize.FIRST_KEYS && allowance.take(range, count) < count)) {
            throw new TooLargeException(Math.toIntExact(count));
        }
    }

    /**
     * Returns up to {@link #MAX_COMPLETIONS} completions of a key prefix, from the keys that the user may read. As with
     * file names in a shell, a completion ends at the next separator.
     */
    public List<Bytes> complete(Bytes prefix) throws EtcdException, InterruptedException {
        Set<Bytes> names = new LinkedHashSet<>();
        for (ByteRange readable : calls.readableOf(ByteRange.withPrefix(Pairs.bytes(prefix)))) {
            ByteString from = readable.from();
            for (boolean hasMore = true; hasMore && readable.contains(from) && names.size() < MAX_COMPLETIONS; ) {
                var request = RangeReader.request(readable.startingAt(from)).setKeysOnly(true);
                RangeResponse page = new RangeReader(calls, 0).read(request.setLimit(MAX_COMPLETIONS));
                for (KeyValue pair : page.getKvsList()) {
                    Bytes key = Pairs.bytes(pair.getKey());
                    int end = key.indexOf(calls.separator(), prefix.size()) + 1;
                    Bytes name = end == 0 ? key : key.slice(0, end);
                    names.add(name);
                    from = end == 0
                            ? ByteRange.after(pair.getKey())
                            : ByteRange.withPrefix(Pairs.bytes(name)).end();
                }
                hasMore = page.getMore();
            }
        }
        return names.stream().limit(MAX_COMPLETIONS).toList();
    }
}
