package io.e3fx.json;

import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.JsonpCharacterEscapes;

/** Writes a {@link JsonObject} or one of its values on one line. The styles differ in which characters they escape. */
public enum JsonStyle {
    /** Escapes only the characters that JSON requires. */
    PLAIN,
    /** Escapes all non-ASCII characters, in addition to those that JSON requires. */
    ASCII,
    /** Escapes the same characters as Go's {@code json.Marshal}. */
    GO;

    private static final JsonFactory PLAIN_FACTORY = new JsonFactory();
    private static final JsonFactory ASCII_FACTORY =
            JsonFactory.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();
    private static final JsonFactory GO_FACTORY = JsonFactory.builder()
            .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
            .characterEscapes(new GoEscapes())
            .build();

    public String write(Object value) {
        JsonFactory factory = switch (this) {
            case PLAIN -> PLAIN_FACTORY;
            case ASCII -> ASCII_FACTORY;
            case GO -> GO_FACTORY;
        };
        StringWriter text = new StringWriter();
        try (JsonGenerator out = factory.createGenerator(ObjectWriteContext.empty(), text)) {
            write(value, out);
        }
        return text.toString();
    }

    private static void write(Object value, JsonGenerator out) {
        switch (value) {
            case JsonObject object -> {
                out.writeStartObject();
                object.fields().forEach((name, field) -> write(field, out.writeName(name)));
                out.writeEndObject();
            }
            case List<?> list -> {
                out.writeStartArray();
                list.forEach(element -> write(element, out));
                out.writeEndArray();
            }
            case BigDecimal number -> out.writeNumber(number.toPlainString());
            case Number number -> out.writeNumber(number.toString());
            case Boolean flag -> out.writeBoolean(flag);
            case JsonObject.Null _ -> out.writeNull();
            default -> out.writeString(value.toString());
        }
    }

    private static final class GoEscapes extends JsonpCharacterEscapes {
        @Override
        public int[] getEscapeCodesForAscii() {
            int[] codes = standardAsciiEscapesForJSON();
            "<>&\b\f".chars().forEach(c -> codes[c] = ESCAPE_STANDARD);
            codes['/'] = ESCAPE_NONE;
            return codes;
        }
    }
}
