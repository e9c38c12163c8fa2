package io.e3fx.launcher.cli;

import io.e3fx.launcher.cli.terminal.AnsiColours;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.snapshot.LaterWrites;
import io.e3fx.text.SimilarWord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The surroundings of a command. Immutable.
 *
 * @param console where it reads and prints
 * @param environment the process's variables
 * @param home the folder of the clusters
 */
record CommandContext(Console console, Map<String, String> environment, ClusterHome home) {

    /** Names the cluster that is meant when a command names none. */
    static final String CLUSTER_VARIABLE = "E3FX_CLUSTER";

    CommandContext {
        environment = Map.copyOf(environment);
    }

    static CommandContext of(Console console, Map<String, String> environment) {
        ClusterHome home =
                ClusterHome.of(environment, System.getProperty("os.name"), Path.of(System.getProperty("user.home")));
        return new CommandContext(console, environment, home);
    }

    AnsiColours colours() {
        return AnsiColours.of(console, environment);
    }

    void print(List<String> lines) {
        lines.forEach(console.out()::println);
    }

    /** Warns on standard error if the database at {@code path} lacks writes of its WAL, or may. */
    void warnOfLaterWrites(Path path, LaterWrites writes) {
        writes.warning(path).ifPresent(warning -> console.err().println("e3fx: warning: " + warning));
    }

    /**
     * The cluster of this name, or the default one, whether it exists or not.
     *
     * @throws CommandFailure when the name is not possible
     */
    KnownCluster cluster(Optional<String> named) throws CommandFailure {
        String name = named.or(() ->
                        Optional.ofNullable(environment.get(CLUSTER_VARIABLE)).filter(value -> !value.isBlank()))
                .orElse(ClusterHome.DEFAULT_CLUSTER);
        if (!ClusterHome.isName(name)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "invalid cluster name '" + name + "': use letters, digits, dots, underscores and hyphens");
        }
        return home.cluster(name);
    }

    /**
     * The same, which must exist.
     *
     * @throws CommandFailure when it does not; names the nearest one
     */
    KnownCluster existing(Optional<String> named) throws CommandFailure {
        KnownCluster cluster = cluster(named);
        if (cluster.exists()) {
            return cluster;
        }
        String name = cluster.name();
        List<String> names = clusters().stream().map(KnownCluster::name).toList();
        String hint = SimilarWord.to(name, names)
                .map(near -> ": did you mean '" + near + "'?")
                .orElseGet(() -> ": start it with '"
                        + UpCommand.line(name)
                        + "'"
                        + (names.isEmpty() ? "" : "; 'e3fx ls' lists all clusters"));
        throw new CommandFailure(ExitCode.FAILED, "cluster '" + name + "' does not exist" + hint);
    }

    /** All clusters that exist. */
    List<KnownCluster> clusters() throws CommandFailure {
        try {
            return home.clusters();
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.FAILED, "cannot read the directory " + home.root() + ": " + e.getMessage());
        }
    }
}
