package io.e3fx.app.shell.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.shell.settings.Settings.Bounds;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Rectangle2D;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WindowPlacementTest {

    private final WindowPlacement placement =
            new WindowPlacement(List.of(new Rectangle2D(0, 30, 1920, 1050), new Rectangle2D(1920, 0, 1440, 900)));

    @ParameterizedTest
    @CsvSource({"1920, 0, 1440, 900, true", "1920, 0, 1440, 937, false", "1912, -8, 1456, 916, true"})
    void boundsThatFillAScreenOpenMaximizedThere(int x, int y, int width, int height, boolean isMaximized) {
        assertThat(placement.opening(Optional.of(new Bounds(x, y, width, height, isMaximized))))
                .isEqualTo(new Bounds(2000, 50, 1280, 800, true));
    }

    @ParameterizedTest
    @CsvSource({"940, 620, true", "940, 620, false", "960, 1050, false", "3000, 1050, false"})
    void keepsNormalTiledAndSpanningBounds(int width, int height, boolean isMaximized) {
        Bounds stored = new Bounds(0, 30, width, height, isMaximized);
        assertThat(placement.opening(Optional.of(stored))).isEqualTo(stored);
    }

    @Test
    void windowOfAnUnpluggedScreenOpensOnThePrimaryOne() {
        assertThat(placement.opening(Optional.of(new Bounds(5000, 0, 940, 620, false))))
                .isEqualTo(new Bounds(320, 155, 1280, 800, false));
    }

    @Test
    void defaultSizeDoesNotFillASmallScreen() {
        assertThat(new WindowPlacement(List.of(new Rectangle2D(0, 0, 1280, 720))).opening(Optional.empty()))
                .isEqualTo(new Bounds(0, 1, 1280, 718, true));
    }

    @Test
    void normalSizeFollowsAMaximizedWindowToAnotherScreen() {
        assertThat(placement.toStore(new Bounds(10, 40, 940, 620, true), new Bounds(1920, 0, 1440, 900, true)))
                .isEqualTo(new Bounds(2170, 140, 940, 620, true));
    }
}
