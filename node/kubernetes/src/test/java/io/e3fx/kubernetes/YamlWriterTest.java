package io.e3fx.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class YamlWriterTest {
    @Test
    void quotesWhatKubectlReadsAsANumber() {
        for (String text : List.of("1e1_0", "0b-1", "0b+1", "0_x1", "+_1", "-_.5", "1e_-1", ".1e1_0", "0_o7")) {
            assertThat(YamlWriter.write(Map.of(text, text))).isEqualTo("\"%s\": \"%s\"\n", text, text);
        }
        assertThat(YamlWriter.write(List.of("_1", "n_o", "1_a"))).isEqualTo("- _1\n- n_o\n- 1_a\n");
    }

    @Test
    void escapesDelAndLineSeparators() {
        assertThat(YamlWriter.write(List.of("\u2028 \u2029"))).isEqualTo("- \"\\u2028 \\u2029\"\n");
        assertThat(YamlWriter.write(List.of("\\\177\n"))).isEqualTo("- \"\\\\\\x7f\\n\"\n");
    }
}
