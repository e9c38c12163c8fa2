package io.e3fx.launcher.cli;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cluster.RealEtcdCluster;
import io.e3fx.snapshot.DataDirectory;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code e3fx recover} on a real etcd that was killed after a delete, a compaction and a defragmentation. */
@Timeout(300)
@Needs(ETCD)
@Tag("extended")
class RecoverIT {
    @TempDir
    private Path folder;

    private Path source;
    private Path database;
    private Path wal;
    private Path out;

    @BeforeEach
    void killEtcd() throws Exception {
        source = folder.resolve("etcd");
        out = folder.resolve("out.db");
        try (RealEtcdCluster etcd = RealEtcdCluster.start(source, 1, "--bcrypt-cost=4")) {
            for (String line : List.of(
                    "put /app/a secret-value",
                    "put /app/b 2",
                    "put /other 3",
                    "user add root:secret-password",
                    "user grant-role root root",
                    "auth enable",
                    "--user=root:secret-password del /app/ --prefix",
                    "--user=root:secret-password compact 5",
                    "--user=root:secret-password defrag",
                    "--user=root:secret-password put /last 4")) {
                etcdctl(etcd, line);
            }
        }
        try (DataDirectory directory = DataDirectory.open(source, _ -> {}).orElseThrow()) {
            database = directory.database();
            wal = directory.wal();
        }
    }

    @Test
    void recoversTheNewestStateAndTheOneBeforeACompactedDelete() throws Exception {
        List<String> before = files();
        assertThat(recover(0, out.toString()).out())
                .contains("Recovered 2 keys at revision 6", "etcdutl snapshot restore", "--bump-revision=");

        assertThat(recover(0, "--list").out())
                .containsPattern("5 +2 +delete +root +/app/a to /app/b")
                .contains("1 to 6", "--revision 4")
                .doesNotContain("secret");
        assertThat(recover(0, "--list", "--prefix=/other").out()).doesNotContain("/app");

        assertThat(recover(1, out.toString(), "--revision=4").err()).contains("--yes");
        String report =
                recover(0, out.toString(), "--revision=4", "--yes", "--json").out();
        assertThat(JsonObject.parse(report).object("start").text("source")).isEqualTo("empty-store");
        assertThat(exported()).contains("secret-value").doesNotContain("last");
        assertThat(files()).isEqualTo(before);

        Files.delete(database);
        var documented = CommandDocument.json("recover").types();
        assertThat(JsonShape.of(report)
                        .and(JsonShape.of(recover(0, "--list", "--json").out()))
                        .types())
                .containsOnlyKeys(documented.keySet())
                .allSatisfy((field, types) ->
                        assertThat(documented.get(field)).as(field).containsAll(types));
    }

    @Test
    @Tag("long")
    void marksAPartialResultAndRefusesWithoutAStartingPoint() throws Exception {
        Path moved = Files.move(wal, folder.resolve("elsewhere"));
        assertThat(recover(6, out.toString()).out()).contains("may be missing, because there is no WAL");
        Files.delete(out);

        Files.write(database, new byte[8192]);
        assertThat(recover(1, out.toString()).err()).contains("Damaged: db", "no sound starting point");
        assertThat(recover(1, database.toString(), "--yes").err()).contains("would change the source");
        assertThat(recover(1, out.toString(), "--wal-dir=" + moved, "--revision=7")
                        .err())
                .contains("1 to 6");
        try (Stream<Path> left = Files.list(folder)) {
            assertThat(left).containsExactlyInAnyOrder(source, moved);
        }

        recover(0, out.toString(), "--wal-dir=" + moved);
        assertThat(exported()).contains("last", "other");
    }

    @Test
    @Tag("long")
    void listsSingleDeletesAsOneRowAndWarnsThatKubernetesMarksObjectsFirst() throws Exception {
        assertThat(recover(0, "--list").out()).doesNotContain("Kubernetes");
        source = folder.resolve("kubernetes");
        try (RealEtcdCluster etcd = RealEtcdCluster.start(source, 1)) {
            for (String line : List.of(
                    "put /registry/pods/shop/a 1",
                    "put /registry/secrets/shop/b 2",
                    "del /registry/secrets/shop/b",
                    "del /registry/pods/shop/a")) {
                etcdctl(etcd, line);
            }
        }

        assertThat(recover(0, "--list").out())
                .containsPattern("4 to 5 +2 +delete")
                .contains("--revision 3", "Kubernetes");
    }

    private void etcdctl(RealEtcdCluster etcd, String line) {
        String command =
                "etcdctl --command-timeout=30s --endpoints=" + etcd.endpoints().getFirst() + " " + line;
        assertThat(CommandRun.of(folder, command.split(" ")).status()).as(line).isZero();
    }

    private List<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(source)) {
            return all.map(path -> path + " " + path.toFile().lastModified())
                    .sorted()
                    .toList();
        }
    }

    private String exported() throws IOException {
        Path file = folder.resolve("keys.yaml");
        assertThat(CommandRun.of(folder, "export", file.toString(), "--file", out.toString())
                        .status())
                .isZero();
        return Files.readString(file);
    }

    private CommandRun recover(int status, String... arguments) {
        CommandRun run = CommandRun.of(
                folder,
                Stream.concat(Stream.of("recover", source.toString()), Stream.of(arguments))
                        .toArray(String[]::new));
        assertThat(run.status()).as(run.out() + run.err()).isEqualTo(status);
        return run;
    }
}
