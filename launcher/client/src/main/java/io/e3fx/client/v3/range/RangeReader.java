package io.e3fx.client.v3.range;

import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.GrpcResponse;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.ResponseOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.TxnResponse;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads ranges at one revision. If that revision is compacted, the reader normally switches to the current revision. It
 * fails instead if it is {@linkplain #pin pinned}, or if its {@link V3Calls} has a fixed revision. Confined to one
 * thread.
 */
public final class RangeReader {

    /**
     * The initial guess at the cluster's {@code --max-txn-ops}. It is etcd's default, because the API does not report
     * the actual limit.
     */
    private static final int DEFAULT_MAX_TXN_OPS = 128;

    /** The size limit of a page. A larger page is dropped unread and requested again with fewer keys. */
    private static final long MAX_PAGE_BYTES = 16 << 20;

    private static final int PAGE_DIVISOR = 16;

    private final V3Calls calls;
    private boolean isPinned;
    private long revision;
    private int maxTxnOps = DEFAULT_MAX_TXN_OPS;

    /** Creates a reader. If {@code revision} is 0, it uses the revision of the first response. */
    public RangeReader(V3Calls calls, long revision) {
        this.calls = calls;
        this.isPinned = calls.pinnedRevision() > 0;
        this.revision = isPinned ? calls.pinnedRevision() : revision;
    }

    /**
     * Pins the reader to the revision of its first response. If that revision is compacted, reads fail instead of
     * switching to the current revision.
     */
    void pin() {
        isPinned = true;
    }

    /** The revision of the responses; 0 before the first one. */
    public long revision() {
        return revision;
    }

    /** A request for all keys of a range. */
    public static RangeRequest.Builder request(ByteRange range) {
        return RangeRequest.newBuilder().setKey(range.key()).setRangeEnd(range.rangeEnd());
    }

    public RangeResponse read(RangeRequest.Builder request) throws EtcdException, InterruptedException {
        while (true) {
            try {
                RangeResponse response = (request.getLimit() > 1 ? calls.withMaxReplyBytes(MAX_PAGE_BYTES) : calls)
                        .call(V3Method.RANGE, request.setRevision(revision).build())
                        .value();
                revision = revision == 0 ? response.getHeader().getRevision() : revision;
                return response;
            } catch (RejectedException rejected) {
                if (request.getLimit() > 1 && rejected.error().message().startsWith(GrpcResponse.TOO_LARGE)) {
                    request.setLimit(Math.ceilDiv(request.getLimit(), PAGE_DIVISOR));
                } else {
                    skipCompaction(rejected);
                }
            }
        }
    }

    /** Reads in as few transactions as the cluster accepts. The responses are in the order of the requests. */
    public List<RangeResponse> readAll(List<RangeRequest.Builder> requests) throws EtcdException, InterruptedException {
        List<RangeResponse> responses = new ArrayList<>();
        int done = 0;
        while (done < requests.size()) {
            int size = Math.min(maxTxnOps, requests.size() - done);
            try {
                responses.addAll(transaction(requests.subList(done, done + size)));
                done += size;
            } catch (RejectedException rejected) {
                String message = rejected.error().message();
                if (size > 1
                        && (message.contains("too many operations") || message.startsWith(GrpcResponse.TOO_LARGE))) {
                    maxTxnOps = size / 2;
                } else {
                    skipCompaction(rejected);
                }
            }
        }
        return responses;
    }

    private List<RangeResponse> transaction(List<RangeRequest.Builder> requests)
            throws EtcdException, InterruptedException {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (RangeRequest.Builder request : requests) {
            txn.addSuccess(RequestOp.newBuilder().setRequestRange(request.setRevision(revision)));
        }
        TxnResponse response = calls.call(V3Method.READING_TXN, txn.build()).value();
        revision = revision == 0 ? response.getHeader().getRevision() : revision;
        return response.getResponsesList().stream()
                .map(ResponseOp::getResponseRange)
                .toList();
    }

    /**
     * Recovers from a compaction error by switching to the current revision. Rethrows the error if it has another cause
     * or the reader is pinned.
     */
    private void skipCompaction(RejectedException rejected) throws RejectedException {
        if (isPinned || revision == 0 || !rejected.is(EtcdException.Reason.COMPACTED)) {
            throw rejected;
        }
        revision = 0;
    }
}
