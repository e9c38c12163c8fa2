package io.e3fx.launcher.cluster.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

class DetachedProcessTest {
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX signals")
    void shellFallbackKeepsPidAndIgnoresSigintAndSighup() throws Exception {
        List<String> command = new ArrayList<>(DetachedProcess.IGNORING_SIGNALS);
        command.addAll(List.of("sh", "-c", "kill -INT $$; kill -HUP $$; printf '%s %s' $$ \"$0\"", "two words"));
        Process process = new ProcessBuilder(command).start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8)).isEqualTo(process.pid() + " two words");
        assertThat(process.waitFor()).isZero();
    }
}
