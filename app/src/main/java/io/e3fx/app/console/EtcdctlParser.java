package io.e3fx.app.console;

import io.e3fx.app.copyas.ShellWords;
import io.e3fx.app.copyas.ShellWords.UnsupportedSyntaxException;
import io.e3fx.launcher.cli.etcdctl.v3.EmbeddedCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the arguments, variables and standard input of an etcdctl command in shell text. Runs nothing. */
final class EtcdctlParser {

    /** A parsed command. {@code isRedirected} is true if its output is sent to a file or a pipe. */
    record Line(EmbeddedCommand command, boolean isRedirected) {}

    private static final Pattern PROMPT = Pattern.compile("\\A(\\s|#.*\\n)*+([$#] )?");
    private static final Pattern BEFORE_ARGUMENTS =
            Pattern.compile("(?s)sudo|env|\\w+=.*|([^-]\\S*/|/)?(e3fx|etcdctl|ctl)");
    private static final Pattern HERE_DOCUMENT =
            Pattern.compile("(?s)<< *(['\"]?)(\\w+)\\1 *\\n(.*?)(?<=\\n)\\2(?=\\n|\\z)(.*)");

    private EtcdctlParser() {}

    static Line parse(String text) throws UnsupportedSyntaxException {
        ShellWords.Command command = ShellWords.splitLine(PROMPT.matcher(text).replaceFirst(""));
        Optional<String> piped = command.rest().startsWith("|") ? printed(command.words()) : Optional.empty();
        if (piped.isPresent()) {
            command = ShellWords.splitLine(command.rest().substring(1).strip());
            requireEnd(command.rest());
        }
        List<String> words = new ArrayList<>(command.words());
        Map<String, String> environment = new HashMap<>();
        while (!words.isEmpty() && BEFORE_ARGUMENTS.matcher(words.getFirst()).matches()) {
            String[] assignment = words.removeFirst().split("=", 2);
            if (assignment.length == 2) {
                environment.put(assignment[0], assignment[1]);
            }
        }
        if (words.contains("put") && command.rest().startsWith("\n")) {
            // Reject further lines after a put. They would count as its standard input, so the next command of a pasted
            // script could become the key's value.
            requireEnd(command.rest());
        }
        String input = piped.orElse(input(command.rest()));
        return new Line(new EmbeddedCommand(words, environment, input), command.isRedirected());
    }

    /**
     * Returns the output of the command on the left of a pipe, without running it. Supports only two commands:
     * {@code echo} without options or escapes, and the {@code printf} that the app's "Copy as" menu generates.
     */
    private static Optional<String> printed(List<String> words) {
        if (words.size() > 2 && words.subList(0, 2).equals(List.of("printf", "%s\\n"))) {
            return Optional.of(String.join("\n", words.subList(2, words.size())) + "\n");
        }
        return Optional.of(String.join(" ", words) + "\n")
                .filter(line -> line.matches("echo (?!-)[^\\\\]*"))
                .map(line -> line.substring("echo ".length()));
    }

    private static String input(String rest) throws UnsupportedSyntaxException {
        if (rest.startsWith("<<<")) {
            ShellWords.Command string = ShellWords.splitLine(rest.substring(3));
            requireEnd(string.words().size() == 1 && !string.isRedirected() ? string.rest() : "<<<");
            return string.words().getFirst() + "\n";
        }
        if (!rest.startsWith("<<")) {
            return rest.isBlank() || rest.startsWith("|") ? "" : rest.substring(1);
        }
        Matcher document = HERE_DOCUMENT.matcher(rest);
        // If the here-document's delimiter is unquoted, a shell would expand $, ` and \ in the text, so reject those
        // characters.
        if (!document.matches()
                || (document.group(1).isEmpty() && !document.group(3).matches("[^$`\\\\]*"))) {
            throw new UnsupportedSyntaxException("<<");
        }
        requireEnd(document.group(4));
        return document.group(3);
    }

    private static void requireEnd(String rest) throws UnsupportedSyntaxException {
        if (!rest.isBlank()) {
            throw new UnsupportedSyntaxException(rest.strip().split("\\s", 2)[0]);
        }
    }
}
