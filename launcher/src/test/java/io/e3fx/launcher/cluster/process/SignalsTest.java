package io.e3fx.launcher.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.files.ClusterFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class SignalsTest {
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
    void killedProcessIsZombieUntilItsParentReapsIt() throws Exception {
        // The shell becomes cat before the child is killed, and cat never reaps it.
        Process parent = new ProcessBuilder("sh", "-c", "tail -f /dev/null & echo $!; exec cat").start();
        try {
            ProcessHandle child = ProcessHandle.of(
                            Long.parseLong(parent.inputReader().readLine()))
                    .orElseThrow();
            parent.outputWriter().append("echo\n").flush();
            assertThat(parent.inputReader().readLine()).isEqualTo("echo");
            assertThat(Signals.isZombie(child.pid())).isFalse();

            child.destroyForcibly();

            ClusterFixture.await("the child is a zombie", ClusterFixture.TIMEOUT, () -> Signals.isZombie(child.pid()));
        } finally {
            parent.descendants().forEach(ProcessHandle::destroyForcibly);
            parent.destroyForcibly();
        }
    }
}
