package io.e3fx.launcher.cli.command;

import io.e3fx.launcher.cli.terminal.AnsiColours;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.launcher.cli.terminal.TerminalText;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.text.SimilarWord;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The console, environment variables and data directory with which a command runs. Immutable. */
public record CommandContext(Console console, Map<String, String> environment, ClusterHome home) {

    /** The environment variable that overrides the default cluster name. */
    public static final String CLUSTER_VARIABLE = "E3FX_CLUSTER";

    public CommandContext {
        environment = Map.copyOf(environment);
    }

    public static CommandContext of(Console console, Map<String, String> environment) {
        return new CommandContext(console, environment, ClusterHome.ofUser(environment));
    }

    public AnsiColours colours() {
        return AnsiColours.of(console, environment);
    }

    public void print(List<String> lines) {
        lines.forEach(console.out()::println);
    }

    /** Prints the output of {@code --json}. */
    public void printJson(Object json) {
        console.out().println(JsonOption.text(json));
    }

    public void warn(String warning) {
        console.err().println("e3fx: warning: " + TerminalText.cell(warning));
    }

    /**
     * Returns the named or the default cluster, which need not exist.
     *
     * @throws CommandFailure if the name is invalid
     */
    public KnownCluster cluster(Optional<String> named) throws CommandFailure {
        String name = named.or(() ->
                        Optional.ofNullable(environment.get(CLUSTER_VARIABLE)).filter(value -> !value.isBlank()))
                .orElse(ClusterName.DEFAULT);
        if (!ClusterName.isValid(name)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "invalid cluster name '" + name + "': use letters, digits, dots, underscores and hyphens");
        }
        return home.cluster(name);
    }

    /**
     * Returns the named or the default cluster.
     *
     * @throws CommandFailure if it does not exist; the message suggests a similar name
     */
    public KnownCluster existingCluster(Optional<String> named) throws CommandFailure {
        KnownCluster cluster = cluster(named);
        if (cluster.exists()) {
            return cluster;
        }
        String name = cluster.name();
        List<String> names = clusters().stream().map(KnownCluster::name).toList();
        String hint = SimilarWord.closest(name, names)
                .map(near -> ": did you mean '" + near + "'?")
                .orElseGet(() -> ": start it with '"
                        + ClusterName.commandLine("up", name)
                        + "'"
                        + (names.isEmpty() ? "" : "; 'e3fx ls' lists all clusters"));
        throw new CommandFailure("cluster '" + name + "' does not exist" + hint);
    }

    public List<KnownCluster> clusters() throws CommandFailure {
        try {
            return home.clusters();
        } catch (IOException e) {
            throw new CommandFailure("cannot read the directory " + home.root() + ": " + e.getMessage());
        }
    }
}
