package io.e3fx.app.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ValueSizeTest {

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "a\n", "a\nb", "\n\n", "\u00e4\u20ac\ud83d\ude00"})
    void countsBytesAndLinesOfStoredValue(String value) {
        ValueSize size = ValueSize.of(Bytes.of(value));
        assertThat(size.byteCount()).isEqualTo(value.getBytes(StandardCharsets.UTF_8).length);
        assertThat(size.lineCount()).isEqualTo((int) value.lines().count());
    }
}
