package io.e3fx.app.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import java.nio.charset.Charset;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EncodedTextTest {

    @ParameterizedTest
    @CsvSource({"GB18030, 北京, b1b1bea9", "Shift_JIS, 表, 955c", "windows-1252, é€, e980"})
    void convertsBothWays(Charset charset, String text, String hex) {
        assertThat(EncodedText.decode(bytes(hex), charset)).contains(EncodedText.encode(text, charset));
    }

    /** Shift_JIS would store the yen sign as a backslash. */
    @ParameterizedTest
    @CsvSource({"windows-1252, ?北", "Shift_JIS, 表😀", "Shift_JIS, 1¥"})
    void findsCharacterThatWouldNotBeReadBack(Charset charset, String text) {
        assertThat(EncodedText.encode(text, charset).missingAt()).hasValue(1);
    }

    /** windows-31j has two codes for some characters. */
    @ParameterizedTest
    @CsvSource({"windows-1252, 81", "GB18030, b1", "windows-31j, 8790"})
    void rejectsBytesThatASaveWouldChange(Charset charset, String hex) {
        assertThat(EncodedText.decode(bytes(hex), charset)).isEmpty();
    }

    private static Bytes bytes(String hex) {
        return Bytes.of(HexFormat.of().parseHex(hex));
    }
}
