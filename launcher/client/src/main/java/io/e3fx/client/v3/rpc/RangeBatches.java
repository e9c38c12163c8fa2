package io.e3fx.client.v3.rpc;

import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.transport.InFlight;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.ResponseOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.TxnResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads many ranges in few round trips. A batch is one transaction where {@link V3Calls#tryReadOnlyTxn} allows that, and
 * concurrent Range calls elsewhere. Those are slower on a slow link, because the budget limits the calls in flight.
 * Stateless.
 */
public final class RangeBatches {
    /** Small batches are joined up to this many calls, which is what the budget admits at once. */
    private static final int MAX_CALLS = 128;

    private RangeBatches() {}

    /**
     * Returns the responses in the order of the requests. Either all requests name a revision, or there is one batch in
     * which none does. That batch is read at one revision, which is in the header of the first response.
     */
    public static List<RangeResponse> read(V3Calls calls, List<List<RangeRequest>> batches)
            throws EtcdException, InterruptedException {
        List<Optional<TxnResponse>> txns =
                InFlight.map(calls.scheduler(), batches, batch -> calls.tryReadOnlyTxn(transaction(batch)));
        List<RangeResponse> responses = new ArrayList<>();
        if (txns.stream().allMatch(Optional::isPresent)) {
            for (Optional<TxnResponse> sent : txns) {
                TxnResponse txn = sent.orElseThrow();
                for (ResponseOp op : txn.getResponsesList()) {
                    responses.add(op.getResponseRange().toBuilder()
                            .setHeader(txn.getHeader())
                            .build());
                }
            }
            return responses;
        }
        List<RangeRequest> all = batches.stream().flatMap(List::stream).toList();
        return all.getFirst().getRevision() == 0 ? atCurrentRevision(calls, all) : separately(calls, all);
    }

    private static TxnRequest transaction(List<RangeRequest> batch) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        batch.forEach(range -> txn.addSuccess(RequestOp.newBuilder().setRequestRange(range)));
        return txn.build();
    }

    private static List<RangeResponse> atCurrentRevision(V3Calls calls, List<RangeRequest> ranges)
            throws EtcdException, InterruptedException {
        while (true) {
            RangeResponse first = calls.call(V3Method.RANGE, ranges.getFirst()).value();
            List<RangeRequest> others = ranges.stream()
                    .skip(1)
                    .map(range -> range.toBuilder()
                            .setRevision(first.getHeader().getRevision())
                            .build())
                    .toList();
            try {
                List<RangeResponse> responses = separately(calls, others);
                responses.addFirst(first);
                return responses;
            } catch (RejectedException rejected) {
                if (!rejected.is(EtcdException.Reason.COMPACTED)) {
                    throw rejected;
                }
            }
        }
    }

    private static List<RangeResponse> separately(V3Calls calls, List<RangeRequest> ranges)
            throws EtcdException, InterruptedException {
        List<RangeResponse> responses = new ArrayList<>();
        for (int from = 0; from < ranges.size(); from += MAX_CALLS) {
            responses.addAll(calls.rangesTogether(ranges.subList(from, Math.min(from + MAX_CALLS, ranges.size()))));
        }
        return responses;
    }
}
