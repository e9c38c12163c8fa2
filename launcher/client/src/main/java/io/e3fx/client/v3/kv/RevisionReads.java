package io.e3fx.client.v3.kv;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Retries;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Revisions.Changes;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.client.v3.range.RangeScan;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.GatewayCall;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.RangeBatches;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Finds out what a write changed, by reading the affected ranges at its revision and at the previous one. Setting
 * {@code prev_kv} on a range delete is avoided, because that would alter the request, and the response size could not
 * be limited. Immutable.
 */
final class RevisionReads {

    private final V3Calls calls;
    private final long revision;
    private final ReadBounds bounds;
    private final Retries retries;

    RevisionReads(V3Calls calls, long revision, ReadBounds bounds, Retries retries) {
        this.calls = calls;
        this.revision = revision;
        this.bounds = bounds;
        this.retries = retries;
    }

    /** Reads ranges, each at its own revision, in as few batches as the cluster accepts. */
    static List<RangeResponse> all(V3Calls calls, List<RangeRequest> requests)
            throws EtcdException, InterruptedException {
        List<RangeResponse> responses = new ArrayList<>();
        int maxOps = MutationRun.DEFAULT_MAX_TXN_OPS;
        while (responses.size() < requests.size()) {
            List<RangeRequest> next =
                    requests.subList(responses.size(), Math.min(requests.size(), responses.size() + maxOps));
            try {
                responses.addAll(RangeBatches.read(calls, List.of(next)));
            } catch (RejectedException rejected) {
                if (next.size() == 1 || !MutationRun.exceedsLimits(rejected)) {
                    throw rejected;
                }
                maxOps = next.size() / 2;
            }
        }
        return responses;
    }

    /**
     * Returns the changes that the request made. Compares this revision with the previous one in every range that the
     * request could have written. For a transaction, that includes both branches. Every difference is due to this
     * request, because no other request wrote at this revision.
     */
    Changes changedBy(Message request) throws InterruptedException {
        List<GatewayCall.KeyWrite> writes = GatewayCall.writes(request);
        if (writes.isEmpty()) {
            return new Changes.Complete(List.of());
        }
        List<ByteRange> ranges = writes.stream()
                .map(write -> ByteRange.of(write.from(), write.rangeEnd()))
                .toList();
        try {
            return changes(ranges);
        } catch (EtcdException failure) {
            return new Changes.Incomplete(
                    writes.getFirst().type(), writes.getFirst().key(), failure instanceof TooLargeException);
        }
    }

    private Changes changes(List<ByteRange> ranges) throws EtcdException, InterruptedException {
        Map<ByteString, KeyValue> before = read(ranges, revision - 1);
        Map<ByteString, KeyValue> after = read(ranges, revision);
        TreeSet<ByteString> keys = new TreeSet<>(ByteRange.ORDER);
        keys.addAll(before.keySet());
        keys.addAll(after.keySet());
        List<WriteEvent> events = new ArrayList<>();
        for (ByteString key : keys) {
            Optional<KeyValue> was = Optional.ofNullable(before.get(key));
            Optional<KeyValue> is = Optional.ofNullable(after.get(key));
            if (!was.equals(is)) {
                events.add(Pairs.event(Pairs.key(key), was, is, revision));
            }
        }
        return new Changes.Complete(events);
    }

    /**
     * Reads the ranges at a revision. Throws {@link TooLargeException} as soon as the number of keys or the size of the
     * values is known to exceed {@code bounds}.
     */
    private Map<ByteString, KeyValue> read(List<ByteRange> ranges, long at) throws EtcdException, InterruptedException {
        Map<ByteString, KeyValue> found = new HashMap<>();
        AtomicLong valueBytes = new AtomicLong();
        // Read at revision 1 (the empty store) or later, because 0 would mean the current revision.
        new RangeScan(calls.at(Math.max(1, at)), retries.awaitingCluster()).readPages(ranges, true, (page, _) -> {
            for (KeyValue pair : page.getKvsList()) {
                found.put(pair.getKey(), pair);
                valueBytes.addAndGet(pair.getValue().size());
            }
            bounds.check(Math.clamp(page.getCount(), found.size(), Integer.MAX_VALUE), valueBytes.get());
        });
        return found;
    }
}
