package io.e3fx.app.keys.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.FxExtension;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

// Loading the class of a control needs the JavaFX toolkit.
@ExtendWith(FxExtension.class)
@Tag("extended")
class SiblingNameTest {
    @ParameterizedTest
    @CsvSource({
        "spring.datasource.hikari.idle-timeout, 25, 22, \u2026hikari.idle-timeout",
        "spring.datasource.hikari.connection-timeout, 25, 12, \u2026connection-timeout",
        "0000000000000000000000001234, 26, 12, \u20261234",
        "unrelated-name-that-is-long, 0, 12, unrelated-name-that-is-long"
    })
    void dropsOnlyWhatTheSiblingsShare(String name, int shared, int width, String shown) {
        assertThat(SiblingName.shortened(name, shared, text -> text.length() <= width))
                .isEqualTo(shown);
    }
}
