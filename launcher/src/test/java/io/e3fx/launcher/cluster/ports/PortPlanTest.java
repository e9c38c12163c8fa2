package io.e3fx.launcher.cluster.ports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.launcher.cluster.spec.ClusterEvent.PortShifted;
import io.e3fx.launcher.cluster.spec.ClusterEvent.PortUse;
import io.e3fx.launcher.cluster.spec.ClusterEvent.PortsOwnedByOtherCluster;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class PortPlanTest {

    @Test
    void newClusterUsesDefaultPorts() throws Exception {
        PortPlan plan = PortPlan.bootstrapping(defaultPorts(), OtherClusterPorts.NONE, busy());

        assertThat(plan.ports()).isEqualTo(defaultPorts());
        assertThat(plan.ports().sequencedKeySet()).containsExactly("etcd1", "etcd2", "etcd3");
        assertThat(plan.shifts()).isEmpty();
    }

    @Test
    void replacesAndReportsBusyPorts() throws Exception {
        PortPlan plan = PortPlan.bootstrapping(defaultPorts(), OtherClusterPorts.NONE, busy(2379, 2389, 22380));

        SequencedMap<String, MemberPorts> expected = defaultPorts();
        expected.put("etcd1", new MemberPorts(2399, 2380));
        expected.put("etcd2", new MemberPorts(22379, 22390));
        assertThat(plan.ports()).isEqualTo(expected);
        assertThat(plan.shifts())
                .containsExactly(
                        new PortShifted("etcd1", PortUse.CLIENT, 2379, 2399, Optional.empty()),
                        new PortShifted("etcd2", PortUse.PEER, 22380, 22390, Optional.empty()));
    }

    @Test
    void noTwoMembersGetTheSamePort() throws Exception {
        SequencedMap<String, MemberPorts> close = new LinkedHashMap<>();
        close.put("a", new MemberPorts(2379, 2380));
        close.put("b", new MemberPorts(2389, 2390));

        PortPlan plan = restarting(close, busy(2379));

        assertThat(plan.ports()).containsEntry("a", new MemberPorts(2399, 2380));
    }

    @Test
    void failsIfAllCandidatesAreBusy() {
        assertThatThrownBy(() -> PortPlan.bootstrapping(defaultPorts(), OtherClusterPorts.NONE, _ -> false))
                .isInstanceOf(ClusterException.class)
                .hasMessage("no free port for etcd1 between 1379 and 2729: stop a program that uses one of them");
    }

    @Test
    void restartReassignsOnlyBusyClientPorts() throws Exception {
        SequencedMap<String, MemberPorts> stored = defaultPorts();
        stored.put("etcd2", new MemberPorts(22379, 22390));

        PortPlan plan = restarting(stored, busy(32379));

        SequencedMap<String, MemberPorts> expected = new LinkedHashMap<>(stored);
        expected.put("etcd3", new MemberPorts(32389, 32380));
        assertThat(plan.ports()).isEqualTo(expected);
        assertThat(plan.shifts())
                .containsExactly(new PortShifted("etcd3", PortUse.CLIENT, 32379, 32389, Optional.empty()));
    }

    @Test
    void restartReclaimsOriginalClientPortIfFreeAndNotOwnedByAnotherCluster() throws Exception {
        ClusterRecord created = ClusterRecord.bootstrap(defaultPorts());
        ClusterRecord displaced = restarting(defaultPorts(), busy(2379)).applyTo(created);
        assertThat(displaced.entry("etcd1").ports().clientPort()).isEqualTo(2389);
        assertThat(again(displaced, busy(2379)).shifts())
                .isEqualTo(restarting(defaultPorts(), busy(2379)).shifts());
        assertThat(again(displaced, busy(2379)).applyTo(displaced)).isEqualTo(displaced);
        ClusterRecord twice = again(displaced, busy(2379, 2389)).applyTo(displaced);
        assertThat(twice.entry("etcd1").ports().clientPort()).isEqualTo(2399);

        assertThat(again(twice, busy()).applyTo(twice)).isEqualTo(created);
        assertThat(PortPlan.restarting(twice, List.of("etcd1"), otherPorts("a", defaultPorts()), busy())
                        .applyTo(twice))
                .isEqualTo(twice);
    }

    private static PortPlan again(ClusterRecord cluster, PortProbe probe) throws ClusterException {
        return PortPlan.restarting(cluster, List.of("etcd1"), OtherClusterPorts.NONE, probe);
    }

    @Test
    void addedMemberUsesDefaultPortsInClusterWithDefaultPorts() throws Exception {
        PortPlan plan =
                PortPlan.joining(ClusterRecord.bootstrap(defaultPorts()), "etcd4", OtherClusterPorts.NONE, busy());

        assertThat(plan.ports()).isEqualTo(Map.of("etcd4", new MemberPorts(42379, 42380)));
        assertThat(plan.shifts()).isEmpty();
    }

    @Test
    void addedMemberGetsNextCustomPortsInStepsOfTen() throws Exception {
        SequencedMap<String, MemberPorts> others = new LinkedHashMap<>();
        others.put("a", new MemberPorts(4021, 4032));
        others.put("b", new MemberPorts(4001, 4022));

        PortPlan plan = PortPlan.joining(ClusterRecord.bootstrap(others), "etcd1", OtherClusterPorts.NONE, busy(4011));

        assertThat(plan.ports()).isEqualTo(Map.of("etcd1", new MemberPorts(4031, 4042)));
        assertThat(plan.shifts()).contains(new PortShifted("etcd1", PortUse.CLIENT, 4011, 4031, Optional.empty()));
    }

    @Test
    void checksOnlyPortsOfStartingMembers() throws Exception {
        PortPlan plan = PortPlan.restarting(
                ClusterRecord.bootstrap(defaultPorts()),
                List.of("etcd3"),
                OtherClusterPorts.NONE,
                busy(2379, 22380, 32379));

        SequencedMap<String, MemberPorts> expected = defaultPorts();
        expected.put("etcd3", new MemberPorts(32389, 32380));
        assertThat(plan.ports()).isEqualTo(expected);
        assertThat(plan.ports().sequencedKeySet()).containsExactly("etcd1", "etcd2", "etcd3");
    }

    @Test
    void reportsAllPortsOwnedByAnotherClusterAsOneConflict() throws Exception {
        PortPlan plan = PortPlan.bootstrapping(defaultPorts(), otherPorts("a", defaultPorts()), busy(2389));

        SequencedMap<String, MemberPorts> expected = new LinkedHashMap<>();
        expected.put("etcd1", new MemberPorts(2399, 2390));
        expected.put("etcd2", new MemberPorts(22389, 22390));
        expected.put("etcd3", new MemberPorts(32389, 32390));
        assertThat(plan.ports()).isEqualTo(expected);
        assertThat(plan.shifts()).containsExactly(new PortsOwnedByOtherCluster(2379, "a", List.of(2399, 22389, 32389)));
    }

    @Test
    void peerPortOfAnotherClusterIsNoConflictForClients() throws Exception {
        SequencedMap<String, MemberPorts> other = new LinkedHashMap<>(Map.of("etcd1", new MemberPorts(2389, 2380)));

        PortPlan plan = PortPlan.bootstrapping(defaultPorts(), otherPorts("a", other), busy());

        assertThat(plan.ports()).containsEntry("etcd1", new MemberPorts(2379, 2390));
        assertThat(plan.shifts()).isEmpty();
    }

    @Test
    void joiningMemberAvoidsOtherClustersPorts() throws Exception {
        SequencedMap<String, MemberPorts> other = new LinkedHashMap<>();
        other.put("etcd4", new MemberPorts(42379, 42380));

        PortPlan plan =
                PortPlan.joining(ClusterRecord.bootstrap(defaultPorts()), "etcd4", otherPorts("a", other), busy());

        assertThat(plan.ports()).isEqualTo(Map.of("etcd4", new MemberPorts(42389, 42390)));
        assertThat(plan.shifts()).containsExactly(new PortsOwnedByOtherCluster(42379, "a", List.of(42389)));
    }

    @Test
    void existingClusterKeepsPortsThatOverlapAnotherCluster() throws Exception {
        assertThat(PortPlan.restarting(
                                ClusterRecord.bootstrap(defaultPorts()),
                                defaultPorts().keySet(),
                                otherPorts("a", defaultPorts()),
                                busy())
                        .ports())
                .isEqualTo(defaultPorts());
    }

    @Test
    void assignsDistinctPortsTo127Clusters() throws Exception {
        Map<Integer, String> owners = new HashMap<>();
        for (int i = 0; i < 127; i++) {
            String name = "c" + i;
            PortPlan plan = PortPlan.bootstrapping(defaultPorts(), new OtherClusterPorts(owners), busy());
            for (MemberPorts ports : plan.ports().values()) {
                assertThat(owners.put(ports.clientPort(), name)).isNull();
                assertThat(owners.put(ports.peerPort(), name)).isNull();
            }
        }
        assertThat(owners).hasSize(127 * 6);

        OtherClusterPorts full = new OtherClusterPorts(
                IntStream.rangeClosed(1, 65_535).boxed().collect(Collectors.toMap(port -> port, _ -> "c")));
        assertThatThrownBy(() -> PortPlan.bootstrapping(defaultPorts(), full, busy()))
                .hasMessageEndingWith(
                        ": stop a program that uses one of them, or delete a cluster with 'e3fx reset NAME --forget'");
    }

    @Test
    void probeReportsListeningPortAsBusy() throws Exception {
        try (var socket = new java.net.ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress())) {
            assertThat(PortProbe.ofLoopback().isFree(socket.getLocalPort())).isFalse();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void identifiesProgramHoldingPort() throws Exception {
        try (var socket = new java.net.ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress())) {
            assertThat(PortProbe.ofLoopback().holder(socket.getLocalPort()))
                    .contains("java (process " + ProcessHandle.current().pid() + ")");
        }
        assertThat(PortProbe.ofLoopback().holder(1)).isEmpty();
    }

    private static SequencedMap<String, MemberPorts> defaultPorts() {
        SequencedMap<String, MemberPorts> ports = new LinkedHashMap<>();
        ports.put("etcd1", new MemberPorts(2379, 2380));
        ports.put("etcd2", new MemberPorts(22379, 22380));
        ports.put("etcd3", new MemberPorts(32379, 32380));
        return ports;
    }

    private static PortPlan restarting(SequencedMap<String, MemberPorts> stored, PortProbe probe) throws Exception {
        return PortPlan.restarting(ClusterRecord.bootstrap(stored), stored.keySet(), OtherClusterPorts.NONE, probe);
    }

    private static OtherClusterPorts otherPorts(String name, Map<String, MemberPorts> members) {
        Map<Integer, String> owners = new HashMap<>();
        for (MemberPorts ports : members.values()) {
            owners.put(ports.clientPort(), name);
            owners.put(ports.peerPort(), name);
        }
        return new OtherClusterPorts(owners);
    }

    private static PortProbe busy(Integer... ports) {
        Set<Integer> busy = Set.of(ports);
        return port -> !busy.contains(port);
    }
}
