package io.e3fx.os;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Recovers this process's original arguments. In an ASCII locale, as in most containers, Java decodes each non-ASCII
 * byte as U+FFFD, so a value such as {@code é} would be stored as two replacement characters. On Windows,
 * Java replaces the characters that the ANSI code page lacks, and expands wildcards.
 */
public final class ProcessArguments {

    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
    private static final Path ENVIRONMENT = Path.of("/proc/self/environ");

    private ProcessArguments() {}

    /**
     * Returns the original form of the arguments that Java passed to the main class. They may have raw bytes, which the
     * caller must {@linkplain NativeText#checkText reject} or {@linkplain NativeText#bytes restore}.
     */
    public static String[] of(Class<?> main, String[] arguments) {
        if (!OperatingSystem.current().isWindows()) {
            return recoverUndecoded(List.of(arguments)).toArray(new String[0]);
        }
        // Read the process's command line only if the JVM was started with this main class. If other code has called
        // the main method, as an AOT training run does, the command line has the wrong arguments.
        String command = System.getProperty("sun.java.command", "");
        boolean isJar = command.startsWith(System.getProperty("java.class.path") + " ");
        if (!isJar && !command.startsWith(main.getName() + " ")) {
            return arguments;
        }
        boolean isPackaged = System.getProperty("jpackage.app-path") != null;
        return ofWindows(WindowsCommandLine.ofThisProcess(), main.getName(), isPackaged, List.of(arguments))
                .toArray(new String[0]);
    }

    /**
     * Returns the arguments in a Windows command line: the words after the main class or jar. For a jpackage launcher,
     * they are the words after the executable.
     */
    static List<String> ofWindows(String commandLine, String mainClass, boolean isPackaged, List<String> fallback) {
        List<String> words = WindowsCommandLine.split(commandLine);
        for (int i = 0; i < words.size(); i++) {
            if (isPackaged
                    || words.get(i).equals(mainClass)
                    || (i > 0 && words.get(i - 1).equals("-jar"))) {
                return words.subList(i + 1, words.size());
            }
        }
        return fallback;
    }

    /** Returns the arguments, read again from {@code /proc} if Java failed to decode any of them. */
    static List<String> recoverUndecoded(List<String> arguments) {
        if (arguments.stream().noneMatch(NativeText::hasReplacement)) {
            return arguments;
        }
        try {
            return trailingArguments(Files.readString(COMMAND_LINE, StandardCharsets.ISO_8859_1), arguments);
        } catch (IOException e) {
            return arguments;
        }
    }

    /**
     * Replaces each undecoded argument with its word at the end of the command line, decoded as UTF-8.
     *
     * @param commandLine NUL-terminated words, with one char per byte
     */
    static List<String> trailingArguments(String commandLine, List<String> arguments) {
        List<String> all = Arrays.asList(commandLine.split("\0", -1));
        int end = all.size() - 1;
        if (end < arguments.size()) {
            return arguments;
        }
        List<String> recovered = new ArrayList<>(arguments);
        for (int i = 0; i < arguments.size(); i++) {
            if (NativeText.hasReplacement(arguments.get(i))) {
                String raw = all.get(end - arguments.size() + i);
                recovered.set(i, NativeText.decode(raw.getBytes(StandardCharsets.ISO_8859_1)));
            }
        }
        return recovered;
    }

    /** Returns this process's variables. Those that Java failed to decode are read again as UTF-8. */
    public static Map<String, String> environment() {
        if (System.getenv().values().stream().noneMatch(NativeText::hasReplacement)) {
            return System.getenv();
        }
        try {
            Map<String, String> variables = new HashMap<>(System.getenv());
            for (String entry : new String(Files.readAllBytes(ENVIRONMENT), StandardCharsets.UTF_8).split("\0", -1)) {
                String[] parts = entry.split("=", 2);
                if (parts.length == 2 && NativeText.hasReplacement(variables.getOrDefault(parts[0], ""))) {
                    variables.put(parts[0], parts[1]);
                }
            }
            return variables;
        } catch (IOException e) {
            return System.getenv();
        }
    }
}
