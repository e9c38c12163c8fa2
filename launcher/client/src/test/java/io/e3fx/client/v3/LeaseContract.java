package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.lease.LeaseAccess;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.WatchStream;
import io.e3fx.testkit.Writes;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

interface LeaseContract extends ContractPart {

    @Test
    default void listsRenewsAndRevokesLeases() throws Exception {
        try (V3Client client = connect()) {
            LeaseAccess leases = client.leases();
            assertThat(leases.ids()).isEmpty();
            long empty = leases.grant(Duration.ofSeconds(300));
            Writes.applied(client, Write.put(Key.of("/s/a"), Bytes.of("1"), new Ttl.Seconds(100)));
            Writes.applied(client, Write.put(Key.of("/forever"), Bytes.of("1"), Ttl.NONE));
            Lease timed = Writes.leaseOf(client, "/s/a");
            assertThat(timed.keys()).containsExactly(Key.of("/s/a"));
            assertThat(timed.keyCount()).isEqualTo(1);
            assertThat(timed.grantedTtl()).isEqualTo(Duration.ofSeconds(100));
            assertThat(Duration.between(
                            options().scheduler().instant(),
                            leases.times(List.of(timed.id())).get(timed.id()).expiration()))
                    .isBetween(Duration.ofSeconds(50), Duration.ofSeconds(100));
            assertThat(leases.ids()).containsExactlyInAnyOrder(empty, timed.id());
            assertThat(leases.read(empty).orElseThrow().keys()).isEmpty();

            assertThat(leases.renew(timed.id())).isEqualTo(Duration.ofSeconds(100));

            try (WatchStream watch = client.keys().follow(TreePath.ROOT, 0)) {
                long revision = leases.revoke(timed.id());
                Event gone = watch.next().orElseThrow();
                assertThat(gone.isDelete()).isTrue();
                assertThat(gone.node().modRevision()).isEqualTo(revision);
                assertThat(gone.node().path()).isEqualTo(TreePath.of("/s/a"));
            }
            assertThat(leases.read(timed.id())).isEmpty();
            assertThat(leases.times(List.of(timed.id(), empty))).containsOnlyKeys(empty);
            assertThat(leases.renew(timed.id())).isZero();
            assertThat(leases.revoke(timed.id())).isZero();
            assertThat(leases.ids()).containsExactly(empty);
        }
    }

    @Test
    default void readOnlyClientCannotChangeLeases() throws Exception {
        try (V3Client client = connect();
                V3Client reader = connect(options().withWriteRule(() -> false))) {
            long id = client.leases().grant(Duration.ofSeconds(300));
            LeaseAccess leases = reader.leases();
            assertThat(leases.ids()).containsExactly(id);
            assertRejected(() -> leases.grant(Duration.ofSeconds(60)), Reason.READ_ONLY);
            assertRejected(() -> leases.renew(id), Reason.READ_ONLY);
            assertRejected(() -> leases.keepAlive(id), Reason.READ_ONLY);
            assertRejected(() -> leases.revoke(id), Reason.READ_ONLY);
            assertThat(leases.read(id)).isPresent();
        }
    }

    @Test
    default void listingLeaseKeysRequiresReadPermission() throws Exception {
        try (V3Client root = connect()) {
            Writes.applied(root, Write.put(Key.of("/app/mine/a"), Bytes.of("1"), new Ttl.Seconds(100)));
            Writes.applied(root, Write.put(Key.of("/zzz"), Bytes.of("1"), new Ttl.Seconds(100)));
            long others = Writes.leaseOf(root, "/zzz").id();
            servers().enableAuth();
            try (V3Client user = connect(options().withCredentials(Servers.ANNA))) {
                assertThat(Writes.leaseOf(user, "/app/mine/a").keys()).containsExactly(Key.of("/app/mine/a"));
                if (!servers().isRealEtcd()) {
                    // This check is skipped on real etcd, because 3.4.23 returns a lease's keys to any user.
                    assertRejected(() -> user.leases().read(others), Reason.PERMISSION_DENIED);
                }
            }
        }
    }
}
