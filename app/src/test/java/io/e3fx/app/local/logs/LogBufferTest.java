package io.e3fx.app.local.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.FileManager;
import io.e3fx.os.OperatingSystem;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogBufferTest {

    private static final String LONG = "x".repeat(LogBuffer.MAX_CHARACTERS / 2);

    @Test
    void appendsNewLines() {
        assertThat(LogBuffer.EMPTY.with(List.of("a", "b")).with(List.of("c")).text())
                .isEqualTo("a\nb\nc\n");
    }

    @Test
    void dropsOldestWholeLinesOverLimit() {
        assertThat(LogBuffer.EMPTY
                        .with(List.of("first " + LONG, "second"))
                        .with(List.of(LONG))
                        .text())
                .isEqualTo("second\n" + LONG + "\n");
    }

    @Test
    void keepsEndOfOversizedLine() {
        assertThat(LogBuffer.EMPTY.with(List.of(LONG + LONG + "end")).text())
                .hasSize(LogBuffer.MAX_CHARACTERS)
                .endsWith("xend\n");
    }

    @Test
    void selectsFileManagerByPlatform() {
        Path folder = Path.of("logs");
        assertThat(FileManager.command(OperatingSystem.LINUX, folder)).containsExactly("xdg-open", "logs");
        assertThat(FileManager.command(OperatingSystem.MAC, folder)).containsExactly("open", "logs");
        assertThat(FileManager.command(OperatingSystem.WINDOWS, folder)).containsExactly("explorer", "logs");
    }
}
