package io.e3fx.node.v3;

import static io.e3fx.node.v3.V3StoreRun.delete;
import static io.e3fx.node.v3.V3StoreRun.key;
import static io.e3fx.node.v3.V3StoreRun.kv;
import static io.e3fx.node.v3.V3StoreRun.put;
import static io.e3fx.node.v3.V3StoreRun.range;
import static io.e3fx.node.v3.V3StoreRun.txn;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests compaction, following the recorded cases in 05-compaction.json. */
class V3StoreCompactionTest {
    private final V3StoreRun run = new V3StoreRun();

    @BeforeEach
    void threeVersions() {
        run.done(put("a", "1"));
        run.done(put("a", "2"));
        run.done(put("a", "3"));
    }

    @Test
    void hidesOnlyRevisionsBeforeCompactedRevision() {
        assertThat(run.done(new V3Request.Compact(3))).isEqualTo(new V3Response.Done(4));

        assertThat(run.rejected(at(2))).isEqualTo(V3Rejection.COMPACTED);
        assertThat(run.done(at(3)).kvs()).containsExactly(kv("a", "2", 2, 3, 2));
        assertThat(run.kvs(key("a"))).containsExactly(kv("a", "3", 2, 4, 3));
    }

    @Test
    void versionNumbersContinueAfterCompaction() {
        run.done(new V3Request.Compact(4));
        run.done(put("a", "4"));

        assertThat(run.kvs(key("a"))).containsExactly(kv("a", "4", 2, 5, 4));
    }

    @Test
    void rejectsSameOrOlderRevision() {
        run.done(new V3Request.Compact(3));

        assertThat(run.rejected(new V3Request.Compact(3))).isEqualTo(V3Rejection.COMPACTED);
        assertThat(run.rejected(new V3Request.Compact(2))).isEqualTo(V3Rejection.COMPACTED);
        assertThat(run.done(new V3Request.Compact(4))).isEqualTo(new V3Response.Done(4));
    }

    @Test
    void rejectsFutureRevision() {
        assertThat(run.rejected(new V3Request.Compact(5))).isEqualTo(V3Rejection.FUTURE_REVISION);
    }

    @Test
    void compactionAtRevisionZeroSucceedsOnlyOnce() {
        run.done(new V3Request.Compact(0));

        assertThat(run.rejected(new V3Request.Compact(0))).isEqualTo(V3Rejection.COMPACTED);
    }

    @Test
    void eventOmitsPrevKvIfPreviousVersionIsCompacted() {
        run.done(new V3Request.Compact(3));

        assertThat(run.store().keyspace().events(3, _ -> true).getFirst().prevKv())
                .isEmpty();
        assertThat(run.store().keyspace().events(4, _ -> true).getFirst().prevKv())
                .contains(kv("a", "2", 2, 3, 2));
    }

    /** Reproduces the recorded etcd case compact-txn-write-range. */
    @Test
    void transactionThatReadsACompactedRevisionWritesNothing() {
        run.done(new V3Request.Compact(3));

        assertThat(run.rejected(txn(put("b", "1"), at(2)))).isEqualTo(V3Rejection.COMPACTED);
    }

    @Test
    void compactingAtRevisionOfDeleteLeavesOnlyTombstone() {
        run.done(delete(key("a")));
        run.done(new V3Request.Compact(5));

        Keyspace swept = run.store().swept(1000).keyspace();

        assertThat(swept.needsSweep()).isFalse();
        assertThat(swept.versions()).containsExactly(kv("a", "", 0, 5, 0));
    }

    private static V3Request.Range at(long revision) {
        return range(key("a"), revision, 0, Sort.NONE);
    }
}
