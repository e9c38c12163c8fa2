package io.e3fx.app.ui.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.format.Outline;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.UnixTime;
import java.time.ZoneId;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DecodedTest {

    /** The offset is at {@code ^}, and {@code ~} is a line break. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a            | 17000^00000                     | 2023-11-14T22:13:20Z
            a            | {"t":"^1700000000123"}          | 2023-11-14T22:13:20.123Z
            a            | {"t":1700000000.25^             | 2023-11-14T22:13:20Z
            a            | dubbo://a?t=170^0000000123&b=1  | 2023-11-14T22:13:20.123Z
            a            | 94668^4800                      | 2000-01-01T00:00:00Z
            a            | 94668^4799                      |
            a            | 13800^138000                    |
            a            | 99999^99999                     |
            a            | ab17000^00000cd                 |
            a            | 0.17000^00000                   |
            a            | {"p":"{\\"a\\"^:1.0}"}          | p {~  "a": 1.0~}
            a.yaml       | p^: '[1]'                       | p [~  1~]
            a.properties | a.b={"c"^:2}                    | a.b {~  "c": 2~}
            a            | "[\\"^a\\"]"                    | ` [~  "a"~]`
            a            | {"p":"{\\"a\\"^:"}              |
            a            | {"p":{"a"^:1}}                  |
            a            | {"p":"{^}"}                     |
            """)
    void decodesWhatIsAtAnOffset(String name, String marked, String expected) {
        String text = marked.replace("^", "");

        Optional<String> found = Decoded.at(text, marked.indexOf('^'), () -> Outline.of(name, text))
                .map(decoded -> switch (decoded) {
                    case Decoded.Time time -> time.time().instant().toString();
                    case Decoded.Json json ->
                        json.path() + " " + json.formatted().replace('\n', '~');
                });

        assertThat(found).isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void namesTheOffsetOfALocalTime() {
        assertThat(UnixTime.parse("1700000000").orElseThrow().describe(Texts.load(), ZoneId.of("Asia/Shanghai")))
                .endsWith("\n2023-11-15 06:13:20 UTC+08:00\n2023-11-14 22:13:20 UTC");
    }
}
