package io.e3fx.launcher.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.e3fx.messages.KeyValue;
import io.e3fx.snapshot.Change;
import io.e3fx.snapshot.SnapshotInfo;
import io.e3fx.snapshot.SnapshotStream;
import io.e3fx.snapshot.recovery.RecoveryException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeadMemberTest {
    private static final long MIB = 1 << 20;
    private static final long MACHINE_BYTES = 16_000 * MIB;

    @TempDir
    Path folder;

    @Test
    void heapFollowsTheDatabaseAndTheWal() throws Exception {
        Path database = folder.resolve("db");
        assertThat(DeadMember.heapBytes(database, 64 * MIB, false, MACHINE_BYTES))
                .isEqualTo(448 * MIB);

        setLength(database, 600 * MIB);
        assertThat(DeadMember.heapBytes(database, 64 * MIB, false, MACHINE_BYTES))
                .isEqualTo(1800 * MIB);
        assertThat(DeadMember.heapBytes(database, 64 * MIB, true, MACHINE_BYTES))
                .isEqualTo(12_000 * MIB);
    }

    @Test
    void rejectsSmallKeysThatOutgrowTheMemoryAlthoughTheirFileFits() throws Exception {
        Path database = database(3000);
        long neededBytes = 3000 * (128 + 4);
        assertThat(Files.size(database)).isLessThan(neededBytes / 2);

        assertThat(DeadMember.heapBytes(database, 0, false, neededBytes / 3 * 4))
                .isEqualTo(neededBytes);
        assertThatThrownBy(() -> DeadMember.heapBytes(database, 0, false, neededBytes / 3 * 4 - 4))
                .isInstanceOfSatisfying(
                        RecoveryException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(RecoveryException.Reason.TOO_LARGE));
    }

    @Test
    void acceptsALargeFileWithFewKeysOrWithoutAReadableTree() throws Exception {
        Path zeroed = folder.resolve("zeroed");
        for (Path database : List.of(database(10), zeroed)) {
            setLength(database, 8 * MIB);
            assertThat(DeadMember.heapBytes(database, 0, false, 4 * MIB)).isEqualTo(3 * MIB);
        }
    }

    private Path database(int keyCount) throws IOException {
        var noAuth = new SnapshotInfo.Auth(false, 1, List.of(), List.of());
        List<Change> changes = IntStream.range(0, keyCount)
                .mapToObj(i -> KeyValue.newBuilder()
                        .setKey(ByteString.copyFromUtf8(String.valueOf(1000 + i)))
                        .setCreateRevision(i + 2)
                        .setModRevision(i + 2)
                        .setVersion(1))
                .map(kv -> new Change(kv.build(), 0, false))
                .toList();
        Path file = folder.resolve("db");
        Files.copy(new SnapshotStream(new SnapshotInfo(keyCount + 1L, 0, List.of(), noAuth, 1, 1, ""), changes), file);
        return file;
    }

    private static void setLength(Path path, long bytes) throws IOException {
        try (var file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(bytes);
        }
    }
}
