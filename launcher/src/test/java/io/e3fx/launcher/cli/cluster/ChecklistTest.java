package io.e3fx.launcher.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cli.terminal.AnsiColours;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.MemberLayout.Origin;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import io.e3fx.launcher.cluster.spec.Security;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ChecklistTest {

    private final Checklist checklist = new Checklist();

    @BeforeEach
    void begin() {
        checklist.begin(new ClusterLayout(
                Path.of("demo"), List.of(member("etcd1", 1), member("etcd2", 3)), ClusterSettings.NONE));
    }

    private static MemberLayout member(String name, int port) {
        return new MemberLayout(
                name,
                new MemberPorts(port, port + 1),
                Origin.INITIAL,
                Path.of(name + ".etcd"),
                Path.of(name + ".log"),
                new LocalAccess(
                        Path.of(name + ".log").resolveSibling(""), Security.NONE, Optional.empty(), Optional.empty()));
    }

    @Test
    void updatesOneLinePerMemberAndOneForTheLeader() {
        assertThat(checklist.lines(AnsiColours.NONE)).containsExactly("  · etcd1", "  · etcd2", "  · leader election");

        checklist.onEvent(new ClusterEvent.PortsAssigned("etcd2", new MemberPorts(3, 4)));
        checklist.onEvent(new ClusterEvent.ProcessStarted("etcd1", 7));
        Endpoint endpoint = Endpoint.parse("http://127.0.0.1:1");
        checklist.onEvent(new ClusterEvent.Listening("etcd1", endpoint));

        assertThat(checklist.lines(AnsiColours.NONE))
                .containsExactly(
                        "  … etcd1  listening at http://127.0.0.1:1",
                        "  · etcd2  client port 3, peer port 4",
                        "  · leader election");

        checklist.onEvent(new ClusterEvent.Ready("etcd1", endpoint));
        checklist.onEvent(new ClusterEvent.Died("etcd2", OptionalInt.of(1), List.of()));
        checklist.onEvent(new ClusterEvent.LeaderKnown("etcd1"));

        assertThat(checklist.lines(AnsiColours.NONE))
                .containsExactly(
                        "  ✔ etcd1  ready at http://127.0.0.1:1", "  ✘ etcd2  exited", "  ✔ etcd1 is the leader");
    }

    @Test
    void reportsReplacementForBusyPortAboveMemberLines() {
        checklist.onEvent(new ClusterEvent.PortShifted(
                "etcd1", ClusterEvent.PortUse.CLIENT, 2379, 2389, Optional.of("nginx (process 7)")));

        assertThat(checklist.lines(AnsiColours.NONE))
                .startsWith(
                        "  ! etcd1: port 2379 is in use by nginx (process 7); using client port 2389 until it is free");
    }

    @Test
    void reportsPortConflictWithOtherClusterInOneLine() {
        checklist.onEvent(new ClusterEvent.PortsOwnedByOtherCluster(2379, "a", List.of(2389, 22389, 32389)));

        assertThat(checklist.lines(AnsiColours.NONE))
                .startsWith("  ! port 2379 belongs to cluster a; this cluster's client ports: 2389, 22389, 32389");
    }

    @Test
    void redrawsLinesInPlace() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        RedrawnLines redrawn = new RedrawnLines(new PrintStream(out, true, StandardCharsets.UTF_8));

        redrawn.show(List.of("a", "b"));
        redrawn.show(List.of("a", "c", "d"));

        assertThat(out.toString(StandardCharsets.UTF_8))
                .isEqualTo("\033[?7l\ra\033[K\n\rb\033[K\n\033[?7h"
                        + "\033[?7l\033[2A\ra\033[K\n\rc\033[K\n\rd\033[K\n\033[?7h");
    }
}
