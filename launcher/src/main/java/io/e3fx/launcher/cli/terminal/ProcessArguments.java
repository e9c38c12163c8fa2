package io.e3fx.launcher.cli.terminal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Recovers this process's arguments as UTF-8. In an ASCII locale, as in most containers, Java decodes each non-ASCII
 * byte as U+FFFD, so a value such as {@code é} would be stored as two replacement characters.
 */
public final class ProcessArguments {

    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
    private static final String REPLACEMENT = "\ufffd";

    private ProcessArguments() {}

    /** Returns the arguments, read again from {@code /proc} if Java failed to decode any of them. */
    public static List<String> readable(List<String> arguments) {
        if (arguments.stream().noneMatch(argument -> argument.contains(REPLACEMENT))) {
            return arguments;
        }
        try {
            return last(Files.readString(COMMAND_LINE, StandardCharsets.ISO_8859_1), arguments);
        } catch (IOException e) {
            return arguments;
        }
    }

    /**
     * Returns as many trailing words of the command line as there are arguments, decoded as UTF-8.
     *
     * @param commandLine NUL-terminated words, with one char per byte
     */
    static List<String> last(String commandLine, List<String> arguments) {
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
