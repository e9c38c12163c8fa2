package io.e3fx.launcher.cluster;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterRecord.Entry;
import io.e3fx.launcher.cluster.spec.ClusterRecord.Unfinished;
import io.e3fx.launcher.cluster.spec.MemberLayout.Origin;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests membership changes that a crash interrupted, with real members. */
@Tag("long")
@Timeout(300)
class MemberChangesIT {

    @TempDir
    private Path temporary;

    private Path folder;
    private ClusterFiles files;
    private final List<ClusterEvent> events = new CopyOnWriteArrayList<>();
    private LocalCluster cluster;

    @BeforeEach
    void startCluster() throws Exception {
        folder = ClusterFixture.prepare(temporary.resolve("default"));
        files = new ClusterFiles(folder);
        cluster = LocalCluster.open(folder, NodeRuntime.find(), events::add);
        cluster.start();
        cluster.awaitReady(TIMEOUT);
    }

    @AfterEach
    void stopCluster() {
        cluster.close();
    }

    @Test
    void nextStartCompletesInterruptedChanges() throws Exception {
        write("etcd1", "yes");

        // Simulate a crash right after the addition was recorded.
        restartWith(joining("etcd4"));
        assertSettled("etcd1", "etcd2", "etcd3", "etcd4");
        assertThat(read("etcd4")).isEqualTo("yes");
        assertThat(events)
                .contains(new ClusterEvent.Added(
                        "etcd4", cluster.layout().member("etcd4").endpoint()));

        // Simulate a crash after the removal was recorded, but before it was sent to the cluster.
        restartWith(beginning("etcd4", new Unfinished.Leaving(id("etcd4"))));
        assertSettled("etcd1", "etcd2", "etcd3");
        assertThat(folder.resolve("etcd4.etcd")).doesNotExist();

        // Simulate a crash after the member was removed, but before its data was deleted.
        String id = id("etcd2");
        ClusterRecord.Entry wiping = beginning("etcd2", new Unfinished.Wiping(id));
        try (V2Client client = new V2Client(List.of(cluster.layout().endpoints().getFirst()))) {
            ClusterFixture.await("the removal is accepted", TIMEOUT, () -> isRemoved(client, id));
        }
        restartWith(wiping);
        assertSettled("etcd1", "etcd2", "etcd3");
        assertThat(id("etcd2")).isNotEqualTo(id);
        assertThat(read("etcd2")).isEqualTo("yes");
    }

    @Test
    void suggestsRemovingAddedMemberThatCannotStart() throws Exception {
        cluster.close();
        Entry joining = joining("etcd4");
        files.save(files.record().orElseThrow().with(joining));
        cluster = LocalCluster.open(folder, NodeRuntime.find(), events::add);
        try (ServerSocket _ = new ServerSocket(joining.ports().peerPort(), 1, InetAddress.ofLiteral("127.0.0.1"))) {
            cluster.start();
            cluster.awaitReady(TIMEOUT);
        }
        ClusterFixture.await(
                "the event is reported",
                TIMEOUT,
                () -> events.stream()
                        .anyMatch(event -> event instanceof ClusterEvent.ChangeUnfinished(var who, var problem)
                                && who.equals("etcd4")
                                && problem.endsWith("try 'start etcd4', or abandon the change with 'remove etcd4'")));
        assertThatThrownBy(() -> cluster.changes().add(Optional.empty(), false))
                .isInstanceOf(ClusterException.class)
                .hasMessage("a membership change for etcd4 is incomplete: run 'start etcd4' or 'remove etcd4' first");

        cluster.changes().remove("etcd4");

        assertSettled("etcd1", "etcd2", "etcd3");
        write("etcd3", "still");
        assertThat(read("etcd3")).isEqualTo("still");
    }

    /**
     * Tries to remove the member and returns whether it is gone. The cluster rejects the removal until the members have
     * been connected for 5 s.
     */
    private static boolean isRemoved(V2Client client, String id) throws InterruptedException, EtcdException {
        try {
            client.membership().remove(id);
            return true;
        } catch (EtcdException e) {
            return client.members().value().stream()
                    .noneMatch(member -> member.id().equals(id));
        }
    }

    private void restartWith(Entry entry) throws Exception {
        cluster.close();
        files.save(files.record().orElseThrow().with(entry));
        cluster = LocalCluster.open(folder, NodeRuntime.find(), events::add);
        cluster.start();
        cluster.awaitReady(TIMEOUT);
    }

    private void assertSettled(String... names) throws Exception {
        ClusterRecord record = files.record().orElseThrow();
        assertThat(record.ports().sequencedKeySet()).containsExactly(names);
        assertThat(record.unfinished()).isEmpty();
        try (V2Client client = new V2Client(cluster.layout().endpoints())) {
            assertThat(client.members().value()).hasSize(names.length);
        }
        for (String name : names) {
            assertThat(cluster.status(name)).isInstanceOf(ProcessState.Running.class);
            assertThat(Files.exists(cluster.layout().member(name).dataDirectory()))
                    .isTrue();
        }
    }

    private static Entry joining(String name) throws Exception {
        List<Integer> ports = ClusterFixture.freePorts(2);
        return new Entry(
                name,
                new MemberPorts(ports.get(0), ports.get(1)),
                Origin.JOINED,
                Optional.of(new Unfinished.Joining()));
    }

    private Entry beginning(String name, Unfinished change) throws Exception {
        return files.record().orElseThrow().entry(name).withChange(change);
    }

    private String id(String name) throws Exception {
        try (V2Client client = client(name)) {
            return client.stats().value().id();
        }
    }

    private void write(String member, String value) throws Exception {
        try (V2Client client = client(member)) {
            client.set("/kept", value);
        }
    }

    private String read(String member) throws Exception {
        try (V2Client client = client(member)) {
            return client.get("/kept").value().value().orElse(Bytes.of("")).text();
        }
    }

    private V2Client client(String member) {
        return new V2Client(List.of(cluster.layout().member(member).endpoint()));
    }
}
