package io.e3fx.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class KeyCapacityTest {

    @Test
    void heapForAQuotaIsTheSmallestThatGivesIt() {
        for (long quota = 1L << 20; quota < 1L << 40; quota = quota * 3 / 2) {
            long heap = KeyCapacity.heapMebibytesFor(quota);

            assertThat(quotaOf(heap)).isGreaterThanOrEqualTo(quota);
            assertThat(quotaOf(heap - 1)).isLessThan(quota);
        }
    }

    @Test
    void largerHeapsGiveKeysALargerShare() {
        assertThat(quotaOf(384) >> 20).isEqualTo(72);
        assertThat(quotaOf(2048) >> 20).isEqualTo(571);
    }

    private static long quotaOf(long heapMebibytes) {
        return KeyCapacity.v3QuotaBytes(KeyCapacity.ofHeap(heapMebibytes << 20), 0);
    }
}
