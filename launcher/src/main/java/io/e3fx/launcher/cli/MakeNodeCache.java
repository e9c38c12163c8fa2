package io.e3fx.launcher.cli;

import io.e3fx.files.TemporaryPath;
import io.e3fx.launcher.bench.Training;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.launcher.cluster.NodeCache;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * A standalone program that creates the members' AOT cache. The node's jars must be in their final
 * location; see {@link NodeCache}.
 */
public final class MakeNodeCache {
    private static final Training SHORT = new Training(Duration.ofMillis(700));
    private static final Training LONG = new Training(Duration.ofSeconds(3));

    private MakeNodeCache() {}

    /**
     * Creates the cache, unless it is up to date. Exits with status 1 on failure. The option {@code --long}, which is
     * used to build release packages, quadruples the duration of the AOT training run.
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        Training training = List.of(args).contains("--long") ? LONG : SHORT;
        System.exit(make(Console.ofProcess(), training));
    }

    private static int make(Console console, Training training) throws IOException, InterruptedException {
        try (TemporaryPath scratch = TemporaryPath.folder("training")) {
            NodeRuntime found = NodeRuntime.find();
            NodeRuntime runtime = found.cache().isPresent()
                    ? found
                    : NodeCache.make(
                            found,
                            scratch.path(),
                            training::run,
                            warning -> console.err().println("e3fx: " + warning));
            console.out().println("AOT cache: " + runtime.cache().orElseThrow());
            return ExitCode.OK;
        } catch (ClusterException e) {
            console.err().println("e3fx: " + e.getMessage());
            return ExitCode.FAILED;
        }
    }
}
