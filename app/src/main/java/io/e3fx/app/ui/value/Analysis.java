package io.e3fx.app.ui.value;

import io.e3fx.app.format.Base64Content;
import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.EncodedText;
import io.e3fx.app.format.JsonEscapes;
import io.e3fx.app.format.KeyFormat;
import io.e3fx.app.ui.text.Marks;
import io.e3fx.app.ui.text.Spans;
import io.e3fx.app.ui.value.ValueState.Facts;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import java.util.Optional;

/** A value's detected format, highlighting and validation result. Immutable. */
record Analysis(Facts facts, Spans colours, Marks marks, FormatCheck check) {

    /** Analyses a value that is shown as {@code text}. May be slow. */
    static Analysis of(ValueState state, String text) {
        EncodedText value = state.content();
        Display display = state.display();
        Optional<Format> selected = state.selected();
        KeyFormat key = state.keyFormat();
        ByteKind kind = value.kind();
        Format detected = kind.isText() ? key.detect(text, state.typedAs()) : Format.PLAIN;
        boolean isBase64 = Base64Content.of(text).isPresent() && Format.of(text) == Format.PLAIN;
        Format format = selected.orElse(detected);
        Display expansion = Display.AS_IS;
        if (kind.isText() && selected.orElse(Format.JSON) == Format.JSON) {
            expansion = display.isExpansion()
                    ? display
                    : Expansion.of(value, Bytes.EMPTY).display();
        }
        FormatCheck check = key.check(format, text);
        Spans error = check instanceof FormatCheck.Invalid invalid
                ? Marks.error(text, invalid.line() - 1, invalid.column() - 1)
                : Spans.none();
        Spans changes =
                storedText(state).map(stored -> Marks.changes(stored, text)).orElse(Spans.none());
        return new Analysis(
                new Facts(detected, isBase64, kind, expansion),
                Colours.of(format, text),
                new Marks(changes, error),
                check);
    }

    /** The stored value as it would be shown, if the text is a draft of it. */
    private static Optional<String> storedText(ValueState state) {
        Bytes stored = state.value().stored();
        if (stored.isEmpty()
                || stored.equals(state.content().bytes())
                || !state.display().isText()) {
            return Optional.empty();
        }
        return EncodedText.decode(stored, state.content().charset()).map(base -> switch (state.display()) {
            case EXPANDED -> Expansion.of(base, stored).text();
            case UNESCAPED -> JsonEscapes.readable(base.text());
            default -> base.text();
        });
    }
}
