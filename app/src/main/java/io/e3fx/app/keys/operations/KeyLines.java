package io.e3fx.app.keys.operations;

import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.Versioned;
import io.e3fx.text.Sizes;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The text of a key in a dialog's list. */
final class KeyLines {
    private static final int MAX_WHOLE_CHARS = 44;
    private static final int CONTEXT_CHARS = 10;

    private KeyLines() {}

    /** Shortens a long name of a sorted list. It keeps the places where it departs from its neighbours and the list's ends. */
    static String shortened(int index, int size, IntFunction<String> names) {
        String whole = names.apply(index);
        if (whole.length() <= MAX_WHOLE_CHARS) {
            return whole;
        }
        int[] name = whole.codePoints().toArray();
        int[] differences = IntStream.of(0, Math.max(0, index - 1), Math.min(size - 1, index + 1), size - 1)
                .map(other ->
                        Arrays.mismatch(name, names.apply(other).codePoints().toArray()))
                .filter(place -> place >= 0)
                .sorted()
                .toArray();
        StringBuilder line = new StringBuilder();
        int start = 0;
        int keptEnd = CONTEXT_CHARS;
        for (int place : differences) {
            if (place - CONTEXT_CHARS > keptEnd + 1) {
                line.append(new String(name, start, keptEnd - start)).append('\u2026');
                start = place - CONTEXT_CHARS;
            }
            keptEnd = place + CONTEXT_CHARS;
        }
        return line + new String(name, start, name.length - start);
    }

    /** The note after a key that has changed since it was shown. */
    static String modified(Versioned current, Texts texts) {
        return "   " + texts.get("modified.row", value(current));
    }

    /** The start of the value, or its size if it has no text. */
    static String value(Versioned current) {
        Bytes value = current.value().orElse(Bytes.EMPTY);
        String preview = TreeEntry.valuePreview(value);
        return preview.isEmpty() ? "(" + Sizes.text(value.size()) + ")" : preview;
    }
}
