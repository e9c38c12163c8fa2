package io.e3fx.launcher.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.AwkwardFolder;
import io.e3fx.launcher.cluster.ClusterFixture;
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
    void whatIsNoWholeFileOfThisVersionFoundsNothing() throws Exception {
        byte[] whole = saved(3);

        assertRefused("no such file: " + file);
        Files.writeString(file, "");
        assertRefused(file + ": not an etcd snapshot: the file is empty");
        Files.writeString(file, "some other text, longer than a digest is, which is 32 bytes");
        assertRefused(file + ": not an etcd snapshot: it has no bbolt database header");
        Files.write(file, Arrays.copyOf(whole, whole.length - 1));
        assertRefused(file + " is corrupt");
        Files.write(file, Arrays.copyOf(whole, 12));
        assertRefused(file + " is corrupt");
        whole[15] ^= 1;
        Files.write(file, whole);
        assertRefused(file + " is corrupt");
        Files.write(file, saved(4));
        assertRefused(file + " was saved by a newer version of e3fx");
    }

    private void assertRefused(String why) {
        CommandRun ran = CommandRun.of(home, "up", "copy", "--from", file.toString());
        assertThat(ran).isEqualTo(new CommandRun(1, "", "e3fx: " + why + "\n"));
        assertThat(home.resolve("clusters")).doesNotExist();
    }

    @Test
    void aClusterThatExistsKeepsItsData() throws Exception {
        Files.write(file, saved(2));
        Path data = found();

        CommandRun ran = CommandRun.of(home, "up", "demo", "--from", file.toString());
        assertThat(ran.status()).isEqualTo(1);
        assertThat(ran.err()).startsWith("e3fx: this cluster already exists: ");

        Files.writeString(file, "damaged");
        ran = CommandRun.of(home, "up", "demo", "--fresh", "--yes", "--from", file.toString());
        assertThat(ran.status()).isEqualTo(1);

        Path inside = data.resolveSibling("saved");
        Files.write(inside, saved(2));
        ran = CommandRun.of(home, "up", "demo", "--fresh", "--yes", "--from", inside.toString());
        assertThat(ran.err())
                .isEqualTo("e3fx: " + inside + " is inside this cluster's directory: move it elsewhere first\n");
        assertThat(data).exists();
        assertThat(inside).exists();
    }

    @Test
    void whatIsThereIsNotReplacedUnasked() throws Exception {
        var _ = found();
        Files.writeString(file, "mine");

        CommandRun ran = CommandRun.of(home, "save", file.toString(), "demo");
        assertThat(ran)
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
    private Path found() throws Exception {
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
