package io.e3fx.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class TemporaryPathTest {
    private static final String LEFTOVER = "e3fx-run-00000000-00000001";

    @TempDir
    private Path root;

    @Test
    void tmpdirReplacesOnlyJavasDefault() {
        assertThat(TemporaryPath.root("/tmp", "/scratch")).isEqualTo("/scratch");
        assertThat(TemporaryPath.root("/var/folders/a/b/T/", "/scratch")).isEqualTo("/scratch");
        assertThat(TemporaryPath.root("/tmp", "")).isEqualTo("/tmp");
        assertThat(TemporaryPath.root("/given", "/scratch")).isEqualTo("/given");
    }

    @Test
    void deletesLeftoversButNotLiveOrUnmarkedFolders() throws IOException {
        try (TemporaryPath live = TemporaryPath.in(root, "run")) {
            live.createFolder();
            leftover(LEFTOVER);
            leftover("e3fx-run-kept");
            Files.createDirectory(root.resolve("e3fx-run-00000000-00000002"));
            Files.createFile(root.resolve("e3fx-run-00000000-00000003.lock"));
            runNext();
            assertThat(live.path()).isDirectory();
        }
        assertThat(root.toFile().list())
                .containsExactlyInAnyOrder("e3fx-run-kept", "e3fx-run-kept.lock", "e3fx-run-00000000-00000002");
    }

    @Test
    void savingDeletesTheUnfinishedFileOfAKilledProcess() throws IOException {
        leftover("e3fx-new-00000000-00000001.part");
        try (AtomicFile file = AtomicFile.open(root.resolve("out.db"))) {
            file.commit();
        }
        assertThat(root.toFile().list()).containsExactly("out.db");
    }

    @Test
    void keepsAnotherUsersLeftover() throws IOException {
        Path folder = leftover(LEFTOVER);
        TemporaryPath.deleteIfAbandoned(root.resolve(LEFTOVER + ".lock"), () -> "someone else");
        assertThat(folder).isNotEmptyDirectory();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs symbolic links")
    void followsNoLinks() throws IOException {
        Path kept = leftover("kept");
        Files.createSymbolicLink(leftover(LEFTOVER).resolve("link"), kept);
        Files.createSymbolicLink(root.resolve("e3fx-run-00000000-00000002"), kept);
        Files.createFile(root.resolve("e3fx-run-00000000-00000002.lock"));
        runNext();
        assertThat(root.resolve(LEFTOVER)).doesNotExist();
        assertThat(kept).isNotEmptyDirectory();
    }

    private Path leftover(String name) throws IOException {
        Files.createFile(root.resolve(name + ".lock"));
        Folders.writePrivate(root.resolve(name).resolve("data"), new byte[1]);
        return root.resolve(name);
    }

    private void runNext() throws IOException {
        try (TemporaryPath next = TemporaryPath.in(root, "run")) {
            next.createFolder();
        }
    }
}
