package io.e3fx.app.ui.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.format.ValueWarning.BrokenMessage;
import io.e3fx.app.ui.text.TimedPattern.Case;
import io.e3fx.app.ui.text.TimedPattern.Kind;
import io.e3fx.app.ui.value.Replacement.Reason;
import io.e3fx.app.ui.value.Replacement.Result;
import io.e3fx.client.Bytes;
import java.nio.charset.Charset;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplacementTest {
    private static final Charset GBK = Charset.forName("GBK");
    private static final String ESCAPED = "{\"a\": \"\\u5317\\u4eac\",\"b\":1}";

    @Test
    void keepsEscapesAndSpacing() {
        assertThat(words("北京", "上海").in(Bytes.of(ESCAPED), UTF_8))
                .isEqualTo(replaced("{\"a\": \"\\u4e0a\\u6d77\",\"b\":1}"));
    }

    @Test
    void findsAnEscapeThatIsSpelledOut() {
        assertThat(words("\\u5317", "x").in(Bytes.of(ESCAPED), UTF_8))
                .isEqualTo(replaced("{\"a\": \"x\\u4eac\",\"b\":1}"));
    }

    @Test
    void skipsMatchesInsideEscapes() {
        assertThat(words("n", "x").in(Bytes.of("[\"a\\nb\"]"), UTF_8))
                .isEqualTo(new Result.Unchanged(Reason.BREAKS_ESCAPE));
        assertThat(words("n", "x").in(Bytes.of("[\"n\\nb\"]"), UTF_8))
                .isEqualTo(new Result.Replaced(Bytes.of("[\"x\\nb\"]"), 1, 1));
    }

    @Test
    void changesOtherCharsetsOnlyIfSelected() {
        Bytes value = Bytes.of("pw=old 北京".getBytes(GBK));
        assertThat(words("old", "新").in(value, UTF_8)).isEqualTo(new Result.Unchanged(Reason.NOT_TEXT));
        assertThat(words("old", "新").in(value, GBK))
                .isEqualTo(new Result.Replaced(Bytes.of("pw=新 北京".getBytes(GBK)), 1, 0));
        assertThat(words("old", "한").in(value, GBK)).isEqualTo(new Result.Unchanged(Reason.MISSING_CHARACTER));
    }

    @Test
    void expandsGroupsOfARegularExpression() {
        Bytes value = Bytes.of("db1:2379\r\n");
        assertThat(new Replacement("db(\\d)", Case.EXACT, Kind.EXPRESSION, "etcd$1", false).in(value, UTF_8))
                .isEqualTo(replaced("etcd1:2379\r\n"));
        assertThat(new Replacement("db", Case.EXACT, Kind.EXPRESSION, "$1", false).in(value, UTF_8))
                .isInstanceOf(Result.Invalid.class);
    }

    @Test
    void escapesTheNewTextOnlyInsideAJsonString() {
        Replacement password = words("old", "a\"b\\n");
        assertThat(password.in(Bytes.of("{\"pw\":\"old\"}"), UTF_8)).isEqualTo(replaced("{\"pw\":\"a\\\"b\\\\n\"}"));
        assertThat(password.in(Bytes.of("[\"\\t\",\"old\"]"), UTF_8)).isEqualTo(replaced("[\"\\t\",\"a\\\"b\\\\n\"]"));
        assertThat(password.in(Bytes.of("pw=old"), UTF_8)).isEqualTo(replaced("pw=a\"b\\n"));
        assertThat(words("\"old\"", "\"new\"").in(Bytes.of("[\"old\"]"), UTF_8)).isEqualTo(replaced("[\"new\"]"));
    }

    @Test
    void wholeWordLeavesALongerAddress() {
        Bytes value = Bytes.of("[\"10.0.0.51\",\"a\\n10.0.0.5:1\",\"110.0.0.5\"]");
        assertThat(new Replacement("10.0.0.5", Case.EXACT, Kind.WORDS, "db", true).in(value, UTF_8))
                .isEqualTo(replaced("[\"10.0.0.51\",\"a\\ndb:1\",\"110.0.0.5\"]"));
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.80, 0", "0.80, 0", "80.5, 0", "db1.example:80, 1", "Use port 80., 1", "port.80, 1"})
    void numberGoesOnAcrossADot(String value, int wholeCount) {
        assertThat(words("80", "8080").countWholeWords(Bytes.of(value), UTF_8)).isEqualTo(wholeCount);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    old                         | old         | #x &"      | ``
                    old¶                        | old         | a b        | ``
                    pw=old                      | old         | 新-v1.2_b  | ``
                    pw=old                      | old         | a\\b       | \\
                    [db]¶pw = "old"             | old         | a"b        | "
                    pg://app:old@db             | old         | a@b/c      | @/
                    tcp://a:1/x                 | a:1         | b:2        | ``
                    300                         | 30          | a          | ``
                    pw: old                     | old         | a#x        | ``
                    pw: old                     | old         | #x         | # Misread
                    pw: old # note              | old         | a #x       | # Misread
                    pw: 'old'                   | old         | #x         | ``
                    pw: old                     | old         | &Kq7x9     | & Misread
                    pw: old                     | old         | !x         | ! Misread
                    pw: old                     | old         | *x         | * Broken
                    pw: old                     | old         | "old"      | " Misread
                    pw: "old"                   | old         | a\\tb      | \\ Misread
                    db.user: app¶db.pw: old     | old         | a@b\\t     | \\
                    db:¶  pw: old               | old         | a@b\\t     | ``
                    pw: p&ss                    | p&ss        | &pss       | Misread
                    pw: old                     | old         | null       | Misread
                    pw: old                     | old         | 012345     | Misread
                    {pw: old}                   | old         | ``         | Misread
                    timeout: 30                 | 30          | 30s        | ``
                    a: 1¶pw: old                | pw: old     | pw: new    | ``
                    a: 1¶pw: old                | pw: old     | pw: old #x | #
                    old: 1¶new: 2               | old         | new        | Broken
                    a: old¶a: 2                 | old         | new        | ``
                    {"pw":"old"}                | old         | a"b\\&     | ``
                    \uFEFF{"pw":"old"}          | old         | a&b        | ``
                    "old"                       | old         | a"b        | ``
                    {"note":"ask old first"}    | old         | R&D        | ``
                    {"url":"pg://app:old@db"}   | old         | a@b        | @
                    {"in":"{\\"pw\\":\\"old\\"}"} | old       | a@b        | ``
                    {"a":"Hi, old!","u":"h://a"} | old        | Acme Corp™ | ``
                    Hi, old!                    | old         | 北京，上海 | ``
                    name="old"                  | old         | Acme Corp  | ``
                    name=old                    | old         | Acme Corp  | ` `
                    {"u":"h://a/old"}           | old         | a€ b       | `€ `
                    Hi, old!                    | old         | `a `       | ` `
                    pw: 123456                  | 123456      | 012345     | Misread
                    pw: 123456                  | 123456      | no         | Misread
                    pw: '123456'                | 123456      | 012345     | ``
                    v: 1.9                      | 1.9         | 1.10       | Misread
                    v: 1.10¶mode: 0644          | 1.10        | 1.11       | ``
                    on: true                    | true        | false      | ``
                    {"port":80}                 | 80          | http       | Broken
                    {"plan":"team"}             | "plan": "team" | "plan": "pro" | ``
                    <pw>old</pw>                | old         | a@b        | ``
                    <pw>old</pw>                | old         | a&b        | & Broken
                    <pw>old</pw>                | old         | a&amp;b    | &; Misread
                    <pw><![CDATA[old]]></pw>    | old         | a&b        | ``
                    <db pw="old"/>              | old         | a" b="c    | "= Misread
                    """)
    void selectsOnlyWhatIsCertain(String value, String old, String by, String doubts) {
        assertThat(doubts(words(old, by), value.replace('¶', '\n'))).isEqualTo(doubts);
    }

    @Test
    void groupsBringTheirOwnCharacters() {
        String url = "pg://app:old@db";
        assertThat(doubts(expression("(.*:)old(@.*)", "$1new$2"), url)).isEmpty();
        assertThat(doubts(expression("(.*:)old(@.*)", "$1a#b$2"), url)).isEqualTo("#");
    }

    @Test
    void documentThatIsOnlyTheMatchMustStayValid() {
        String json = "{\"on\":true}";
        assertThat(doubts(words(json, "{\"on\":false"), json)).isEqualTo("Broken");
        assertThat(doubts(expression("\\{.*", "{\"on\":flase}"), json)).isEqualTo("Broken");
        assertThat(doubts(words(json, "{\"on\":false,\"by\":[1]}"), json)).isEmpty();
        assertThat(doubts(words(json, "off"), json)).isEqualTo("Broken");
    }

    @Test
    void noSizeEndsTheCheckSilently() {
        String xml = "<a><pw>old</pw>" + "<route to=\"backend\"/>".repeat(10_000) + "</a>";
        assertThat(doubts(words("old", "a&b"), xml)).isEqualTo("& Broken");
        assertThat(doubts(words("old", "a@b"), xml)).isEmpty();
        assertThat(doubts(words("1", "x"), "[".repeat(300) + "1" + "]".repeat(300)))
                .isEqualTo("Unchecked");
    }

    @Test
    void protobufStringThatOverflowsIntoAFieldIsBroken() {
        Bytes message = Bytes.of("B\tdb.a:2181");
        assertThat(BrokenMessage.of(message, Bytes.of("B\tdb.abc:2181"))).isPresent();
        assertThat(BrokenMessage.of(message, Bytes.of("B\tdb.b:2181"))).isEmpty();
    }

    private static String doubts(Replacement replacement, String value) {
        Bytes before = Bytes.of(value);
        return replacement.doubts(before, UTF_8, (Result.Replaced) replacement.in(before, UTF_8)).stream()
                .map(doubt -> doubt instanceof Replacement.Doubt.Characters(var characters)
                        ? String.join("", characters)
                        : doubt.getClass().getSimpleName())
                .collect(Collectors.joining(" "));
    }

    private static Replacement expression(String query, String by) {
        return new Replacement(query, Case.EXACT, Kind.EXPRESSION, by, false);
    }

    private static Replacement words(String query, String by) {
        return new Replacement(query, Case.IGNORED, Kind.WORDS, by, false);
    }

    private static Result replaced(String text) {
        return new Result.Replaced(Bytes.of(text), 1, 0);
    }
}
