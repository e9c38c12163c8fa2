package io.e3fx.app.format;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Indents JSON for reading, without changing its spelling. Not thread-safe. */
final class JsonFormatter {

    private final StringBuilder out;

    private JsonFormatter(Setting root) {
        out = new StringBuilder(root.to - root.from + 16);
    }

    /** Returns the indented text; empty if it would be too long. */
    static Optional<String> format(Setting root) {
        return inOrderOf(root, root);
    }

    /** Like {@link #format}, with the fields in the order that they have in {@code model}. */
    static Optional<String> inOrderOf(Setting root, Setting model) {
        JsonFormatter formatter = new JsonFormatter(root);
        formatter.write(root, model, 0);
        return formatter.isFull() ? Optional.empty() : Optional.of(formatter.out.toString());
    }

    private boolean isFull() {
        return out.length() > Setting.MAX_CHARACTERS;
    }

    private void write(Setting node, Setting model, int depth) {
        List<Setting> children = node.children();
        if (!node.isObject() && !node.isArray()) {
            out.append(node.source(), node.from, node.to);
            return;
        }
        out.append(node.isObject() ? '{' : '[');
        boolean follows = node.isContainerLike(model) && !node.equals(model);
        int[] places = follows ? node.placesIn(model) : new int[0];
        int[] order = follows && node.isObject() ? order(places) : new int[0];
        for (int i = 0; i < children.size() && !isFull(); i++) {
            int index = order.length > 0 ? order[i] : i;
            Setting child = children.get(index);
            out.append(i == 0 ? "\n" : ",\n").repeat(' ', 2 * depth + 2);
            if (node.isObject()) {
                out.append(node.source(), child.start, child.nameEnd()).append(": ");
            }
            write(child, follows && places[index] >= 0 ? model.children().get(places[index]) : child, depth + 1);
        }
        if (!children.isEmpty()) {
            out.append('\n').repeat(' ', 2 * depth);
        }
        out.append(node.isObject() ? '}' : ']');
    }

    /** Sorts the indexes by their places. A field without a place stays after the one that precedes it. */
    private static int[] order(int[] places) {
        long[] ranked = new long[places.length];
        long place = -1;
        for (int i = 0; i < places.length; i++) {
            place = places[i] < 0 ? place : places[i];
            ranked[i] = (place << 32) + i;
        }
        return Arrays.stream(ranked).sorted().mapToInt(rank -> (int) rank).toArray();
    }
}
