package io.e3fx.launcher.cli.etcdctl.v3;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Finds the command in the arguments as etcdctl does. Stateless. */
final class CommandWords {

    private CommandWords() {}

    /**
     * Spells out each command that is given by a unique prefix, and moves the flags between a group and its command
     * after the command.
     */
    static List<String> canonical(CommandLine root, List<String> arguments) {
        List<String> result = new ArrayList<>();
        List<String> moved = new ArrayList<>();
        CommandLine level = root;
        int next = 0;
        while (next < arguments.size()
                && !level.getSubcommands().isEmpty()
                && !arguments.get(next).equals("--")) {
            String word = arguments.get(next);
            if (word.startsWith("-")) {
                OptionSpec option = root.getCommandSpec().optionsMap().get(word);
                boolean hasValue = option != null && !option.typeInfo().isBoolean();
                int end = Math.min(arguments.size(), next + (hasValue ? 2 : 1));
                (level.getParent() == null ? result : moved).addAll(arguments.subList(next, end));
                next = end;
                continue;
            }
            List<CommandLine> matches = matches(level, word);
            if (matches.size() != 1) {
                break;
            }
            level = matches.getFirst();
            result.add(level.getCommandName());
            next++;
        }
        result.addAll(moved);
        result.addAll(arguments.subList(next, arguments.size()));
        return result;
    }

    private static List<CommandLine> matches(CommandLine level, String word) {
        CommandLine exact = level.getSubcommands().get(word);
        return exact != null
                ? List.of(exact)
                : level.getSubcommands().values().stream()
                        .filter(command ->
                                !word.isEmpty() && command.getCommandName().startsWith(word))
                        .toList();
    }
}
