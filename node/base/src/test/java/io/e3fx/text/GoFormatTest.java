package io.e3fx.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GoFormatTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0s",
        "999, 999ns",
        "1500, 1.5µs",
        "2000000, 2ms",
        "999999999, 999.999999ms",
        "1000000000, 1s",
        "2556518437, 2.556518437s",
        "62500000000, 1m2.5s",
        "3600000000000, 1h0m0s",
        "360060000000001, 100h1m0.000000001s",
    })
    void formatsDurations(long nanos, String text) {
        assertThat(Durations.format(Duration.ofNanos(nanos))).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "2026-11-22T15:45:25Z, 2026-11-22T15:45:25Z",
        "2026-11-22T15:45:25.18Z, 2026-11-22T15:45:25.18Z",
        "2026-11-22T15:45:25.180618176Z, 2026-11-22T15:45:25.180618176Z",
        "2318-01-01T00:00:00.000000001Z, 2318-01-01T00:00:00.000000001Z",
    })
    void formatsTimes(Instant time, String text) {
        assertThat(GoFormat.time(time)).isEqualTo(text);
    }

    @Test
    void unquotesEightDigitUnicodeEscapes() {
        assertThat(GoFormat.unquoted("\\U0001f642\\U0010FFFF"))
                .isEqualTo(HexFormat.of().parseHex("f09f9982f48fbfbf"));
    }

    @Test
    void escapesInvalidBytesButNotPrintableCharacters() {
        byte[] bytes = HexFormat.of().parseHex("c3a907e280a8ffe28041");
        String escaped = "é\\a\\u2028\\xff\\xe2\\x80A";
        assertThat(GoFormat.quoted(bytes)).isEqualTo('"' + escaped + '"');
        assertThat(GoFormat.unquoted(escaped)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '|',
            value = {"%zz, \"%zz\"", "%\", \"%\\\"\"", "%\\a, \"%\\\\a\""})
    void quotesStrings(String text, String quoted) {
        assertThat(GoFormat.quoted(text)).isEqualTo(quoted);
    }
}
