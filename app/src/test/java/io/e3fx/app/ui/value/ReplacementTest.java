package io.e3fx.app.ui.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.text.TimedPattern.Case;
import io.e3fx.app.ui.text.TimedPattern.Kind;
import io.e3fx.app.ui.value.Replacement.Reason;
import io.e3fx.app.ui.value.Replacement.Result;
import io.e3fx.client.Bytes;
import java.nio.charset.Charset;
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
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "pw: old|#x|true",
                "pw: old # note|a #x|true",
                "pw: old|a#x|false",
                "pw: 'old'|#x|false",
                "pw: 1 # old|#x|false",
                "old|#x|false"
            })
    void findsTextThatYamlWouldReadAsAComment(String value, String by, boolean isComment) {
        assertThat(words("old", by).startsYamlComment(Bytes.of(value), UTF_8)).isEqualTo(isComment);
    }

    private static Replacement words(String query, String by) {
        return new Replacement(query, Case.IGNORED, Kind.WORDS, by, false);
    }

    private static Result replaced(String text) {
        return new Result.Replaced(Bytes.of(text), 1, 0);
    }
}
