package io.e3fx.os;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Recovers this process's original arguments. In an ASCII locale, as in most containers, Java decodes each non-ASCII
 * byte as U+FFFD, so a value such as {@code é} would be stored as two replacement characters. On Windows,
 * Java replaces the characters that the ANSI code page lacks, and expands wildcards.
 */
public final class ProcessArguments {

    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
    private static final String REPLACEMENT = "\ufffd";

    private ProcessArguments() {}

    /** Returns the original form of the arguments that Java passed to the main class. */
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
        if (arguments.stream().noneMatch(argument -> argument.contains(REPLACEMENT))) {
            return arguments;
        }
        try {
            return trailingArguments(Files.readString(COMMAND_LINE, StandardCharsets.ISO_8859_1), arguments);
        } catch (IOException e) {
            return arguments;
        }
    }

    /**
     * Returns the last {@code arguments.size()} words of the command line, decoded as UTF-8.
     *
     * @param commandLine NUL-terminated words, with one char per byte
     */
    static List<String> trailingArguments(String commandLine, List<String> arguments) {
        List<String> all = Arrays.asList(commandLine.split("\0", -1));
        int end = all.size() - 1;
        if (end < arguments.size()) {
            return arguments;
        }
        return all.subList(end - arguments.size(), end).stream()
                .map(text -> new String(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8))
                .toList();
    }
}
