package io.e3fx.app.ui.value;

import io.e3fx.app.format.Base64Content;
import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.EncodedText;
import io.e3fx.app.ui.text.Spans;
import io.e3fx.app.ui.value.ValueState.Facts;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import io.e3fx.keyspace.syntax.Formats;
import java.util.Optional;

/** A value's detected format, highlighting and validation result. Immutable. */
record Analysis(Facts facts, Spans colours, FormatCheck check) {

    /** Analyses a value whose format was {@code before} until the last edit. May be slow. */
    static Analysis of(EncodedText value, Optional<Format> selected, Format before) {
        ByteKind kind = value.kind();
        String text = value.text();
        Format detected = kind.isText() ? Format.of(text, before) : Format.PLAIN;
        boolean isBase64 = detected == Format.PLAIN && Base64Content.of(text).isPresent();
        Format format = selected.orElse(detected);
        return new Analysis(new Facts(detected, isBase64, kind), Colours.of(format, text), Formats.check(format, text));
    }
}
