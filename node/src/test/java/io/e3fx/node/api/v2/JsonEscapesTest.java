package io.e3fx.node.api.v2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.json.JsonStyle;
import io.e3fx.node.v2.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class JsonEscapesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"plain", "<a&b>", "\"\\/", "\n\r\t", "\b\f\u0001\u001f", "\u007f", "\u2028\u2029", "\u00fc\u65e5"
            })
    void goJsonStyleAndV2WriterEscapeStringsIdentically(String text) {
        JsonBytes expected = new JsonBytes(16).text(Bytes.of(text));
        assertThat(JsonStyle.GO.write(text))
                .isEqualTo(UTF_8.decode(expected.toBuffer()).toString());
    }
}
