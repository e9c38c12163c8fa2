package io.e3fx.app.format;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The whitespace of a JSON value that is stored on one line. It lets the value be edited formatted, and stored with only
 * the edited bytes changed. Immutable.
 */
public final class JsonLayout {

    private final Setting stored;
    private final String formatted;

    /** The separators for new fields and elements, which are the first ones in the stored value. */
    private final String comma;

    private final String colon;

    private JsonLayout(Setting stored, String formatted) {
        this.stored = stored;
        this.formatted = formatted;
        Optional<String> firstComma =
                first(stored, node -> node.children().size() > 1).map(node -> commaBefore(node, 1));
        Optional<String> firstColon = first(
                        stored, node -> node.isObject() && !node.children().isEmpty())
                .map(node -> colonOf(node.children().getFirst()));
        String space = firstComma.or(() -> firstColon).orElse("").endsWith(" ") ? " " : "";
        comma = firstComma.orElse("," + space);
        colon = firstColon.orElse(":" + space);
    }

    /** Returns the layout of a non-empty object or array on one line; empty for other text, and beyond the limits. */
    public static Optional<JsonLayout> of(String text) {
        if (!isCandidate(text)) {
            return Optional.empty();
        }
        return JsonSettings.parse(text)
                .filter(root -> root.isOneLine() && !root.children().isEmpty())
                .flatMap(root -> JsonFormatter.format(root).map(lines -> new JsonLayout(root, lines)));
    }

    /** Whether the text is one line that starts like an object or an array. Does not parse it. */
    public static boolean isCandidate(String text) {
        String line = (text.startsWith("\uFEFF") ? text.substring(1) : text).strip();
        return (line.startsWith("{") || line.startsWith("[")) && line.indexOf('\n') < 0;
    }

    /** The stored value with one field or element on each line. */
    public String formatted() {
        return formatted;
    }

    /**
     * Returns an edited text in this layout. A text that is not valid JSON is returned as it is, because it is unknown
     * which of its whitespace is data.
     */
    public String store(String edited) {
        Optional<Setting> root = JsonSettings.parse(edited);
        if (root.isEmpty()) {
            return edited;
        }
        String text = stored.source();
        StringBuilder out = new StringBuilder(text.length() + 16).append(text, 0, stored.from);
        write(root.get(), stored, out);
        return out.append(text, stored.to, text.length()).toString();
    }

    private void write(Setting node, @Nullable Setting counterpart, StringBuilder out) {
        if (!node.isObject() && !node.isArray()) {
            out.append(node.source(), node.from, node.to);
            return;
        }
        Setting old = counterpart != null && node.isContainerLike(counterpart) ? counterpart : null;
        out.append(node.isObject() ? '{' : '[');
        if (old == null || old.children().isEmpty() != node.children().isEmpty()) {
            for (int i = 0; i < node.children().size(); i++) {
                writeChild(node.children().get(i), null, out.append(i == 0 ? "" : comma));
            }
        } else if (old.children().isEmpty()) {
            out.append(old.source(), old.from + 1, old.to - 1);
        } else {
            writeChildren(node, old, out);
        }
        out.append(node.isObject() ? '}' : ']');
    }

    private void writeChildren(Setting node, Setting old, StringBuilder out) {
        List<Setting> before = old.children();
        boolean hasSameSize = before.size() == node.children().size();
        int[] places = node.isArray() && hasSameSize ? new int[0] : node.placesIn(old);
        out.append(old.source(), old.from + 1, before.getFirst().start);
        for (int i = 0; i < node.children().size(); i++) {
            // A field that was renamed has no counterpart by name.
            boolean staysInPlace = hasSameSize && (node.isArray() || places[i] < 0);
            int place = staysInPlace ? i : places[i];
            if (i > 0 && place > 0) {
                out.append(old.source(), before.get(place - 1).to, before.get(place).start);
            } else if (i > 0) {
                out.append(before.size() > 1 ? commaBefore(old, 1) : comma);
            }
            writeChild(node.children().get(i), place < 0 ? null : before.get(place), out);
        }
        out.append(old.source(), before.getLast().to, old.to - 1);
    }

    private void writeChild(Setting child, @Nullable Setting old, StringBuilder out) {
        if (child.start < child.from) {
            out.append(child.source(), child.start, child.nameEnd()).append(old == null ? colon : colonOf(old));
        }
        write(child, old, out);
    }

    private static String commaBefore(Setting container, int index) {
        return container
                .source()
                .substring(
                        container.children().get(index - 1).to,
                        container.children().get(index).start);
    }

    private static String colonOf(Setting field) {
        return field.source().substring(field.nameEnd(), field.from);
    }

    private static Optional<Setting> first(Setting node, Predicate<Setting> isWanted) {
        if (isWanted.test(node)) {
            return Optional.of(node);
        }
        for (Setting child : node.children()) {
            Optional<Setting> found = first(child, isWanted);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }
}
