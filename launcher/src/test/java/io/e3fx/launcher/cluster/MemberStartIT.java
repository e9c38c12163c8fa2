package io.e3fx.launcher.cluster;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterRecord.Entry;
import io.e3fx.launcher.cluster.spec.ClusterRecord.Unfinished;
import io.e3fx.launcher.cluster.spec.MemberLayout.Origin;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a scheduled start of a member whose addition was interrupted. */
@Timeout(300)
@Tag("extended")
class MemberStartIT {

    private static final ClusterCommand START = new ClusterCommand.StartAfter("etcd2", Duration.ZERO);

    private final List<ClusterEvent> events = new CopyOnWriteArrayList<>();
    private LocalCluster cluster;
    private Entry joining;

    @BeforeEach
    void openCluster(@TempDir Path temporary) throws Exception {
        cluster = LocalCluster.open(
                ClusterFixture.prepare(temporary.resolve("default"), 1), NodeRuntime.find(), events::add);
        List<Integer> ports = ClusterFixture.freePorts(2);
        joining = new Entry(
                "etcd2",
                new MemberPorts(ports.get(0), ports.get(1)),
                Origin.JOINED,
                Optional.of(new Unfinished.Joining()));
    }

    @AfterEach
    void stopCluster() {
        cluster.close();
    }

    @Test
    void completesInterruptedAdditionOfMember() throws Exception {
        cluster.start();
        cluster.awaitReady(TIMEOUT);

        // Simulate an addition that was interrupted before the cluster had accepted the member.
        cluster.members().putEntry(joining);
        assertStartCompletesChange();

        // Simulate an addition that was interrupted after etcd2 had joined. This time, the cluster has no quorum until
        // etcd2 starts.
        cluster.members().member("etcd2").stop(TIMEOUT);
        cluster.members().updateEntry(joining);
        assertStartCompletesChange();
    }

    @Test
    @Tag("long")
    void reportsMembershipChangeThatCannotBeCompleted() throws Exception {
        cluster.members().putEntry(joining);

        startAndAwaitOutcome();

        assertThat(events).hasAtLeastOneElementOfType(ClusterEvent.ChangeUnfinished.class);
        assertThat(cluster.status("etcd2")).isEqualTo(new ProcessState.Stopped());
    }

    /** A change that is still in progress must not overwrite the file of the cluster's next owner. */
    @Test
    void closedClusterRecordsNoChange() throws Exception {
        cluster.members().putEntry(joining);
        cluster.close();

        assertThatThrownBy(() -> cluster.members().updateEntry(joining.withoutChange()))
                .hasMessageContaining("was closed");
        assertThatThrownBy(() -> cluster.members().removeEntry("etcd2")).hasMessageContaining("was closed");
        assertThat(cluster.members().record().unfinished()).contains(joining);
    }

    private void assertStartCompletesChange() throws Exception {
        startAndAwaitOutcome();
        assertThat(cluster.members().record().unfinished())
                .as("after %s", events)
                .isEmpty();
        assertThat(cluster.status("etcd2")).isInstanceOf(ProcessState.Running.class);
    }

    private void startAndAwaitOutcome() throws Exception {
        cluster.commandReceiver().executeCommand(START);
        ClusterFixture.await(
                "the start succeeds or fails",
                TIMEOUT,
                () -> cluster.members().record().unfinished().isEmpty()
                        || events.stream()
                                .anyMatch(event -> event instanceof ClusterEvent.Died
                                        || event instanceof ClusterEvent.ChangeUnfinished));
    }
}
