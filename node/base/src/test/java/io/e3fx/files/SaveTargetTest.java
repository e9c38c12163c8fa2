package io.e3fx.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SaveTargetTest {
    private static final SaveTarget.Content NEW = path -> Files.writeString(path, "new");

    @TempDir
    Path folder;

    @Test
    void replacesConfirmedFileOnlyOnce() throws IOException {
        Path file = Files.writeString(folder.resolve("a.db"), "before");
        SaveTarget target = SaveTarget.replacing(file);

        assertThat(target.write(NEW)).isEqualTo(file).hasContent("new");
        assertThat(target.write(NEW)).hasFileName("a-2.db");
        assertThat(target.write(NEW)).hasFileName("a-3.db");
    }

    @Test
    void neverReplacesFolder() throws IOException {
        Path empty = Files.createDirectory(folder.resolve(".env"));

        assertThat(SaveTarget.replacing(empty).write(NEW)).hasFileName(".env-2");
        assertThat(empty).isDirectory();
    }

    @Test
    void failureKeepsFileAndLeavesNothingBehind() throws IOException {
        Path file = Files.writeString(folder.resolve("a.db"), "before");

        assertThatThrownBy(() -> SaveTarget.replacing(file).write(path -> {
                    NEW.writeTo(path);
                    throw new IOException("full");
                }))
                .hasMessage("full");
        assertThat(file).hasContent("before");
        assertThat(folder.toFile().list()).containsExactly("a.db");
    }
}
