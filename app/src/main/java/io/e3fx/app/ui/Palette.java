package io.e3fx.app.ui;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SequencedMap;
import javafx.geometry.Bounds;
import javafx.scene.Group;
import javafx.scene.paint.Paint;
import javafx.scene.text.Font;
import javafx.scene.text.Text;

/**
 * Supplies a canvas with colours and a font from the style sheets. CSS does not apply to canvas drawing, so the values
 * are read from invisible styled nodes.
 *
 * @param <I> names a colour, which is the fill of the style class {@code ink-NAME}
 */
public final class Palette<I> extends Group {

    private final SequencedMap<I, Text> swatches = new LinkedHashMap<>();
    private final Text ruler = new Text();

    /** The first of the inks is that of the text, and supplies the font too. */
    public Palette(List<I> inks, Runnable onChange) {
        setVisible(false);
        setManaged(false);
        for (I ink : inks) {
            Text swatch = new Text();
            String name = ink.toString().toLowerCase(Locale.ROOT).replace('_', '-');
            swatch.getStyleClass().add("ink-" + name);
            swatch.fillProperty().subscribe((_, _) -> onChange.run());
            swatch.fontProperty().subscribe((_, _) -> onChange.run());
            swatches.put(ink, swatch);
            getChildren().add(swatch);
        }
    }

    public Paint paint(I ink) {
        return Objects.requireNonNull(swatches.get(ink)).getFill();
    }

    public Font font() {
        return swatches.sequencedValues().getFirst().getFont();
    }

    /** The size of a text in {@link #font}. */
    public Bounds measure(String text) {
        ruler.setText(text);
        ruler.setFont(font());
        return ruler.getLayoutBounds();
    }
}
