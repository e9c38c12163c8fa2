package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.RolledBackException;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.v3.kv.LeaseKeeper;
import io.e3fx.client.v3.range.ResumingWatch;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.TestMember;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Watches and lease renewals during outages. */
class ReconnectTest {
    private static final Duration TTL = Duration.ofSeconds(10);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster(3);
    private final TestMember first = cluster.members().getFirst();
    private final V3Client client =
            new V3Client(cluster.endpoints(), kit.options().withCredentials(TestCluster.ROOT));
    private final List<String> events = new CopyOnWriteArrayList<>();

    @BeforeEach
    void logIn() throws Exception {
        cluster.enableAuth();
        cluster.changeLeader(cluster.members().getLast());
        client.confirm();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill", "freeze", "isolate", "lag"})
    void watchMovesToAnotherMemberBeforeItsFirstEvent(String fault) {
        cluster.put("/old", "");
        Future<?> watch = watch(client.calls());
        inject(fault);
        cluster.put("/a", "");
        kit.clock().advance(MINUTE);
        first.start();
        first.heal();
        cluster.put("/b", "");
        kit.clock().settle();

        assertThat(events).containsExactly("/a", "/b");
        assertThat(watch).isNotDone();
    }

    @Test
    void watchOutlastsALongOutageAndItsToken() {
        Future<?> watch = watch(client.calls().via(first.endpoint()));
        cluster.put("/a", "");
        kit.clock().settle();
        first.kill();
        cluster.put("/b", "");
        kit.clock().advance(Duration.ofMinutes(10));
        first.start();
        kit.clock().advance(MINUTE);

        assertThat(events).containsExactly("/a", "/b");
        assertThat(watch).isNotDone();
    }

    @Test
    void watchOpensWithAnExpiredToken() {
        kit.clock().advance(Duration.ofMinutes(10));
        Future<?> watch = watch(client.calls());
        cluster.put("/a", "");
        kit.clock().settle();

        assertThat(events).containsExactly("/a");
        assertThat(watch).isNotDone();
    }

    @Test
    void watchFailsInsteadOfSkippingEventsAfterARestore() {
        var backup = cluster.state();
        cluster.put("/a", "");
        Future<?> watch = watch(client.calls());
        cluster.restore(backup);
        kit.clock().advance(MINUTE);

        assertThat(watch.exceptionNow()).isInstanceOf(RolledBackException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill", "freeze", "isolate"})
    void leaseNeverRunsOutWhileOneMemberFails(String fault) {
        LeaseKeeper keeper = new LeaseKeeper(client.calls(), cluster.grantLease(TTL));
        Future<?> renewals = renew(keeper);
        inject(fault);

        for (int second = 0; second < 60; second++) {
            kit.clock().advance(Duration.ofSeconds(1));
            assertThat(keeper.remaining()).isGreaterThan(TTL.dividedBy(2));
        }
        assertThat(renewals).isNotDone();
    }

    @Test
    void renewalsOutlastARestartButNotATtl() {
        Future<?> renewals = renew(new LeaseKeeper(client.calls().via(first.endpoint()), cluster.grantLease(TTL)));
        first.kill();
        kit.clock().advance(TTL.minusSeconds(2));
        first.start();
        kit.clock().advance(MINUTE);
        assertThat(renewals).isNotDone();

        first.kill();
        kit.clock().advance(TTL.plusSeconds(1));
        assertThat(renewals.exceptionNow()).isInstanceOf(UnavailableException.class);
    }

    @Test
    void loginAtAHungMemberDoesNotBlockOtherMembers() {
        V3Client fresh = new V3Client(cluster.endpoints(), kit.options().withCredentials(TestCluster.ROOT));
        first.freeze();
        Future<?> hung = kit.clock().submit(fresh::confirm);
        kit.clock().settle();
        Future<?> other = kit.clock().submit(fresh.via(cluster.endpoints().getLast())::confirm);
        kit.clock().advance(Duration.ofSeconds(3));

        assertThat(other.state()).isEqualTo(Future.State.SUCCESS);
        assertThat(hung).isNotDone();
    }

    private void inject(String fault) {
        switch (fault) {
            case "kill" -> first.kill();
            case "freeze" -> first.freeze();
            case "isolate" -> first.isolate();
            default -> first.lag();
        }
    }

    private Future<?> renew(LeaseKeeper keeper) {
        Future<?> task = kit.clock().submit(() -> {
            while (true) {
                assertThat(keeper.next().getTTL()).isPositive();
            }
        });
        kit.clock().settle();
        return task;
    }

    private Future<?> watch(V3Calls calls) {
        var all = WatchCreateRequest.newBuilder().setKey(ByteRange.ALL.key()).setRangeEnd(ByteRange.ALL.rangeEnd());
        Future<?> task = kit.clock().submit(() -> {
            try (ResumingWatch watch = new ResumingWatch(calls, all.build())) {
                while (true) {
                    watch.next()
                            .getEventsList()
                            .forEach(event -> events.add(event.getKv().getKey().toStringUtf8()));
                }
            }
        });
        kit.clock().settle();
        return task;
    }
}
