package io.e3fx.launcher.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.launcher.cluster.spec.MemberLayout.Origin;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterSpecTest {

    private static final OptionalInt ANY = OptionalInt.empty();

    @Test
    void defaultsToPortsOfEtcdExamples() throws Exception {
        ClusterRecord existing = ClusterSpec.ANY.initialRecord(Optional.empty());

        assertThat(existing.ports())
                .containsExactly(
                        java.util.Map.entry("etcd1", new MemberPorts(2379, 2380)),
                        java.util.Map.entry("etcd2", new MemberPorts(22379, 22380)),
                        java.util.Map.entry("etcd3", new MemberPorts(32379, 32380)));
        assertThat(existing.basePort()).isEmpty();
        assertThat(ClusterSpec.defaultPorts()).isEqualTo(existing.ports());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5, 7})
    void allPortsAreDifferent(int members) throws Exception {
        var ports = members(members).initialRecord(Optional.empty()).ports();

        assertThat(ports).hasSize(members);
        assertThat(ports.values().stream().flatMap(p -> java.util.stream.Stream.of(p.clientPort(), p.peerPort())))
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 2, 4, 6, 8, 9})
    void requiresOddMemberCountUpToSeven(int members) {
        assertThatThrownBy(() -> members(members))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("a cluster must have 1, 3, 5 or 7 members, not " + members);
    }

    @Test
    void derivesPortsFromBasePortAndRecordsIt() throws Exception {
        ClusterRecord existing = basePort(4000).initialRecord(Optional.empty());

        assertThat(existing.ports().values())
                .containsExactly(new MemberPorts(4000, 4001), new MemberPorts(4010, 4011), new MemberPorts(4020, 4021));
        assertThat(existing.basePort()).hasValue(4000);
    }

    @Test
    void rejectsBasePortTooHighForAllMembers() throws Exception {
        assertThat(ClusterSpec.of(7, 65_474)
                        .initialRecord(Optional.empty())
                        .ports()
                        .lastEntry()
                        .getValue())
                .isEqualTo(new MemberPorts(65_534, 65_535));
        assertThatThrownBy(() -> ClusterSpec.of(7, 65_475))
                .hasMessage("the base port for 7 members must be between 1024 and 65474, not 65475");
        assertThatThrownBy(() -> ClusterSpec.of(1, 1023))
                .hasMessage("the base port for 1 members must be between 1024 and 65534, not 1023");
        assertThatThrownBy(() -> basePort(65_535))
                .hasMessage("the base port for 3 members must be between 1024 and 65514, not 65535");
        assertThatThrownBy(() -> basePort(65_534).initialRecord(Optional.empty()))
                .isInstanceOf(ClusterException.class)
                .hasMessage("the base port for 3 members must be between 1024 and 65514, not 65534");
    }

    @Test
    void keepsPreviousPortsWhenClusterIsRecreated() throws Exception {
        ClusterRecord shifted = existing(OptionalInt.of(4001), 4001, 4031, 4021);

        assertThat(ClusterSpec.ANY.initialRecord(Optional.of(shifted))).isEqualTo(shifted);
        assertThat(basePort(4001).initialRecord(Optional.of(shifted))).isEqualTo(shifted);
        assertThat(members(3).initialRecord(Optional.of(shifted))).isEqualTo(shifted);
    }

    @Test
    void changingBasePortKeepsSizeAndNames() throws Exception {
        ClusterRecord four = existing(ANY, 2379, 22379, 32379, 42379);
        ClusterRecord existing = basePort(5001).initialRecord(Optional.of(four));

        assertThat(existing).isEqualTo(existing(OptionalInt.of(5001), 5001, 5011, 5021, 5031));
    }

    @Test
    void changingSizeKeepsBasePort() throws Exception {
        ClusterRecord three = existing(OptionalInt.of(4001), 4001, 4011, 4021);

        assertThat(members(1).initialRecord(Optional.of(three))).isEqualTo(existing(OptionalInt.of(4001), 4001));
    }

    @Test
    void basePortStillMatchesAfterPortChangeOrAddedMember() {
        ClusterRecord shifted = existing(OptionalInt.of(4001), 4001, 4051, 4021);
        ClusterRecord grown = shifted.with(new ClusterRecord.Entry("x", new MemberPorts(7, 8), Origin.JOINED));

        for (ClusterRecord cluster : List.of(shifted, grown)) {
            assertThat(basePort(4001).matchesBasePort(cluster)).isTrue();
            assertThat(ClusterSpec.ANY.matchesBasePort(cluster)).isTrue();
            assertThat(basePort(4011).matchesBasePort(cluster)).isFalse();
        }
    }

    @Test
    void infersMissingBasePortFromMemberPorts() {
        assertThat(basePort(4001).matchesBasePort(existing(ANY, 4001, 4011, 4021)))
                .isTrue();
        assertThat(basePort(4001).matchesBasePort(existing(ANY, 4001, 4051, 4021)))
                .isFalse();
        assertThat(basePort(65_534).matchesBasePort(existing(ANY, 4001, 4011, 4021)))
                .isFalse();
    }

    private static ClusterRecord existing(OptionalInt basePort, int... clientPorts) {
        SequencedMap<String, MemberPorts> ports = new LinkedHashMap<>();
        for (int port : clientPorts) {
            ports.put("etcd" + (ports.size() + 1), new MemberPorts(port, port + 1));
        }
        return ClusterRecord.bootstrap(ports, basePort);
    }

    private static ClusterSpec members(int members) {
        return new ClusterSpec(OptionalInt.of(members), ANY);
    }

    private static ClusterSpec basePort(int port) {
        return new ClusterSpec(ANY, OptionalInt.of(port));
    }
}
