package io.e3fx.client.v3.range;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.Event;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.WatchResponse;
import java.util.List;
import java.util.Optional;

/** A watch that reports the key and size of each future write. One thread reads it, and any thread may close it. */
public final class WriteWatch implements AutoCloseable {

    /**
     * A put or a delete.
     *
     * @param bytes the size of the key and its new value
     */
    public record Change(Bytes key, boolean isDelete, int bytes, long revision) {}

    private final RangeWatch watch;
    private final boolean isRestricted;

    /**
     * Watches the keys with this prefix that the user may read. A preliminary read selects a member that has a quorum.
     */
    public WriteWatch(V3Calls calls, Bytes prefix) throws EtcdException, InterruptedException {
        Reply<?> now = calls.call(V3Method.RANGE, calls.probeRequest());
        ByteRange all = ByteRange.withPrefix(Pairs.bytes(prefix));
        List<ByteRange> readable = calls.readableOf(all);
        isRestricted = !all.without(readable).isEmpty();
        // If the user may read none of the keys, request the whole prefix, so that the cluster reports the permission
        // error.
        List<ByteRange> ranges = readable.isEmpty() ? List.of(all) : readable;
        long since = now.etcdIndex().orElse(0) + 1;
        watch = RangeWatch.open(
                calls.via(now.endpoint()), ranges, prefix.toString(), since, /* wantsPrevious= */ false);
    }

    public Endpoint endpoint() {
        return watch.start().endpoint();
    }

    /** Whether the user may read only part of the prefix. */
    public boolean isRestricted() {
        return isRestricted;
    }

    /** Waits for the next watch response and returns its changes; empty if the stream has ended. */
    public Optional<List<Change>> next() throws EtcdException, InterruptedException {
        Optional<WatchResponse> response = watch.response();
        if (response.isPresent()) {
            watch.check(response.get());
        }
        return response.map(
                batch -> batch.getEventsList().stream().map(WriteWatch::change).toList());
    }

    private static Change change(Event event) {
        KeyValue pair = event.getKv();
        int bytes = pair.getKey().size() + pair.getValue().size();
        return new Change(
                Pairs.bytes(pair.getKey()), event.getType() == Event.EventType.DELETE, bytes, pair.getModRevision());
    }

    @Override
    public void close() {
        watch.close();
    }
}
