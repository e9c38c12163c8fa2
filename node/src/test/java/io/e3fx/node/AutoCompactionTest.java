package io.e3fx.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.config.Retention;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.node.v3.SpaceQuota;
import io.e3fx.node.v3.V3Leases;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Store;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AutoCompactionTest {
    private static final long SECOND = 1_000_000_000;
    private static final long QUOTA = 1_000_000;

    @Test
    void compactsOnceHistoryExceedsRetainedRevisionsByTenPercent() {
        AutoCompaction compaction = new AutoCompaction(new Retention.Revisions(100));

        assertThat(due(compaction, 109, -1, 0)).isEmpty();
        assertThat(due(compaction, 110, -1, 0)).hasValue(10);
        assertThat(due(compaction, 120, 10, 0)).isEmpty();
        assertThat(due(compaction, 121, 10, 0)).hasValue(21);
    }

    @Test
    void retainsRevisionsWithinPeriod() {
        AutoCompaction compaction = new AutoCompaction(new Retention.Period(Duration.ofSeconds(100)));

        assertThat(due(compaction, 5, -1, 0)).isEmpty();
        assertThat(due(compaction, 6, -1, 9 * SECOND)).isEmpty();
        assertThat(due(compaction, 7, -1, 10 * SECOND)).isEmpty();
        assertThat(due(compaction, 8, -1, 99 * SECOND)).isEmpty();
        assertThat(due(compaction, 9, -1, 100 * SECOND)).hasValue(5);
        assertThat(due(compaction, 9, -1, 101 * SECOND)).as("not done yet").hasValue(5);
        assertThat(due(compaction, 9, 5, 102 * SECOND)).isEmpty();
        assertThat(due(compaction, 9, 5, 110 * SECOND)).hasValue(7);
    }

    @Test
    void compactsNothingIfWholeHistoryIsRetained() {
        assertThat(due(new AutoCompaction(new Retention.Everything()), 1_000_000, -1, 0))
                .isEmpty();
    }

    @Test
    void rewritingOneKeyNeverReachesTheQuota() {
        AutoCompaction compaction = new AutoCompaction(new Retention.WithinQuota(new Retention.Revisions(10_000)));
        V3Store store = V3Store.EMPTY;
        for (int i = 0; i < 1_000; i++) {
            store = put(store, "one").swept(1_000);
            OptionalLong due = compaction.dueRevision(store, QUOTA, 0);
            if (due.isPresent()) {
                store = store.apply(new V3Request.Compact(due.getAsLong())).next();
            }
            assertThat(store.bytes()).isLessThan(QUOTA * 4 / 5);
        }
        assertThat(store.bytes()).as("recent history is kept").isGreaterThan(QUOTA / 3);
    }

    @Test
    void doesNotCompactIfQuotaIsFilledByLiveKeys() {
        V3Store store = V3Store.EMPTY;
        for (int i = 0; i < 98; i++) {
            store = put(store, "key" + i);
        }

        assertThat(new AutoCompaction(new Retention.WithinQuota(new Retention.Everything()))
                        .dueRevision(store, QUOTA, 0))
                .isEmpty();
    }

    private static V3Store put(V3Store store, String key) {
        return store.apply(new V3Request.Put(ByteString.of(key), ByteString.owning(new byte[10_000]), 0, Set.of()))
                .next();
    }

    private static OptionalLong due(AutoCompaction compaction, long revision, long compactedRevision, long nanos) {
        Keyspace keyspace = Keyspace.restored(List.of(), List.of(), revision, compactedRevision, 0);
        return compaction.dueRevision(new V3Store(keyspace, V3Leases.NONE, SpaceQuota.FREE), QUOTA, nanos);
    }
}
