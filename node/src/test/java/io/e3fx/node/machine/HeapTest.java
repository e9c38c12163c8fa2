package io.e3fx.node.machine;

import static io.e3fx.node.machine.Samples.THREE;
import static io.e3fx.node.machine.Samples.set;
import static io.e3fx.node.machine.Samples.snapshot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class HeapTest {
    private static final long MIB = 1 << 20;

    private final Heap heap = new Heap(384 * MIB);

    @Test
    void largerHeapsGiveKeysALargerShare() {
        assertThat(new Heap(2048 * MIB).keyCapacityBytes() / MIB).isEqualTo(761);
        assertThat(heap.keyCapacityBytes()).isEqualTo(96 * MIB);
    }

    @Test
    void requestLimitGrowsWithTheHeap() {
        assertThat(new Heap(1L << 40).maxRequestBytes()).isEqualTo(512 * MIB);
        assertThat(new Heap(Heap.xmxMebibytesFor(100_000_000) * MIB / 10 * 9).maxRequestBytes())
                .isBetween(100_000_000, 105_000_000);
        assertThat(heap.maxRequestBytes()).isEqualTo(21 * MIB / 2);
        assertThat(new Heap(176 * MIB).maxRequestBytes()).isEqualTo(4 * MIB);
        assertThat(new Heap(64 * MIB).maxRequestBytes()).isEqualTo(3 * MIB / 2);
    }

    @Test
    void rejectsKeyspaceLargerThanHalfOfHeapAndSuggestsLargerHeap() {
        assertThatCode(() -> heap.checkKeysFit(192 * MIB)).doesNotThrowAnyException();
        assertThatThrownBy(() -> heap.checkKeysFit(192 * MIB + 1))
                .isInstanceOf(InsufficientHeapException.class)
                .hasMessage("the cluster's keys use 193 MiB, too much for a heap of 384 MiB: start this member"
                        + " with -Xmx769m or more, or a local cluster with 'e3fx up --memory 769m'");
    }

    @Test
    void rejectsTooSmallHeap() {
        assertThatCode(() -> new Heap(48 * MIB).checkForStart()).doesNotThrowAnyException();
        assertThatThrownBy(() -> new Heap(48 * MIB - 1).checkForStart())
                .isInstanceOf(InsufficientHeapException.class)
                .hasMessage("a heap of 48 MiB is too small for a member: start it with -Xmx64m or more");
    }

    @Test
    void rejectsOversizedSnapshotBeforeReadingKeys() {
        State state = State.initial(THREE).apply(set("/a", "v".repeat(1000))).next();
        byte[] snapshot = snapshot(state);
        long needed = 2 * state.v2().store().bytes() + 4;
        // Corrupt the checksum at the end of the snapshot. A reader that gets past the keys then throws
        // CorruptDataException, so InsufficientHeapException shows that it stopped earlier.
        snapshot[snapshot.length - 1] ^= 1;

        assertThatThrownBy(() -> read(snapshot, needed - 8)).isInstanceOf(InsufficientHeapException.class);
        assertThatThrownBy(() -> read(snapshot, needed)).isInstanceOf(CorruptDataException.class);
    }

    private static Applied read(byte[] snapshot, long heapBytes) throws IOException {
        return AppliedCodec.read(new ByteArrayInputStream(snapshot), new Heap(heapBytes));
    }

    @Test
    void collectsFullyOnlyALargeHeapWithFewKeys() {
        assertThat(Heap.deservesFullCollection(32L << 20, 700L << 20)).isTrue();
        assertThat(Heap.deservesFullCollection((32L << 20) + 1, 700L << 20)).isFalse();
        assertThat(Heap.deservesFullCollection(0, 96L << 20)).isFalse();
    }
}
