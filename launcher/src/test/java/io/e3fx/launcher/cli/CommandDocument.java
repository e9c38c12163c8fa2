package io.e3fx.launcher.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Reads a command's documentation from docs/commands.md. */
public final class CommandDocument {

    static final Path DOCUMENT = Path.of("..", "docs", "commands.md");
    private static final Pattern NAME = Pattern.compile("`([^`]+)`");
    private static final Pattern EXAMPLES = Pattern.compile("\\A.*\\R+```\\R([^`]*)```");
    /** An invocation ends with its line, at a redirection, or at the end of a command substitution. */
    private static final Pattern INVOCATION = Pattern.compile("\\be3fx ([^>)\\n]+)");

    private CommandDocument() {}

    static String section(String command) throws IOException {
        return Arrays.stream(Files.readString(DOCUMENT).split("(?m)^## ", -1))
                .filter(text -> Arrays.asList(
                                text.lines().findFirst().orElse("").split("[ ,]+", -1))
                        .contains(command))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no section about " + command));
    }

    /** Returns the introduction and the command's section, and that of the connection options if it links to them. */
    static String options(String command) throws IOException {
        String own = Files.readString(DOCUMENT).split("(?m)^## ", 2)[0] + section(command);
        return own.contains("(#connection-options)") ? own + section("Connection") : own;
    }

    /** Returns the arguments of each example of the command in the code block that starts its section. */
    static List<List<String>> examples(String command) throws IOException {
        return EXAMPLES.matcher(section(command))
                .results()
                .flatMap(block -> INVOCATION.matcher(block.group(1)).results())
                .map(invocation -> List.of(invocation.group(1).strip().split(" ", -1)))
                .filter(arguments -> arguments.getFirst().equals(command))
                .toList();
    }

    /** Returns the command's documented JSON fields and their possible types. */
    public static JsonShape json(String command) throws IOException {
        Map<String, Set<String>> fields = new TreeMap<>();
        boolean isInTable = false;
        for (String line : section(command).lines().toList()) {
            if (line.equals("| field | type | meaning |")) {
                isInTable = true;
            } else if (isInTable && line.startsWith("| `")) {
                List<String> cells = Arrays.asList(line.split(" *\\| *", -1));
                Set<String> types = new TreeSet<>(Arrays.asList(cells.get(2).split(" or ", -1)));
                NAME.matcher(cells.get(1)).results().forEach(name -> fields.put(name.group(1), types));
            } else if (isInTable && line.isEmpty()) {
                break;
            }
        }
        return new JsonShape(fields);
    }
}
