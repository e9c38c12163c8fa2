package io.e3fx.launcher.client.http;

import java.io.StringWriter;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.JsonpCharacterEscapes;

/** Writes a {@link JsonObject}, or a list of them, on one line. The styles differ in which characters they escape. */
public enum JsonStyle {
    /** Only what JSON requires. */
    PLAIN,
    /** Also everything outside ASCII. */
    ASCII,
    /** The same as Go's {@code json.Marshal}. */
    GO;

    /** The JSON text of the value. */
    public String write(Object value) {
        JsonFactory factory = switch (this) {
            case PLAIN -> new JsonFactory();
            case ASCII ->
                JsonFactory.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();
            case GO ->
                JsonFactory.builder()
                        .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
                        .characterEscapes(new GoEscapes())
                        .build();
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
            case Number number -> out.writeNumber(number.toString());
            case Boolean flag -> out.writeBoolean(flag);
            case JsonObject.Null _ -> out.writeNull();
            default -> out.writeString(value.toString());
        }
    }

    private static final class GoEscapes extends JsonpCharacterEscapes {
        private static final long serialVersionUID = 1L;

        @Override
        public int[] getEscapeCodesForAscii() {
            int[] codes = standardAsciiEscapesForJSON();
            "<>&\b\f".chars().forEach(c -> codes[c] = ESCAPE_STANDARD);
            codes['/'] = ESCAPE_NONE;
            return codes;
        }
    }
}
