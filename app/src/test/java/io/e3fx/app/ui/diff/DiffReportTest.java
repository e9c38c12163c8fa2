package io.e3fx.app.ui.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import org.junit.jupiter.api.Test;

class DiffReportTest {
    @Test
    void countsKeysThatDoNotFit() {
        DiffReport report = new DiffReport("heading", 5, Texts.load());
        Bytes large = Bytes.of("x".repeat(DiffReport.MAX_CHARS / 2));
        for (int i = 0; i < 5; i++) {
            report.add("/key" + i, Bytes.EMPTY, large);
        }

        assertThat(report.finish(""))
                .contains("/key1")
                .doesNotContain("/key2")
                .endsWith("3 more keys do not fit into the text.\n");
    }

    @Test
    void showsChangedFieldOfJsonWithItsContext() {
        DiffReport report = new DiffReport("heading", 1, Texts.load());
        report.add("/db", Bytes.of("{\"host\":\"a\",\"port\":1}"), Bytes.of("{\"host\":\"b\",\"port\":1}"));

        assertThat(report.finish("")).isEqualTo("""
                heading

                /db
                  {
                -   "host": "a",
                +   "host": "b",
                    "port": 1
                  }
                """);
    }
}
