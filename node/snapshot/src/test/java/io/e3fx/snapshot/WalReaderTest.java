package io.e3fx.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests WAL states that are hard to produce with a real etcd. {@code EtcdSnapshotIT} covers real WALs. */
class WalReaderTest {
    private static final int V2 = 2;
    private static final int RANGE = 3;
    private static final int PUT = 4;

    @TempDir
    Path member;

    private Path database;
    private Path wal;

    @BeforeEach
    void createFolders() throws IOException {
        database =
                Files.createFile(Files.createDirectory(member.resolve("snap")).resolve("db"));
        wal = Files.createDirectory(member.resolve("wal"));
    }

    @Test
    void countsOnlyWritesAfterTheAppliedIndex() throws Exception {
        write(0, entry(1, PUT), entry(2, PUT));
        write(3, entry(3, PUT), entry(4, RANGE), entry(5, V2));

        assertThat(WalReader.laterWrites(database, 1)).isEqualTo(new LaterWrites.InWal(2));
        assertThat(WalReader.laterWrites(database, 3)).isEqualTo(new LaterWrites.None());
    }

    @Test
    void skipsEntriesOverwrittenByLaterRecords() throws Exception {
        write(0, entry(1, PUT), entry(2, PUT), entry(3, PUT), entry(2, RANGE));

        assertThat(WalReader.laterWrites(database, 1)).isEqualTo(new LaterWrites.None());
    }

    @Test
    void corruptRecordGivesUnknownResultUnlessWritesPrecedeIt() throws Exception {
        write(0, entry(1, PUT), entry(2, PUT), new byte[] {-1, -1, -1}, entry(4, PUT));

        assertThat(WalReader.laterWrites(database, 1)).isEqualTo(new LaterWrites.InWal(1));
        assertThat(WalReader.laterWrites(database, 2)).isEqualTo(new LaterWrites.Unknown());
    }

    @Test
    void reportsUnknownIfWalDoesNotCoverAppliedIndex() throws Exception {
        assertThat(WalReader.laterWrites(database, 1)).isEqualTo(new LaterWrites.Unknown());
        write(5, entry(5, RANGE));

        assertThat(WalReader.laterWrites(database, 1)).isEqualTo(new LaterWrites.Unknown());
        assertThat(WalReader.laterWrites(database, 9)).isEqualTo(new LaterWrites.Unknown());
    }

    private void write(long firstIndex, byte[]... records) throws IOException {
        ByteBuffer file = ByteBuffer.allocate(4096).order(ByteOrder.LITTLE_ENDIAN);
        for (byte[] record : records) {
            int padding = -record.length & 7;
            file.putLong(record.length | (padding == 0 ? 0 : (0x80L | padding) << 56));
            file.put(record).put(new byte[padding]);
        }
        Files.write(wal.resolve("%016x-%016x.wal".formatted(firstIndex, firstIndex)), file.array());
    }

    private static byte[] entry(long index, int requestField) {
        ByteString request = message(1, 7, requestField, ByteString.EMPTY);
        return message(1, 2, 3, message(3, index, 4, request)).toByteArray();
    }

    private static ByteString message(int numberField, long number, int bytesField, ByteString bytes) {
        return UnknownFieldSet.newBuilder()
                .addField(numberField, Field.newBuilder().addVarint(number).build())
                .addField(
                        bytesField, Field.newBuilder().addLengthDelimited(bytes).build())
                .build()
                .toByteString();
    }
}
