package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.ports.PortReservation;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the advice of {@code up} and {@code env}. */
@Timeout(300)
@Tag("long")
class StartAdviceIT {
    @TempDir
    private Path home;

    @AfterEach
    void stopMembers() {
        for (String name : List.of("default", "copy", "later", "other")) {
            var _ = CommandRun.of(home, "down", name);
        }
    }

    @Test
    void explainsBusyPortAndLoginToCopy() throws Exception {
        String backup = home.resolve("backup.db").toString();
        try (PortReservation ports = PortReservation.acquire();
                ServerSocket busy = new ServerSocket(ports.basePort(), 50, InetAddress.getLoopbackAddress())) {
            int port = busy.getLocalPort();
            assertThat(run("up -d -m 1 -p " + port).out())
                    .containsSubsequence("WARNING: port " + port, "ETCDCTL_ENDPOINTS", ":" + (port + 10));
            assertThat(run("env").err()).isEmpty();

            String etcdctl = "etcdctl --dial-timeout 30s --command-timeout 30s --endpoints :";
            run(etcdctl + (port + 10) + " user add root:plum");
            run(etcdctl + (port + 10) + " auth enable");
            run(etcdctl + (port + 10) + " --user root:plum snapshot save", backup);

            assertThat(run("up copy -d -m 1 -p " + (port + 20), "--from", backup)
                            .err())
                    .contains("--user", "--auth");
            run(etcdctl + (port + 20) + " --user root:plum get a");

            // An 'up' in this process would stay the cluster's owner.
            CommandRun first =
                    CommandProcess.run(home, "up", "later", "-d", "-m1", "-p" + (port + 40), "--from", backup);
            assertThat(first.status()).as("%s", first).isZero();
            run("up later -d --auth");
            assertThat(run("du -c later").err()).isEmpty();

            assertThat(run("up other --auth -d -m 1 -p " + (port + 30), "--from", backup)
                            .err())
                    .isEmpty();
            assertThat(run("du -c other").err()).isEmpty();
        }
    }

    private CommandRun run(String words, String... more) {
        CommandRun run = CommandRun.of(
                home,
                Stream.concat(Stream.of(words.split(" ")), Stream.of(more)).toArray(String[]::new));
        assertThat(run.status()).as("%s", run).isZero();
        return run;
    }
}
