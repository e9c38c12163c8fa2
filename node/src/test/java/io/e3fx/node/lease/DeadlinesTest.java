package io.e3fx.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Leases;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Store;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeadlinesTest {
    private V3Store store = V3Store.EMPTY;
    private long nanos = Long.MAX_VALUE - 5;
    private final Deadlines deadlines = new Deadlines(() -> nanos);

    @BeforeEach
    void oneLease() {
        apply(new V3Request.LeaseGrant(1, 10));
    }

    @Test
    void leaseExpiresAfterTtlAndNotBefore() {
        advance(Duration.ofSeconds(10).minusNanos(1));
        assertThat(expired()).isEmpty();
        advance(Duration.ofNanos(1));
        assertThat(expired()).containsExactly(1L);
    }

    @Test
    void renewalRestoresFullTtl() {
        advance(Duration.ofSeconds(9));
        assertThat(remaining(1)).isEqualTo(Duration.ofSeconds(1));
        assertThat(renew(1)).isTrue();
        assertThat(remaining(1)).isEqualTo(Duration.ofSeconds(10));
        advance(Duration.ofSeconds(9));
        assertThat(expired()).isEmpty();
    }

    @Test
    void expiredLeaseCannotBeRenewed() {
        advance(Duration.ofSeconds(11));
        assertThat(expired()).containsExactly(1L);

        assertThat(renew(1)).isFalse();
        assertThat(remaining(1)).isZero();
        assertThat(expired()).as("until it is revoked").containsExactly(1L);
    }

    @Test
    void overdueLeaseIsRenewableUntilMarkedExpired() {
        advance(Duration.ofSeconds(11));
        assertThat(renew(1)).isTrue();
        assertThat(expired()).isEmpty();
    }

    @Test
    void newLeaderRestartsTimers() {
        advance(Duration.ofSeconds(11));
        assertThat(expired()).containsExactly(1L);
        apply(new V3Request.LeaseRestart());

        assertThat(expired()).isEmpty();
        assertThat(remaining(1)).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void regrantedLeaseRestartsTimer() {
        advance(Duration.ofSeconds(9));
        store = store.apply(new V3Request.LeaseRevoke(1)).next();
        apply(new V3Request.LeaseGrant(1, 20));

        assertThat(remaining(1)).isEqualTo(Duration.ofSeconds(20));
    }

    @Test
    void revokedLeaseIsForgotten() {
        apply(new V3Request.LeaseRevoke(1));
        advance(Duration.ofSeconds(20));

        assertThat(expired()).isEmpty();
    }

    @Test
    void processPauseDoesNotExpireLeases() {
        nanos += Duration.ofHours(8).toNanos();

        assertThat(remaining(1)).isEqualTo(Duration.ofSeconds(10).minus(Deadlines.MAX_GAP));
        assertThat(expired()).isEmpty();
    }

    @Test
    void maxTtlDoesNotOverflow() {
        apply(new V3Request.LeaseGrant(2, 9_000_000_000L));
        advance(Duration.ofSeconds(1));

        assertThat(remaining(2)).isEqualTo(Duration.ofSeconds(8_999_999_999L));
        assertThat(expired()).isEmpty();
    }

    @Test
    void expiresLeasesInBatches() {
        for (int id = 2; id <= Deadlines.MAX_BATCH_LEASES + 1; id++) {
            apply(new V3Request.LeaseGrant(id, 10));
        }
        advance(Duration.ofSeconds(10));

        assertThat(expired()).hasSize(Deadlines.MAX_BATCH_LEASES);
    }

    @Test
    void usesSmallerBatchesForLeasesWithManyKeys() {
        apply(new V3Request.LeaseGrant(2, 10));
        apply(new V3Request.LeaseGrant(3, 10));
        for (int key = 0; key < Deadlines.MAX_BATCH_KEYS; key++) {
            apply(put(key, 1 + key % 3));
        }
        advance(Duration.ofSeconds(10));
        assertThat(expired()).hasSize(3);

        for (int key = 0; key < Deadlines.MAX_BATCH_KEYS; key++) {
            apply(put(key, 1));
        }
        assertThat(expired()).containsExactly(1L);
    }

    private static V3Request.Put put(int key, long lease) {
        return new V3Request.Put(ByteString.of("k" + key), ByteString.EMPTY, lease, Set.of());
    }

    private void apply(V3Request<?> request) {
        store = store.apply(request).next();
        deadlines.syncWith(store.leases());
    }

    /** Advances the clock in small steps, because {@code Deadlines} treats a large jump as a process pause. */
    private void advance(Duration time) {
        long end = nanos + time.toNanos();
        while (end - nanos > 0) {
            nanos += Math.min(end - nanos, Deadlines.MAX_GAP.toNanos());
            deadlines.syncWith(store.leases());
        }
    }

    private boolean renew(long id) {
        return deadlines.renew(store.leases(), lease(id));
    }

    private Duration remaining(long id) {
        return deadlines.remaining(store.leases(), lease(id));
    }

    private V3Lease lease(long id) {
        return store.leases().byId().get(id);
    }

    private List<Long> expired() {
        return deadlines.expired(store.leases()).stream()
                .map(V3Leases.Run::lease)
                .toList();
    }
}
