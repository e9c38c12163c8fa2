package io.e3fx.app.connect.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.Texts;
import java.util.Collections;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupTextsTest {
    @ParameterizedTest
    @CsvSource({"4, Lost: /a", "5, 1 more warning is not shown here.", "6, 2 more warnings are not shown here."})
    void countsOmittedWarningsSoThatTheyAreNotMistakenForKeys(int count, String lastLine) {
        assertThat(new BackupTexts(Texts.load()).shortened(Collections.nCopies(count, "Lost: /a")))
                .endsWith("\n" + lastLine);
    }
}
