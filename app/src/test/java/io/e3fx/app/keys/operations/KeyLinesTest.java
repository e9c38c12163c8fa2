package io.e3fx.app.keys.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyLinesTest {
    @Test
    void longKeysKeepEachPlaceWhereTheyDiffer() {
        String middle = "/deployments/payment-gateway/configuration/replica-";
        List<String> keys = List.of("/eu" + middle + 1, "/eu" + middle + 2, "/us" + middle + 1, "/us" + middle + 2);

        assertThat(IntStream.range(0, 4).mapToObj(i -> KeyLines.shortened(i, 4, keys::get)))
                .doesNotHaveDuplicates()
                .startsWith("/eu/deploym\u2026n/replica-1");
        assertThat(KeyLines.shortened(0, 1, keys::get)).isEqualTo(keys.getFirst());
    }
}
