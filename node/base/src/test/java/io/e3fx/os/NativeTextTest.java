package io.e3fx.os;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class NativeTextTest {

    @Test
    void anyBytesSurviveDecoding() {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        for (int i = 0; i < 10_000; i++) {
            byte[] bytes = new byte[random.nextInt(12)];
            random.nextBytes(bytes);

            assertThat(NativeText.bytes(NativeText.decode(bytes)))
                    .as("seed %d", seed)
                    .isEqualTo(bytes);
        }
    }

    @Test
    void onlyInvalidUtf8IsRejectedAsText() {
        // The second half of this emoji is in the range that marks raw bytes.
        String text = "北京 \ufffd \ud83d\udc80";

        assertThat(NativeText.decode(text.getBytes(UTF_8))).isEqualTo(text);
        assertThat(NativeText.bytes(text)).isEqualTo(text.getBytes(UTF_8));
        assertThat(NativeText.checkText(List.of(text))).isEmpty();
        assertThat(NativeText.checkText(List.of(text, NativeText.decode(new byte[] {(byte) 0xe9}))))
                .isPresent();
    }
}
