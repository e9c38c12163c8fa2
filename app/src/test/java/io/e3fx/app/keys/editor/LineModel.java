package io.e3fx.app.keys.editor;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * What a key should make of a text with LF line endings. It shares no code with the editor. Each method returns a
 * pattern, because the indentation of a new line is not judged here.
 *
 * @param from the start of the selection
 * @param to its end
 * @param hidden the numbers of the folded lines
 */
record LineModel(String text, int from, int to, Set<Integer> hidden) {

    String unchanged() {
        return Pattern.quote(text);
    }

    String type(String typed) {
        return Pattern.quote(text.substring(0, from) + typed + text.substring(to));
    }

    String enter() {
        return Pattern.quote(text.substring(0, from)) + "\n *(\n *(?=[]}]))?" + Pattern.quote(text.substring(to));
    }

    String erase(int direction) {
        if (from < to) {
            return type("");
        }
        int other = Math.clamp(from + direction, 0, text.length());
        return hidden.contains(lineAt(other))
                ? unchanged()
                : new LineModel(text, Math.min(from, other), Math.max(from, other), hidden).type("");
    }

    String duplicate() {
        List<String> lines = lines();
        lines.addAll(first(), List.copyOf(lines.subList(first(), last() + 1)));
        return unlessHidden(first(), last(), lines);
    }

    String delete() {
        List<String> lines = lines();
        boolean takesBreakAbove = last() == lines.size() - 1;
        lines.subList(first(), last() + 1).clear();
        return unlessHidden(takesBreakAbove ? first() - 1 : first(), last(), lines);
    }

    String move(int direction) {
        List<String> lines = lines();
        int top = Math.min(first(), first() + direction);
        int bottom = Math.max(last(), last() + direction);
        if (top < 0 || bottom >= lines.size() - (lines.getLast().isEmpty() ? 1 : 0)) {
            return unchanged();
        }
        Collections.rotate(lines.subList(top, bottom + 1), direction);
        return unlessHidden(top, bottom, lines);
    }

    String comment() {
        List<String> lines = lines();
        List<String> selected = lines.subList(first(), last() + 1);
        List<String> filled = selected.stream().filter(line -> !line.isBlank()).toList();
        int indent = filled.stream()
                .mapToInt(line -> line.length() - line.stripLeading().length())
                .min()
                .orElse(0);
        if (filled.isEmpty()) {
            selected.add(selected.removeLast() + "# ");
        } else if (filled.stream().allMatch(line -> line.strip().startsWith("#"))) {
            selected.replaceAll(line -> line.replaceFirst("# ?", ""));
        } else {
            selected.replaceAll(
                    line -> line.isBlank() ? line : line.substring(0, indent) + "# " + line.substring(indent));
        }
        return unlessHidden(first(), last(), lines);
    }

    /** The line below counts too, because it is hidden if the last one is folded. */
    private String unlessHidden(int top, int bottom, List<String> lines) {
        boolean touchesHidden = IntStream.rangeClosed(top, bottom + 1)
                .anyMatch(line -> hidden.contains(line) && (line <= lineAt(from) || line > lineAt(to)));
        return touchesHidden ? unchanged() : Pattern.quote(String.join("\n", lines));
    }

    private List<String> lines() {
        return new ArrayList<>(List.of(text.split("\n", -1)));
    }

    private int first() {
        return lineAt(from);
    }

    private int last() {
        return lineAt(Math.max(from, to - 1));
    }

    private int lineAt(int offset) {
        return (int) text.chars().limit(offset).filter(c -> c == '\n').count();
    }
}
