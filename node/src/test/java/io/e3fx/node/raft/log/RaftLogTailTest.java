package io.e3fx.node.raft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.raft.RaftCluster;
import io.e3fx.node.v2.KeyPaths;
import io.e3fx.node.v2.Lookup;
import io.e3fx.node.v2.V2Store;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates torn writes and corruption in logs written by a real member. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("extended")
class RaftLogTailTest {
    /** The start of a 100-byte record: its length and first few bytes. */
    private static final byte[] RECORD_OF_100 = {100, 10, 20, 30, 40, 50, 60, 70, 80};

    private static final int HEADER_BYTES = 8;
    private static final int CHECKSUM_BYTES = 4;
    private static final long NO_SNAPSHOTS = 1_000_000;

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5, 9})
    void truncatesTornRecordAndKeepsEarlierOnes(int writtenBytes) throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            MemberId id = write(cluster);
            Path file = openFile();
            long end = endOf(file);
            put(file, end, RECORD_OF_100, writtenBytes);

            assertThat(RaftLogTail.repair(wal(id))).contains(file + " at byte " + end);

            assertThat(endOf(file)).isEqualTo(end);
            cluster.start(id);
            cluster.set(id, "/after", "1");
            assertThat(stored(cluster, id).get(KeyPaths.of("/k9"))).isInstanceOf(Lookup.Found.class);
            assertThat(cluster.failures).isEmpty();
        }
    }

    /** Uses a log that is larger than the read buffer, so that records span buffer boundaries. */
    @Test
    void findsEndOfLargeLog() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            cluster.awaitFormatUpgrade();
            MemberId id = cluster.ids().getFirst();
            for (int i = 0; i < 10; i++) {
                cluster.set(id, "/k" + i, "v".repeat(20_000));
            }
            long term =
                    cluster.division(id).getRaftLog().getLastEntryTermIndex().getTerm();
            cluster.stop(id);
            Path file = openFile();
            long end = endOf(file);
            assertThat(end).isGreaterThan(3 << 16);
            put(file, end, RECORD_OF_100, RECORD_OF_100.length);

            assertThat(RaftLogTail.repair(wal(id))).contains(file + " at byte " + end);

            assertThat(RaftLogTail.entryCount(file).orElseThrow()).isGreaterThan(10);
            assertThat(RaftLogTail.lastTerm(file)).hasValue(term);
        }
    }

    @Test
    void repairsLogOnStartup() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            MemberId id = write(cluster);
            put(openFile(), endOf(openFile()), RECORD_OF_100, RECORD_OF_100.length);
            cluster.start(id);
            cluster.set(id, "/after", "1");
            assertThat(stored(cluster, id).get(KeyPaths.of("/k0"))).isInstanceOf(Lookup.Found.class);
        }
    }

    @Test
    void leavesIntactLogUnchanged() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            MemberId id = write(cluster);
            byte[] before = Files.readAllBytes(openFile());
            assertThat(RaftLogTail.repair(wal(id))).isEmpty();
            assertThat(Files.readAllBytes(openFile())).isEqualTo(before);
        }
    }

    @Test
    void doesNotMistakeCorruptionForTornWrite() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            MemberId id = write(cluster);
            Path file = openFile();
            flip(file, endOf(file) / 2);
            byte[] before = Files.readAllBytes(file);
            assertThat(RaftLogTail.repair(wal(id))).isEmpty();
            assertThat(Files.readAllBytes(file)).isEqualTo(before);
            assertThatThrownBy(() -> cluster.start(id))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("the Raft log is corrupt: " + file + " at byte ");
        }
    }

    @Test
    void doesNotTruncateCompleteButCorruptLastRecord() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            MemberId id = write(cluster);
            Path file = openFile();
            flip(file, endOf(file) - 6);
            assertThat(RaftLogTail.repair(wal(id))).isEmpty();
        }
    }

    /** Disks write pages in any order, so a power failure can leave a zeroed page inside the last record. */
    @Test
    void truncatesLastRecordWithZeroedPage() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            MemberId id = write(cluster);
            Path appliedIndex = wal(id).resolveSibling("applied-index");
            byte[] beforeWrite = Files.readAllBytes(appliedIndex);
            cluster.start(id);
            cluster.set(id, "/long", "x".repeat(20_000));
            cluster.stop(id);
            // Restore the earlier applied index, because a torn record would never have been applied.
            Files.write(appliedIndex, beforeWrite);
            put(openFile(), 8192, new byte[4096], 4096);

            cluster.start(id);
            cluster.set(id, "/after", "1");

            assertThat(stored(cluster, id).get(KeyPaths.of("/k9"))).isInstanceOf(Lookup.Found.class);
            assertThat(stored(cluster, id).get(KeyPaths.of("/long"))).isInstanceOf(Lookup.Missing.class);
        }
    }

    /** The log must not be truncated, because the records after the zeroed page may have been acknowledged. */
    @Test
    void reportsZeroedPageBeforeValidRecordsAsCorruption() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            cluster.awaitFormatUpgrade();
            MemberId id = cluster.ids().getFirst();
            cluster.set(id, "/long", "x".repeat(20_000));
            cluster.set(id, "/after", "1");
            cluster.stop(id);
            Path file = openFile();
            put(file, 8192, new byte[4096], 4096);
            byte[] before = Files.readAllBytes(file);

            assertThatThrownBy(() -> cluster.start(id))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("the Raft log is corrupt: " + file + " at byte ");

            assertThat(Files.readAllBytes(file)).isEqualTo(before);
        }
    }

    @Test
    void reportsCorruptionInClosedSegment() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            MemberId id = write(cluster);
            cluster.start(id);
            // The restart begins a new term, so Ratis closes the first segment and writes to a new segment.
            cluster.set(id, "/after", "1");
            cluster.stop(id);
            Path closed = openFile().resolveSibling(closedFile());
            flip(closed, Files.size(closed) / 2);
            assertThatThrownBy(() -> cluster.start(id))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("the Raft log is corrupt: " + closed + " at byte ");
        }
    }

    @Test
    void countsEntriesUnlessSegmentIsCorrupt() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            cluster.awaitFormatUpgrade();
            MemberId id = cluster.ids().getFirst();
            long raftIndex = cluster.set(id, "/k", "value").applied().raftIndex();
            cluster.stop(id);
            Path file = openFile();
            // The count exceeds the last index, because the first entry has index 0.
            assertThat(RaftLogTail.entryCount(file).orElseThrow()).isGreaterThan(raftIndex);
            flip(file, endOf(file) - 6);
            assertThat(RaftLogTail.entryCount(file)).isEmpty();
        }
    }

    @Test
    void startupFailsIfLeadingEntriesAreMissing() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            MemberId id = write(cluster);
            Files.move(openFile(), openFile().resolveSibling("log_inprogress_7"));
            assertThatThrownBy(() -> cluster.start(id))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("entries are missing")
                    .hasMessageContaining("begins with entry 7");
        }
    }

    @Test
    void ignoresDirectoryWithoutLog() throws Exception {
        assertThat(RaftLogTail.repair(folder)).isEmpty();
        assertThat(RaftLogTail.repair(folder.resolve("missing"))).isEmpty();
    }

    private static MemberId write(RaftCluster cluster) throws Exception {
        cluster.startAll();
        cluster.awaitFormatUpgrade();
        MemberId id = cluster.ids().getFirst();
        for (int i = 0; i < 10; i++) {
            cluster.set(id, "/k" + i, "value " + i);
        }
        cluster.stop(id);
        return id;
    }

    private static V2Store stored(RaftCluster cluster, MemberId id) {
        return cluster.member(id).applied().state().v2().store();
    }

    private Path wal(MemberId id) {
        return folder.resolve(id.text()).resolve("wal");
    }

    private Path openFile() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(path -> path.getFileName().toString().startsWith("log_inprogress_"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private Path closedFile() throws IOException {
        try (Stream<Path> files = Files.list(openFile().getParent())) {
            return files.filter(path -> path.getFileName().toString().matches("log_\\d+-\\d+"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /**
     * Finds the end of the last record by adding up the record lengths. Skipping the trailing zero padding would not
     * work, because a checksum may also end in a zero byte.
     */
    private static long endOf(Path file) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file)).position(HEADER_BYTES);
        while (bytes.hasRemaining() && bytes.get(bytes.position()) != 0) {
            int length = 0;
            int shift = 0;
            byte next;
            do {
                next = bytes.get();
                length |= (next & 0x7f) << shift;
                shift += 7;
            } while (next < 0);
            bytes.position(bytes.position() + length + CHECKSUM_BYTES);
        }
        return bytes.position();
    }

    private static void put(Path file, long position, byte[] bytes, int count) throws IOException {
        try (RandomAccessFile target = new RandomAccessFile(file.toFile(), "rw")) {
            target.seek(position);
            target.write(bytes, 0, count);
        }
    }

    private static void flip(Path file, long position) throws IOException {
        try (RandomAccessFile target = new RandomAccessFile(file.toFile(), "rw")) {
            target.seek(position);
            int old = target.read();
            target.seek(position);
            target.write(old ^ 0x55);
        }
    }
}
