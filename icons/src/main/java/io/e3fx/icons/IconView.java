package io.e3fx.icons;

import java.util.Locale;
import java.util.Objects;
import javafx.scene.layout.Region;
import javafx.scene.shape.SVGPath;
import javafx.scene.shape.StrokeLineCap;
import javafx.scene.shape.StrokeLineJoin;
import javafx.scene.transform.Scale;

/**
 * A node that shows a glyph. The glyph fills the region, {@code 1.25em} by default, and uses the looked-up colour
 * {@code -icon-color}, which defaults to the text colour. Style classes: {@code icon} and {@code icon-NAME} on the
 * region, {@code icon-line} and {@code icon-solid} on its parts. Confined to the FX thread once it is in a scene.
 */
public final class IconView extends Region {

    private static final String STYLE_SHEET =
            Objects.requireNonNull(IconView.class.getResource("icons.css")).toExternalForm();

    private Icon icon;
    private final Scale scale = new Scale(1, 1);

    public IconView(Icon icon) {
        this.icon = icon;
        getStyleClass().add("icon");
        draw();
        setMouseTransparent(true);
        setFocusTraversable(false);
    }

    /** Changes the glyph, unless it is already shown. Reusing a view avoids the CSS lookup that a new node needs. */
    public void show(Icon next) {
        if (next != icon) {
            getStyleClass().remove(styleClass());
            icon = next;
            draw();
        }
    }

    public Icon icon() {
        return icon;
    }

    @Override
    public String getUserAgentStylesheet() {
        return STYLE_SHEET;
    }

    @Override
    protected void layoutChildren() {
        double side = Math.min(getWidth(), getHeight());
        double factor = side / Icon.GRID_UNITS;
        scale.setX(factor);
        scale.setY(factor);
        for (var part : getChildren()) {
            part.setLayoutX((getWidth() - side) / 2);
            part.setLayoutY((getHeight() - side) / 2);
        }
    }

    private void draw() {
        getStyleClass().add(styleClass());
        getChildren().clear();
        addPart(icon.lineData(), "icon-line");
        addPart(icon.solidData(), "icon-solid");
    }

    private String styleClass() {
        return "icon-" + icon.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private void addPart(String data, String styleClass) {
        if (data.isEmpty()) {
            return;
        }
        SVGPath part = new SVGPath();
        part.setContent(data);
        part.getStyleClass().add(styleClass);
        part.setStrokeWidth(Icon.LINE_UNITS);
        part.setStrokeLineCap(StrokeLineCap.ROUND);
        part.setStrokeLineJoin(StrokeLineJoin.ROUND);
        part.setManaged(false);
        part.getTransforms().add(scale);
        getChildren().add(part);
    }
}
