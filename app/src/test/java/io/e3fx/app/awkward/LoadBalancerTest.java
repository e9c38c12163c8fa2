package io.e3fx.app.awkward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.session.Session;
import io.e3fx.app.session.connection.AddressMap;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.maintenance.ClusterMaintenance;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.Routing;
import io.e3fx.client.v3.V3Client;
import io.e3fx.testkit.Balancer;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.TestMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A tab whose only address leads to several members. */
class LoadBalancerTest {
    private final TestKit kit = new TestKit();
    private final TestCluster cluster = kit.cluster(3);
    private final Balancer balancer = kit.balance(cluster, Routing.PER_CONNECTION);
    private final AtomicReference<ObservedCluster> view = new AtomicReference<>(ObservedCluster.NOTHING);
    private final List<TestMember> defragmented = new CopyOnWriteArrayList<>();
    private Session session;

    @AfterEach
    void close() {
        session.close();
        kit.close();
    }

    @Test
    void prefersTheMembersOwnAddresses() {
        connect(Stream.concat(Stream.of(balancer.endpoint()), cluster.endpoints().stream())
                .toList());

        assertThat(view.get().members()).extracting(ObservedMember::address).isEqualTo(cluster.endpoints());
    }

    @Test
    void identifiesTheMemberAgainOnEachNewConnection() throws Exception {
        connect(List.of(balancer.endpoint()));
        for (int i = 0; i < 3; i++) {
            cluster.members().forEach(TestMember::disconnectClients);
            defragmented.clear();

            assertThat(defragment())
                    .hasSize(3)
                    .isEqualTo(defragmented.stream().map(TestMember::name).toList());
        }
    }

    @Test
    void sendsNothingIfTheAddressHasMovedToAnotherMember() {
        balancer.setRouting(Routing.ONE_MEMBER);
        connect(List.of(balancer.endpoint()));
        cluster.member("m1").kill();

        assertThatThrownBy(this::defragment).hasStackTraceContaining(FailureText.OTHER_MEMBER);
        assertThat(defragmented).isEmpty();
    }

    @Test
    void showsAllMembersButRefusesMaintenanceIfProxySelectsForEachRequest() {
        balancer.setRouting(Routing.PER_REQUEST);
        connect(List.of(balancer.endpoint()));

        assertThat(view.get().members())
                .extracting(ObservedMember::observedState)
                .containsExactly(ObservedState.LEADER, ObservedState.FOLLOWER, ObservedState.FOLLOWER);
        assertThatThrownBy(this::defragment).hasStackTraceContaining(FailureText.PER_REQUEST_PROXY);
        assertThat(defragmented).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {13, 20, 30, 50})
    void defragmentsNoMemberThroughProxyWithUnevenWeights(int weight) {
        balancer.setRouting(Routing.PER_REQUEST);
        balancer.setFirstWeight(weight);
        connect(List.of(balancer.endpoint()));

        for (ObservedMember member : view.get().members()) {
            try (V3Client client = new V3Client(List.of(balancer.endpoint()), kit.options())) {
                Endpoint target = balancer.endpoint().toMember(member.id());
                assertThatThrownBy(() -> kit.clock().call(() -> {
                            client.maintenance().defragment(target);
                            return true;
                        }))
                        .hasStackTraceContaining(balancer.endpoint().authority());
            }
        }
        assertThat(view.get().members()).hasSize(3);
        assertThat(defragmented).isEmpty();
    }

    @Test
    void doesNotCallMembersDownThatTheLoadBalancerNoLongerSelects() {
        connect(List.of(balancer.endpoint()));
        balancer.setRouting(Routing.ONE_MEMBER);
        cluster.members().forEach(TestMember::disconnectClients);
        kit.clock().advance(Duration.ofSeconds(20));

        assertThat(view.get().members())
                .extracting(ObservedMember::observedState)
                .containsExactly(ObservedState.LEADER, ObservedState.UNREACHABLE, ObservedState.UNREACHABLE);

        balancer.setRouting(Routing.PER_CONNECTION);
        kit.clock().advance(Duration.ofSeconds(30));
        assertThat(view.get().upCount()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"m1", "m2", "m3"})
    void readsFromOtherMembersWhileOneIsPartitioned(String name) {
        connect(List.of(balancer.endpoint()));
        kit.clock().call(session::revision);
        cluster.member(name).isolate();
        cluster.put("/a", "1");
        kit.clock().advance(Duration.ofSeconds(5));

        assertThat(kit.clock().call(session::revision)).hasValue(cluster.revision());
        assertThat(view.get().members())
                .filteredOn(member -> member.observedState() == ObservedState.ISOLATED)
                .extracting(ObservedMember::name)
                .containsExactly(name);
    }

    private void connect(List<Endpoint> addresses) {
        cluster.traffic().beforeEach(SentRequest.named("Defragment"), request -> defragmented.add(request.member()));
        var access = new ConnectionSettings(addresses, Optional.empty(), Optional.empty(), AddressMap.NONE);
        session = new Session(
                access.with(ApiVersion.V3).withEnvironment(kit.environment()),
                _ -> {},
                poll -> view.set(poll.cluster()),
                _ -> {},
                _ -> {},
                new PasswordGuard.Sightings());
        session.start();
        kit.clock().advance(Duration.ofSeconds(2));
    }

    private List<String> defragment() {
        List<ClusterMaintenance.Defragmented> done = new ArrayList<>();
        ObservedCluster shown = view.get();
        kit.clock()
                .call(() -> session.maintenance().orElseThrow().defragment(shown, done, MaintenanceFeatures.UNWATCHED));
        return done.stream().map(ClusterMaintenance.Defragmented::member).toList();
    }
}
