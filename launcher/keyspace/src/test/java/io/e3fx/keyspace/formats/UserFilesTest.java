package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserFilesTest {

    @TempDir
    Path folder;

    @Test
    void reportsMissingFile() {
        assertThatThrownBy(() -> UserFiles.text(folder.resolve("missing")))
                .hasFieldOrPropertyWithValue("fault", Fault.NOT_FOUND);
    }

    @Test
    void readsFileUpToSizeLimit() throws Exception {
        Path file = Files.write(folder.resolve("large"), new byte[UserFiles.MAX_BYTES]);
        assertThat(UserFiles.bytes(file).length).isEqualTo(UserFiles.MAX_BYTES);
        Files.write(file, new byte[UserFiles.MAX_BYTES + 1]);
        assertThatThrownBy(() -> UserFiles.bytes(file)).hasFieldOrPropertyWithValue("fault", Fault.TOO_LARGE);
    }
}
