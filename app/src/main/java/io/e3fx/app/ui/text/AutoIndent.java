package io.e3fx.app.ui.text;

import io.e3fx.keyspace.syntax.Format;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Indents the line that Enter starts, and a closing bracket. It reads only the lines nearby, which may be invalid. Immutable. */
record AutoIndent(String text, Format format) {

    /** Longer lines are generated, and their indentation is only kept. */
    private static final int MAX_LINE_CHARS = 4_000;

    /** How far back the bracket that a typed one closes is searched. */
    private static final int MAX_BRACKET_DISTANCE = 100_000;

    private static final String NAME = "(?:\"[^\"]*+\"|'[^']*+'|[^\\s#\"'\\[{](?:[^:#]|:(?=\\S)|(?<=\\S)#)*+)\\h*+:";
    private static final String PROPERTIES = "(?:\\h*+[&!]\\S*+)*+";
    private static final String COMMENT = "(?:\\h++#.*+|\\h*+)";

    private static final Pattern DASHES = Pattern.compile("\\h*+(?:-(?:\\h++|$))*+");
    private static final Pattern ENTRY = Pattern.compile(NAME + "(?:\\h.*+)?");
    private static final Pattern PARENT = Pattern.compile(NAME + "(?=\\h|$)" + PROPERTIES + COMMENT);
    private static final Pattern BLOCK_HEADER =
            Pattern.compile("(?:" + NAME + "(?=\\h))?" + PROPERTIES + "\\h*+[|>][-+\\d]{0,2}+" + COMMENT);

    /** The first line of YAML has no format yet. Prose is capitalized. */
    private static final Pattern UNDETECTED_PARENT = Pattern.compile("\\h*+(?:- )?[a-z_][\\w.-]*+:\\h*+");

    /** Replaces the selection with a new line. Between two brackets, the closing one gets a line of its own. */
    Change enter(int from, int to, String lineEnd) {
        int start = Math.min(from, CursorMovement.lineStart(text, from));
        String kept = Indentation.before(text, from, format != Format.YAML);
        String before = from - start > MAX_LINE_CHARS ? "" : text.substring(start, from);
        boolean isBracket = endsWithBracket(before);
        String indent = isBracket ? below(kept, to) : afterName(before, kept, to);
        if (!indent.equals(kept) && isInBlockScalar(start, kept.length())) {
            return Change.of(text, from, to, lineEnd + kept, from + lineEnd.length() + kept.length());
        }
        if (isBracket && format == Format.YAML) {
            // The content of a flow collection must be indented more than the name of an item.
            indent = below(nameIndent(before), to);
        }
        boolean closes = isBracket && to < text.length() && "}]".indexOf(text.charAt(to)) >= 0;
        String line = lineEnd + indent;
        return Change.of(text, from, to, closes ? line + lineEnd + kept : line, from + line.length());
    }

    private static boolean endsWithBracket(String before) {
        String line = before.strip();
        return (line.endsWith("{") || line.endsWith("[")) && !line.startsWith("#") && !line.startsWith("//");
    }

    private String afterName(String before, String kept, int to) {
        if (format == Format.JSON) {
            return before.stripTrailing().endsWith("\":") ? kept + unit() : kept;
        }
        boolean isYaml = format == Format.YAML
                || (format == Format.PLAIN && UNDETECTED_PARENT.matcher(before).matches());
        if (!isYaml || before.indexOf('\t') >= 0) {
            return kept;
        }
        String name = nameIndent(before);
        String rest = before.substring(name.length());
        if (PARENT.matcher(rest).matches()) {
            return nextLine(to).filter(line -> line.startsWith(name + "- ")).isPresent() ? name : below(name, to);
        }
        if (rest.isEmpty() && !before.isBlank()) {
            return below(kept, to);
        }
        boolean isEntry = ENTRY.matcher(rest).matches();
        if (BLOCK_HEADER.matcher(rest).matches()) {
            return isEntry ? below(name, to) : below(kept, to);
        }
        return isEntry ? name : kept;
    }

