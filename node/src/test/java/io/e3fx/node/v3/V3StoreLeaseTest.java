package io.e3fx.node.v3;

import static io.e3fx.node.v3.V3StoreRun.bytes;
import static io.e3fx.node.v3.V3StoreRun.delete;
import static io.e3fx.node.v3.V3StoreRun.key;
import static io.e3fx.node.v3.V3StoreRun.kv;
import static io.e3fx.node.v3.V3StoreRun.put;
import static io.e3fx.node.v3.V3StoreRun.txn;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.v3.V3Request.LeaseExpire;
import io.e3fx.node.v3.V3Request.LeaseGrant;
import io.e3fx.node.v3.V3Request.LeaseRestart;
import io.e3fx.node.v3.V3Request.LeaseRevoke;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests leases, mainly following the recorded cases in 06-lease.json. */
class V3StoreLeaseTest {
    private final V3StoreRun run = new V3StoreRun();

    @BeforeEach
    void twoLeases() {
        run.done(new LeaseGrant(1, 60));
        run.done(new LeaseGrant(2, 30));
    }

    @Test
    void grantDoesNotChangeRevision() {
        assertThat(run.store().revision()).isEqualTo(1);
        assertThat(run.store().leases().byId().keySet()).containsExactly(1L, 2L);
        assertThat(run.store().leases().byId().get(2L).ttlSeconds()).isEqualTo(30);
    }

    @Test
    void rejectsDuplicateLeaseId() {
        assertThat(run.rejected(new LeaseGrant(1, 5))).isEqualTo(V3Rejection.LEASE_EXISTS);
    }

    @Test
    void maxTtlIsNineBillionSeconds() {
        assertThat(run.rejected(new LeaseGrant(3, 9_000_000_001L))).isEqualTo(V3Rejection.LEASE_TTL_TOO_LARGE);
        run.done(new LeaseGrant(3, 9_000_000_000L));
    }

    @Test
    void idMayBeNegative() {
        run.done(new LeaseGrant(-7, 60));
        run.done(put("a", "1", -7));

        assertThat(run.kvs(key("a"))).containsExactly(kv("a", "1", 2, 2, 1, -7));
    }

    @Test
    void revokeDeletesKeysInOrderInOneRevision() {
        run.done(put("c", "3", 1));
        run.done(put("a", "1", 1));
        run.done(put("b", "2"));

        assertThat(run.done(new LeaseRevoke(1))).isEqualTo(new V3Response.Done(5));
        assertThat(run.kvs(KeyRange.ALL)).containsExactly(kv("b", "2", 4, 4, 1));
        assertThat(run.store().keyspace().events(5, _ -> true))
                .extracting(event -> event.kv().key())
                .containsExactly(bytes("a"), bytes("c"));
        assertThat(run.store().leases().byId().keySet()).containsExactly(2L);
    }

    @Test
    void revokingEmptyLeaseDoesNotChangeRevision() {
        assertThat(run.done(new LeaseRevoke(1))).isEqualTo(new V3Response.Done(1));
    }

    @Test
    void rejectsUnknownLease() {
        assertThat(run.rejected(new LeaseRevoke(3))).isEqualTo(V3Rejection.LEASE_NOT_FOUND);
        assertThat(run.rejected(new LeaseRevoke(0))).isEqualTo(V3Rejection.LEASE_NOT_FOUND);
        assertThat(run.rejected(put("a", "1", 3))).isEqualTo(V3Rejection.LEASE_NOT_FOUND);
    }

    @Test
    void putAttachesOrDetachesKey() {
        run.done(put("a", "1", 1));
        assertThat(keysOf(1)).containsExactly(bytes("a"));

        run.done(put("a", "2", 2));
        assertThat(keysOf(1)).isEmpty();
        assertThat(keysOf(2)).containsExactly(bytes("a"));

        run.done(put("a", "3"));
        assertThat(keysOf(2)).isEmpty();
    }

    @Test
    void putWithIgnoreLeaseKeepsTheLease() {
        run.done(put("a", "1", 1));
        run.done(put("a", "2", Option.IGNORE_LEASE));
        run.done(txn(put("a", "", Option.IGNORE_LEASE, Option.IGNORE_VALUE)));

        assertThat(run.kvs(key("a"))).containsExactly(kv("a", "2", 2, 4, 3, 1));
        assertThat(keysOf(1)).containsExactly(bytes("a"));
    }

    @Test
    void deleteDetachesKeyFromLease() {
        run.done(put("a", "1", 1));
        run.done(put("b", "1", 1));
        run.done(delete(key("a")));

        assertThat(keysOf(1)).containsExactly(bytes("b"));
    }

    @Test
    void revokesEachExpiredLeaseInOwnRevision() {
        run.done(put("a", "1", 1));
        run.done(put("b", "1", 2));
        run.done(put("c", "1", 1));

        assertThat(run.done(new LeaseExpire(List.of(time(1), time(2))))).isEqualTo(new V3Response.Done(6));
        assertThat(run.kvs(KeyRange.ALL)).isEmpty();
        assertThat(run.store().keyspace().events(5, _ -> true)).hasSize(2);
        assertThat(run.store().leases().byId()).isEmpty();
    }

    @Test
    void expiryOfOldLeaseDoesNotRevokeNewLeaseWithSameId() {
        V3Leases.Run over = time(1);
        run.done(new LeaseRevoke(1));
        run.done(new LeaseExpire(List.of(over)));
        run.done(new LeaseGrant(1, 60));
        run.done(new LeaseExpire(List.of(over)));

        assertThat(run.store().leases().byId().keySet()).containsExactly(1L, 2L);
    }

    @Test
    void restartingLeaseTimersInvalidatesPendingExpiry() {
        V3Leases.Run over = time(1);
        run.done(new LeaseRestart());
        run.done(new LeaseExpire(List.of(over)));
        assertThat(run.store().leases().byId().keySet()).containsExactly(1L, 2L);

        run.done(new LeaseExpire(List.of(time(1))));
        assertThat(run.store().leases().byId().keySet()).containsExactly(2L);
    }

    private V3Leases.Run time(long id) {
        V3Leases leases = run.store().leases();
        return new V3Leases.Run(id, leases.startSequence(leases.byId().get(id)));
    }

    private Set<ByteString> keysOf(long lease) {
        return run.store().leases().byId().get(lease).keys();
    }
}
