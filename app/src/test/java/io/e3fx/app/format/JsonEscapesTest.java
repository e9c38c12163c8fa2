package io.e3fx.app.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonEscapesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"\\u4e0a":"\\/"}          | {"上":"\\/"}    | {"上":"\\/海"}     | {"\\u4e0a":"\\/\\u6d77"}
        "\\u4E0A"                  | "上"            | "上海"             | "\\u4E0A\\u6D77"
        ["\\ud83d\\ude00"]         | ["😀"]          | ["😁"]             | ["\\ud83d\\ude01"]
        ["\\u4e0a","上"]           | ["上","上"]     | ["上海","上海"]    | ["\\u4e0a\\u6d77","上海"]
        ["\\u4e0a上\\u4E0A"]       | ["上上上"]      | ["a上上上b"]       | ["a\\u4e0a上\\u4E0Ab"]
        ["\\u4e0a"]                | ["上"]          | ["上",]            | ["\\u4e0a",]
        ["\\u4e0a"]                | ["上"]          | name="上"          | name="上"
        """)
    void storesOnlyTheEdit(String stored, String shown, String edited, String saved) {
        assertThat(JsonEscapes.readable(stored)).isEqualTo(shown);
        assertThat(JsonEscapes.of(stored).orElseThrow().store(edited)).isEqualTo(saved);
    }

    @ParameterizedTest
    @ValueSource(strings = {"// note\n", "# note\n", "/* note */\n", "x"})
    void textAboveTheJsonKeepsItsEscapes(String above) {
        String stored = "{\n  \"a\": \"\\u4e0a\",\n  \"b\": \"\\u6d77\"\n}";
        assertThat(JsonEscapes.of(stored).orElseThrow().store(above + JsonEscapes.readable(stored)))
                .isEqualTo(above + stored);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[\"\\u0022\\u003c\\u202e\\u00a0\\ud83d\"]",
                "[\"\\\\u4e0a\"]",
                "[\"\\u4e0\"]",
                "C:\\u4e0a",
                "[INFO] \"\\u4e0a\""
            })
    void leavesInvisibleCharactersAndOtherText(String text) {
        assertThat(JsonEscapes.readable(text)).isEqualTo(text);
        assertThat(JsonEscapes.of(text)).isEmpty();
    }

    @Test
    void editingRandomJsonKeepsAllOtherBytes() {
        for (int seed = 0; seed < 300; seed++) {
            RandomJson json = new RandomJson(seed);
            String stored = "[\"\\u6d77\"," + json.text() + "]";
            String edited = stored.replace(json.leaves().getFirst(), "\"new\"")
                    .replace(json.leaves().getLast(), "7");
            JsonEscapes escapes = JsonEscapes.of(stored).orElseThrow();
            for (String text : List.of(stored, edited)) {
                assertThat(escapes.store(JsonEscapes.readable(text)))
                        .as("seed %d", seed)
                        .isEqualTo(text);
            }
        }
    }

    @Test
    void jsonBelowACommentIsReadable() {
        assertThat(JsonEscapes.readable("// a\r\n# b\n/* c\n */\n[\"\\u4e0a\"]"))
                .endsWith("*/\n[\"上\"]");
    }

    @Test
    void diffShowsEscapesOnlyIfNothingElseDiffers() {
        assertThat(new DiffTexts("[\"\\u4e0a\"]", "[]").readable().before()).isEqualTo("[\"上\"]");
        assertThat(new DiffTexts("[\"\\u4e0a\"]", "[\"上\"]").readable().before())
                .isEqualTo("[\"\\u4e0a\"]");
    }

    @Test
    void mergeShowsCharactersAndStoresEscapes() {
        String base = "{\"a\":\"\"}";
        String mine = "{\"a\":\"\\u4e0a\"}";
        String theirs = "{\"a\":\"\\u6d77\"}";
        assertThat(JsonMerge.of(base, mine, theirs).orElseThrow().toString()).contains("上", "海");
        assertThat(JsonMerge.stored("{\n\"a\": \"上海\"\n}", base, mine, theirs)).isEqualTo("{\"a\":\"\\u4e0a\\u6d77\"}");
    }
}
