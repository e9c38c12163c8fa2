package io.e3fx.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.net.URI;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class JsonObjectTest {

    @Test
    void escapesStringsAccordingToStyle() {
        List<String> text = List.of("<&>/\"\\\n\b\f\u001fä\u2028");
        assertThat(JsonStyle.PLAIN.write(text)).isEqualTo("[\"<&>/\\\"\\\\\\n\\b\\f\\u001Fä\u2028\"]");
        assertThat(JsonStyle.ASCII.write(text)).isEqualTo("[\"<&>/\\\"\\\\\\n\\b\\f\\u001F\\u00E4\\u2028\"]");
        assertThat(JsonStyle.GO.write(text))
                .isEqualTo("[\"\\u003c\\u0026\\u003e/\\\"\\\\\\n\\u0008\\u000c\\u001fä\\u2028\"]");
    }

    @Test
    void writesEmptyOptionalsAsNullUnlessNullsAreRemoved() {
        JsonObject json = JsonObject.EMPTY
                .with("a", Optional.empty())
                .with("b", Optional.of(OptionalInt.empty()))
                .with("c", OptionalLong.of(1))
                .with("d", Optional.of(TextStyle.FULL_STANDALONE))
                .with("e", List.of(URI.create("http://a:1"), 0.5, true));
        String present = "\"c\":1,\"d\":\"full-standalone\",\"e\":[\"http://a:1\",0.5,true]}";
        assertThat(json).hasToString("{\"a\":null,\"b\":null," + present);
        assertThat(json.withoutNulls()).hasToString("{" + present);
    }

    @Test
    void strictAccessorErrorsIncludeFieldName() throws Exception {
        JsonObject json = JsonObject.parse("{\"port\":1,\"big\":5000000000,\"none\":null,\"names\":[\"a\",1]}");
        assertThat(json.get("port", Long.class)).contains(1L);
        assertThat(json.list("none", String.class)).isEmpty();
        assertThatThrownBy(() -> json.get("big", Integer.class)).hasMessage("field 'big' has the wrong type");
        assertThatThrownBy(() -> json.list("names", String.class)).hasMessage("field 'names' has the wrong type");
        assertThatThrownBy(() -> json.list("port", String.class)).hasMessage("field 'port' has the wrong type");
        assertThatThrownBy(() -> json.require("none", String.class)).hasMessage("missing field 'none'");
    }

    @Test
    void deepNestingIsRejected() {
        assertThatThrownBy(() -> JsonObject.parse("{\"a\":".repeat(9_000)))
                .hasMessage("invalid JSON: nested too deeply");
    }

    @Test
    void goStyleUsesGoEscapesAndPlainDecimals() {
        assertThat(JsonStyle.GO.write("a\"\\/\b\f\n\r\t\u0000\u007f<>&\u2028\u2029é🙂\ufffd"))
                .isEqualTo(
                        "\"a\\\"\\\\/\\u0008\\u000c\\n\\r\\t\\u0000\u007f\\u003c\\u003e\\u0026\\u2028\\u2029é🙂\ufffd\"");
        assertThat(JsonStyle.GO.write(new BigDecimal("1E+2"))).isEqualTo("100");
    }
}
