package io.e3fx.app.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import io.e3fx.keyspace.syntax.Formats;
import io.e3fx.keyspace.syntax.JsonMistake;
import io.e3fx.keyspace.syntax.Mistake;
import io.e3fx.keyspace.syntax.Reformatted;
import io.e3fx.keyspace.syntax.Token;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class FormatsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"a":"x"，"b":2} | WIDE_PUNCTUATION
        {"a":1           | UNFINISHED
        {"a":1]          | BRACKET
        {"a":1 "b":2}    | COMMA
        {"a" 1}          | COLON
        {"a":1,}         | NAME
        ["a\tb"]         | OPEN_STRING
        ["C:\\dir"]      | ESCAPE
        [1] // one       | COMMENT
        [01]             | NUMBER
        [True]           | VALUE
        [1,]             | VALUE
        {"a":}           | VALUE
        ['a']            | VALUE
        [1] [2]          | TRAILING
        """)
    void classifiesJsonMistakes(String json, JsonMistake mistake) {
        var error = (FormatCheck.Invalid) Formats.check(Format.JSON, json);
        assertThat(error.mistake()).as(error.message()).contains(mistake);
    }

    @Test
    void formatsJsonPreservingStringsAndNumbers() {
        String value = "{\"a\":1.0e+400,\"b\":[true,{},[ ]],\"c\":\"\\u00e9 {,:}\",\"a\":2}";
        String pretty = "{\n  \"a\": 1.0e+400,\n  \"b\": [\n    true,\n    {},\n    []\n  ],\n"
                + "  \"c\": \"\\u00e9 {,:}\",\n  \"a\": 2\n}";
        assertThat(Formats.pretty(Format.JSON, value)).isEqualTo(new Reformatted.Done(pretty));
        assertThat(Formats.minify(Format.JSON, pretty)).isEqualTo(new Reformatted.Done(value.replace("[ ]", "[]")));
    }

    @Test
    void formatsYamlPreservingCommentsAndQuotes() {
        String value = "# top\na:   1 # one\nb:\n    - 'x'\n    - {c:   d}\nt: |\n     two\n     lines\n";
        assertThat(done(Formats.pretty(Format.YAML, value)))
                .contains("# top", "a: 1 # one", "'x'", "t: |\n  two\n  lines");
        assertThat(Formats.minify(Format.YAML, value))
                .isEqualTo(new Reformatted.Rejected(FormatCheck.Reason.WOULD_CHANGE));
        assertThat(done(Formats.minify(Format.YAML, value.replaceAll("#.*", "")))
                        .strip())
                .isEqualTo("{a: 1, b: ['x', {c: d}], t: \"two\\nlines\\n\"}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: 1\nb: 2\na: 3", "a:\r\n  - a: [a]\r\n'a':", "a: &x 1\nb: *x\na: 1\nb: 2"})
    void reportsARepeatedYamlKey(String value) {
        assertThat(Formats.check(Format.YAML, value))
                .isEqualTo(new FormatCheck.Invalid(3, 1, "", Optional.of(new Mistake.RepeatedKey("a", 1))));
        assertThat(Format.of(value)).isEqualTo(Format.YAML);
        assertThat(Formats.pretty(Format.YAML, value)).isInstanceOf(Reformatted.Done.class);
        assertThat(ValueWarning.of(TreePath.of("/a"), Optional.empty(), Bytes.of("a: 1\nb: 2"), Bytes.of(value)))
                .isPresent();
        assertThat(ValueWarning.of(TreePath.of("/a"), Optional.empty(), Bytes.of(value), Bytes.of("a: 1\nb: [")))
                .isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a: a\nb: a",
                "a:\n  a: 1",
                "- a: 1\n- a: 1",
                "a: 1\n---\na: 1",
                "[a, b, a]",
                "[a]: a\na: 1",
                "x: &x {a: 1}\ny: {<<: *x, a: 2}"
            })
    void acceptsTheSameYamlKeyElsewhere(String value) {
        assertThat(Formats.check(Format.YAML, value)).isEqualTo(new FormatCheck.Valid());
    }

    static List<Arguments> layouts() {
        return List.of(
                yaml("a:\n    b: 1\n\nc: 2\n", "a:\n  b: 1\n\nc: 2\n"),
                yaml("\na:\n-   b:  1\n    c:\n  \n\n- - d\n\n", "\na:\n  - b: 1\n    c:\n\n\n  - - d\n\n"),
                yaml("a:\n    # b\n    b: 1   # c\n    # d\n\n# e\nf:", "a:\n  # b\n  b: 1   # c\n  # d\n\n# e\nf:"),
                yaml("a:\n ? # odd\n   b\n : c\n", "a:\n  ? # odd\n    b\n  : c\n"),
                yaml("a: >+\n     b \n      # c\n\n   # d\ne:\n", "a: >+\n  b \n   # c\n\n# d\ne:\n"),
                yaml("a:\n    b: |1\n       c\n", "a:\n  b: |1\n     c\n"),
                yaml("a:\n    b: c\n      d", "a:\n  b: c\n    d"),
                yaml("a:\n    b: [ c ,d, # e\n      f ]\n", "a:\n  b: [c, d, # e\n    f]\n"),
                yaml("\uD83D\uDE00 :  &a  \"\\x41\"\n*a  : b\n", "\uD83D\uDE00: &a \"\\x41\"\n*a : b\n"),
                yaml("a: |\n    b\n    ", "a: |\n  b\n"),
                yaml("%X y\n---\n a: 1\n...\n---\n - b\n", "%X y\n---\na: 1\n...\n---\n- b\n"),
                Arguments.of(Format.JSON, "[1,\n\n2]\n", "[\n  1,\n\n  2\n]\n"),
                Arguments.of(Format.XML, "<a><b/>\n \n<!--c\nd--></a>\n", "<a>\n  <b/>\n\n  <!--c\nd-->\n</a>\n"),
                Arguments.of(Format.XML, "<a><b/>\u3000<c/></a>\n", "<a><b/>\u3000<c/></a>\n"));
    }

    private static Arguments yaml(String value, String pretty) {
        return Arguments.of(Format.YAML, value, pretty);
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void formattingKeepsCommentsAndBlankLinesAndIsIdempotent(Format format, String value, String pretty) {
        for (String ending : List.of("\n", "\r\n")) {
            String expected = pretty.replace("\n", ending);
            assertThat(done(Formats.pretty(format, value.replace("\n", ending))))
                    .isEqualTo(expected);
            assertThat(done(Formats.pretty(format, expected))).isEqualTo(expected);
        }
    }

    @Test
    void formatsXmlPreservingText() {
        String value = "<?xml version=\"1.0\"?><a x='>'><!-- r --><b> kept </b><c/>"
                + "<d>one <i>two</i> three</d><e>  </e></a>";
        String pretty = "<?xml version=\"1.0\"?>\n<a x='>'>\n  <!-- r -->\n  <b> kept </b>\n  <c/>\n"
                + "  <d>one <i>two</i> three</d>\n  <e>  </e>\n</a>";
        assertThat(done(Formats.pretty(Format.XML, value))).isEqualTo(pretty);
        assertThat(done(Formats.minify(Format.XML, pretty))).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource({
        "JSON, '{\n  \"a\": 1,\n  b\n}', 3, 3",
        "JSON, '[1] 2', 1, 5",
        "JSON, ' ', 1, 1",
        "YAML, 'a: 1\nb: [1', 2, 6",
        "YAML, 'a: *b', 1, 4",
        "YAML, 'a: 1\nb: \"x\nc: 2\nd: 3', 2, 4",
        "YAML, 'a: 1\nb\n\n\nc: 2', 2, 1",
        "YAML, 'a: 1\nb: x\u001by', 2, 5",
        "XML, '<a>\n<b></a>', 2, 6"
    })
    void reportsLineAndColumnOfFirstError(Format format, String value, int line, int column) {
        assertThat(Formats.check(format, value)).isInstanceOfSatisfying(FormatCheck.Invalid.class, error -> {
            assertThat(error.message()).isNotBlank();
            assertThat(List.of(error.line(), error.column()))
                    .as(error.message())
                    .isEqualTo(List.of(line, column));
        });
        assertThat(Formats.pretty(format, value)).isInstanceOf(Reformatted.Broken.class);
    }

    @ParameterizedTest
    @EnumSource(Format.class)
    void hostileInputNeitherHangsNorThrows(Format format) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        for (String value : List.of(
                "[".repeat(200_000),
                "{\"a\":".repeat(100_000),
                "<a>".repeat(100_000),
                "- ".repeat(100_000),
                "a.".repeat(100_000) + "b = 1",
                "\"".repeat(100_001),
                "&".repeat(100_000),
                "\\".repeat(100_001),
                "x\n".repeat(100_000),
                "a: 'b\n".repeat(50_000),
                "key = ".repeat(50_000),
                "\u0000\uD800\r\r\n")) {
            long start = threads.getCurrentThreadCpuTime();
            Formats.check(format, value);
            Formats.pretty(format, value);
            Formats.tokens(format, value);
            assertThat(Duration.ofNanos(threads.getCurrentThreadCpuTime() - start))
                    .as("%s of %.20s", format, value)
                    .isLessThan(TIMEOUT);
        }
    }

    @Test
    void doesNotExpandBillionLaughs() {
        StringBuilder yaml = new StringBuilder("a0: &a0 [x,x,x,x,x,x,x,x,x]\n");
        StringBuilder xml = new StringBuilder("<!DOCTYPE l [<!ENTITY a0 \"x\">");
        for (int level = 1; level < 12; level++) {
            String before = "a" + (level - 1);
            yaml.append("a%d: &a%d [*%s,*%s,*%s]\n".formatted(level, level, before, before, before));
            xml.append("<!ENTITY a%d \"&%s;&%s;&%s;\">".formatted(level, before, before, before));
        }
        xml.append("]><l>&a11;</l>");
        assertThat(Formats.check(Format.YAML, yaml.toString())).isEqualTo(new FormatCheck.Valid());
        assertThat(done(Formats.minify(Format.YAML, yaml.toString()))).hasSizeLessThan(1000);
        assertThat(Formats.check(Format.XML, xml.toString())).isEqualTo(new FormatCheck.Valid());
        assertThat(done(Formats.pretty(Format.XML, xml.toString()))).contains("<l>&a11;</l>");
    }

    @Test
    void doesNotResolveExternalEntity() {
        String value = "<!DOCTYPE a [<!ENTITY f SYSTEM \"file:///etc/passwd\">]><a>&f;</a>";
        assertThat(Formats.check(Format.XML, value)).isEqualTo(new FormatCheck.Valid());
    }

    @Test
    void doesNotValidateOversizedValue() {
        assertThat(Formats.check(Format.JSON, " ".repeat(Formats.MAX_CHARACTERS + 1)))
                .isEqualTo(new FormatCheck.Unchecked(FormatCheck.Reason.TOO_LARGE));
    }

    @Test
    void stopsValidatingBeyondMaximumNestingDepth() {
        String value = "[".repeat(Formats.MAX_DEPTH) + "]".repeat(Formats.MAX_DEPTH);
        assertThat(Formats.check(Format.JSON, value)).isEqualTo(new FormatCheck.Valid());
        assertThat(Formats.check(Format.JSON, "[" + value + "]"))
                .isEqualTo(new FormatCheck.Unchecked(FormatCheck.Reason.TOO_DEEP));
        assertThat(Formats.check(Format.YAML, "[" + value + "]"))
                .isEqualTo(new FormatCheck.Unchecked(FormatCheck.Reason.TOO_DEEP));
    }

    @ParameterizedTest
    @EnumSource(Format.class)
    void tokensAreOrderedAndInBounds(Format format) {
        String value =
                "# r\n[t]\na = \"x\" # y\nb: |\n  text\n  more\nc: 'd'\n<e f='g'>&amp;</e>\n{\"h\": -1.5, \"i\": null}\n";
        int end = 0;
        for (Token token : Formats.tokens(format, value)) {
            assertThat(token.from()).as("%s of %s", token, format).isGreaterThanOrEqualTo(end);
            assertThat(token.to()).isGreaterThan(token.from());
            end = token.to();
        }
        assertThat(end).isLessThanOrEqualTo(value.length());
    }

    @Test
    void classifiesTokens() {
        assertThat(parts(Format.JSON, "{\"a\": \"b\", \"c\": -1.5, \"d\": null}"))
                .contains("NAME \"a\"", "STRING \"b\"", "NUMBER -1.5", "WORD null", "SIGN {");
        assertThat(parts(Format.YAML, "# r\na: 1 # s\nb:\n  - 'c'\nt: |\n  x: 1\nd: true"))
                .contains(
                        "COMMENT # r", "NAME a", "NUMBER 1", "COMMENT # s", "STRING 'c'", "STRING   x: 1", "WORD true");
        assertThat(parts(Format.XML, "<a b=\"c\">&lt;<!-- d --></a>"))
                .contains("NAME a", "WORD b", "STRING \"c\"", "NUMBER &lt;", "COMMENT <!-- d -->");
        assertThat(parts(Format.SETTINGS, "; r\n[t]\na = \"b\" # c\nd=1\ne=true"))
                .contains(
                        "COMMENT ; r",
                        "NAME [t]",
                        "NAME a ",
                        "SIGN =",
                        "STRING \"b\"",
                        "COMMENT # c",
                        "NUMBER 1",
                        "WORD true");
    }

    @Test
    void coloursPlainTextOnlyAsAWhole() {
        for (String text : List.of("http://svc-29:80", "retry 3 times, or true", "10.0.1.11", "a [1] - 'b'", "30s")) {
            assertThat(parts(Format.YAML, "a: " + text + " # c")).containsExactly("NAME a", "SIGN :", "COMMENT # c");
            assertThat(parts(Format.SETTINGS, "a=" + text)).containsExactly("NAME a", "SIGN =");
        }
        assertThat(parts(Format.YAML, "a: &x [svc-29, 1.5e3,\n  {b: true, c: 'd'}]\r\ne: f, 2"))
                .containsExactly(
                        "NAME a",
                        "SIGN :",
                        "SIGN [",
                        "SIGN ,",
                        "NUMBER 1.5e3",
                        "SIGN ,",
                        "SIGN {",
                        "NAME b",
                        "SIGN :",
                        "WORD true",
                        "SIGN ,",
                        "NAME c",
                        "SIGN :",
                        "STRING 'd'",
                        "SIGN }",
                        "SIGN ]",
                        "NAME e",
                        "SIGN :");
    }

    @Test
    void warnsOfReplacementCharacter() {
        assertThat(ValueWarning.of(TreePath.of("/a"), Optional.empty(), Bytes.of(""), Bytes.of("plain")))
                .isEmpty();
        assertThat(ValueWarning.of(TreePath.of("/a"), Optional.empty(), Bytes.of(""), Bytes.of("a\uFFFDb\uFFFD")))
                .contains(new ValueWarning.LostBytes(2));
    }

    @Test
    void base64IsShownAsTextOrBytes() {
        Base64Content content = Base64Content.of("aGVsbG8g\n4pyTIQ==\n").orElseThrow();
        assertThat(content.text(StandardCharsets.UTF_8)).contains("hello \u2713!");
        assertThat(content.text(StandardCharsets.US_ASCII)).isEmpty();
        assertThat(content.hex()).isEqualTo("000000: 6865 6c6c 6f20 e29c 9321                 hello ...!\n");
        assertThat(Base64Content.of("not base64!")).isEmpty();
        assertThat(Base64Content.of("abc")).isEmpty();
    }

    private static List<String> parts(Format format, String value) {
        return Formats.tokens(format, value).stream()
                .map(token -> token.kind() + " " + value.substring(token.from(), token.to()))
                .toList();
    }

    private static String done(Reformatted result) {
        assertThat(result).isInstanceOf(Reformatted.Done.class);
        return ((Reformatted.Done) result).text();
    }
}
