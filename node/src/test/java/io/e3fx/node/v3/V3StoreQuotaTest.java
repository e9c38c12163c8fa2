package io.e3fx.node.v3;

import static io.e3fx.node.v3.V3StoreRun.delete;
import static io.e3fx.node.v3.V3StoreRun.key;
import static io.e3fx.node.v3.V3StoreRun.put;
import static io.e3fx.node.v3.V3StoreRun.range;
import static io.e3fx.node.v3.V3StoreRun.txn;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.v3.Alarm.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests size accounting and behaviour under alarms (recorded case alarm-set). */
class V3StoreQuotaTest {
    private static final long VERSION = 128;
    private static final long LEASE = 120;
    private static final long ON_LEASE = 56;
    private static final Alarm FULL = new Alarm(5, Kind.NOSPACE);

    private final V3StoreRun run = new V3StoreRun();

    @Test
    void sizeIncludesKeyValueAndOverheadOfEachVersion() {
        assertThat(run.store().bytes()).isZero();
        run.done(put("ab", "xyz"));
        run.done(put("ab", ""));
        run.done(delete(key("ab")));

        assertThat(run.store().bytes()).isEqualTo(3 * (VERSION + 2) + 3);
    }

    @Test
    void sizeIncludesLeasesAndAttachedKeys() {
        run.done(new V3Request.LeaseGrant(7, 60));
        run.done(put("a", "x", 7));

        assertThat(run.store().bytes()).isEqualTo(LEASE + VERSION + 2 + ON_LEASE);
    }

    @Test
    void sweepFreesCompactedBytes() {
        run.done(put("a", "1"));
        run.done(put("a", "22"));
        run.done(put("b", "3"));
        run.done(delete(key("b")));
        run.done(put("c", ""));
        run.done(new V3Request.Compact(6));

        V3Store swept = run.store().swept(100);

        assertThat(swept.keyspace().needsSweep()).isFalse();
        assertThat(swept.bytes()).isEqualTo(2 * VERSION + 3 + 1);
    }

    @Test
    void fullStoreAcceptsOnlyNonGrowingRequests() {
        run.done(put("a", "1"));
        run.done(new V3Request.Arm(FULL));

        assertThat(run.rejected(put("a", ""))).isEqualTo(V3Rejection.NO_SPACE);
        assertThat(run.rejected(new V3Request.LeaseGrant(7, 60))).isEqualTo(V3Rejection.NO_SPACE);
        assertThat(run.rejected(txn(List.of(), List.of(), List.of(txn(put("a", ""))))))
                .isEqualTo(V3Rejection.NO_SPACE);
        assertThat(run.done(txn(range(key("a")), delete(key("a")))).succeeded()).isTrue();
        assertThat(run.done(new V3Request.Compact(3))).isEqualTo(new V3Response.Done(3));
    }

    @Test
    void corruptStoreRejectsAllChanges() {
        run.done(new V3Request.Arm(new Alarm(5, Kind.CORRUPT)));

        assertThat(run.rejected(delete(key("a")))).isEqualTo(V3Rejection.CORRUPT);
        assertThat(run.rejected(new V3Request.Compact(1))).isEqualTo(V3Rejection.CORRUPT);
    }

    @Test
    void storeStaysBlockedUntilAllAlarmsOfAKindAreDisarmed() {
        Alarm other = new Alarm(6, Kind.NOSPACE);
        assertThat(run.done(new V3Request.Arm(FULL)).alarms()).containsExactly(FULL);
        assertThat(run.done(new V3Request.Arm(other)).alarms()).containsExactly(other);

        assertThat(run.done(new V3Request.Disarm(5, Kind.CORRUPT)).alarms()).isEmpty();
        assertThat(run.done(new V3Request.Disarm(5, Kind.NOSPACE)).alarms()).containsExactly(FULL);
        assertThat(run.rejected(put("a", ""))).isEqualTo(V3Rejection.NO_SPACE);
        assertThat(run.done(new V3Request.Disarm(0, Kind.NOSPACE)).alarms()).containsExactly(other);
        run.done(put("a", ""));
    }
}
