package io.e3fx.app.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import io.e3fx.keyspace.syntax.Formats;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonLayoutTest {
    @Test
    void formattingAndStoringGivesTheSameBytes() {
        for (int seed = 0; seed < 500; seed++) {
            String text = new RandomJson(seed).text();
            JsonLayout layout = JsonLayout.of(text).orElseThrow();
            assertThat(layout.formatted()).as("seed %d", seed).contains("\n  ");
            assertThat(layout.store(layout.formatted())).as("seed %d", seed).isEqualTo(text);
        }
    }

    @Test
    void editingFieldsChangesOnlyTheirBytes() {
        for (int seed = 0; seed < 500; seed++) {
            RandomJson json = new RandomJson(seed);
            UnaryOperator<String> edit = text -> text.replace(json.leaves().getFirst(), "\"new, value\"")
                    .replace(json.leaves().getLast(), "7");
            JsonLayout layout = JsonLayout.of(json.text()).orElseThrow();
            assertThat(layout.store(edit.apply(layout.formatted())))
                    .as("seed %d", seed)
                    .isEqualTo(edit.apply(json.text()));
        }
    }

    @Test
    void newFieldsGetTheSeparatorsOfTheValue() {
        String edited = "{\n \"a\": 1,\n \"new\": {\n \"x\": [1, 2]\n },\n \"b\": 2\n}";
        assertThat(JsonLayout.of("{\"a\":1,\"b\":2}\n").orElseThrow().store(edited))
                .isEqualTo("{\"a\":1,\"new\":{\"x\":[1,2]},\"b\":2}\n");
        assertThat(JsonLayout.of("\uFEFF{\"a\": 1}").orElseThrow().store(edited))
                .isEqualTo("\uFEFF{\"a\": 1, \"new\": {\"x\": [1, 2]}, \"b\": 2}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\n  \"a\": \"open\n}",
                "{\n  \"a\": 1,\n}",
                "a: 1\nb: 2",
                "{\"a\":1}\n{\"a\":2}",
                "[\"a",
                "[\"a\\",
                "{\"a\":",
                ""
            })
    void textThatIsNotJsonStaysAsTyped(String typed) {
        assertThat(JsonLayout.of("{\"a\":1}").orElseThrow().store(typed)).isEqualTo(typed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\n  \"a\": 1\n}", "{}", "42", "\"text\"", "[INFO] started", "{\"a\":1} x"})
    void onlyOneLineJsonHasALayout(String text) {
        assertThat(JsonLayout.of(text)).isEmpty();
    }

    @Test
    void jsonBeyondTheLimitsIsText() {
        IntFunction<String> nested = depth -> "[".repeat(depth) + "1" + "]".repeat(depth);
        IntFunction<String> values = count -> "[" + "1,".repeat(count - 2) + "1]";
        assertThat(JsonLayout.of(nested.apply(Formats.MAX_DEPTH))).isPresent();
        assertThat(JsonLayout.of(nested.apply(Formats.MAX_DEPTH + 1))).isEmpty();
        assertThat(Formats.check(Format.JSON, nested.apply(100_000)))
                .isEqualTo(new FormatCheck.Unchecked(FormatCheck.Reason.TOO_DEEP));
        assertThat(JsonLayout.of(values.apply(Setting.MAX_VALUES))).isPresent();
        assertThat(JsonLayout.of(values.apply(Setting.MAX_VALUES + 1))).isEmpty();
        assertThat(JsonLayout.of("[".repeat(150) + values.apply(50_000) + "]".repeat(150)))
                .as("too long once indented")
                .isEmpty();
        assertThat(ValueChange.between(Key.EMPTY, Bytes.of(nested.apply(500)), Bytes.of(nested.apply(501))))
                .isInstanceOf(ValueChange.Lines.class);
    }
}
