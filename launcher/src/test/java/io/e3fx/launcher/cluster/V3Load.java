package io.e3fx.launcher.cluster;

import com.google.protobuf.ByteString;
import io.e3fx.launcher.cluster.V3Watcher.Change;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.Event.EventType;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Writes keys of the v3 API through many members at once; notes what was acknowledged. */
final class V3Load implements AutoCloseable {
    static final String COUNTER = "counter";

    /** So the members have time for each other on a small machine. */
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(30);

    private static final int KEYS = 20;

    private final AtomicBoolean enough = new AtomicBoolean();
    private final List<Thread> writers = new ArrayList<>();
    private final AtomicLong newestRevision = new AtomicLong();

    /** What members said that is done. */
    final Queue<Change> acknowledged = new ConcurrentLinkedQueue<>();

    /** Reads that missed what was acknowledged before them. */
    final Queue<String> oldReads = new ConcurrentLinkedQueue<>();

    /** Puts, deletes and counts through this member, until there is {@link #enough}. */
    void writeThrough(String member, ManagedChannel channel) {
        writers.add(Thread.startVirtualThread(() -> {
            for (int i = 0; !enough.get(); i++) {
                try {
                    write(KVGrpc.newBlockingStub(channel).withDeadlineAfter(10, TimeUnit.SECONDS), member, i);
                } catch (StatusRuntimeException e) {
                    // Not acknowledged: it may be there or not.
                    channel.resetConnectBackoff();
                }
                LockSupport.parkNanos(BETWEEN_WRITES.toNanos());
            }
        }));
    }

    private void write(KVGrpc.KVBlockingStub keys, String member, int turn) {
        String key = member + "/" + turn / 4 % KEYS;
        switch (turn % 4) {
            case 0 -> count(keys, member + "-" + turn);
            case 1 -> {
                DeleteRangeResponse done = keys.deleteRange(
                        DeleteRangeRequest.newBuilder().setKey(bytes(key)).build());
                if (done.getDeleted() > 0) {
                    acknowledge(done.getHeader().getRevision(), EventType.DELETE, key, "");
                }
            }
            default -> {
                String value = member + "-" + turn;
                PutRequest put = put(key, value);
                acknowledge(keys.put(put).getHeader().getRevision(), EventType.PUT, key, value);
            }
        }
    }

    /** One more, if nobody else has counted since it was read. */
    private void count(KVGrpc.KVBlockingStub keys, String by) {
        long acknowledgedBefore = newestRevision.get();
        RangeResponse read =
                keys.range(RangeRequest.newBuilder().setKey(bytes(COUNTER)).build());
        if (read.getHeader().getRevision() < acknowledgedBefore) {
            oldReads.add(by + " read " + read + " after revision " + acknowledgedBefore);
        }
        KeyValue counter = read.getKvsCount() == 0 ? KeyValue.getDefaultInstance() : read.getKvs(0);
        String value = Integer.toString(counter.getValue().isEmpty() ? 1 : 1 + number(counter));
        TxnResponse done = keys.txn(TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(bytes(COUNTER))
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(counter.getModRevision()))
                .addSuccess(RequestOp.newBuilder().setRequestPut(put(COUNTER, value)))
                .addSuccess(RequestOp.newBuilder().setRequestPut(put("by", by)))
                .build());
        if (done.getSucceeded()) {
            long revision = done.getHeader().getRevision();
            acknowledge(revision, EventType.PUT, COUNTER, value);
            acknowledge(revision, EventType.PUT, "by", by);
        }
    }

    private static int number(KeyValue pair) {
        return Integer.parseInt(pair.getValue().toStringUtf8());
    }

    private void acknowledge(long revision, EventType type, String key, String value) {
        acknowledged.add(new Change(revision, type, key, value));
        newestRevision.accumulateAndGet(revision, Math::max);
    }

    static PutRequest put(String key, String value) {
        return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build();
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    /** No writes any more. */
    void enough() throws InterruptedException {
        enough.set(true);
        for (Thread writer : writers) {
            writer.join();
        }
    }

    @Override
    public void close() {
        enough.set(true);
    }
}
