package io.e3fx.os;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts a program that the user named. Works around three problems on Windows: Java finds only {@code .exe} files,
 * drops the quotes inside an argument, and lets cmd.exe interpret the arguments of a batch file.
 */
public final class UserCommand {

    /**
     * The name of an environment variable whose value is a percent sign. A reference to it replaces each percent sign
     * in a batch file's arguments, because cmd.exe has no other way to escape one inside quotes.
     */
    private static final String PERCENT_VARIABLE = "E3FX_PERCENT";

    private UserCommand() {}

    /**
     * Starts the builder's command. May modify the builder.
     *
     * @throws IOException also if the program would receive question marks in place of some characters
     */
    public static Process start(ProcessBuilder builder) throws IOException {
        if (OperatingSystem.current().isWindows()) {
            builder.command(forWindows(builder.command(), builder.environment(), file -> new File(file).isFile()));
        }
        requireEncodable(builder);
        return builder.start();
    }

    private static void requireEncodable(ProcessBuilder builder) throws IOException {
        if (!builder.command().stream().allMatch(NativeText::canEncode)) {
            throw new IOException("cannot pass the arguments to the program" + NativeText.LOCALE_ADVICE);
        }
        for (Map.Entry<String, String> variable : builder.environment().entrySet()) {
            // Java passes an inherited variable on as its original bytes.
            boolean isInherited = variable.getValue().equals(System.getenv(variable.getKey()));
            if (!isInherited && !NativeText.canEncode(variable.getValue())) {
                throw new IOException(
                        "cannot pass " + variable.getKey() + " to the program" + NativeText.LOCALE_ADVICE);
            }
        }
    }

    /**
     * Rewrites a command for Windows so that its arguments reach the program unchanged. Adds any variables that the
     * rewritten command needs to {@code environment}.
     */
    static List<String> forWindows(List<String> command, Map<String, String> environment, Predicate<String> isFile)
            throws IOException {
        List<String> words = new ArrayList<>(command);
        // Emulate a leading "env NAME=value", because Windows has no env program.
        if (words.size() > 2 && words.getFirst().equals("env") && !words.get(1).startsWith("-")) {
            words.removeFirst();
            while (words.size() > 1 && words.getFirst().matches("(?s)\\w+=.*")) {
                String[] assignment = words.removeFirst().split("=", 2);
                environment.keySet().removeIf(assignment[0]::equalsIgnoreCase);
                environment.put(assignment[0], assignment[1]);
            }
        }
        Map<String, String> variables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        variables.putAll(environment);
        String program = find(words.removeFirst().replace('/', '\\'), variables, isFile);
        // The batch file pattern allows trailing dots and spaces, because Windows ignores them in a file name.
        if (!program.matches("(?i).*\\.(cmd|bat)[. ]*")) {
            // Quote only the arguments that contain a quotation mark; Java already quotes those with spaces. Quoting
            // all of them would change the meaning of a command such as "cmd /c a && b".
            words.replaceAll(word -> word.contains("\"") ? WindowsCommandLine.quote(word) : word);
            words.addFirst(program);
            return List.copyOf(words);
        }
        words.addFirst(program);
        String line = words.stream().map(UserCommand::quoteForBatch).collect(Collectors.joining(" "));
        if (line.contains("\n") || line.contains("\r")) {
            throw new IOException("cannot pass an argument with a line break to the batch file " + program);
        }
        environment.put(PERCENT_VARIABLE, "%");
        return List.of(variables.getOrDefault("ComSpec", "cmd.exe"), "/d", "/v:off", "/s", "/c", '"' + line + '"');
    }

    /** Finds a program's file the way cmd.exe does. Returns the name itself if there is no such program. */
    private static String find(String name, Map<String, String> variables, Predicate<String> isFile) {
        boolean isPath = name.contains("\\") || name.contains(":");
        String first = variables.containsKey("NoDefaultCurrentDirectoryInExePath") ? "" : ".;";
        Stream<String> stems = isPath
                ? Stream.of(name)
                : Arrays.stream((first + variables.getOrDefault("PATH", ""))
                                .replace("\"", "")
                                .split(";"))
                        .filter(folder -> !folder.isEmpty())
                        .map(folder -> folder + (folder.endsWith("\\") ? "" : "\\") + name);
        List<String> extensions = List.of((";" + variables.getOrDefault("PATHEXT", ".COM;.EXE;.BAT;.CMD")).split(";"));
        return stems.flatMap(stem -> extensions.stream().map(stem::concat))
                .filter(file -> file.matches("(?i).*\\.(com|exe|bat|cmd)"))
                .filter(isFile)
                .findFirst()
                .orElse(name);
    }

    /**
     * Quotes an argument for a batch file. Quotes inside the argument are doubled, so that cmd.exe never sees any part
     * of it as unquoted. This also holds when the batch file passes the argument on with {@code %*}.
     */
    private static String quoteForBatch(String word) {
        return word.matches("[\\w@+:./\\\\-]+")
                ? word
                : WindowsCommandLine.enclose(word, "\"\"").replace("%", "%" + PERCENT_VARIABLE + "%");
    }
}
