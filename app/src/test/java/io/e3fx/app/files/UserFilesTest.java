package io.e3fx.app.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.files.UnfitFileException.Fault;
import io.e3fx.app.fx.Texts;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserFilesTest {

    @TempDir
    Path folder;

    @Test
    void aMissingFileIsReportedAsMissing() {
        assertThatThrownBy(() -> UserFiles.text(folder.resolve("missing")))
                .hasFieldOrPropertyWithValue("fault", Fault.NOT_FOUND);
    }

    @Test
    void aFileIsReadUpToTheLimit() throws Exception {
        Path file = Files.write(folder.resolve("large"), new byte[UserFiles.MAX_BYTES]);
        assertThat(UserFiles.bytes(file).length).isEqualTo(UserFiles.MAX_BYTES);
        Files.write(file, new byte[UserFiles.MAX_BYTES + 1]);
        assertThatThrownBy(() -> UserFiles.bytes(file)).hasFieldOrPropertyWithValue("fault", Fault.TOO_LARGE);
    }

    @Test
    void everyFaultHasAMessage() {
        Texts texts = Texts.load();
        assertThat(Fault.values())
                .allSatisfy(fault ->
                        assertThat(texts.get("file.fault." + fault, 1, 2, 3)).doesNotContain("{"));
        assertThat(texts.get("file.fault.UNKNOWN", "keys.txt")).contains("-w json");
        assertThat(texts.get("file.fault.TWICE", "a", 3)).isEqualTo("Line 3: Duplicate key a.");
        assertThat(texts.get("file.fault.TWICE", "a", 0)).isEqualTo("Duplicate key a.");
    }
}
