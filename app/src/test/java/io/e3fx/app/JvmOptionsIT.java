package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the option files that the build has written. */
class JvmOptionsIT {

    @ParameterizedTest
    @EnabledOnJre(versions = 25, disabledReason = "a later JDK may ignore options")
    @ValueSource(
            strings = {"target/lib/command.options", "target/lib/tuning.options", "../node/target/lib/jvm.options"})
    void jdkKnowsEveryOption(String file) throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(java, "@" + file, "-XX:-IgnoreUnrecognizedVMOptions", "-version")
                .redirectErrorStream(true)
                .start();
        try (BufferedReader output = process.inputReader()) {
            assertThat(output.readAllAsString()).doesNotContain("Unrecognized", "Ignoring option", "deprecated");
        }
        assertThat(process.waitFor()).isZero();
    }

    @Test
    void appUsesG1WithoutALimitOnItsHeap() throws IOException {
        assertThat(Files.readString(Path.of("target/lib/window.options")))
                .contains("-XX:+UseG1GC")
                .doesNotContain("-Xmx", "-XX:MaxHeapSize", "-XX:MaxRAM");
    }
}
