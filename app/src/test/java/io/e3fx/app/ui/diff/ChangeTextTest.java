package io.e3fx.app.ui.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.format.DiffTexts;
import io.e3fx.app.format.JsonLayout;
import io.e3fx.app.format.RandomJson;
import io.e3fx.app.format.ValueChange;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.keyspace.kubernetes.Disclosure;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {"update_time":1,"u":{"t":{"read":6}}} | {"update_time":2,"u":{"t":{"read":30}}} | u.t.read: 6 → 30; update_time: 1 → 2
        {"a":1,"b":2}        | {"b":3,"a":1}          | b: 2 → 3; the order of the fields differs too
        {"a":1,"b":2}        | {"b":2,"a":1}          | Same data; only the order of the fields differs
        {"a":"\\/\\u4e0a"}   | {"a": "/上"}            | Same data; only spacing or escapes differ
        {"a":1}              | {"a":1.0}              | a: 1 → 1.0
        {"a":1}              | {"a":"1"}              | a: 1 → "1"
        {"a":1,"a":2}        | {"a":2,"a":1}          | a: 1 → 2; a: 2 → 1
        {"n":9007199254740993} | {"n":9007199254740992} | n: 9007199254740993 → 9007199254740992
        {"n":{"1.2:80":1}}   | {"n":{"1.3:80":{"w":[1]}}} | n["1.3:80"]: added {"w": [1]}; n["1.2:80"]: removed 1
        [{"host":"b","w":5},{"host":"g","w":5}] | [{"host":"g","w":9}] | [0].w: 5 → 9; [0]: removed {"host": "b", "w": 5}
        {"s":"{\\"mtime\\":1,\\"n\\":5}"} | {"s":"{\\"mtime\\":2,\\"n\\":500}"} | s.n: 5 → 500; s.mtime: 1 → 2
        ["a","b","c"]        | ["x","a","b","c"]      | [0]: added "x"
        [1,2,3,4,5,6,7]      | []                     | [0]: removed 1; [1]: removed 2; [2]: removed 3; [3]: removed 4; [4]: removed 5; 2 more
        on                   | off                    | on → off
        `on `                | on                     | "on " → "on"
        on                   | on                     | Same value
        """)
    void describes(String before, String after, String summary) {
        assertThat(summary(before, after)).isEqualTo(summary);
    }

    /** A ¶ is a line break. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a      | s:¶  t: 60¶c: 1       | c: 1¶s:¶  t: 30        | s.t: 60 → 30; the order of the fields differs too
        a.yaml | a: 1¶b: x             | b: "x"¶a: 1            | Same settings; only their order, comments or layout differ
        a.yaml | a: [1, 2]¶b:          | # c¶a:¶- 1¶- 2¶b: ~    | Same settings; only comments or layout differ
        a.yaml | a: 1                  | a: "1"                 | a: 1 → "1"
        a.yaml | a: no                 | a: "no"                | a: no → "no"
        a.yaml | a: x                  | a: !secret x           | a: "x" → !secret "x"
        a.yaml | a: [x, z]             | a: [z, x]              | a[0]: added "z"; a[1]: removed "z"
        a.yaml | a: &p [1]¶b: &q [2]¶c: *p | a: &q [1]¶b: &p [2]¶c: *p | a: &p → &q; b: &q → &p
        a.yaml | a:¶  b:¶  c: 1        | a:¶  b:¶    c: 1       | a.b: null → {"c": 1}; a.c: removed 1
        a.yaml | a: 1¶---¶a: 2         | a: 3¶---¶a: 4          | [0].a: 1 → 3; [1].a: 2 → 4
        a.yaml | - 1¶- [2]             | 1¶---¶[2]              | line 1: - 1 → 1; line 2: - [2] → ---; line 3: added [2]
        a.yaml | a: 1¶b: 2             | a: 1¶b: [              | line 2: b: 2 → b: [
        a.yaml | a: 1¶b: 2             | a: 1¶b: 2¶             | Only line endings differ
        a.yaml | {"a": 1}              | a: 1                   | {"a": 1} → a: 1
        a.json | {"a": 1}              | {"a": 1} // c          | Same settings; only comments or layout differ
        a.properties | a.b=1¶c=2       | a.b=3¶c: 2             | a.b: 1 → 3
        a.properties | a=1¶a=2         | a=2¶a=1                | a: 1 → 2; a: 2 → 1
        a.properties | a=\\u4e2d       | a = 中                 | Same settings; only comments or layout differ
        a.properties | a=1             | `a=1 `                 | a: 1 → "1 "
        a.properties | a={"b":1}       | a={"b":2}              | a.b: 1 → 2
        a      | a=\\u4e2d¶b=1         | a=中¶b=1               | a: \\u4e2d → 中
        .env   | A="$B"                | A='$B'                 | A: "$B" → '$B'
        a.ini  | [s]¶a=1¶[t]¶b=2       | [s]¶[t]¶b=2¶a=1        | s.a: removed 1; t.a: added 1
        a.toml | [s]¶a=1¶b='x'         | s = {a=2, b="x"}       | s.a: 1 → 2
        a      | bg: #f00¶fg: #000     | bg: #0f0¶fg: #000      | line 1: bg: #f00 → bg: #0f0
        a      | s:¶  a: 1 # old       | s:¶  a: 1 # new        | Same settings; only comments or layout differ
        a.yaml | a: 1 # old¶b: 2       | a: 1 # new¶b: 2        | Same settings; only comments or layout differ
        a.yaml | on: a¶b: 1            | "on": a¶b: 1           | line 1: on: a → "on": a
        a.yaml | c: a¶b: 1             | "c": a¶b: 1            | Same settings; only comments or layout differ
        a.yaml | a: &x 1¶b: *x¶c: &x 2 | a: &x 1¶c: &x 2¶b: *x  | line 2: added c: &x 2; line 3: removed c: &x 2
        a.yaml | a: {{ .x }}           | a: {{ .y }}            | a: {{ .x }} → {{ .y }}
        a.yaml | `a: |¶  x=1¶  y=1`    | `a: |¶  x=1¶  y=2`     | line 3: y=1 → y=2
        .env   | A=1¶B=${A}            | B=${A}¶A=1             | line 1: added B=${A}; line 2: removed B=${A}
        .env   | A=1¶B=${C}            | B=${C}¶A=1             | Same settings; only their order, comments or layout differ
        .env   | export A=1¶B=1        | A=1¶B=1                | line 1: export A=1 → A=1
        a      | [[s]]¶n=1             | [s]¶n=1                | line 1: [[s]] → [s]
        a      | ok=1¶no=all¶ok=2      | ok=1¶ok=2¶no=all       | line 2: added ok=2; line 3: removed ok=2
        a.ini  | [s]¶e=A¶e=B¶e=C       | [s]¶e=B¶e=C            | line 2: removed e=A
        a.ini  | [s]¶e=A¶e=B¶x=1¶y=1   | [s]¶e=A¶e=B¶y=1¶x=2    | s.x: 1 → 2; the order of the fields differs too
        a.properties | a=1¶a=2         | a=2                    | line 1: removed a=1
        a.properties | a=1¶#---¶b=2    | a=1¶b=2                | line 2: removed #---
        """)
    void describesSettings(String key, String before, String after, String summary) {
        assertThat(summary(key, before.replace('¶', '\n'), after.replace('¶', '\n')))
                .isEqualTo(summary);
    }

    @Test
    void briefTextOfAWholeStringHasNoEllipses() {
        var values = new ChangeSummaries.Values(
                Key.EMPTY, Bytes.of("{\"host\":\"prod.db\"}"), Bytes.of("{\"host\":\"staging.db\"}"));

        assertThat(ChangeText.brief(values, Texts.load())).isEqualTo("host: \"prod.db\" → \"staging.db\"");
    }

    @Test
    void briefTextKeepsSomethingOfBothValues() {
        var values = new ChangeSummaries.Values(Key.of("a.yaml"), Bytes.of("a: !secret abc"), Bytes.of("a: abc"));

        assertThat(ChangeText.brief(values, Texts.load())).isEqualTo("a: !secret \"abc\" → \"abc\"");
    }

    @Test
    void describesLines() {
        assertThat(summary("a {\n  b on\n}\n", "a {\n  b off\n}\nd 2\n"))
                .isEqualTo("line 2: b on → b off; line 4: added d 2");
        assertThat(summary("a\nb", "a\r\nb\n")).isEqualTo("Only line endings differ");
        assertThat(summary("x".repeat(5_000) + "old", "x".repeat(5_000) + "new"))
                .hasSizeLessThan(60)
                .contains("xold")
                .endsWith("xnew");
    }

    @Test
    void reportsChangesAfterTheExcerpt() {
        String text = "at=%s " + "same ".repeat(30) + "max=%s " + "same ".repeat(30) + "min=%s";
        for (String value : List.of(text, "{\"s\":\"" + text + "\"}")) {
            String before = value.formatted(1, 5, 0);
            assertThat(summary(before, value.formatted(200, 5, 0))).endsWith("…");
            assertThat(summary(before, value.formatted(2, 500, 0))).endsWith("… (1 more change)");
            assertThat(summary(before, value.formatted(2, 500, 1))).endsWith("… (2 more changes)");
        }
        for (String same : List.of("x".repeat(100), " x".repeat(20_000))) {
            assertThat(summary("1" + same + "5", "2" + same + "500")).endsWith("… (more differences follow)");
        }
    }

    @Test
    void masksSecrets() {
        String secret =
                "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"metadata\":{\"uid\":\"1\"},\"data\":{\"password\":\"%s\"}}";
        assertThat(summary(secret.formatted("b2xk"), secret.formatted("bmV3")))
                .isEqualTo("data.password: \"*** (before)\" → \"*** (after)\"");
        assertThat(summary(secret.formatted("b2xk"), secret.formatted("bmV3") + "x"))
                .doesNotContain("b2xk", "bmV3");
    }

    @Test
    void summaryIsEmptyOnlyForEqualData() {
        for (int seed = 0; seed < 300; seed++) {
            RandomJson json = new RandomJson(seed);
            Bytes before = Bytes.of(json.text());
            String formatted = JsonLayout.of(json.text()).orElseThrow().formatted();
            String leaf = json.leaves().get(seed % json.leaves().size());
            assertThat(ValueChange.between(Key.EMPTY, before, Bytes.of(formatted)))
                    .as("seed %d", seed)
                    .isEqualTo(ValueChange.SameData.SPACING);
            assertThat(ValueChange.between(Key.EMPTY, before, Bytes.of(formatted.replace(leaf, "7"))))
                    .as("seed %d", seed)
                    .isInstanceOfSatisfying(
                            ValueChange.Fields.class,
                            fields -> assertThat(fields.parts())
                                    .singleElement()
                                    .extracting(ValueChange.Part::after)
                                    .isEqualTo(Optional.of("7")));
        }
    }

    @Test
    void diffPutsFieldsInOneOrderButShowsAnOrderThatIsTheOnlyDifference() {
        Bytes before = Bytes.of("{\"a\":1,\"b\":2}");
        assertThat(DiffTexts.of(before, Bytes.of("{\"b\":3,\"a\":1}"), Disclosure.NONE))
                .isEqualTo(new DiffTexts("{\n  \"a\": 1,\n  \"b\": 2\n}", "{\n  \"a\": 1,\n  \"b\": 3\n}"));
        assertThat(DiffTexts.of(before, Bytes.of("{\"b\":2,\"a\":1}"), Disclosure.NONE)
                        .after())
                .isEqualTo("{\n  \"b\": 2,\n  \"a\": 1\n}");
    }

    private static String summary(String before, String after) {
        return summary("/a", before, after);
    }

    private static String summary(String key, String before, String after) {
        return ChangeText.between(
                new ChangeSummaries.Values(Key.of(key), Bytes.of(before), Bytes.of(after)), Texts.load());
    }
}
