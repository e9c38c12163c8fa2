package io.e3fx.app.ui.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.app.ui.text.TimedPattern.Case;
import io.e3fx.app.ui.text.TimedPattern.Kind;
import io.e3fx.app.ui.value.TextSearch.Result;
import java.time.Duration;
import org.junit.jupiter.api.Test;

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
        assertThat(words("$1").replaceAll("$1 $1", "\\0")).isEqualTo(new Result.Replaced("\\0 \\0", 2));
        assertThat(expression("(\\w)=(\\w)").replaceAll("a=b\nc=d", "$2=$1"))
                .isEqualTo(new Result.Replaced("b=a\nd=c", 2));
        assertThat(expression("a").replaceAll("a", "$7")).isInstanceOf(Result.InvalidPattern.class);
        assertThat(words("a").replaceAll("a".repeat(9_000), "x".repeat(1_000)))
                .isInstanceOf(Result.LimitExceeded.class);
    }

    @Test
    void singleReplacementSupportsLookaround() {
        assertThat(expression("(?<=a)(b)").replacement("ab ab", 4, 5, "[$1]")).isEqualTo(new Result.Replaced("[b]", 1));
        assertThat(expression("b").replacement("ab", 0, 1, "x")).isInstanceOf(Result.LimitExceeded.class);
    }
}
