package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the readiness notification that a systemd unit with {@code Type=notify} expects from its main process. */
@Timeout(300)
@EnabledOnOs(OS.LINUX)
@Tag("long")
class ServiceManagerIT {
    private static final String VARIABLE = "NOTIFY_SOCKET";

    @TempDir
    private Path folder;

    @Test
    void memberNotifiesReadinessOnce() throws Throwable {
        assertNotifiesOnce(folder.resolve("notify").toString());
    }

    @Test
    void memberNotifiesReadinessOnAbstractSocket() throws Throwable {
        assertNotifiesOnce("@" + UUID.randomUUID());
    }

    @Test
    void childMembersDoNotNotifySystemd() throws Throwable {
        Path home = folder.resolve("home");
        ClusterFixture.prepare(home.resolve("clusters").resolve("default"));
        String address = folder.resolve("notify").toString();
        try (NotifySocket socket = new NotifySocket(address)) {
            List<String> withVariable = List.of("env", VARIABLE + "=" + address);
            CommandRun up = CommandProcess.runWithin(withVariable, home, "up", "--detach");
            CommandRun down = CommandProcess.run(home, "down");

            assertThat(up.status()).as(up.out()).isZero();
            assertThat(down.status()).as(down.out()).isZero();
            assertThat(socket.next()).isEmpty();
        }
    }

    private void assertNotifiesOnce(String address) throws Throwable {
        List<Integer> ports = ClusterFixture.freePorts(2);
        String client = "http://127.0.0.1:" + ports.getFirst();
        String peer = "http://127.0.0.1:" + ports.getLast();
        List<String> flags = List.of(
                "--data-dir=" + folder.resolve("data"),
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=default=" + peer);
        List<String> command = NodeRuntime.find().command(List.of(), flags);
        Path log = folder.resolve("log");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().put(VARIABLE, address);
        try (NotifySocket socket = new NotifySocket(address)) {
            Process member = builder.start();
            try {
                List<String> printed = new ArrayList<>();
                ClusterFixture.await("the notification", ClusterFixture.TIMEOUT, () -> {
                    printed.add(next(socket));
                    return !printed.getLast().isEmpty() || !member.isAlive();
                });
                assertThat(printed.getLast()).as(Files.readString(log)).isEqualTo("READY=1");
            } finally {
                member.destroy();
                member.waitFor();
            }
            assertThat(socket.next()).isEmpty();
        }
    }

    private static String next(NotifySocket socket) throws Exception {
        try {
            return socket.next();
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
