package io.e3fx.node.raft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpaceReserveTest {
    private static final int MIB = 1 << 20;

    private long freeBytes;

    @ParameterizedTest
    @CsvSource({"100, 50", "2, 1", "264, 200"})
    void writesASnapshotThatLeavesItsOwnSizeOrTheLimit(int freeMib, int snapshotMib) throws IOException {
        write(freeMib, snapshotMib, 1);

        assertThat(freeBytes).isEqualTo((long) (freeMib - snapshotMib) * MIB);
    }

    @ParameterizedTest
    @CsvSource({"100, 99, 1, 49", "100, 99, 3, 22", "263, 200, 1, 63"})
    void failsBeforeTheDiskIsFull(int freeMib, int snapshotMib, int memberCount, int leftMib) {
        assertThatThrownBy(() -> write(freeMib, snapshotMib, memberCount)).isInstanceOf(IOException.class);

        assertThat(freeBytes).isEqualTo((long) leftMib * MIB);
    }

    /** Writes one member's snapshot, while the others write theirs to the same disk at the same speed. */
    private void write(int freeMib, int snapshotMib, int memberCount) throws IOException {
        freeBytes = (long) freeMib * MIB;
        byte[] block = new byte[MIB / 16];
        try (OutputStream out = new SpaceReserve(OutputStream.nullOutputStream(), () -> freeBytes)) {
            for (int i = 0; i < snapshotMib * 16; i++) {
                freeBytes -= (long) memberCount * block.length;
                out.write(block);
            }
        }
    }
}
