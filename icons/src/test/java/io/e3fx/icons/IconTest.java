package io.e3fx.icons;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.geometry.Bounds;
import javafx.scene.shape.SVGPath;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class IconTest {

    @ParameterizedTest
    @EnumSource
    void everyGlyphFitsGridIncludingStrokes(Icon icon) {
        assertThat(icon.lineData() + icon.solidData()).isNotEmpty();
        assertInside(icon.lineData(), Icon.LINE_UNITS / 2);
        assertInside(icon.solidData(), 0);
    }

    @ParameterizedTest
    @EnumSource
    void everyGlyphSpansMoreThanTenGridUnits(Icon icon) {
        IconView view = icon.view();
        double width = 0;
        double height = 0;
        for (var part : view.getChildrenUnmodifiable()) {
            width = Math.max(width, part.getLayoutBounds().getWidth());
            height = Math.max(height, part.getLayoutBounds().getHeight());
        }
        assertThat(Math.max(width, height)).isGreaterThan(10);
    }

    @Test
    void viewWithChangedIconMatchesNewlyCreatedView() {
        IconView changed = new IconView(Icon.KEY);
        changed.show(Icon.DIRECTORY);
        IconView made = new IconView(Icon.DIRECTORY);
        assertThat(changed.icon()).isEqualTo(Icon.DIRECTORY);
        assertThat(changed.getStyleClass()).isEqualTo(made.getStyleClass());
        assertThat(paths(changed)).isEqualTo(paths(made));
    }

    private static List<String> paths(IconView view) {
        return view.getChildrenUnmodifiable().stream()
                .map(part -> ((SVGPath) part).getContent())
                .toList();
    }

    private static void assertInside(String data, double margin) {
        SVGPath path = new SVGPath();
        path.setContent(data);
        if (data.isEmpty()) {
            return;
        }
        Bounds bounds = path.getLayoutBounds();
        assertThat(bounds.getMinX()).as("left").isGreaterThanOrEqualTo(margin);
        assertThat(bounds.getMinY()).as("top").isGreaterThanOrEqualTo(margin);
        assertThat(bounds.getMaxX()).as("right").isLessThanOrEqualTo(Icon.GRID_UNITS - margin);
        assertThat(bounds.getMaxY()).as("bottom").isLessThanOrEqualTo(Icon.GRID_UNITS - margin);
    }
}