    /** The spaces up to what follows the dashes of a YAML line. */
    private static String nameIndent(String line) {
        Matcher dashes = DASHES.matcher(line);
        return " ".repeat(dashes.lookingAt() ? dashes.end() : 0);
    }

    /** The indentation of a parent's child: that of its first child if it has one, because siblings must be aligned. */
    private String below(String parent, int to) {
        return nextLine(to)
                .map(line -> line.substring(0, Indentation.blanksEnd(line, 0, line.length(), format != Format.YAML)))
                .filter(child -> child.length() > parent.length())
                .orElseGet(() -> parent + unit());
    }

    /** The beginning of the next line that is neither blank nor a comment. */
    private Optional<String> nextLine(int offset) {
        for (int line = Blocks.next(text, offset); line >= 0; line = Blocks.next(text, line)) {
            String content = line(line);
            if (!content.isBlank() && !content.strip().startsWith("#")) {
                return Optional.of(content);
            }
        }
        return Optional.empty();
    }

    private String line(int start) {
        return text.substring(start, Math.clamp(CursorMovement.lineEnd(text, start), start, start + MAX_LINE_CHARS));
    }

    private String unit() {
        return Indentation.of(text, format != Format.YAML).unit();
    }

    /** Whether a line with this indentation is text below a {@code |} or {@code >}. */
    private boolean isInBlockScalar(int start, int indent) {
        if (format != Format.YAML) {
            return false;
        }
        int least = indent;
        for (int at = Blocks.previous(text, start); at >= 0 && least > 0; at = Blocks.previous(text, at)) {
            int own = Indentation.blanksEnd(text, at, text.length(), false) - at;
            String line = own < least ? line(at) : "";
            if (line.isBlank()) {
                continue;
            }
            int name = nameIndent(line).length();
            String rest = line.substring(name);
            int parent = ENTRY.matcher(rest).matches() ? name : own;
            if (least > parent && BLOCK_HEADER.matcher(rest).matches()) {
                return true;
            }
            least = own;
        }
        return false;
    }

    /** Aligns a closing bracket that is typed on a blank line with the line that opens it, if that is further left. */
    Optional<Change> close(int caret, String typed) {
        int start = CursorMovement.lineStart(text, caret);
        int end = CursorMovement.lineEnd(text, caret);
        if (start >= caret || Indentation.blanksEnd(text, start, end, true) < end) {
            return Optional.empty();
        }
        int opening = openingLine(start);
        if (opening < 0 || isInBlockScalar(start, caret - start)) {
            return Optional.empty();
        }
        String line = line(opening);
        String indent = format == Format.YAML ? nameIndent(line) : Indentation.before(line, line.length(), true);
        return Optional.of(Change.of(text, start, caret, indent + typed, start + indent.length() + 1))
                .filter(_ -> indent.length() < caret - start);
    }

    /** Returns the start of the nearest earlier line with a bracket that is still open, or -1. */
    private int openingLine(int start) {
        int closedLater = 0;
        for (int line = Blocks.previous(text, start);
                line >= 0 && start - line <= MAX_BRACKET_DISTANCE;
                line = Blocks.previous(text, line)) {
            String brackets = brackets(line);
            for (int at = brackets.length() - 1; at >= 0; at--) {
                closedLater += "}]".indexOf(brackets.charAt(at)) >= 0 ? 1 : -1;
                if (closedLater < 0) {
                    return line;
                }
            }
        }
        return -1;
    }

    /** The brackets of a line that are outside double quotes. */
    private String brackets(int line) {
        StringBuilder found = new StringBuilder();
        boolean isQuoted = false;
        int end = CursorMovement.lineEnd(text, line);
        int at = line;
        while (at < end) {
            char c = text.charAt(at);
            isQuoted ^= c == '"';
            if (!isQuoted && "{}[]".indexOf(c) >= 0) {
                found.append(c);
            }
            at += isQuoted && c == '\\' ? 2 : 1;
        }
        return found.toString();
    }
}
