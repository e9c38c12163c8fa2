package io.e3fx.node.api.http.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GrpcTextTest {
    @Test
    void escapesAllButPrintableAscii() {
        assertThat(GrpcText.encoded("5 % \u00e4\n~")).isEqualTo("5 %25 %C3%A4%0A~");
    }

    @ParameterizedTest
    @CsvSource({"1H, PT1H", "2M, PT2M", "3S, PT3S", "4m, PT0.004S", "5u, PT0.000005S", "99999999n, PT0.099999999S"})
    void parsesTimeoutUnits(String text, Duration timeout) {
        assertThat(GrpcText.timeout(text)).contains(timeout);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1", "S", "1s", "-1S", "1.5S", "100000000n"})
    void rejectsMalformedTimeouts(String text) {
        assertThat(GrpcText.timeout(text)).isEmpty();
    }
}
