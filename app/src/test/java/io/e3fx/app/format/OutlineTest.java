package io.e3fx.app.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.e3fx.keyspace.syntax.FormatCheck;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class OutlineTest {

    private static final String NONE = "no outline";

    static Stream<Arguments> cases() {
        return Stream.of(
                arguments(
                        "a",
                        "{\"a\":{\"b.c\":[1,\"\\u4e2d\",null]}}",
                        "a[\"b.c\"][0] NUMBER 1|a[\"b.c\"][1] STRING 中|a[\"b.c\"][2] NULL null"),
                arguments("a", "// x\n{\"a\" /* \" */ : true, # y\n\"b\":1/**/,}", "a BOOLEAN true|b NUMBER 1"),
                arguments("a.json", "{\"a\":1,}", NONE),
                arguments("a.yaml", "{\"a\":1}", "a NUMBER 1"),
                arguments(
                        "a",
                        "a: 1\nb: '1'\nc: yes\nd:\ne: x",
                        "a NUMBER 1|b STRING 1|c UNTYPED yes|d NULL |e STRING x"),
                arguments("a.yml", "a: 1\n---\na: 2\n---\n", "[0].a NUMBER 1|[1].a NUMBER 2"),
                arguments("a.yml", "a: &x\n  b: !!str 1\nc: *x\n", "a.b STRING 1|c ALIAS *x"),
                arguments("a.yml", "a: [1\n", NONE),
                arguments("a.yml", "only words", NONE),
                arguments("a.yml", "- ".repeat(300) + "a", NONE),
                arguments("a.properties", "a.b[0] : \\u4e2d\\\n  x\n! c\nd e", "a.b[0] UNTYPED 中x|d UNTYPED e"),
                arguments("a.properties", "a=\\u12", NONE),
                arguments("/app/.env", "export A=\"x\\ny\" # c\nB=1 # d\nC=", "A STRING x\ny|B UNTYPED 1|C UNTYPED "),
                arguments("a.env", "A=\"x\n", NONE),
                arguments(
                        "a.ini",
                        "t=0\n[s]\na: x ; y\nb=1\n\n  2\nflag\n",
                        "t UNTYPED 0|s.a UNTYPED x ; y|s.b UNTYPED 1\n\n2|s.flag NULL "),
                arguments("a.ini", "[s\na=1\n", NONE),
                arguments("a.toml", "a.b=0x1F\n[[p]]\nd=1979-05-27 # c\n", "a.b NUMBER 0x1F|p[0].d UNTYPED 1979-05-27"),
                arguments("a.toml", "a=1\na=2\n", NONE),
                arguments("a.toml", "[\"a b\"]", ""),
                arguments("a.toml", "a=" + "[".repeat(300) + "]".repeat(300), NONE),
                arguments(
                        "a",
                        "a=\"x\"\nb=\\u4e2d\n[s]\nc = [\n  \"d=e\",\n]\n",
                        "a UNTYPED \"x\"|b UNTYPED \\u4e2d|s.c UNTYPED [\n  \"d=e\",\n]"),
                arguments("a", "a=1\nb=2\nsome other words\n", NONE),
                arguments("a", "10.0.0.1:80", NONE));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void readsSettings(String name, String text, String expected) {
        String found = Outline.of(name, text)
                .map(outline -> outline.settings().stream()
                        .filter(setting -> !setting.isContainer())
                        .map(setting -> FieldPath.of(setting) + " " + setting.kind() + " " + setting.text())
                        .collect(Collectors.joining("|")))
                .orElse(NONE);

        assertThat(found).isEqualTo(expected);
    }

    @Test
    void findsPathsByTheirEnd() {
        String yaml = "spring:\n  redis.host: a\n  myredis: {host: b}\nnodes:\n- host: c\n- host: d\n";

        assertThat(ending("a.yml", yaml, "spring.redis.host")).containsExactly("a");
        assertThat(ending("a.yml", yaml, "spring[\"redis.host\"]")).containsExactly("a");
        assertThat(ending("a.yml", yaml, "host")).containsExactly("a", "b", "c", "d");
        assertThat(ending("a.yml", yaml, "nodes.host")).containsExactly("c", "d");
        assertThat(ending("a.yml", yaml, "nodes[1].host")).containsExactly("d");
        assertThat(ending("a.properties", "n[0].host=a\nn[0].ghost=b", "n.host"))
                .containsExactly("a");
        assertThat(FieldPath.parse("two words")).isEmpty();
    }

    private static List<String> ending(String name, String text, String path) {
        return Outline.of(name, text)
                .orElseThrow()
                .endingWith(FieldPath.parse(path).orElseThrow(), false)
                .stream()
                .map(Setting::text)
                .toList();
    }

    @Test
    void lastOfRepeatedNamesCounts() {
        Outline outline = Outline.of("a", "{\"a\":{\"x\":1},\"b\":{\"a\":2},\"\\u0061\":3}")
                .orElseThrow();

        assertThat(outline.repeats())
                .extracting(repeat -> repeat.again().text())
                .containsExactly("3");
        assertThat(outline.get("a").map(Setting::text)).contains("3");
        assertThat(outline.get("a.x")).isEmpty();
    }

    @Test
    void findsSyntaxErrors() {
        assertThat(SyntaxErrors.of("a.toml", "a=1\nb= x").map(FormatCheck.Invalid::line))
                .contains(2);
        assertThat(SyntaxErrors.of("route", "{\"a\":1 \"b\":2}")).isPresent();
        assertThat(SyntaxErrors.of("a.yaml", "a: 1\na: 2")).isEmpty();
        assertThat(SyntaxErrors.of("a", "plain words")).isEmpty();
    }
}
