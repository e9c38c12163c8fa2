package io.e3fx.app.ui.value;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.text.Spans;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.app.ui.text.TimedPattern.Case;
import io.e3fx.app.ui.text.TimedPattern.Kind;
import io.e3fx.app.ui.value.TextSearch.Result;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

class TextSearchTest {

    private static TextSearch words(String query) {
        return new TextSearch(query, Case.IGNORED, Kind.WORDS);
    }

    private static TextSearch expression(String query) {
        return new TextSearch(query, Case.EXACT, Kind.EXPRESSION);
    }

    private static int count(Result result) {
        return ((Result.Found) result).matches().count();
    }

    @Test
    void ignoresLayoutOfJson() {
        for (String text :
                List.of("{\"plan\":\"team\",\"n\":[1]}", "{\n  \"plan\": \"team\",\n  \"n\": [\n 1\n ]\n}")) {
            for (String query : List.of("plan\": \"te", "\"plan\":\"team\"", "  \"plan\": ", "m\", \"n\":[1]")) {
                assertThat(count(words(query).find(text)))
                        .as("%s in %s", query, text)
                        .isEqualTo(1);
            }
        }
    }

    @Test
    void spacesCountInStringsOtherTextAndRegexes() {
        for (String text : List.of("[\"1,2\"]", "[\"1,\\n2\"]", "1,2", "a = [1,2]")) {
            assertThat(count(words("1, 2").find(text))).as(text).isZero();
        }
        assertThat(count(words(" 1,").find("[21,2]"))).isZero();
        assertThat(count(expression("1, 2").find("[1,2]"))).isZero();
    }

    @Test
    void replacesMatchesInAnyLayout() {
        assertThat(words("1, 2").replaceAll("[1,2,\"1,2\",1 ,\n2]", "\"$1\""))
                .isEqualTo(new Result.Replaced("[\"$1\",\"1,2\",\"$1\"]", 2, 0));
        assertThat(words("a\",\"/").replaceAll("[\"a\",\n\"\\/\"]", "b\",\"/c"))
                .isEqualTo(new Result.Replaced("[\"b\",\"\\/c\"]", 1, 0));
    }

    @Test
    void matchesLiterallyWithOptionalCaseSensitivity() {
        assertThat(count(words("a.c").find("A.C abc a.c"))).isEqualTo(2);
        assertThat(count(new TextSearch("a.c", Case.EXACT, Kind.WORDS).find("A.C abc a.c")))
                .isEqualTo(1);
        assertThat(count(words("").find("abc"))).isZero();
    }

    @Test
    void regexIsMultilineAndSkipsEmptyMatches() {
        assertThat(count(expression("^b$").find("a\nb\nc"))).isEqualTo(1);
        assertThat(count(expression("x*").find("axxb"))).isEqualTo(1);
        assertThat(expression("(").find("a")).isInstanceOf(Result.InvalidPattern.class);
    }

    @Test
    void stopsAtMaximumNumberOfMatches() {
        Result.Found found = (Result.Found) words("a").find("a".repeat(TextSearch.MAX_MATCHES + 1));
        assertThat(found.isTruncated()).isTrue();
        assertThat(found.matches().count()).isEqualTo(TextSearch.MAX_MATCHES);
    }

    @Test
    void abortsRunawayRegex() {
        long startedAt = System.nanoTime();
        Result slow = expression("(a|a)*\\1c").find("a".repeat(60) + "b");
        assertThat(slow).isInstanceOf(Result.LimitExceeded.class);
        assertThat(Duration.ofNanos(System.nanoTime() - startedAt)).isLessThan(TimedPattern.TIMEOUT.plusSeconds(5));
        assertThat(expression("(a|b)*c").find("ab".repeat(500_000))).isInstanceOf(Result.LimitExceeded.class);
    }

    @Test
    void replacesAllMatchesWithGroupReferences() {
        assertThat(words("$1").replaceAll("$1 $1", "\\0")).isEqualTo(new Result.Replaced("\\0 \\0", 2, 0));
        assertThat(expression("(\\w)=(\\w)").replaceAll("a=b\nc=d", "$2=$1"))
                .isEqualTo(new Result.Replaced("b=a\nd=c", 2, 0));
        assertThat(expression("a").replaceAll("a", "$7")).isInstanceOf(Result.InvalidPattern.class);
        assertThat(words("a").replaceAll("a".repeat(9_000), "x".repeat(1_000)))
                .isInstanceOf(Result.LimitExceeded.class);
    }

    /** Returns the text with {@code ~} as a backslash and {@code '} as a double quote. */
    private static String json(String text) {
        return text.replace('~', '\\').replace('\'', '"');
    }

    private static void assertFinds(TextSearch search, String text, String... expected) {
        Spans spans = ((Result.Found) search.find(json(text))).matches();
        assertThat(IntStream.range(0, spans.count()).mapToObj(i -> text.substring(spans.from(i), spans.to(i))))
                .containsExactly(expected);
    }

    private static void assertReplaces(TextSearch search, String by, String text, String expected) {
        assertThat(((Result.Replaced) search.replaceAll(json(text), json(by))).text())
                .isEqualTo(json(expected));
    }

