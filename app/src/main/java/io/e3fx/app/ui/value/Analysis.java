package io.e3fx.app.ui.value;

import io.e3fx.app.format.Base64Content;
import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.EncodedText;
import io.e3fx.app.format.KeyFormat;
import io.e3fx.app.ui.text.Spans;
import io.e3fx.app.ui.value.ValueState.Facts;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import java.util.Optional;

/** A value's detected format, highlighting and validation result. Immutable. */
record Analysis(Facts facts, Spans colours, FormatCheck check) {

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
        return new Analysis(
                new Facts(detected, isBase64, kind, expansion), Colours.of(format, text), key.check(format, text));
    }
}
