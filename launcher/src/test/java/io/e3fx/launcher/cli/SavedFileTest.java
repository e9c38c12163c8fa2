package io.e3fx.launcher.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.AwkwardFolder;
import io.e3fx.launcher.cluster.SaveFiles;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code save} and {@code up --from} reject invalid files and targets without changing anything. */
class SavedFileTest {

    @TempDir(factory = AwkwardFolder.class)
    private Path home;

    private Path file;

    @BeforeEach
    void prepare() {
        file = home.resolve("saved");
    }

    @Test
    void rejectsInvalidCorruptOrNewerFile() throws Exception {
        byte[] whole = saved(3);

        assertRejected("no such file: " + file);
        Files.writeString(file, "");
        assertRejected(file + ": not an etcd snapshot: the file is empty");
        Files.writeString(file, "some other text, longer than a digest is, which is 32 bytes");
        assertRejected(file + ": not an etcd snapshot: it has no bbolt database header");
        Files.write(file, Arrays.copyOf(whole, whole.length - 1));
        assertRejected(file + " is corrupt");
        Files.write(file, Arrays.copyOf(whole, 12));
        assertRejected(file + " is corrupt");
        whole[15] ^= 1;
        Files.write(file, whole);
        assertRejected(file + " is corrupt");
        Files.write(file, saved(4));
        assertRejected(file + " was saved by a newer version of e3fx");
    }

    private void assertRejected(String reason) {
        CommandRun runResult = CommandRun.of(home, "up", "copy", "--from", file.toString());
        assertThat(runResult).isEqualTo(new CommandRun(1, "", "e3fx: " + reason + "\n"));
        assertThat(home.resolve("clusters")).doesNotExist();
    }

    @Test
    void doesNotRestoreOverExistingCluster() throws Exception {
        SaveFiles.write(file, 1);
        Path data = createCluster();

        CommandRun runResult = CommandRun.of(home, "up", "demo", "--from", file.toString());
        runResult.assertStatus(1);
        assertThat(runResult.err())
                .startsWith("e3fx: this cluster already exists: ")
                .contains("'e3fx up demo'");

        Files.writeString(file, "damaged");
        runResult = CommandRun.of(home, "up", "demo", "--fresh", "--yes", "--from", file.toString());
        runResult.assertStatus(1);

        Path inside = data.resolveSibling("saved");
        SaveFiles.write(inside, 1);
        runResult = CommandRun.of(home, "up", "demo", "--fresh", "--yes", "--from", inside.toString());
        assertThat(runResult.err())
                .isEqualTo("e3fx: " + inside + " is inside this cluster's directory: move it elsewhere first\n");
        assertThat(data).exists();
        assertThat(inside).exists();
    }

    @Test
    void keepsTheDataIfASaveFileExceedsTheMemory() throws Exception {
        SaveFiles.write(file, 30);
        Path data = createCluster();

        CommandRun runResult = CommandRun.of(
                home, "up", "demo", "-d", "--fresh", "--yes", "--memory", "128m", "--from", file.toString());

        runResult.assertStatus(1);
        assertThat(runResult.err()).contains("too much for --memory 128m");
        assertThat(data).exists();
    }

    @Test
    void keepsTheDataIfASeedExceedsTheQuota() throws Exception {
        Path seed = Files.writeString(home.resolve("seed.json"), "{\"big\":\"" + "x".repeat(20_000) + "\"}");
        Path data = createCluster();

        CommandRun runResult = CommandRun.of(
                home,
                "up",
                "demo",
                "-d",
                "--fresh",
                "--yes",
                "--member-flag=--quota-backend-bytes=10000",
                "--seed",
                seed.toString());

        runResult.assertStatus(1);
        assertThat(runResult.err()).contains("the seed needs 20 KiB");
        assertThat(data).exists();
    }

    @Test
    void doesNotOverwriteFileWithoutConfirmation() throws Exception {
        var _ = createCluster();
        Files.writeString(file, "mine");

        CommandRun runResult = CommandRun.of(home, "save", file.toString(), "demo");
        assertThat(runResult)
                .isEqualTo(new CommandRun(
                        1,
                        "",
                        "e3fx: this deletes the contents of " + file
                                + ": pass --yes to confirm, because there is no terminal for a prompt\n"));
        assertThat(CommandRun.onTerminal(home, "n\n", "save", file.toString(), "demo")
                        .err())
                .contains("nothing was deleted");
        assertThat(file).hasContent("mine");

        for (Path place : new Path[] {home, home.resolve("nosuch").resolve("saved")}) {
            assertThat(CommandRun.of(home, "save", "--yes", place.toString(), "demo")
                            .err())
                    .isEqualTo("e3fx: " + place
                            + " is not a regular file, or its directory does not exist: specify another path\n");
        }
    }

    /** Creates a stopped cluster that has data. */
    private Path createCluster() throws Exception {
        Path folder = ClusterFixture.prepare(home.resolve("clusters").resolve("demo"));
        return Files.createDirectories(folder.resolve("etcd1.etcd"));
    }

    private static byte[] saved(int form) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write("e3fx-snap".getBytes(UTF_8));
        bytes.write(form);
        bytes.write("what members alone understand".getBytes(UTF_8));
        bytes.write(MessageDigest.getInstance("SHA-256").digest(bytes.toByteArray()));
        return bytes.toByteArray();
    }
}
