package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class JvmOptionsTest {

    @Test
    void everyStartOfTheAppTunesTheJvmAlike() throws IOException {
        assertThat(jvmOptions("tuning.options")).isNotEmpty().isEqualTo(jvmOptions("window.options"));
    }

    @Test
    void heapIsNotCapped() throws IOException {
        assertThat(jvmOptions("window.options")).noneMatch(option -> option.matches("-Xmx.*|-XX:Max(HeapSize|RAM).*"));
    }

    private static List<String> jvmOptions(String file) throws IOException {
        return Files.readAllLines(Path.of("src/main/jvm", file)).stream()
                .filter(line -> line.startsWith("-X"))
                .toList();
    }
}
