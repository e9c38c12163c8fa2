package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code up --detach} on a cluster that another one has started, or is starting. */
@Tag("long")
@Timeout(300)
class RepeatedUpIT {
    @TempDir
    private Path home;

    private KnownCluster cluster;

    @BeforeEach
    void prepare() throws Exception {
        cluster = new KnownCluster(ClusterFixture.prepare(home.resolve("clusters/default"), 1));
    }

    @AfterEach
    void stop() {
        var _ = CommandRun.of(home, "down");
    }

    @Test
    void secondOfTwoAtOnceWaitsAndAttaches() throws Exception {
        Callable<String> up = this::up;
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<String> printed : threads.invokeAll(List.of(up, up))) {
                long pid = cluster.readStatus()
                        .members()
                        .getFirst()
                        .state()
                        .processId()
                        .orElseThrow();
                assertThat(printed.get()).contains("PID " + pid, "keep running in the background");
            }
        }
    }

    @Test
    void examplesHaveALoginOnceAClientHasEnabledAuth() throws Exception {
        assertThat(up()).doesNotContain("--user root", "-u root");

        AuthIT.enableAuth(cluster.readStatus().layout().member("etcd1"), "v3");

        assertThat(up().lines().filter(line -> line.contains("foo") || line.contains("curl ")))
                .hasSize(2)
                .allMatch(line -> line.contains(" --user root ") || line.contains(" -u root "));
    }

    private String up() throws Exception {
        CommandRun run = CommandProcess.run(home, "up", "--detach");
        run.assertStatus(0);
        return run.out();
    }
}
