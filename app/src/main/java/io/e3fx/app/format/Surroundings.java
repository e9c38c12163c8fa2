package io.e3fx.app.format;

import io.e3fx.keyspace.syntax.Formats;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds what a program may read besides the paths and values of an outline. If that has changed, a comparison by setting would
 * omit the change, or call it layout. Not thread-safe.
 */
final class Surroundings {

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w++)");

    private static final Pattern COMMENT = Pattern.compile("\\h*+(#.*)");

    private final String text;
    private final int[] separators;

    /** Without an extension or nesting, {@code color: #fff} may as well be properties or prose, where it has no comment. */
    private final boolean mayHaveNoComments;

    /** How often each variable or anchor has been defined so far. */
    private final Map<String, Integer> definitions = new HashMap<>();

    /** For each path, a description of each of its occurrences. */
    private final Map<String, List<String>> found = new HashMap<>();

    private Surroundings(String name, Setting root) {
        text = root.source();
        separators = ValueWarning.Repeated.DOCUMENT_BREAK
                .matcher(text)
                .results()
                .mapToInt(MatchResult::start)
                .toArray();
        mayHaveNoComments =
                Syntax.ofName(name).isEmpty() && root.children().stream().noneMatch(Setting::isContainer);
        addBelow("", root);
    }

    /** Whether each path that both outlines have occurs as often, and in the same surroundings. They must have one syntax. */
    static boolean areAlike(String name, Setting before, Setting after) {
        if (before.syntax() == Syntax.JSON || before.syntax() == Syntax.TOML) {
            return true;
        }
        Map<String, List<String>> old = new Surroundings(name, before).found;
        Map<String, List<String>> now = new Surroundings(name, after).found;
        return now.entrySet().stream()
                .allMatch(path -> path.getValue().equals(old.getOrDefault(path.getKey(), path.getValue())));
    }

    private void addBelow(String path, Setting container) {
        // In INI, repeated names may be rules or sections whose order among the other lines matters.
        boolean countsRepeats = container.syntax() == Syntax.INI || container.syntax() == Syntax.LINES;
        Set<String> names = new HashSet<>();
        int repeatCount = 0;
        for (Setting child : container.children()) {
            if (countsRepeats && !names.add(child.name())) {
                repeatCount++;
            }
            String own = FieldPath.of(path, container, child.index());
            String description = child.syntax().isFlat() ? repeatCount + ofLine(child) : ofYaml(child);
            found.computeIfAbsent(own, _ -> new ArrayList<>(1)).add(description);
            addBelow(own, child);
        }
    }

    /** Describes what precedes the name, such as {@code export} or {@code [[}, the document, and the variables that are set. */
    private String ofLine(Setting setting) {
        int lineStart = setting.start();
        while (lineStart > 0 && "\r\n\uFEFF".indexOf(text.charAt(lineStart - 1)) < 0) {
            lineStart--;
        }
        String prefix = text.substring(lineStart, setting.start()).strip();
        int document = Arrays.binarySearch(separators, setting.start());
        boolean expandsInOrder = setting.syntax() != Syntax.PROPERTIES && !setting.isContainer();
        List<String> variables = VARIABLE.matcher(expandsInOrder ? setting.text() : "")
                .results()
                .map(variable -> variable.group(1))
                .filter(definitions::containsKey)
                .toList();
        definitions.merge(setting.name(), 1, Integer::sum);
        return " " + prefix + " " + document + " " + variables;
    }

    /** Describes the definition that an alias refers to, the quotes of a name such as {@code "on"}, and a doubtful comment. */
    private String ofYaml(Setting setting) {
        if (setting.properties().startsWith("&")) {
            definitions.merge(setting.properties().split(" ", 2)[0].replaceFirst("&", "*"), 1, Integer::sum);
        }
        int definition = setting.kind() == Setting.Kind.ALIAS ? definitions.getOrDefault(setting.spelling(), 1) : 1;
        boolean isQuoted = setting.nameEnd() - setting.start() > setting.name().length();
        boolean needsQuotes = isQuoted && !Formats.isYamlString(setting.name());
        return definition + " " + needsQuotes + " " + doubtfulComment(setting).orElse("");
    }

    private Optional<String> doubtfulComment(Setting setting) {
        if (!mayHaveNoComments) {
            return Optional.empty();
        }
        var comment = COMMENT.matcher(text).region(setting.to(), text.length());
        return comment.lookingAt() ? Optional.of(comment.group(1)) : Optional.empty();
    }
}
