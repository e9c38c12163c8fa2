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
    void leaseIsOverAfterItsTimeAndNotBefore() {
        pass(Duration.ofSeconds(10).minusNanos(1));
        assertThat(over()).isEmpty();
        pass(Duration.ofNanos(1));
        assertThat(over()).containsExactly(1L);
    }

    @Test
    void renewedLeaseHasItsWholeTimeAgain() {
        pass(Duration.ofSeconds(9));
        assertThat(left(1)).isEqualTo(Duration.ofSeconds(1));
        assertThat(renew(1)).isTrue();
        assertThat(left(1)).isEqualTo(Duration.ofSeconds(10));
        pass(Duration.ofSeconds(9));
        assertThat(over()).isEmpty();
    }

    @Test
    void leaseThatIsOverCannotBeRenewed() {
        pass(Duration.ofSeconds(11));
        assertThat(over()).containsExactly(1L);

        assertThat(renew(1)).isFalse();
        assertThat(left(1)).isZero();
        assertThat(over()).as("until it is revoked").containsExactly(1L);
    }

    @Test
    void leaseWhoseTimeIsOverCanBeRenewedUntilSomebodyLooks() {
        pass(Duration.ofSeconds(11));
        assertThat(renew(1)).isTrue();
        assertThat(over()).isEmpty();
    }

    @Test
    void newLeaderBeginsAnew() {
        pass(Duration.ofSeconds(11));
        assertThat(over()).containsExactly(1L);
        apply(new V3Request.LeaseRestart());

        assertThat(over()).isEmpty();
        assertThat(left(1)).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void leaseThatIsGrantedAgainBeginsAnew() {
        pass(Duration.ofSeconds(9));
        store = store.apply(new V3Request.LeaseRevoke(1)).next();
        apply(new V3Request.LeaseGrant(1, 20));

        assertThat(left(1)).isEqualTo(Duration.ofSeconds(20));
    }

    @Test
    void revokedLeaseIsForgotten() {
        apply(new V3Request.LeaseRevoke(1));
        pass(Duration.ofSeconds(20));

        assertThat(over()).isEmpty();
    }

    @Test
    void pauseOfTheProcessEndsNoLease() {
        nanos += Duration.ofHours(8).toNanos();

        assertThat(left(1)).isEqualTo(Duration.ofSeconds(10).minus(Deadlines.MOST_GAP));
        assertThat(over()).isEmpty();
    }

    @Test
    void longestLeaseDoesNotEndAtOnce() {
        apply(new V3Request.LeaseGrant(2, 9_000_000_000L));
        pass(Duration.ofSeconds(1));

        assertThat(left(2)).isEqualTo(Duration.ofSeconds(8_999_999_999L));
        assertThat(over()).isEmpty();
    }

    @Test
    void manyLeasesAreOverInPortions() {
        for (int id = 2; id <= Deadlines.PORTION_LEASES + 1; id++) {
            apply(new V3Request.LeaseGrant(id, 10));
        }
        pass(Duration.ofSeconds(10));

        assertThat(over()).hasSize(Deadlines.PORTION_LEASES);
    }

    @Test
    void leasesWithManyKeysAreOverInSmallerPortions() {
        apply(new V3Request.LeaseGrant(2, 10));
        apply(new V3Request.LeaseGrant(3, 10));
        for (int key = 0; key < Deadlines.PORTION_KEYS; key++) {
            apply(put(key, 1 + key % 3));
        }
        pass(Duration.ofSeconds(10));
        assertThat(over()).hasSize(3);

        for (int key = 0; key < Deadlines.PORTION_KEYS; key++) {
            apply(put(key, 1));
        }
        assertThat(over()).contains(1L).hasSizeLessThanOrEqualTo(3);
    }

    private static V3Request.Put put(int key, long lease) {
        return new V3Request.Put(ByteString.of("k" + key), ByteString.EMPTY, lease, Set.of());
    }

    private void apply(V3Request<?> request) {
        store = store.apply(request).next();
        deadlines.follow(store.leases());
    }

    /** Advances the clock in small steps, so that the time does not count as a process pause. */
    private void pass(Duration time) {
        long end = nanos + time.toNanos();
        while (end - nanos > 0) {
            nanos += Math.min(end - nanos, Deadlines.MOST_GAP.toNanos());
            deadlines.follow(store.leases());
        }
    }

    private boolean renew(long id) {
        return deadlines.renew(store.leases(), lease(id));
    }

    private Duration left(long id) {
        return deadlines.left(store.leases(), lease(id));
    }

    private V3Lease lease(long id) {
        return store.leases().byId().get(id);
    }

    private List<Long> over() {
        return deadlines.over(store.leases()).stream().map(V3Leases.Run::lease).toList();
    }
}
