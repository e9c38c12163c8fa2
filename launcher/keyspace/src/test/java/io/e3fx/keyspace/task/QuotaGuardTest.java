package io.e3fx.keyspace.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.task.QuotaGuard.Database;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuotaGuardTest {
    private static final long QUOTA = 64 << 20;
    private static final int ROUND_BYTES = 1 << 20;
    private static final List<List<Write>> ROUND =
            List.of(List.of(Write.put(Key.of("a"), Bytes.of("x".repeat(ROUND_BYTES)), Ttl.NONE)));

    @AutoClose
    private final TestKit kit = new TestKit();

    private long bytes;
    private long committedBytes;
    private long committedNanos = kit.clock().nanoTime();
    private int measurements;

    @ParameterizedTest(name = "{0} times the estimate, committed every {1} ms")
    @CsvSource({"1, 0", "1, 100", "3, 100", "6, 100", "1, 60000"})
    void stopsShortlyBeforeTheQuota(int growth, long commitMillis) throws Exception {
        fill(growth, () -> {
            if (kit.clock().since(committedNanos).toMillis() >= commitMillis) {
                committedBytes = bytes;
                committedNanos = kit.clock().nanoTime();
            }
            return List.of(database(committedBytes, QUOTA));
        });

        assertThat(bytes).isBetween(QUOTA * 8 / 10, QUOTA - 1);
    }

    @Test
    void leavesSpaceForCopyOfLeafWithLargeValues() throws Exception {
        QuotaGuard guard = new QuotaGuard(() -> List.of(database(QUOTA - 4 * ROUND_BYTES, QUOTA)), kit.clock());
        List<Write> small = Collections.nCopies(128, Write.put(Key.of("a"), Bytes.of("x".repeat(1024)), Ttl.NONE));

        assertThat(guard.check(List.of(small))).isEmpty();
        assertThat(guard.check(ROUND)).isPresent();
    }

    @Test
    void laggingMemberWithSmallestQuotaDecides() throws Exception {
        TaskFailure.NearQuota full =
                fill(1, () -> List.of(database(bytes, Long.MAX_VALUE), database(bytes / 2, QUOTA)));

        assertThat(full.quotaBytes()).hasValue(QUOTA);
        assertThat(bytes).isLessThan(QUOTA);
    }

    @Test
    void unknownQuotaStopsOnceAtTheDefault() throws Exception {
        QuotaGuard.Gauge gauge = () -> List.of(new Database(bytes, bytes, OptionalLong.empty()));

        assertThat(fill(1, gauge).quotaBytes()).isEmpty();
        assertThat(bytes).isLessThan(QuotaGuard.DEFAULT_QUOTA_BYTES);
        assertThat(new QuotaGuard(gauge, kit.clock()).check(ROUND)).isEmpty();
    }

    @Test
    void measuresRarelyWhileThereIsSpaceButNoticesOtherWriters() throws Exception {
        QuotaGuard guard = new QuotaGuard(
                () -> {
                    measurements++;
                    return List.of(database(bytes, 32 * QUOTA));
                },
                kit.clock());
        for (int round = 0; round < 100; round++) {
            assertThat(guard.check(ROUND)).isEmpty();
        }
        assertThat(measurements).isOne();

        bytes = 32 * QUOTA - ROUND_BYTES;
        kit.clock().advance(Duration.ofSeconds(2));
        assertThat(guard.check(ROUND)).isPresent();
        assertThat(guard.check(List.of(Collections.nCopies(1000, Write.delete(Key.of("a"))))))
                .isEmpty();
    }

    @Test
    void freePagesTakeSmallValuesAndTombstones() throws Exception {
        List<Database> compacted = List.of(new Database(QUOTA - 200_000, 1 << 20, OptionalLong.of(QUOTA)));
        QuotaGuard guard = new QuotaGuard(() -> compacted, kit.clock());
        List<Write> small = Collections.nCopies(128, Write.put(Key.of("a"), Bytes.of("x".repeat(500)), Ttl.NONE));

        assertThat(guard.check(Collections.nCopies(16, small))).isEmpty();
        assertThat(guard.check(ROUND)).isPresent();
        Growth deletes = Growth.ofDeletes(100_000, 50);
        assertThat(deletes.overflow(compacted)).isEmpty();
        assertThat(deletes.overflow(List.of(database(QUOTA * 9 / 10, QUOTA)))).isPresent();
    }

    @Test
    void unknownSizeDoesNotStopTheTask() throws Exception {
        assertThat(new QuotaGuard(List::of, kit.clock()).check(ROUND)).isEmpty();
    }

    private TaskFailure.NearQuota fill(int growth, QuotaGuard.Gauge gauge) throws InterruptedException {
        QuotaGuard guard = new QuotaGuard(gauge, kit.clock());
        while (bytes < QuotaGuard.DEFAULT_QUOTA_BYTES) {
            Optional<TaskFailure.NearQuota> full = guard.check(ROUND);
            if (full.isPresent()) {
                return full.get();
            }
            bytes += (long) growth * ROUND_BYTES;
            kit.clock().advance(Duration.ofMillis(10));
        }
        throw new AssertionError("the guard never stopped");
    }

    private static Database database(long bytes, long quotaBytes) {
        return new Database(bytes, bytes, OptionalLong.of(quotaBytes));
    }
}
