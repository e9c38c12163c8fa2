package io.e3fx.launcher.cli;

import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.TemporaryCluster;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The training run for the command line's AOT cache: runs common commands against a temporary cluster. */
public final class CommandTrainingRun {

    /**
     * The commands whose classes go into the AOT cache. {@code up} fails because the cluster is already running, but by
     * then it has loaded most of its classes.
     */
    private static final List<String> COMMANDS = List.of(
            "etcdctl put key value",
            "etcdctl get key",
            "etcdctl get --prefix k -w json",
            "etcdctl member list -w table",
            "etcdctl endpoint status",
            "etcdctl lease grant 60",
            "etcdctl del key",
            "ctl set key value",
            "ctl ls",
            "ps",
            "ps --json",
            "status",
            "ls",
            "env",
            "logs",
            "du",
            "up",
            "down",
            "help",
            "version",
            "completion bash");

    private static final int TIMEOUT_MINUTES = 5;

    private CommandTrainingRun() {}

    public static void main(String[] args) throws IOException, ClusterException, InterruptedException {
        // Exit after a timeout, so that a cluster that never becomes ready cannot block the build.
        CompletableFuture.delayedExecutor(TIMEOUT_MINUTES, TimeUnit.MINUTES)
                .execute(() -> System.exit(ExitCode.FAILED));
        PrintStream discarded = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        Console console = new Console(InputStream.nullInputStream(), discarded, discarded);
        try (TemporaryCluster cluster = new TemporaryCluster()) {
            ClusterLayout layout = cluster.start(ClusterSpec.ANY, NodeRuntime.find());
            Map<String, String> environment = Map.of(
                    "E3FX_HOME", cluster.home().root().toString(),
                    "ETCDCTL_ENDPOINTS", layout.endpoints().getFirst().toString());
            COMMANDS.forEach(command -> Main.run(console, environment, command.split(" ", -1)));
        }
        Main.main(new String[] {"version"});
    }
}
