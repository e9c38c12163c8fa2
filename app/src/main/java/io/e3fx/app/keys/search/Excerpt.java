package io.e3fx.app.keys.search;

import io.e3fx.app.format.FieldPath;
import io.e3fx.app.format.JsonEscapes;
import io.e3fx.app.format.Setting;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.keyspace.syntax.FormatCheck;

/** The line that shows why a value was found. Immutable. */
record Excerpt(String text, Hit.Match match) {

    /** The maximum context before the match. */
    private static final int CHARACTERS_BEFORE = 45;

    /** Marks a range of the value. */
    static Excerpt of(String value, int start, int end) {
        int from = Math.max(value.lastIndexOf('\n', start - 1) + 1, start - CHARACTERS_BEFORE);
        if (from < start && Character.isLowSurrogate(value.charAt(from))) {
            from++;
        }
        String lead = from > 0 ? "\u2026 " : "";
        // A preview collapses whitespace, so offsets are measured in previews. The dot keeps a space before the match.
        int first = TreeEntry.valuePreview(value.substring(from, start) + ".").length() - 1;
        int last = TreeEntry.valuePreview(value.substring(from, end)).length();
        Hit.Match match = first < last ? new Hit.Match(lead.length() + first, lead.length() + last) : Hit.Match.NONE;
        return new Excerpt(lead + TreeEntry.valuePreview(value.substring(from)), match);
    }

    /** Shows a setting with its whole path, and marks its name or its value. */
    static Excerpt of(Setting setting, boolean marksValue) {
        String path = FieldPath.of(setting);
        String value = setting.isContainer() ? JsonEscapes.readable(setting.text()) : setting.text();
        String line = path + ": " + value;
        if (marksValue && !value.isBlank()) {
            return of(line, path.length() + 2, line.length());
        }
        int name = setting.parent().map(FieldPath::of).orElse("").length();
        return of(line, path.charAt(name) == '.' ? name + 1 : name, path.length());
    }

    /** Marks the character of an error. If a text ends too early, that is the last one. */
    static Excerpt of(String value, FormatCheck.Invalid error) {
        int line = 0;
        for (int number = 1; number < error.line() && value.indexOf('\n', line) >= 0; number++) {
            line = value.indexOf('\n', line) + 1;
        }
        int end = value.stripTrailing().length();
        int at = Math.max(0, Math.min(line + error.column(), end) - 1);
        int start = at > 0 && Character.isLowSurrogate(value.charAt(at)) ? at - 1 : at;
        return of(value, start, value.offsetByCodePoints(start, 1));
    }

    Hit in(KeyNode node) {
        return Hit.of(node, text, match);
    }
}
