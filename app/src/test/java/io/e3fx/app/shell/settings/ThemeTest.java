package io.e3fx.app.shell.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.os.OperatingSystem;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThemeTest {
    @ParameterizedTest
    @CsvSource({"MAC, Menlo, 100", "WINDOWS, Consolas, 150"})
    void usesTheSystemsMonospaceFont(OperatingSystem os, String family, int zoomPercent) {
        String url = Theme.commonSheet(zoomPercent, Theme.monospace(os, _ -> true));

        byte[] sheet = Base64.getDecoder().decode(url.substring(url.indexOf(',') + 1));
        assertThat(sheet)
                .asString(StandardCharsets.UTF_8)
                .contains("-fx-font-family: " + family + ";")
                .doesNotContain("monospace");
    }

    @Test
    void keepsTheGenericFontOnLinuxOrIfTheFontIsMissing() {
        assertThat(Theme.monospace(OperatingSystem.LINUX, _ -> true)).isEqualTo("monospace");
        assertThat(Theme.monospace(OperatingSystem.WINDOWS, _ -> false)).isEqualTo("monospace");
    }
}
