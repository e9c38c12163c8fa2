package io.e3fx.node.api.v3;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.e3fx.messages.SnapshotResponse;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Responder;
import io.e3fx.node.api.http.rpc.ResponseStream;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.EtcdSnapshots;
import io.e3fx.snapshot.SnapshotStream;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams one immutable state as an etcd snapshot, without blocking writes. Each part is encoded on the pool after the
 * previous one has been consumed. As in etcd, the last response is the SHA-256.
 */
final class SnapshotSender implements ResponseStream<SnapshotResponse>, Responder<Applied> {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);
    private static final int PART_BYTES = 32 << 10;

    private final Call call;
    private final AtomicReference<Next<SnapshotResponse>> ready = new AtomicReference<>(new Next.Nothing<>());

    /** The stream is softly referenced, so that a client that stops reading cannot keep an old state in memory. */
    private SoftReference<@Nullable SnapshotStream> stream = new SoftReference<>(null);

    private long remainingBytes;

    SnapshotSender(Call call) {
        this.call = call;
    }

    @Override
    public void send(Applied applied) {
        encode(() -> {
            SnapshotStream opened = EtcdSnapshots.write(applied);
            stream = new SoftReference<>(opened);
            remainingBytes = opened.databaseBytes();
            LOG.info(
                    "sending snapshot revision={} bytes={}",
                    applied.state().v3().revision(),
                    remainingBytes);
            return part();
        });
    }

    @Override
    public void reject(CallStatus status) {
        offer(new Next.End<>(status));
    }

    @Override
    public Next<SnapshotResponse> next() {
        Next<SnapshotResponse> next = ready.getAndSet(new Next.Nothing<>());
        if (next instanceof Next.Response) {
            encode(this::part);
        }
        return next;
    }

    private Next<SnapshotResponse> part() throws IOException {
        SnapshotStream open = stream.get();
        if (open == null) {
            return new Next.End<>(
                    new CallStatus(StatusCode.UNAVAILABLE, "etcdserver: snapshot aborted to free memory"));
        }
        ByteString blob = UnsafeByteOperations.unsafeWrap(
                open.readNBytes(remainingBytes > 0 ? (int) Math.min(PART_BYTES, remainingBytes) : PART_BYTES));
        remainingBytes = Math.max(0, remainingBytes - blob.size());
        return blob.isEmpty()
                ? new Next.End<>(CallStatus.OK)
                : new Next.Response<>(SnapshotResponse.newBuilder()
                        .setRemainingBytes(remainingBytes)
                        .setBlob(blob)
                        .build());
    }

    private interface Step {
        Next<SnapshotResponse> run() throws IOException;
    }

    private void encode(Step step) {
        call.pool().execute(() -> {
            try {
                offer(step.run());
            } catch (IOException | RuntimeException e) {
                LOG.error("cannot encode a snapshot", e);
                reject(new CallStatus(StatusCode.INTERNAL, "etcdserver: cannot encode the snapshot"));
            }
        });
    }

    private void offer(Next<SnapshotResponse> next) {
        ready.set(next);
        call.wakeUp();
    }
}
