package io.e3fx.client.v3.kv;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.Reply;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.LeaseTime;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.RequestBudget.Priority;
import io.e3fx.client.v3.range.KeyExpirations;
import io.e3fx.client.v3.range.RangeReader;
import io.e3fx.client.v3.range.RangeScan;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.GrpcErrors;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.SnapshotTransport;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** Reads keys by ranges and writes them in guarded transactions. Thread-safe. */
public class V3Keys implements KeyValues, Revisions {
    protected final V3Calls calls;
    protected final Retries retries;

    protected V3Keys(V3Calls calls, Retries retries) {
        this.calls = calls;
        this.retries = retries;
    }

    @Override
    public Optional<KeyEntry> get(Key key) throws EtcdException, InterruptedException {
        ByteString name = Pairs.bytes(key.bytes());
        return retries.read(() -> {
            if (calls.readableOf(ByteRange.singleKey(name)).isEmpty()) {
                throw GrpcErrors.rejected(
                        Reason.PERMISSION_DENIED,
                        "permission denied",
                        key.toString(calls.separator()),
                        0,
                        calls.rotation().endpoints().getFirst());
            }
            RangeResponse found =
                    new RangeReader(calls, 0).read(RangeRequest.newBuilder().setKey(name));
            return found.getKvsCount() == 0
                    ? Optional.empty()
                    : Optional.of(new KeyExpirations(calls).withTtl(Pairs.withValue(key, found.getKvs(0))));
        });
    }

    @Override
    public Scan.Coverage scan(Scan scan, Scan.Sink<KeyEntry> sink) throws EtcdException, InterruptedException {
        return new RangeScan(calls, retries).read(scan, sink);
    }

    @Override
    public Counted count(List<KeyRange> ranges) throws EtcdException, InterruptedException {
        return countEach(List.of(ranges)).getFirst();
    }

    @Override
    public List<Counted> countEach(List<List<KeyRange>> sets) throws EtcdException, InterruptedException {
        List<RangeRequest.Builder> requests = new ArrayList<>();
        List<Integer> ends = new ArrayList<>();
        List<KeyCount.Precision> precisions = new ArrayList<>();
        for (List<KeyRange> ranges : sets) {
            KeyCount.Precision precision = KeyCount.Precision.EXACT;
            for (KeyRange range : ranges) {
                List<ByteRange> parts = calls.readableOf(ByteRange.of(range));
                parts.forEach(part -> requests.add(RangeReader.request(part).setCountOnly(true)));
                if (!range.isSingleKey() && !ByteRange.of(range).without(parts).isEmpty()) {
                    precision = KeyCount.Precision.AT_LEAST;
                }
            }
            ends.add(requests.size());
            precisions.add(precision);
        }
        RangeReader reader = new RangeReader(calls.orPriority(Priority.BACKGROUND), 0);
        List<RangeResponse> responses = reader.readAll(requests);
        List<Counted> counts = new ArrayList<>();
        for (int i = 0; i < sets.size(); i++) {
            long keys = responses.subList(i == 0 ? 0 : ends.get(i - 1), ends.get(i)).stream()
                    .mapToLong(RangeResponse::getCount)
                    .sum();
            counts.add(new Counted(new KeyCount(keys, precisions.get(i)), reader.revision()));
        }
        return counts;
    }

    /** Counts the readable keys of a range at one member, without a quorum. */
    public static Reply<KeyCount> countAtMember(V3Calls calls, KeyRange counted)
            throws EtcdException, InterruptedException {
        Reply<?> before = calls.call(
                V3Method.RANGE,
                calls.probeRequest().toBuilder().setSerializable(true).build());
        V3Calls member = calls.via(before.endpoint());
        long keys = 0;
        ByteRange below = ByteRange.of(counted);
        List<ByteRange> readable = calls.readableOf(below);
        for (ByteRange range : readable) {
            RangeRequest request = RangeRequest.newBuilder()
                    .setKey(range.key())
                    .setRangeEnd(range.rangeEnd())
                    .setCountOnly(true)
                    .setSerializable(true)
                    .build();
            keys += member.call(V3Method.RANGE, request).value().getCount();
        }
        KeyCount count = new KeyCount(
                keys, below.without(readable).isEmpty() ? KeyCount.Precision.EXACT : KeyCount.Precision.AT_LEAST);
        return before.map(_ -> count);
    }

    @Override
    public List<KeyEntry> readAll(List<Key> keys) throws EtcdException, InterruptedException {
        return retries.read(() -> readAllOnce(keys));
    }

    private List<KeyEntry> readAllOnce(List<Key> keys) throws EtcdException, InterruptedException {
        List<Key> readable = new ArrayList<>();
        for (Key key : keys) {
            if (!calls.readableOf(ByteRange.singleKey(Pairs.bytes(key.bytes()))).isEmpty()) {
                readable.add(key);
            }
        }
        List<RangeResponse> responses = new RangeReader(calls, 0)
                .readAll(readable.stream()
                        .map(key -> RangeRequest.newBuilder().setKey(Pairs.bytes(key.bytes())))
                        .toList());
        List<KeyEntry> nodes = new ArrayList<>();
        for (int i = 0; i < responses.size(); i++) {
            for (KeyValue pair : responses.get(i).getKvsList()) {
                nodes.add(Pairs.withValue(readable.get(i), pair));
            }
        }
        return nodes;
    }

