package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.Revocation.State;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.transport.RequestBudget.Priority;
import io.e3fx.client.v3.V3Client;
import io.e3fx.testkit.EtcdRelease;
import io.e3fx.testkit.MemberFlags;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.TestMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterLeasesTest {

    private static final Duration TTL = Duration.ofSeconds(10);

    @ParameterizedTest
    @CsvSource({"V3_5, 3", "V3_5, 300", "V3_7, 3", "V3_7, 300"})
    void findsLeaseByPartOfItsKey(EtcdRelease release, int count) throws Exception {
        try (TestKit kit = new TestKit()) {
            TestCluster etcd = kit.cluster(1, release == EtcdRelease.V3_7 ? MemberFlags.ETCD_3_7 : MemberFlags.DEFAULT);
            long last = 0;
            for (int i = 1; i <= count; i++) {
                last = etcd.grantLease(Duration.ofHours(1));
                etcd.put(i == count ? "/jobs/wanted" : "/jobs/" + i, "", last);
            }
            try (V3Client client = new V3Client(etcd.endpoints(), kit.options())) {
                ClusterLeases leases = new ClusterLeases(client.leases(), client.leases(), kit.clock());
                Set<Long> found = kit.clock().call(() -> {
                    Set<Long> ids = new HashSet<>();
                    leases.findByKey(
                            leases.ids(0),
                            Bytes.of("want"),
                            key -> key.toString().contains("want"),
                            ids::addAll);
                    return ids;
                });
                assertThat(found).containsExactly(last);
            }
        }
    }

    @Test
    void reportsLeasesOfKeysThatBeginWithTheTextBeforeScanningAllKeys() throws Exception {
        try (TestKit kit = new TestKit()) {
            TestCluster etcd = kit.cluster(1);
            for (int i = 0; i <= ClusterLeases.MAX_READ_TO_SEARCH; i++) {
                etcd.put("/jobs/" + i, "", etcd.grantLease(Duration.ofHours(1)));
            }
            try (V3Client client = new V3Client(etcd.endpoints(), kit.options())) {
                ClusterLeases leases = new ClusterLeases(client.leases(), client.leases(), kit.clock());
                List<Key> seen = new ArrayList<>();
                List<List<Key>> seenAtReport = new ArrayList<>();
                leases.findByKey(
                        leases.ids(0), Bytes.of("/jobs/77"), seen::add, _ -> seenAtReport.add(List.copyOf(seen)));
                assertThat(seenAtReport.getFirst()).containsExactly(Key.of("/jobs/77"));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"kill", "freeze", "isolate"})
    void keepAliveOutlastsFailedMemberAndStopsWhenLeaseIsGone(String fault) throws Exception {
        try (TestKit kit = new TestKit()) {
            TestCluster etcd = kit.cluster(3);
            etcd.changeLeader(etcd.members().getLast());
            long id = etcd.grantLease(TTL);
            try (V3Client client = new V3Client(etcd.endpoints(), kit.options());
                    V3Client other = new V3Client(etcd.endpoints().reversed(), kit.options())) {
                Future<?> renewals = keepAlive(kit, client, id);
                TestMember first = etcd.members().getFirst();
                switch (fault) {
                    case "kill" -> first.kill();
                    case "freeze" -> first.freeze();
                    default -> first.isolate();
                }
                kit.clock().advance(TTL.multipliedBy(6));
                assertThat(other.leases().read(id)).isPresent();
                assertThat(renewals).isNotDone();

                other.leases().revoke(id);
                kit.clock().advance(TTL);
                assertThat(renewals.state()).isEqualTo(Future.State.SUCCESS);
            }
        }
    }

    @Test
    void keepAliveResumesAfterOutageLongerThanTtl() throws Exception {
        try (TestKit kit = new TestKit()) {
            TestCluster etcd = kit.cluster(1);
            long id = etcd.grantLease(TTL);
            try (V3Client client = new V3Client(etcd.endpoints(), kit.options())) {
                Future<?> renewals = keepAlive(kit, client, id);
                etcd.members().getFirst().kill();
                kit.clock().advance(TTL.multipliedBy(3));
                assertThat(renewals).isNotDone();

                etcd.members().getFirst().start();
                kit.clock().advance(TTL.multipliedBy(3));
                assertThat(client.leases().read(id)).isPresent();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"response, REVOKED", "request, UNKNOWN"})
    void readsALeaseAgainIfItsRevokeGetsNoResponse(String lost, State expected) throws Exception {
        try (TestKit kit = new TestKit()) {
            TestCluster etcd = kit.cluster(1);
            if (lost.equals("response")) {
                etcd.traffic().dropNextResponse(SentRequest.named("LeaseRevoke"));
            } else {
                etcd.traffic().dropNextRequest(SentRequest.named("LeaseRevoke"));
            }
            assertThat(revokeAll(kit, etcd, 1)).extracting(Revocation::state).containsExactly(expected);
        }
    }

    @Test
    void revokesAFewLeasesAtATimeAndStopsAtAFailure() throws Exception {
        try (TestKit kit = new TestKit()) {
            TestCluster etcd = kit.cluster(1);
            etcd.traffic().setRoundTrip(Duration.ofMillis(100));
            etcd.traffic().refuseNext(SentRequest.named("LeaseRevoke"));
            List<Revocation> results = revokeAll(kit, etcd, 100);

            assertThat(results).filteredOn(one -> one.failure().isPresent()).hasSize(1);
            assertThat(results)
                    .filteredOn(one -> one.state() == State.REVOKED)
                    .hasSizeBetween(1, 2 * ClusterLeases.MAX_CONCURRENT_REVOKES)
                    .extracting(Revocation::revision)
                    .doesNotHaveDuplicates();
            assertThat(results)
                    .allMatch(one ->
                            etcd.entry(one.lease().keys().getFirst().toString()).isPresent() == one.mayRemain());
        }
    }

    @Test
    void stoppedRevokeKeepsTheRemainingLeases() throws Exception {
        try (TestKit kit = new TestKit()) {
            TestCluster etcd = kit.cluster();

            List<Revocation> results =
                    revoke(kit, etcd, 100, () -> etcd.entries().size() < 100);

            assertThat(etcd.entries()).hasSizeBetween(100 - ClusterLeases.MAX_CONCURRENT_REVOKES, 99);
            assertThat(results).filteredOn(one -> one.state() == State.KEPT).hasSameSizeAs(etcd.entries());
        }
    }

    private static List<Revocation> revokeAll(TestKit kit, TestCluster etcd, int count) throws Exception {
        return revoke(kit, etcd, count, () -> false);
    }

    private static List<Revocation> revoke(TestKit kit, TestCluster etcd, int count, BooleanSupplier isCancelled)
            throws Exception {
        for (int i = 0; i < count; i++) {
            etcd.put("/jobs/" + i, "", etcd.grantLease(Duration.ofHours(1)));
        }
        try (V3Client client = new V3Client(etcd.endpoints(), kit.options())) {
            ClusterLeases leases = new ClusterLeases(client.leases(), client.leases(), kit.clock());
            return kit.clock()
                    .call(() -> leases.revoke(
                            leases.read(leases.ids(0), Priority.TASK).leases(), isCancelled));
        }
    }

    private static Future<?> keepAlive(TestKit kit, V3Client client, long id) {
        Future<?> renewals = kit.clock().submit(() -> {
            new ClusterLeases(client.leases(), client.leases(), kit.clock()).keepAlive(id);
            return id;
        });
        kit.clock().settle();
        return renewals;
    }
}
