package io.e3fx.launcher.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Converts between gateway JSON, where keys and values are base64, and recordings, where they are plain text. */
final class GatewayBody {
    private static final Set<String> BYTES = Set.of("key", "range_end", "value", "keys");

    /** Converts the strings in bytes fields. */
    private final UnaryOperator<String> bytes;

    private final UnaryOperator<String> others;

    /** Whether fields called {@code name} hold base64-encoded bytes. They do only in the Lock and Election services. */
    private final boolean hasNames;

    private GatewayBody(UnaryOperator<String> bytes, UnaryOperator<String> others, String call) {
        this.bytes = bytes;
        this.others = others;
        this.hasNames = call.matches("(lock|election)/.*");
    }

    /**
     * Converts a recorded request body to gateway JSON. If the recorded body is a JSON array, each element becomes a
     * separate message.
     */
    static String encodeRequest(JsonValue recorded, String call, Placeholders names) {
        GatewayBody body = new GatewayBody(text -> base64(names.expand(text)), names::expand, call);
        List<JsonValue> messages =
                recorded instanceof JsonValue.Elements(var list) ? repeated(list) : List.of(recorded);
        return String.join(
                "\n",
                messages.stream()
                        .map(json -> spaced(body.plain(json, false).compact()))
                        .toList());
    }

    /**
     * Converts a gateway response to the format of the recordings. Returns empty if the response is not a JSON object.
     */
    static Optional<JsonValue> read(String text, String call) {
        GatewayBody body = new GatewayBody(GatewayBody::decoded, other -> other, call);
        return JsonValue.parse(text)
                .filter(json -> json instanceof JsonValue.Fields)
                .map(json -> body.plain(json, false));
    }

    private JsonValue plain(JsonValue json, boolean isInBytes) {
        return switch (json) {
            case JsonValue.Fields(var values)
            when values.size() == 1 && values.containsKey("raw") ->
                values.firstEntry().getValue();
            case JsonValue.Fields(var values) -> {
                SequencedMap<String, JsonValue> next = new LinkedHashMap<>();
                values.forEach((name, value) -> next.put(name, plain(value, isBytes(name))));
                yield new JsonValue.Fields(next);
            }
            case JsonValue.Elements(var values) ->
                new JsonValue.Elements(repeated(values).stream()
                        .map(value -> plain(value, isInBytes))
                        .toList());
            case JsonValue.Text(var text) -> new JsonValue.Text(isInBytes ? bytes.apply(text) : others.apply(text));
            case JsonValue.Number _, JsonValue.Word _ -> json;
        };
    }

    private boolean isBytes(String field) {
        return BYTES.contains(field) || (hasNames && field.equals("name"));
    }

    /** Expands repetitions such as {@code {"times": 3, "of": X}}. */
    private static List<JsonValue> repeated(List<JsonValue> values) {
        List<JsonValue> all = new ArrayList<>();
        for (JsonValue value : values) {
            if (value.field("times").isEmpty()) {
                all.add(value);
                continue;
            }
            String each = value.field("of").orElseThrow().compact();
            for (int i = 1; i <= Integer.parseInt(value.text("times", "")); i++) {
                all.add(JsonValue.parse(each.replace("\\u003cn\\u003e", "" + i)).orElseThrow());
            }
        }
        return all;
    }

    /**
     * Adds a space after each JSON colon and comma, as in the requests that were recorded. The spacing must match,
     * because the recorded error messages contain offsets into the body.
     */
    private static String spaced(String compact) {
        StringBuilder spaced = new StringBuilder();
        boolean isInText = false;
        for (int i = 0; i < compact.length(); i++) {
            char letter = compact.charAt(i);
            boolean isEscaped = i > 0 && compact.charAt(i - 1) == '\\';
            isInText ^= letter == '"' && !isEscaped;
            spaced.append(letter);
            if (!isInText && (letter == ':' || letter == ',')) {
                spaced.append(' ');
            }
        }
        return spaced.toString();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(WireClient.bytes(text));
    }

    /**
     * Decodes base64 to text. Each byte that is not valid UTF-8 becomes a lone surrogate, which is the form that
     * {@link WireClient#bytes} expects.
     */
    private static String decoded(String base64) {
        byte[] decoded = Base64.getDecoder().decode(base64);
        CharsetDecoder decoder = UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(decoded);
        CharBuffer out = CharBuffer.allocate(decoded.length);
        while (decoder.decode(in, out, true).isError()) {
            out.put((char) (0xdc00 + (in.get() & 0xff)));
        }
        return out.flip().toString();
    }
}
