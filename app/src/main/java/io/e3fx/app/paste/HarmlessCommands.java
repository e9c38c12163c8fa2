package io.e3fx.app.paste;

import io.e3fx.app.paste.ShellWords.Statement;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Knows the commands of a script that change neither a key nor a variable. Stateless. */
final class HarmlessCommands {

    /** These succeed whatever the machine has. */
    private static final Set<String> SUCCEEDING = Set.of(
            "echo", "@echo", "true", ":", "sleep", "pwd", "clear", "rem", "REM", "pause", "Write-Host", "Write-Output");

    private static final Set<String> OTHERS = Set.of("cat", "date", "ls", "cd", "exit", "logout");

    private static final Pattern SHELL_OPTION = Pattern.compile("[-+][euxo]+|pipefail|errexit|nounset");

    private HarmlessCommands() {}

    /** Whether a program with its arguments is harmless. */
    static boolean includes(List<Word> command) {
        String program = command.getFirst().text();
        List<String> arguments = command.stream().skip(1).map(Word::text).toList();
        String line = String.join(" ", arguments);
        return switch (program) {
            case "printf" -> !line.startsWith("-v");
            case "set" -> !arguments.isEmpty() && arguments.stream().allMatch(SHELL_OPTION.asMatchPredicate());
            case "which", "type", "hash" -> line.matches("\\S*etcdctl");
            case "export" -> line.matches("\\w+");
            default -> SUCCEEDING.contains(program) || OTHERS.contains(program);
        };
    }

    /** Whether the status of a harmless statement depends on the machine. */
    static boolean mayFail(Statement statement) {
        boolean mayReadFile =
                statement.input().filter(input -> !input.isKnown()).isPresent();
        if (mayReadFile || statement.writesFile()) {
            return true;
        }
        List<Word> command = Word.afterAssignments(statement.words());
        String program = command.getFirst().text();
        return switch (program) {
            case "printf", "set", "export" -> false;
            case "cat", "date" -> command.size() > 1;
            default -> !SUCCEEDING.contains(program);
        };
    }
}
