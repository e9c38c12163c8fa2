package io.e3fx.app.keys.importexport;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.Texts;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import org.junit.jupiter.api.Test;

class FileFaultTextsTest {
    @Test
    void everyFaultHasAMessage() {
        Texts texts = Texts.load();
        assertThat(Fault.values())
                .allSatisfy(fault -> assertThat(texts.get("file.fault." + fault, 1, 2, 3, 4, 5, 6))
                        .doesNotContain("{"));
        assertThat(texts.get("file.fault.UNKNOWN", "keys.txt")).contains("-w json");
        assertThat(texts.get("file.fault.DUPLICATE_KEY", "a", 3)).isEqualTo("Line 3: Duplicate key a.");
        assertThat(texts.get("file.fault.DUPLICATE_KEY", "a", 0)).isEqualTo("Duplicate key a.");
    }
}
