package io.e3fx.app.shell.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(FxExtension.class)
@Tag("extended")
class LanguagesTest {

    private final Locale original = Locale.getDefault();
    private final Locale formats = Locale.getDefault(Locale.Category.FORMAT);

    @AfterEach
    void restoreLocale() {
        Locale.setDefault(original);
        Locale.setDefault(Locale.Category.FORMAT, formats);
    }

    @ParameterizedTest
    @CsvSource({
        "zh-CN, SYSTEM, true, true, 语言",
        "zh-CN, SYSTEM, false, false, Language",
        "zh-CN, ENGLISH, false, true, Language",
        "de-DE, CHINESE, true, true, 语言",
        "de-DE, CHINESE, false, false, Language",
        "de-DE, SYSTEM, false, true, Language",
        "zh-TW, SYSTEM, false, true, Language"
    })
    void usesChineseOnlyWithAFont(
            String system, Settings.Language selected, boolean hasFont, boolean isApplied, String text) {
        Locale.setDefault(Locale.forLanguageTag(system));

        assertThat(Languages.apply(selected, () -> hasFont)).isEqualTo(isApplied);

        assertThat(Texts.load().get("preferences.language")).isEqualTo(text);
        assertThat(Locale.getDefault(Locale.Category.FORMAT).toLanguageTag()).isEqualTo(system);
    }

    @Test
    void detectsMissingGlyphs() {
        assertThat(FxExtension.onFx(() -> Languages.hasGlyphs("i", "W"))).isTrue();
        // Unicode assigns nothing in plane 5.
        assertThat(FxExtension.onFx(
                        () -> Languages.hasGlyphs(Character.toString(0x50000), Character.toString(0x50001))))
                .isFalse();
    }
}
