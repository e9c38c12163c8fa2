package io.e3fx.launcher.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Generates the tables of options and exit statuses in docs/commands.md from the commands' help. A comment on the page
 * says which table follows it. An option that several commands share is described where it first appears.
 */
final class CommandTables {
    /** The page's introduction describes these options and statuses for all commands. */
    private static final Set<String> COMMON_OPTIONS = Set.of("--help", "--cluster", "--yes", "--json");

    static final Set<String> COMMON_STATUSES = Set.of("0", "1", "2", "3", "130", "143");

    private static final Pattern TABLE = Pattern.compile("(?m)^(<!-- Generated: (.+) -->\n)(?:\\|.*\n)*");
    private static final String OPTIONS_OF = "options of ";
    private static final String OPTIONS_HEADER = "| option | meaning |\n|---|---|\n";

    private final CommandLine line;
    private final List<String> commands;

    /** For each row that the page has so far, the command under which it stands. */
    private final Map<String, String> described = new HashMap<>();

    private CommandTables(CommandLine line, List<String> commands) {
        this.line = line;
        this.commands = commands;
    }

    /** Returns the page with its tables generated again. */
    static String update(String page, CommandLine line, List<String> commands) {
        CommandTables tables = new CommandTables(line, commands);
        return TABLE.matcher(page)
                .replaceAll(table -> Matcher.quoteReplacement(table.group(1) + tables.table(table.group(2))));
    }

    private String table(String subject) {
        return switch (subject) {
            case "exit statuses" -> exitStatuses();
            case "connection options" ->
                spec("import").options().stream()
                        .filter(this::isConnectionOption)
                        .map(option -> row(option, ""))
                        .collect(Collectors.joining("", OPTIONS_HEADER, ""));
            default -> options(List.of(subject.substring(OPTIONS_OF.length()).split(", ", -1)));
        };
    }

    private String exitStatuses() {
        Map<Integer, String> rows = new TreeMap<>();
        for (String command : commands) {
            spec(command).usageMessage().exitCodeList().forEach((status, meaning) -> {
                if (!COMMON_STATUSES.contains(status)) {
                    String row = "| %s | `%s` | %s |\n".formatted(status, command, meaning);
                    rows.merge(Integer.valueOf(status), row, String::concat);
                }
            });
        }
        return "| status | command | meaning |\n|---|---|---|\n" + String.join("", rows.values());
    }

    private String options(List<String> section) {
        StringBuilder table = new StringBuilder(OPTIONS_HEADER);
        for (String command : section) {
            String prefix = section.size() > 1 ? "`" + command + "`: " : "";
            Map<String, List<String>> sharedByCommand = new LinkedHashMap<>();
            for (OptionSpec option : spec(command).options()) {
                if (COMMON_OPTIONS.contains(option.longestName()) || isConnectionOption(option)) {
                    continue;
                }
                String first = described.putIfAbsent(row(option, ""), command);
                if (first == null) {
                    table.append(row(option, prefix));
                } else {
                    sharedByCommand
                            .computeIfAbsent(first, _ -> new ArrayList<>())
                            .add(names(option));
                }
            }
            sharedByCommand.forEach((first, names) ->
                    table.append("| %s%s | As for `%s`. |\n".formatted(prefix, String.join(", ", names), first)));
        }
        return table.toString();
    }

    /** The connection options are all that {@code import} and {@code bench} share, apart from the common ones. */
    private boolean isConnectionOption(OptionSpec option) {
        String name = option.longestName();
        return !COMMON_OPTIONS.contains(name)
                && spec("import").findOption(name) != null
                && spec("bench").findOption(name) != null;
    }

    private static String row(OptionSpec option, String prefix) {
        String parameter = option.arity().min() > 0 ? " " + option.paramLabel().replace("|", "\\|") : "";
        return "| %s%s%s | %s |\n".formatted(prefix, names(option), parameter, String.join(" ", option.description()));
    }

    private static String names(OptionSpec option) {
        return Arrays.stream(option.names()).collect(Collectors.joining("`, `", "`", "`"));
    }

    private CommandSpec spec(String command) {
        return line.getSubcommands().get(command).getCommandSpec();
    }
}
