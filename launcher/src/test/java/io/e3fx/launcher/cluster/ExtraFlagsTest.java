package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs cat and echo")
class ExtraFlagsTest {
    @Test
    void returnsOutputOfFlagCheckProcess() throws Exception {
        assertThat(ExtraFlags.awaitOutput(new ProcessBuilder("echo", "a").start(), Duration.ofSeconds(30)))
                .isEqualTo("a");
    }

    @Test
    void killsFlagCheckProcessOnTimeout() throws Exception {
        Process process = new ProcessBuilder("cat").start();

        assertThatThrownBy(() -> ExtraFlags.awaitOutput(process, Duration.ZERO)).hasMessageContaining("timed out");
        assertThat(process.waitFor(Duration.ofSeconds(30))).isTrue();
    }
}
