package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.text.GoFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Parses arguments by etcdctl's rules and rewrites them into a form that picocli parses unambiguously.
 *
 * <p>An option has one or two hyphens, and its value follows {@code =} or is the next argument. Global options precede
 * the command. A command's own options may also follow its positional arguments; an unknown option in that position is
 * treated as a positional argument.
 */
final class GoArguments {

    private final CommandLine command;
    private final List<String> canonical;

    private GoArguments(CommandLine command, List<String> canonical) {
        this.command = command;
        this.canonical = canonical;
    }

    /**
     * Rewrites each option as {@code --option=value}, and inserts {@code --} before the positional arguments.
     *
     * @throws UnmatchedArgumentException if the command is unknown
     * @throws ParameterException if the arguments are invalid
     */
    static List<String> canonical(CommandLine command, List<String> arguments) {
        List<String> canonical = new ArrayList<>();
        new GoArguments(command, canonical).read(arguments);
        return canonical;
    }

    private void read(List<String> arguments) {
        boolean isGroup = !command.getSubcommands().isEmpty();
        boolean runsProgram = command.getCommandName().equals(ExecWatchCommand.NAME);
        List<String> rest = options(isGroup || runsProgram ? arguments : optionsFirst(arguments));
        if (runsProgram && !rest.isEmpty()) {
            List<String> afterKey = options(rest.subList(1, rest.size()));
            rest = new ArrayList<>(rest.subList(0, 1));
            rest.addAll(afterKey);
        }
        if (!isGroup) {
            canonical.add("--");
            canonical.addAll(rest);
        } else if (!rest.isEmpty()) {
            String name = rest.getFirst();
            CommandLine subcommand = command.getSubcommands().get(name);
            if (subcommand == null) {
                throw new UnmatchedArgumentException(command, List.of(name));
            }
            canonical.add(name);
            new GoArguments(subcommand, canonical).read(rest.subList(1, rest.size()));
        }
    }

    /** Consumes the leading options and returns the remaining arguments. */
    private List<String> options(List<String> arguments) {
        int next = 0;
        while (next < arguments.size()) {
            String argument = arguments.get(next);
            if (argument.equals("--")) {
                return arguments.subList(next + 1, arguments.size());
            }
            if (!argument.startsWith("-") || argument.equals("-")) {
                break;
            }
            next++;
            String word = nameAndValue(argument);
            int equals = word.indexOf('=');
            String name = equals < 0 ? word : word.substring(0, equals);
            @Nullable String value = equals < 0 ? null : word.substring(equals + 1);
            OptionSpec option = find(name).orElseThrow(() -> unknown(name));
            if (option.typeInfo().isBoolean()) {
                canonical.add(option.longestName() + "=" + parseBoolean(name, value));
            } else if (value != null) {
                canonical.add(option.longestName() + "=" + value);
            } else if (next < arguments.size()) {
                canonical.add(option.longestName() + "=" + arguments.get(next));
                next++;
            } else {
                throw new ParameterException(command, "flag needs an argument: -" + name);
            }
        }
        return arguments.subList(next, arguments.size());
    }

    /**
     * Moves known options in front of the positional arguments, as etcdctl does. If an option has no {@code =}, the
     * next argument moves with it as its value, unless that argument is itself a known option.
     */
    private List<String> optionsFirst(List<String> arguments) {
        List<String> options = new ArrayList<>();
        List<String> others = new ArrayList<>();
        boolean takesNext = false;
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            if (takesNext && !isOption(argument)) {
                options.add(argument);
                takesNext = false;
            } else if (argument.equals("--")) {
                others.addFirst("--");
                others.addAll(arguments.subList(i + 1, arguments.size()));
                break;
            } else if (isOption(argument)) {
                options.add(argument);
                takesNext = !argument.contains("=");
            } else {
                others.add(argument);
            }
        }
        options.addAll(others);
        return options;
    }

    private boolean isOption(String argument) {
        return argument.startsWith("-")
                && !argument.equals("-")
                && !argument.equals("--")
                && find(nameAndValue(argument).split("=", 2)[0]).isPresent();
    }

    private Optional<OptionSpec> find(String name) {
        String spelled = name.length() == 1 ? "-" + name : "--" + name;
        return Optional.ofNullable(command.getCommandSpec().optionsMap().get(spelled));
    }

    private static String nameAndValue(String argument) {
        return argument.substring(argument.startsWith("--") ? 2 : 1);
    }

    private boolean parseBoolean(String name, @Nullable String value) {
        return value == null
                || GoFormat.parseBoolean(value)
                        .orElseThrow(() -> new ParameterException(
                                command, "invalid boolean value \"" + value + "\" for -" + name + ": parse error"));
    }

    private ParameterException unknown(String name) {
        String problem = "flag provided but not defined: -" + name;
        String spelled = name.length() == 1 ? "-" + name : "--" + name;
        for (CommandLine up = command.getParent(); up != null; up = up.getParent()) {
            if (up.getCommandSpec().optionsMap().containsKey(spelled)) {
                String example = up.getCommandSpec().qualifiedName() + " " + spelled;
                return new ParameterException(command, problem + "; this flag goes before the command: " + example);
            }
        }
        return new ParameterException(command, problem);
    }
}
