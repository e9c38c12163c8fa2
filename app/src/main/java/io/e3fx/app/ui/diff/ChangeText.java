package io.e3fx.app.ui.diff;

import io.e3fx.app.format.ValueChange;
import io.e3fx.app.ui.Texts;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;

/** Words a {@link ValueChange} as one line. Stateless. */
public final class ChangeText {

    /** More fields or lines than this would not fit a row, and are only counted. */
    private static final int MAX_LISTED = 5;

    /** About as much of an old and a new value as fits a narrow column. */
    private static final int MAX_BRIEF_CHARS = 32;

    private ChangeText() {}

    /** Like {@link #between}, for a narrow column, in which unchanged text would push the new text out of view. */
    public static String brief(ChangeSummaries.Values values, Texts texts) {
        ValueChange change = ValueChange.between(values.key(), values.before(), values.after());
        if (change instanceof ValueChange.Lines lines) {
            return of(new ValueChange.Lines(shortened(lines.parts()), lines.count()), texts);
        }
        if (change instanceof ValueChange.Fields fields) {
            return of(new ValueChange.Fields(shortened(fields.parts()), fields.count(), fields.layout()), texts);
        }
        return of(change, texts);
    }

    private static List<ValueChange.Part> shortened(List<ValueChange.Part> parts) {
        return parts.stream().map(part -> part.shortenedTo(MAX_BRIEF_CHARS)).toList();
    }

    /** Compares two values and words the result. May be slow. */
    public static String between(ChangeSummaries.Values values, Texts texts) {
        return of(ValueChange.between(values.key(), values.before(), values.after()), texts);
    }

    static String of(ValueChange change, Texts texts) {
        return switch (change) {
            case ValueChange.Identical _ -> texts.get("summary.identical");
            case ValueChange.SameData same -> texts.get("summary.only." + same);
            case ValueChange.Binary binary -> texts.get("summary.binary", binary.beforeBytes(), binary.afterBytes());
            case ValueChange.Lines lines ->
                list(lines.parts(), lines.count(), number -> texts.get("summary.line", number), texts);
            case ValueChange.Fields fields ->
                list(fields.parts(), fields.count(), path -> path, texts)
                        + fields.layout()
                                .map(same -> texts.get("summary.between") + texts.get("summary.also." + same))
                                .orElse("");
        };
    }

    private static String list(List<ValueChange.Part> parts, int count, UnaryOperator<String> place, Texts texts) {
        StringJoiner line = new StringJoiner(texts.get("summary.between"));
        parts.stream()
                .limit(MAX_LISTED)
                .forEach(part -> line.add(
                        (part.place().isEmpty() ? "" : place.apply(part.place()) + ": ") + values(part, texts)));
        return (count > MAX_LISTED ? line.add(texts.get("summary.more", count - MAX_LISTED)) : line).toString();
    }

    private static String values(ValueChange.Part part, Texts texts) {
        if (part.before().isEmpty()) {
            return texts.get("summary.added", part.after().orElseThrow());
        }
        String before = part.before().get();
        return part.after()
                .map(after -> before + " \u2192 " + after
                        + part.rest()
                                .map(rest -> texts.get("summary.rest", rest.count()))
                                .orElse(""))
                .orElseGet(() -> texts.get("summary.removed", before));
    }
}
