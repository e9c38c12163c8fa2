package io.e3fx.launcher.cli.completion;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Generates shell scripts that complete commands, options, enum values, cluster names and member names. Each script
 * determines the subcommand from the words typed so far, and reads the names from the clusters' files.
 */
public final class Completion {

    public enum Shell {
        BASH,
        ZSH,
        FISH
    }

    /** The options that select the cluster whose member names are completed. */
    static final List<String> CLUSTER_OPTIONS = List.of("-c", "--cluster");

    /** The commands for which every operand and option value is completed as a file name. */
    private static final List<String> ETCDCTL = List.of("ctl", "etcdctl");

    /** The parameter label that denotes a cluster name. */
    private static final String CLUSTER_LABEL = "NAME";

    private static final String MEMBER_LABEL = "MEMBER";
    private static final String FILE_LABEL = "FILE";

    /** The kind of an operand or of an option's value. */
    sealed interface Value {
        record Nothing() implements Value {}

        record Files() implements Value {}

        record Clusters() implements Value {}

        record Members() implements Value {}

        record OneOf(List<String> words) implements Value {}
    }

    /**
     * An option of a command.
     *
     * @param value the kind of its value, or empty if it takes none
     */
    record CommandOption(List<String> names, String description, Optional<Value> value) {}

    /**
     * A command, with the subcommands, options and operand that may follow it.
     *
     * @param path the qualified name, such as "ctl member"; empty for the program itself
     * @param commands the descriptions of the subcommands, by name
     */
    record CommandNode(String path, Map<String, String> commands, List<CommandOption> options, Value operand) {}

    private final String program;
    private final NameFiles names;
    private final List<CommandNode> nodes = new ArrayList<>();

    /**
     * Collects the commands and options of {@code line}.
     *
     * @param others the descriptions of separate programs that are invoked like subcommands, by name
     * @param home the data directory to use if {@code E3FX_HOME} is not set
     */
    public Completion(CommandLine line, Map<String, String> others, Path home) {
        this.program = line.getCommandName();
        this.names = new NameFiles(home);
        collect(line, "");
        others.forEach((name, description) -> {
            nodes.getFirst().commands().putIfAbsent(name, description);
            nodes.add(new CommandNode(name, Map.of(), List.of(), new Value.Files()));
        });
    }

    public String text(Shell shell) {
        List<String> lines = switch (shell) {
            case BASH -> new BashScript(this).lines();
            case ZSH -> new ZshScript(this).lines();
            case FISH -> new FishScript(this).lines();
        };
        return String.join("\n", lines) + "\n";
    }

    String program() {
        return program;
    }

    NameFiles names() {
        return names;
    }

    List<CommandNode> nodes() {
        return nodes;
    }

    /** Returns the qualified names of all subcommands. */
    List<String> paths() {
        return nodes.stream()
                .map(CommandNode::path)
                .filter(path -> !path.isEmpty())
                .toList();
    }

    /**
     * Returns a POSIX shell {@code case} branch for each option that takes a value.
     *
     * @param what returns the shell code that completes a value
     */
    List<String> valueCases(Function<Value, String> what) {
        List<String> cases = new ArrayList<>();
        for (CommandNode node : nodes) {
            for (CommandOption option : node.options()) {
                String before = option.names().stream()
                        .map(name -> "'" + node.path() + " " + name + "'")
                        .collect(Collectors.joining("|"));
                option.value().ifPresent(value -> cases.add("        " + before + ") " + what.apply(value) + " ;;"));
            }
        }
        return cases;
    }

    private void collect(CommandLine line, String path) {
        CommandSpec spec = line.getCommandSpec();
        boolean isEtcdctl = ETCDCTL.contains(path.split(" ", 2)[0]);
        List<CommandOption> options = spec.options().stream()
                .filter(option -> !option.hidden())
                .map(option -> commandOption(option, isEtcdctl))
                .toList();
        Value operand = spec.positionalParameters().stream()
                .findFirst()
                .map(positional -> value(positional, isEtcdctl || path.equals("run")))
                .orElseGet(Value.Nothing::new);
        Map<String, String> commands = new TreeMap<>();
        nodes.add(new CommandNode(path, commands, options, operand));
        line.getSubcommands().forEach((name, child) -> {
            if (child.getCommandSpec().usageMessage().hidden()) {
                return;
            }
            commands.put(name, summary(child.getCommandSpec().usageMessage().description()));
            collect(child, path.isEmpty() ? name : path + " " + name);
        });
    }

    private static CommandOption commandOption(OptionSpec option, boolean isEtcdctl) {
        return new CommandOption(
                List.of(option.names()),
                summary(option.description()),
                option.arity().max() == 0 ? Optional.empty() : Optional.of(value(option, isEtcdctl)));
    }

    private static Value value(ArgSpec argument, boolean isEtcdctl) {
        if (isEtcdctl || argument.paramLabel().equals(FILE_LABEL)) {
            return new Value.Files();
        }
        Optional<Class<?>> choices = Stream.concat(Stream.of(argument.type()), Arrays.stream(argument.auxiliaryTypes()))
                .filter(Class::isEnum)
                .findFirst();
        if (choices.isPresent()) {
            return new Value.OneOf(Arrays.stream(choices.get().getEnumConstants())
                    .map(choice -> choice.toString().toLowerCase(Locale.ROOT))
                    .toList());
        }
        boolean isCluster = argument instanceof OptionSpec option
                ? Arrays.asList(option.names()).containsAll(CLUSTER_OPTIONS)
                : argument.paramLabel().equals(CLUSTER_LABEL);
        if (isCluster) {
            return new Value.Clusters();
        }
        return argument.paramLabel().equals(MEMBER_LABEL) ? new Value.Members() : new Value.Nothing();
    }

    private static String summary(String[] description) {
        return Arrays.stream(description).findFirst().orElse("").replaceFirst("[.:]$", "");
    }

    /** Formats the words as one {@code case} pattern, wrapped over several lines. */
    static List<String> wrapped(List<String> words, String indent) {
        final int width = 110;
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder(indent);
        for (int i = 0; i < words.size(); i++) {
            String piece = "'" + words.get(i) + "'" + (i + 1 < words.size() ? "|" : ")");
            if (line.length() + piece.length() > width) {
                lines.add(line + "\\");
                line = new StringBuilder(indent);
            }
            line.append(piece);
        }
        lines.add(line.toString());
        return lines;
    }
}
