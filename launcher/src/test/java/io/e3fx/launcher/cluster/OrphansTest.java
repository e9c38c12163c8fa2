package io.e3fx.launcher.cluster;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class OrphansTest {

    /** As in a container without an init process. */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
    void doesNotWaitForMemberThatNobodyReaps() throws Exception {
        // The shell becomes cat before the child is killed, and cat never reaps it.
        Process parent = new ProcessBuilder("sh", "-c", "tail -f /dev/null & echo $!; exec cat").start();
        try {
            long pid = Long.parseLong(parent.inputReader().readLine());
            ProcessHandle member = ProcessHandle.of(pid).orElseThrow();
            parent.outputWriter().append("echo\n").flush();
            parent.inputReader().readLine();

            member.destroyForcibly();

            assertTimeoutPreemptively(ClusterFixture.TIMEOUT, () -> Orphans.awaitExit(List.of(member)));
        } finally {
            parent.descendants().forEach(ProcessHandle::destroyForcibly);
            parent.destroyForcibly();
        }
    }
}
