package io.e3fx.app.cluster.timeline;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import javafx.scene.Group;
import javafx.scene.paint.Paint;
import javafx.scene.text.Font;
import javafx.scene.text.Text;

/**
 * Supplies a canvas with colours and a font from the style sheets. CSS does not apply to canvas drawing, so the values
 * are read from invisible styled nodes.
 */
final class Palette extends Group {

    /** A chart colour, defined by the fill of the style class {@code ink-NAME}. */
    enum Ink {
        TEXT,
        MUTED,
        GRID,
        SURFACE,
        LEADER,
        ON_LEADER,
        FOLLOWER,
        WARNING,
        WARNING_FILL,
        DANGER,
        DANGER_FILL,
        WRITES,
        LINE,
        AREA,
        SECOND_LINE
    }

    private final Map<Ink, Text> swatches = new EnumMap<>(Ink.class);

    Palette(Runnable onChange) {
        setVisible(false);
        setManaged(false);
        for (Ink ink : Ink.values()) {
            Text swatch = new Text();
            swatch.getStyleClass()
                    .add("ink-" + ink.name().toLowerCase(Locale.ROOT).replace('_', '-'));
            swatch.fillProperty().subscribe((_, _) -> onChange.run());
            swatch.fontProperty().subscribe((_, _) -> onChange.run());
            swatches.put(ink, swatch);
            getChildren().add(swatch);
        }
    }

    Paint paint(Ink ink) {
        return swatch(ink).getFill();
    }

    Font font() {
        return swatch(Ink.TEXT).getFont();
    }

    /** The width of a text in {@link #font}. */
    double width(String text) {
        Text ruler = new Text(text);
        ruler.setFont(font());
        return ruler.getLayoutBounds().getWidth();
    }

    private Text swatch(Ink ink) {
        return Objects.requireNonNull(swatches.get(ink));
    }
}
