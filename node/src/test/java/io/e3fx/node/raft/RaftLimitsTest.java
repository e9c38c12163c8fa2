package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.machine.Heap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RaftLimitsTest {
    private static final long MIB = 1 << 20;

    /** Every member must be able to store the largest entry, regardless of its heap size. */
    @ParameterizedTest
    @ValueSource(longs = {48, 64, 384, 1024, 8192})
    void largestEntryFitsLogCacheWithAnyHeap(long mebibytes) {
        RaftLimits limits = RaftLimits.of(new Heap(mebibytes * MIB), RaftLimits.MIN_ENTRY_BYTES);

        assertThat(limits.entryBytes()).isEqualTo(12 * MIB);
        assertThat(limits.cachedBytes()).isGreaterThan(limits.entryBytes());
        assertThat(limits.maxInFlightAppends()).isBetween(2, 8);
        assertThat(limits.queuedBytes()).isGreaterThanOrEqualTo(limits.entryBytes() + (int) MIB);
    }

    @Test
    void smallHeapReducesCacheAndQueueLimits() {
        RaftLimits small = RaftLimits.of(new Heap(64 * MIB), RaftLimits.MIN_ENTRY_BYTES);
        RaftLimits large = RaftLimits.of(new Heap(8192 * MIB), RaftLimits.MIN_ENTRY_BYTES);

        assertThat(small.cachedBytes()).isEqualTo(13 * MIB);
        assertThat(small.waitingBytes()).isEqualTo(4 * MIB);
        assertThat(small.queuedBytes()).isEqualTo(13 * MIB);
        assertThat(large.cachedBytes()).isEqualTo(32 * MIB);
        assertThat(large.waitingBytes()).isEqualTo(64 * MIB);
        assertThat(large.queuedBytes()).isEqualTo(32 * MIB);
    }
}
