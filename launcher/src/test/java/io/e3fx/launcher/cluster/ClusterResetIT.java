package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.admin.AdminClient;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.launcher.cli.CommandRun;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.OwnerLink;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.Security;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Timeout(300)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "members cannot be paused")
class ClusterResetIT {
    private static final Key SEEDED = Key.of("seeded");
    private static final Key ADDED = Key.of("added");

    @Test
    void restoresMembersAndKeysAfterEveryKindOfFault(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("keys.yaml"), "seeded: original\n");
        try (TemporaryCluster cluster = new TemporaryCluster()) {
            ClusterLayout layout = cluster.start(
                    ClusterSpec.ANY
                            .withSecurity(new Security(false, true))
                            .withSeed(Optional.of(new SpooledFile(file, "", TreePath.SLASH, ReadOptions.DEFAULT))),
                    NodeRuntime.find());
            OwnerLink owner = OwnerLink.find(new ClusterFiles(layout.folder())).orElseThrow();
            try (V3Client client =
                    new V3Client(layout.endpoints(), layout.access().options())) {
                Ttl lease = new Ttl.OnLease(client.leases().grant(Duration.ofHours(1)));
                assertThat(List.of(Write.put(SEEDED, Bytes.of("new"), lease), Write.put(ADDED, Bytes.EMPTY, Ttl.NONE)))
                        .allMatch(write -> client.keys().write(write) instanceof WriteOutcome.Applied);
            }
            for (String line :
                    List.of("fault lose-responses --for 1h", "isolate etcd1 --for 1h", "pause etcd2", "kill etcd3")) {
                CommandRun run = CommandRun.of(cluster.home().root(), line.split(" "));
                assertThat(run.status()).as(run.err()).isZero();
            }

            assertThat(owner.send(new ClusterCommand.Reset())).contains("the cluster is reset");

            for (Endpoint member : layout.endpoints()) {
                try (V3Client client =
                        new V3Client(List.of(member), layout.access().options())) {
                    assertThat(client.readSerializable(SEEDED).value().flatMap(Stored::value))
                            .contains(Bytes.of("original"));
                    assertThat(client.readSerializable(ADDED).value()).isEmpty();
                    assertThat(client.leases().ids()).isEmpty();
                }
            }
            for (MemberLayout member : layout.members()) {
                try (AdminClient admin = MemberAdmin.of(member).client()) {
                    assertThat(admin.faults())
                            .satisfies(
                                    left -> assertThat(left.faults()).isEmpty(),
                                    left -> assertThat(left.clientFaults()).isEmpty());
                }
            }
        }
    }
}
