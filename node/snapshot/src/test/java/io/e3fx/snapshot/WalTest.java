package io.e3fx.snapshot;

import static io.e3fx.snapshot.WalWriter.PUT;
import static io.e3fx.snapshot.WalWriter.RANGE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests WAL states that are hard to produce with a real etcd. */
class WalTest {
    private static final int V2 = 2;

    private final WalWriter log = new WalWriter();

    @TempDir
    Path member;

    private Path database;
    private Path folder;

    @BeforeEach
    void createFolders() throws IOException {
        database =
                Files.createFile(Files.createDirectory(member.resolve("snap")).resolve("db"));
        folder = Files.createDirectory(member.resolve("wal"));
    }

    @Test
    void countsOnlyWritesAfterTheAppliedIndex() throws Exception {
        write(0, log.entry(2, 1, PUT).entry(2, 2, PUT).cut());
        write(3, log.entry(2, 3, PUT).entry(2, 4, RANGE).entry(2, 5, V2).cut());

        assertThat(LaterWriteCount.of(database, 1)).isEqualTo(new LaterWrites.InWal(2));
        assertThat(LaterWriteCount.of(database, 3)).isEqualTo(new LaterWrites.None());
    }

    @Test
    void readsRecordsThatOmitTheirZeros() throws Exception {
        write(
                0,
                log.omitZeros()
                        .snapshot(0, 0)
                        .commit(1, 0)
                        .entry(2, 1, PUT)
                        .commit(2, 1)
                        .cut());

        assertThat(read().damage()).isEmpty();
        assertThat(LaterWriteCount.of(database, 0)).isEqualTo(new LaterWrites.InWal(1));
    }

    @Test
    void laterRecordReplacesEntriesFromItsIndexOn() throws Exception {
        write(
                0,
                log.entry(2, 1, PUT)
                        .entry(2, 2, PUT)
                        .entry(2, 3, PUT)
                        .entry(3, 2, RANGE)
                        .cut());

        assertThat(runs()).containsExactly("1-2");
        assertThat(LaterWriteCount.of(database, 1)).isEqualTo(new LaterWrites.None());
    }

    @Test
    void verifiesSegmentsAfterPurgedOnes() throws Exception {
        assertThat(LaterWriteCount.of(database, 1)).isEqualTo(new LaterWrites.Unknown());
        log.entry(2, 4, PUT).cut();
        write(5, log.entry(2, 5, RANGE).cut());

        assertThat(read().damage()).isEmpty();
        assertThat(LaterWriteCount.of(database, 4)).isEqualTo(new LaterWrites.None());
        assertThat(LaterWriteCount.of(database, 1)).isEqualTo(new LaterWrites.Unknown());
        assertThat(LaterWriteCount.of(database, 9)).isEqualTo(new LaterWrites.Unknown());
    }

    @Test
    void snapshotFromTheLeaderStartsARunAndCommitsNoEarlierEntry() throws Exception {
        log.entry(2, 1, PUT).commit(2, 1).entry(2, 2, PUT).entry(2, 3, PUT);
        write(0, log.snapshot(3, 3).commit(3, 3).entry(3, 4, PUT).cut());

        assertThat(runs()).containsExactly("1-3", "4-4");
        assertThat(read().runs().getFirst().commitIndex()).isEqualTo(1);
    }

    @Test
    void continuesAfterALostRecordOnlyWithinOneTerm() throws Exception {
        int first = log.entry(2, 1, PUT).position();
        int second = log.commit(2, 1).entry(2, 2, PUT).position();
        byte[] bytes = log.commit(2, 2).entry(3, 3, PUT).cut();
        bytes[first + 20] ^= 1;
        bytes[second + 20] ^= 1;
        write(0, bytes);

        assertThat(read().damage()).hasSize(2);
        assertThat(runs()).containsExactly("1-2", "3-3");
    }

    @Test
    void truncatedOrMissingSegmentDoesNotProveTheEnd() throws Exception {
        int end = log.entry(2, 1, PUT).position();
        write(0, Arrays.copyOf(log.cut(), end));
        assertThat(LaterWriteCount.of(database, 1)).isEqualTo(new LaterWrites.Unknown());

        log.entry(2, 2, PUT).cut();
        write(3, log.cut());
        assertThat(LaterWriteCount.of(database, 1)).isEqualTo(new LaterWrites.Unknown());
    }

    /** The checksum covers neither a frame's length nor a record's type. */
    @Test
    void noChangedByteHidesOrAltersAnEntry() throws Exception {
        log.snapshot(0, 0).entry(1, 1, PUT).snapshot(1, 1).entry(2, 2, PUT).commit(2, 2);
        int end = log.entry(2, 3, PUT).position();
        byte[] good = log.cut();
        for (int offset = 0; offset < end; offset++) {
            for (int mask : new int[] {1, 2, 3, 4, 6, 7, 8, 0x80, 0xff}) {
                byte[] bytes = good.clone();
                bytes[offset] ^= (byte) mask;
                write(0, bytes);
                Wal wal = read();

                if (wal.damage().isEmpty()) {
                    assertThat(runs()).as("byte %d ^ %d", offset, mask).containsExactly("1-3");
                    assertThat(wal.isRestored()).isTrue();
                } else if (wal.runAfter(0).filter(run -> run.contains(2)).isPresent()) {
                    assertThat(wal.isRestored())
                            .as("byte %d ^ %d", offset, mask)
                            .isTrue();
                }
                for (WalRun run : wal.runs()) {
                    assertThat(wal.endsWith(run) && run.lastIndex() != 3)
                            .as("byte %d ^ %d", offset, mask)
                            .isFalse();
                }
            }
        }
    }

    private Wal read() throws Exception {
        return Wal.read(folder, _ -> {});
    }

    private List<String> runs() throws Exception {
        return read().runs().stream()
                .map(run -> run.firstIndex() + "-" + run.lastIndex())
                .toList();
    }

    private void write(long firstIndex, byte[] segment) throws IOException {
        Files.write(folder.resolve("%016x-%016x.wal".formatted(firstIndex, firstIndex)), segment);
    }
}
