package io.e3fx.app.ui.value;

import io.e3fx.app.format.Base64Content;
import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.EncodedText;
import io.e3fx.app.format.JsonLayout;
import io.e3fx.app.ui.text.Spans;
import io.e3fx.app.ui.value.ValueState.Facts;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import io.e3fx.keyspace.syntax.Formats;
import java.util.Optional;

/** A value's detected format, highlighting and validation result. Immutable. */
record Analysis(Facts facts, Spans colours, FormatCheck check) {

    /** Analyses a value that is shown as {@code text}. Its format was {@code before} until the last edit. May be slow. */
    static Analysis of(EncodedText value, String text, Optional<Format> selected, Format before) {
        ByteKind kind = value.kind();
        Format detected = kind.isText() ? Format.of(text, before) : Format.PLAIN;
        boolean isBase64 = detected == Format.PLAIN && Base64Content.of(text).isPresent();
        Format format = selected.orElse(detected);
        boolean isOneLineJson = format == Format.JSON
                && (!text.equals(value.text()) || JsonLayout.of(text).isPresent());
        return new Analysis(
                new Facts(detected, isBase64, kind, isOneLineJson),
                Colours.of(format, text),
                Formats.check(format, text));
    }
}
