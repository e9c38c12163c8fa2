package io.e3fx.launcher.cli;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.v3.V3Client;
import io.e3fx.launcher.cluster.RealEtcdCluster;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands that read a backup, on the data directory of a real etcd that was killed with writes only in its WAL. */
@Tag("long")
@Timeout(300)
@Needs(ETCD)
class DataDirectoryIT {
    private static final String RECOVERED = "Recovered 3 keys at revision 4";

    @TempDir
    static Path folder;

    private static Path data;
    private static Path database;

    @TempDir
    Path home;

    @BeforeAll
    static void killEtcd() throws Exception {
        try (RealEtcdCluster etcd = RealEtcdCluster.start(folder, 1, "--backend-batch-interval=1h");
                V3Client client = new V3Client(etcd.endpoints(), ClientOptions.defaults())) {
            for (String name : List.of("a", "b", "c")) {
                var _ = client.keys().create(Key.of(name), Bytes.of("value of " + name), Ttl.NONE);
                if (name.equals("a")) {
                    // Defragmenting makes etcd commit pending writes to its database.
                    client.maintenance().defragment(etcd.endpoints().getFirst());
                }
            }
        }
        data = folder.resolve("etcd1");
        database = data.resolve("member/snap/db");
    }

    @AfterEach
    void stop() {
        var _ = CommandRun.of(home, "down", "copy");
    }

    @Test
    void duCountsTheWalAndReportsTheSizeOfTheMembersDatabase() throws Exception {
        CommandRun du = CommandRun.of(home, "du", "--json", "--file", database.toString());

        assertThat(du.err()).contains("of the WAL", RECOVERED).doesNotContain("warning");
        try (SnapshotFile own = SnapshotFile.open(database, _ -> {})) {
            assertThat(du.out().replaceAll("\\s", ""))
                    .contains("\"revision\":4", "\"databaseBytes\":" + own.databaseBytes() + ",");
        }
    }

    @Test
    void duReadsAFolderWithAnArchiveThatLacksTheDatabaseAndLeavesNoCopy() throws Exception {
        Path backups = Files.createDirectory(home.resolve("backups"));
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(backups.resolve("etcd.zip")))) {
            zip.putNextEntry(new ZipEntry("member/wal/" + segment().getFileName()));
            Files.copy(segment(), zip);
        }
        Path temporary = Files.createDirectory(home.resolve("tmp"));
        ProcessBuilder du = CommandProcess.builder(home, "du", "--file", backups.toString());
        du.command().add(1, "-Djava.io.tmpdir=" + temporary);

        String output = String.join(
                "\n", du.redirectErrorStream(true).start().inputReader().readAllLines());

        assertThat(output)
                .contains("Damaged: db: it is missing", RECOVERED, "size of the member's database is unknown");
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void exportHasEveryKeyAndNeverOverwritesTheSource() throws Exception {
        Path file = home.resolve("keys.properties");
        assertThat(export(file, data).status()).isZero();
        assertThat(file).content().contains("value of a", "value of c");

        for (Path source : List.of(database, segment())) {
            assertThat(export(source, data).err()).contains("specify another output file");
        }
    }

    @Test
    void saysWhyTheWalCannotBeReplayedAndReadsTheDatabase() throws Exception {
        Path copy = Files.createDirectories(home.resolve("member/snap")).resolve("db");
        Files.copy(database, copy);
        assertThat(CommandRun.of(home, "du", "--file", copy.toString()).err()).contains("WAL could not be checked");

        String before = System.setProperty("e3fx.node.lib", home.toString());
        try {
            CommandRun du = CommandRun.of(home, "du", "--file", data.toString());
            assertThat(du.status()).isZero();
            assertThat(du.err()).contains("the WAL was not replayed: the member jars", "WAL has 2 writes");
        } finally {
            System.setProperty("e3fx.node.lib", before);
        }
    }

    @Test
    void upStartsWithEveryKey() throws Exception {
        ClusterFixture.prepare(home.resolve("clusters/copy"));
        CommandRun up = CommandProcess.run(home, "up", "copy", "-d", "-m", "1", "--from", data.toString());

        assertThat(up.status()).as(up.out()).isZero();
        assertThat(up.out()).contains(RECOVERED);
        assertThat(CommandRun.of(home, "du", "copy").out()).contains("Revision 4.");
    }

    private CommandRun export(Path file, Path source) {
        return CommandRun.of(
                home, "export", file.toString(), "--yes", "--format=properties", "--file", source.toString());
    }

    private static Path segment() throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("member/wal"))) {
            return files.filter(file -> file.toString().endsWith(".wal"))
                    .findAny()
                    .orElseThrow();
        }
    }
}
