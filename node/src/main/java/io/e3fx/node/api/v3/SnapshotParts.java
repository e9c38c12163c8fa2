package io.e3fx.node.api.v3;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.e3fx.messages.SnapshotResponse;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.EtcdSnapshots;
import io.e3fx.snapshot.SnapshotStream;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Encodes a state as an etcd snapshot. As in etcd, the last part is the SHA-256. */
final class SnapshotParts implements PartSender.Parts<SnapshotResponse> {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotParts.class);
    private static final int PART_BYTES = 32 << 10;

    private final Applied applied;
    private @Nullable SnapshotStream stream;
    private long remainingBytes;

    SnapshotParts(Applied applied) {
        this.applied = applied;
    }

    @Override
    public Optional<SnapshotResponse> next() throws IOException {
        if (stream == null) {
            stream = EtcdSnapshots.write(applied);
            remainingBytes = stream.databaseBytes();
            LOG.info(
                    "sending snapshot revision={} bytes={}",
                    applied.state().v3().revision(),
                    remainingBytes);
        }
        ByteString blob = UnsafeByteOperations.unsafeWrap(
                stream.readNBytes(remainingBytes > 0 ? (int) Math.min(PART_BYTES, remainingBytes) : PART_BYTES));
        remainingBytes = Math.max(0, remainingBytes - blob.size());
        return blob.isEmpty()
                ? Optional.empty()
                : Optional.of(SnapshotResponse.newBuilder()
                        .setRemainingBytes(remainingBytes)
                        .setBlob(blob)
                        .build());
    }
}
