package io.e3fx.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {
    @TempDir
    Path folder;

    private Path temporary;
    private Path target;

    @BeforeEach
    void names() {
        temporary = folder.resolve("half");
        target = folder.resolve("whole");
    }

    @Test
    void createsFileWithoutLeavingTemporaryFile() throws Exception {
        AtomicFile.write(temporary, target, out -> out.write(new byte[] {1, 2, 3}));
        assertThat(target).hasBinaryContent(new byte[] {1, 2, 3});
        assertThat(temporary).doesNotExist();
    }

    @Test
    void replacesExistingFileCompletely() throws Exception {
        Files.write(target, new byte[] {1, 2, 3, 4});
        AtomicFile.write(temporary, target, out -> out.write(9));
        assertThat(target).hasBinaryContent(new byte[] {9});
    }

    @Test
    void failedWriteKeepsOldFileIntact() throws Exception {
        Files.write(target, new byte[] {1, 2, 3});
        assertThatThrownBy(this::failHalfWay).isInstanceOf(IOException.class).hasMessage("full");
        assertThat(target).hasBinaryContent(new byte[] {1, 2, 3});
    }

    @Test
    void failedWriteDoesNotCreateTarget() {
        assertThatThrownBy(this::failHalfWay).hasMessage("full");
        assertThat(target).doesNotExist();
    }

    @Test
    void nextWriteDiscardsPartialContentOfFailedWrite() throws Exception {
        assertThatThrownBy(this::failHalfWay).hasMessage("full");
        AtomicFile.write(temporary, target, out -> out.write(9));
        assertThat(target).hasBinaryContent(new byte[] {9});
        assertThat(temporary).doesNotExist();
    }

    @Test
    void oldFileStaysReadableDuringWrite() throws Exception {
        Files.write(target, new byte[] {1});
        AtomicFile.write(temporary, target, out -> {
            out.write(2);
            assertThat(target).hasBinaryContent(new byte[] {1});
        });
        assertThat(target).hasBinaryContent(new byte[] {2});
    }

    @Test
    void reportsMissingDirectory() {
        Path nowhere = folder.resolve("missing").resolve("half");
        assertThatThrownBy(() -> AtomicFile.write(nowhere, target, out -> out.write(1)))
                .isInstanceOf(NoSuchFileException.class)
                .hasMessageContaining(nowhere.toString());
    }

    @Test
    void createsOwnerOnlyFilesEvenIfReadableTemporaryFileExists() throws Exception {
        Files.writeString(folder.resolve("whole.tmp"), "leftover");
        AtomicFile.writeSecret(target, "secret");
        try (AtomicFile file = AtomicFile.open(temporary)) {
            file.out().write(1);
            file.commit();
        }

        assertThat(target).hasContent("secret");
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("whole", "half");
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            assertThat(Files.getPosixFilePermissions(target))
                    .isEqualTo(Files.getPosixFilePermissions(temporary))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void discardsUncommittedFile() throws Exception {
        try (AtomicFile file = AtomicFile.open(target)) {
            file.out().write(1);
        }

        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void retriesBlockedRenameBeforeFailing() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        BlockedFiles.Operation blockedThreeTimes = () -> {
            if (attempts.incrementAndGet() % 4 != 0) {
                throw new AccessDeniedException("half");
            }
        };

        AtomicFile.retry(blockedThreeTimes, target, 4);
        assertThat(attempts).hasValue(4);
        assertThatThrownBy(() -> AtomicFile.retry(blockedThreeTimes, target, 3))
                .hasMessage("cannot replace " + target + ": read-only or open in another program");
        assertThatThrownBy(() -> AtomicFile.retry(() -> Files.move(temporary, target), target, 3))
                .isInstanceOf(NoSuchFileException.class);
    }

    private void failHalfWay() throws IOException {
        AtomicFile.write(temporary, target, out -> {
            out.write(new byte[] {7, 7});
            throw new IOException("full");
        });
    }
}
