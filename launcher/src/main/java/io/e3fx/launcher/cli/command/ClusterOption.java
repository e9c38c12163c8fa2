package io.e3fx.launcher.cli.command;

import java.util.Optional;
import picocli.CommandLine.Option;

/** The {@code --cluster} option, for commands whose positional arguments are not cluster names. */
public final class ClusterOption {

    @Option(
            names = {"-c", "--cluster"},
            paramLabel = "NAME",
            description = "Cluster name (default: $" + CommandContext.CLUSTER_VARIABLE + ", or 'default').")
    private Optional<String> name = Optional.empty();

    public Optional<String> name() {
        return name;
    }
}
