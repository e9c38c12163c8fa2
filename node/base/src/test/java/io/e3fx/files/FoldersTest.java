package io.e3fx.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.FileInputStream;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Only Windows can fail these tests. There, {@code java.io} opens a file so that nobody can delete it. */
@Timeout(60)
class FoldersTest {
    @TempDir
    private Path temporary;

    private Path folder;
    private Path file;

    @BeforeEach
    void createFile() throws Exception {
        folder = temporary.resolve("member");
        file = Files.createFile(Files.createDirectories(folder.resolve("wal")).resolve("log"));
    }

    @Test
    void deletesFileThatIsClosedSoon() throws Exception {
        FutureTask<Path> deletion = new FutureTask<>(() -> {
            Folders.delete(folder);
            return folder;
        });
        try (InputStream _ = new FileInputStream(file.toFile())) {
            Thread thread = Thread.ofPlatform().start(deletion);
            while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
                Thread.yield();
            }
        }

        assertThat(deletion.get()).doesNotExist();
    }

    @Test
    void deletesReadOnlyFile() throws Exception {
        assertThat(file.toFile().setReadOnly()).isTrue();

        Folders.delete(folder);

        assertThat(folder).doesNotExist();
    }

    @Test
    void givesUpOnOpenFileOnlyOnWindows() throws Exception {
        try (InputStream _ = new FileInputStream(file.toFile())) {
            if (OS.WINDOWS.isCurrentOs()) {
                assertThatThrownBy(() -> Folders.delete(folder))
                        .isInstanceOf(FileSystemException.class)
                        .hasMessageContaining(file.toString());
            } else {
                Folders.delete(folder);
                assertThat(folder).doesNotExist();
            }
        }
    }
}