    @Override
    public Map<Long, LeaseTime> leaseTimes(List<Long> leases) throws EtcdException, InterruptedException {
        if (calls.pinnedRevision() > 0 || calls.rotation().endpoints().contains(SnapshotTransport.ENDPOINT)) {
            // The past has no TTLs, and the leases of a snapshot never expire.
            return Map.of();
        }
        return retries.read(() -> new V3LeaseAccess(calls).times(leases));
    }

    @Override
    public Optional<Revisions> revisions() {
        return Optional.of(this);
    }

    @Override
    public List<KeyRange> unreadable() throws EtcdException, InterruptedException {
        return ByteRange.ALL.without(retries.read(() -> calls.readableOf(ByteRange.ALL)));
    }

    @Override
    public Set<Long> liveLeases(Set<Long> leases) throws EtcdException, InterruptedException {
        return new LeaseLookup(calls, retries).existing(leases);
    }

    @Override
    public long count(Write.DeletePrefix delete) throws EtcdException, InterruptedException {
        return retries.read(() -> countAtMember(calls, KeyRange.withPrefix(delete.prefix()))
                        .value()
                        .keys()
                + (delete.prefix().isEmpty()
                        ? 0
                        : readAllOnce(List.of(delete.key())).size()));
    }

    @Override
    public long current() throws EtcdException, InterruptedException {
        return retries.read(calls::currentRevision);
    }

    @Override
    public KeyValues at(long revision) {
        return new V3Keys(calls.at(revision), retries);
    }

    @Override
    public void readEach(List<Key> keys, BiConsumer<Key, Optional<KeyEntry>> sink)
            throws EtcdException, InterruptedException {
        RangeReader reader = new RangeReader(calls, 0);
        List<RangeRequest.Builder> requests = keys.stream()
                .map(key -> RangeRequest.newBuilder().setKey(Pairs.bytes(key.bytes())))
                .toList();
        for (int done = 0; done < keys.size(); ) {
            int from = done;
            for (RangeResponse response : retries.read(() -> reader.readNext(requests, from))) {
                Key key = keys.get(done++);
                sink.accept(key, response.getKvsList().stream().findFirst().map(pair -> Pairs.withValue(key, pair)));
            }
        }
    }

    @Override
    public Fate settle(List<Write> transaction, Map<Key, Long> leases, long sinceRevision)
            throws EtcdException, InterruptedException {
        return retries.read(() -> new LostTransaction(calls, transaction, leases, sinceRevision).settle());
    }

    @Override
    public Changes changedBy(Message request, long revision, ReadBounds bounds) {
        try {
            return new RevisionReads(calls, revision, bounds, retries).changedBy(request);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Changes.Incomplete(EventType.DELETE, Key.EMPTY, false);
        }
    }

    @Override
    public void apply(Mutation mutation, int maxInFlight, BooleanSupplier isStopped, Mutation.Listener listener) {
        new MutationRun(calls, mutation, retries, isStopped, listener).run();
    }

    @Override
    public WriteOutcome write(Write write) {
        try {

            List<Mutation.Step> steps = new ArrayList<>();
            apply(Mutation.of(write), 1, () -> false, steps::addAll);
            WriteOutcome outcome = steps.getFirst().outcome();
            return outcome instanceof WriteOutcome.Applied(WriteEvent event)
                    ? new WriteOutcome.Applied(withTtls(write, event))
                    : outcome;

        } catch (InterruptedException _) {
            return WriteOutcome.interrupted();
        }
    }

    /**
     * Adds TTLs to the event of a single write, because the editor displays them. The events of a bulk {@code Mutation}
     * get no TTLs, because each lease would cost a request.
     */
    private WriteEvent withTtls(Write write, WriteEvent event) throws InterruptedException {

        long grantedSeconds = MutationLeases.grantedSeconds(write);
        KeyExpirations expirations = new KeyExpirations(calls);
        Stored node = grantedSeconds > 0 && event.node() instanceof KeyEntry written
                ? expirations.withTtl(written, Optional.of(Duration.ofSeconds(grantedSeconds)))
                : withTtl(event.node(), expirations);
        Optional<Stored> previous = event.prevNode().isPresent()
                ? Optional.of(withTtl(event.prevNode().get(), expirations))
                : Optional.empty();
        return new WriteEvent(event.type(), event.label(), node, previous);
    }

    private static Stored withTtl(Stored node, KeyExpirations expirations) throws InterruptedException {
        try {
            return node instanceof KeyEntry entry ? expirations.withTtl(entry) : node;
        } catch (EtcdException _) {
            // Omit the TTL rather than fail, because the write itself was applied.
            return node;
        }
    }
}