    @Test
    void findsEscapedTextInJson() {
        assertFinds(words("/api/a"), "['~/api~/a', '/API/a']", "~/api~/a", "/API/a");
        assertFinds(words("/a"), "['~/a']", "~/a");
        assertFinds(words("<\u00c9>"), "{\n  'a': '~u003c~u00E9~u003e',\n  // a comment\n}", "~u003c~u00E9~u003e");
        assertFinds(expression("\\x{1f600}"), "'a~ud83d~ude00'", "~ud83d~ude00");
        assertFinds(expression("[a-z\u5317]+"), "'ab~u5317'", "ab~u5317");
        assertFinds(words(json("'u':'/a'")), "{'u':'~/a'}", "'u':'~/a'");
    }

    @Test
    void stillFindsJsonAsWritten() {
        assertFinds(words(json("~u5317")), "'~u5317'", "~u5317");
        assertFinds(words("531"), "'~u5317'", "531");
        assertFinds(expression(".+"), "['a~nb']", "['a~nb']");
    }

    @Test
    void decodesOnlyValidEscapesInJson() {
        for (String text : List.of("'~~u5317'", "~u5317", "path='~u5317'", "'~d~u5317'", "'~u5317", "'~u531", "'~")) {
            assertFinds(words("\u5317"), text);
        }
        assertFinds(words("\u5317"), "'~~~u5317'", "~u5317");
    }

    @Test
    void escapesReplacementOfEscapedMatchAsTheValueDoes() {
        assertReplaces(words("/a"), "/b'~", "[ '~/a', '~u00E9~/' ]", "[ '~/b~'~~', '~u00E9~/' ]");
        assertReplaces(words("\u5317"), "\u4e0a/\ud83d\ude00", "'~u5317~u4EAC'", "'~u4e0a/~ud83d~ude00~u4EAC'");
        assertReplaces(words("<b>"), "<\u4e0a&>", "'~u003cb~u003e'", "'~u003c\u4e0a~u0026~u003e'");
        assertReplaces(expression("/(a\\s.)"), "$1$1", "'~/a~n~''", "'a~n~'a~n~''");
        assertReplaces(words(json("'d':'C:~a'")), "'e':'C:~new'", "{'d':'C:~~a'}", "{'e':'C:~~new'}");
        assertReplaces(words(json("~/")), "/", "'~/a~/b'", "'/a/b'");
        assertThat(words("/a").replacement(json("['/a','~/a']"), 7, 10, "/b"))
                .isEqualTo(new Result.Replaced(json("~/b"), 1, 0));
    }

    @Test
    void replacingInJsonEqualsReplacingInItsMeaning() {
        long seed = Long.getLong("e3fx.fuzz.seed", System.nanoTime());
        var random = new Random(seed);
        List<String> alphabet = List.of("/", "<", "\u5317", "\ud83d\ude00", "x", "\\", "\"", "\n");
        for (int round = 0; round < Integer.getInteger("e3fx.fuzz.rounds", 2_000); round++) {
            List<String> characters =
                    random.ints(12, 0, alphabet.size()).mapToObj(alphabet::get).toList();
            String query = random.ints(1 + random.nextInt(2), 0, 5)
                    .mapToObj(alphabet::get)
                    .collect(joining());
            String text = characters.stream().map(c -> encode(c, random)).collect(joining("", "\"", "\""));
            var result = (Result.Replaced) words(query).replaceAll(text, "/\u4e0a");
            try (JsonParser parser = new JsonFactory().createParser(ObjectReadContext.empty(), result.text())) {
                assertThat(parser.nextStringValue())
                        .as("seed %d: %s in %s", seed, query, text)
                        .isEqualTo(String.join("", characters).replace(query, "/\u4e0a"));
            }
        }
    }

    private static String encode(String character, Random random) {
        if (character.equals("\n") || random.nextInt(3) == 0) {
            return character.chars().mapToObj("\\u%04x"::formatted).collect(joining());
        }
        boolean isEscaped = "\\\"".contains(character) || (character.equals("/") && random.nextBoolean());
        return isEscaped ? "\\" + character : character;
    }

    @Test
    void countsMatchesThatCannotBeReplacedSafely() {
        assertThat(words("n").replaceAll(json("'n~n'"), "x")).isEqualTo(new Result.Replaced(json("'x~n'"), 1, 1));
        for (String query : List.of("d8", "~ud83d", "~ude00", "'\ud83d\ude00''")) {
            String text = json("'~ud83d~ude00~''");
            assertThat(words(json(query)).replaceAll(text, "\"")).isEqualTo(new Result.Replaced(text, 0, 1));
        }
    }

    @Test
    void singleReplacementSupportsLookaround() {
        assertThat(expression("(?<=a)(b)").replacement("ab ab", 4, 5, "[$1]"))
                .isEqualTo(new Result.Replaced("[b]", 1, 0));
        assertThat(expression("b").replacement("ab", 0, 1, "x")).isInstanceOf(Result.LimitExceeded.class);
    }
}
