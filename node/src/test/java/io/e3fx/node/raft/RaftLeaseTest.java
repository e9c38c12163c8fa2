package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Store;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests leases across leader changes. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("extended")
class RaftLeaseTest {
    private static final long LEASE = 7;

    @TempDir
    Path folder;

    private RaftCluster cluster;
    private final ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor();

    @BeforeEach
    void start() throws Exception {
        cluster = new RaftCluster(folder, 3, 1_000_000);
        cluster.startAll();
        cluster.leader();
        ticker.scheduleWithFixedDelay(this::tick, 0, 50, TimeUnit.MILLISECONDS);
    }

    private void tick() {
        cluster.alive().stream()
                .map(cluster::member)
                .filter(member -> member != null)
                .forEach(member -> member.lessor().tick());
    }

    @AfterEach
    void stop() throws Exception {
        ticker.shutdownNow();
        assertThat(ticker.awaitTermination(10, TimeUnit.SECONDS)).isTrue();
        cluster.close();
        assertThat(cluster.failures).isEmpty();
    }

    @Test
    void leaseRenewedThroughFollowerExpiresOnlyWhenRenewalsEnd() throws Exception {
        MemberId follower = cluster.follower();
        AtomicLong nanos = new AtomicLong(System.nanoTime());
        cluster.leaseNanoTime = nanos::get;
        Duration ttl = Duration.ofSeconds(2);
        grant(follower, ttl);
        propose(follower, new V3Request.Put(ByteString.of("a"), ByteString.EMPTY, LEASE, Set.of()));
        long begin = nanos.get();
        long lastRenewal = begin;
        while (lastRenewal - begin < ttl.multipliedBy(2).toNanos()) {
            lastRenewal = nanos.addAndGet(ttl.toNanos() / 4);
            assertThat(renew(follower)).contains(ttl);
        }

        RaftCluster.await("the lease is gone", () -> {
            nanos.addAndGet(ttl.toNanos() / 500);
            return keys(follower) == 0;
        });
        assertThat(Duration.ofNanos(nanos.get() - lastRenewal)).isGreaterThanOrEqualTo(ttl);
        assertThat(renew(follower)).isEmpty();
        assertThat(left(follower)).isEmpty();
    }

    @Test
    void newLeaderRestoresFullTtl() throws Exception {
        Duration ttl = Duration.ofSeconds(60);
        grant(cluster.leader(), ttl);
        RaftCluster.await("a second", () -> isBelow(ttl.minusSeconds(1), cluster.follower()));

        long stoppedNanos = System.nanoTime();
        cluster.stop(cluster.leader());

        MemberId next = cluster.alive().getFirst();
        Duration restored = left(next).orElseThrow();
        assertThat(restored).isBetween(ttl.minusNanos(System.nanoTime() - stoppedNanos), ttl);
        assertThat(renew(next)).contains(ttl);
    }

    @Test
    void ttlCheckpointSurvivesFailoverAndRestartAndIsClearedByRenewal() throws Exception {
        Duration ttl = Duration.ofHours(1);
        grant(cluster.leader(), ttl);
        RaftCluster.await("a checkpoint", () -> {
            RaftConsensus leader = cluster.member(cluster.leader());
            if (leader.supports(DataFormat.THREE)) {
                CompletableFuture.runAsync(() -> leader.lessor().checkpoint(Duration.ofSeconds(1)), ticker)
                        .join();
            }
            return checkpointSeconds(leader) > 0;
        });
        Duration checkpoint = ttl.minusSeconds(1);

        cluster.stop(cluster.leader());
        assertThat(left(cluster.follower()).orElseThrow()).isLessThanOrEqualTo(checkpoint);
        cluster.stopAll();
        cluster.startAll();
        MemberId follower = cluster.follower();
        assertThat(left(follower).orElseThrow()).isLessThanOrEqualTo(checkpoint);

        assertThat(renew(follower)).contains(ttl);
        cluster.member(follower).readBarrier().get(30, TimeUnit.SECONDS);
        assertThat(checkpointSeconds(cluster.member(follower))).isZero();
    }

    private static long checkpointSeconds(RaftConsensus member) {
        return member.applied().state().v3().leases().byId().values().stream()
                .mapToLong(V3Lease::checkpointSeconds)
                .sum();
    }

    private boolean isBelow(Duration time, MemberId through) {
        try {
            return left(through).orElseThrow().compareTo(time) < 0;
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private void grant(MemberId through, Duration ttl) throws Exception {
        propose(through, new V3Request.LeaseGrant(LEASE, ttl.toSeconds()));
    }

    private void propose(MemberId through, V3Request<?> request) throws Exception {
        var _ = cluster.member(through)
                .propose(new Command.V3Operation<>(request, RaftCluster.NOW))
                .get(30, TimeUnit.SECONDS);
    }

    private Optional<Duration> renew(MemberId through) throws Exception {
        return cluster.member(through).leases().renew(LEASE).get(30, TimeUnit.SECONDS);
    }

    private Optional<Duration> left(MemberId through) throws Exception {
        return cluster.member(through).leases().remainingTtl(LEASE).get(30, TimeUnit.SECONDS);
    }

    private int keys(MemberId id) {
        V3Store store = cluster.member(id).applied().state().v3();
        return store.keyspace().range(KeyRange.ALL).size();
    }
}
