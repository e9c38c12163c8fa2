package io.e3fx.app;

import io.e3fx.app.ui.LineFlow;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Cell;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuButton;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.TitledPane;
import javafx.scene.control.skin.TableHeaderRow;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.layout.BackgroundFill;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import javafx.scene.text.Text;
import javafx.stage.Window;

/**
 * Checks open windows for truncated text, low contrast, and controls without an accessible name. Confined to the FX
 * thread.
 */
public final class LayoutCheck {

    /** The minimum contrast ratio that WCAG 2 requires for normal text. */
    private static final double MIN_CONTRAST = 4.5;

    /** The tolerance for layout rounding, in pixels. */
    private static final double TOLERANCE = 1.5;

    private final List<String> problems = new ArrayList<>();

    private LayoutCheck() {}

    /** Returns the problems found in all windows, including popups. */
    public static List<String> problemsOfAllWindows() {
        LayoutCheck layoutCheck = new LayoutCheck();
        for (Window window : List.copyOf(Window.getWindows())) {
            if (window.isShowing() && window.getScene() != null) {
                layoutCheck.checkScene(window.getScene());
            }
        }
        return List.copyOf(layoutCheck.problems);
    }

    /** Returns the bounds of the row's tabs that cross an edge of its clip. */
    public static List<Bounds> cutTabs(Parent row) {
        Bounds clip = row.getClip().getLayoutBounds();
        return row.getChildrenUnmodifiable().stream()
                .map(tab -> tab.localToParent(tab.getLayoutBounds()))
                .filter(tab -> tab.getMaxX() > 0 && tab.getMinX() < clip.getMaxX())
                .filter(tab -> tab.getMinX() < -TOLERANCE || tab.getMaxX() > clip.getMaxX() + 2 * TOLERANCE)
                .toList();
    }

    /** Whether all windows have a dark background. */
    public static boolean isDark() {
        return Window.getWindows().stream()
                .filter(window -> window.getScene() != null)
                .allMatch(window -> luminance(backgroundColor(window.getScene().getRoot())) < 0.2);
    }

    private void checkScene(Scene scene) {
        walk(scene.getRoot());
    }

    private void walk(Node node) {
        if (!node.isVisible() || node.getOpacity() < 1 && node.isDisabled()) {
            return;
        }
        switch (node) {
            case Text text -> contrast(text);
            case TextInputControl input -> checkName(input, input.getPromptText());
            case ButtonBase button -> {
                checkName(button, button.getText());
                checkTruncation(button);
            }
            case TitledPane _ -> {}
            case Labeled label -> checkTruncation(label);
            default -> {}
        }
        if (node instanceof Parent parent) {
            parent.getChildrenUnmodifiable().forEach(this::walk);
        }
    }

    /** Reports truncated text, unless it is a path or a tooltip shows it in full. */
    private void checkTruncation(Labeled labeled) {
        if (!mayBeTruncated(labeled)) {
            truncation(labeled).ifPresent(problems::add);
        }
    }

    /** Describes how the text is shortened or hidden by an edge, even if it is in a cell or has a tooltip. */
    public static Optional<String> cut(Labeled labeled) {
        return truncation(labeled).or(() -> overflow(labeled));
    }

    private static Optional<String> truncation(Labeled labeled) {
        if (labeled.getWidth() <= 0 || !isOnScreen(labeled)) {
            return Optional.empty();
        }
        String whole = labeled.getText();
        return drawnText(labeled)
                .map(Text::getText)
                .filter(drawn -> !drawn.replace("_", "").equals(whole.replace("_", "")))
                .map(drawn -> "cut: \"%s\" is shown as \"%s\"".formatted(whole, drawn));
    }

    /** Finds text that crosses the edge of the window or of a clipped pane, where no scrolling can reveal it. */
    private static Optional<String> overflow(Labeled labeled) {
        Optional<Text> drawn = drawnText(labeled);
        if (drawn.isEmpty()) {
            return Optional.empty();
        }
        Bounds text = drawn.get().localToScene(drawn.get().getLayoutBounds());
        boolean fits = contains(
                new BoundingBox(
                        0, 0, labeled.getScene().getWidth(), labeled.getScene().getHeight()),
                text);
        for (Node above = labeled; above != null; above = above.getParent()) {
            if (scrolls(above)) {
                return Optional.empty();
            }
            if (above.getClip() != null) {
                fits &= contains(above.localToScene(above.getClip().getBoundsInParent()), text);
            }
        }
        return fits ? Optional.empty() : Optional.of("beyond an edge: \"%s\"".formatted(labeled.getText()));
    }

    private static boolean scrolls(Node node) {
        return node instanceof ScrollPane
                || node instanceof VirtualFlow<?>
                || node instanceof LineFlow<?>
                || node instanceof TableHeaderRow
                || node.getStyleClass().contains("key-tab-strip")
                || node.getStyleClass().contains("headers-region");
    }

    private static boolean contains(Bounds outer, Bounds inner) {
        return outer.contains(inner.getMinX() + TOLERANCE, inner.getMinY() + TOLERANCE)
                && outer.contains(inner.getMaxX() - TOLERANCE, inner.getMaxY() - TOLERANCE);
    }

    private static Optional<Text> drawnText(Labeled labeled) {
        if (labeled.getText() == null
                || labeled.getText().isEmpty()
                || labeled.getContentDisplay() == ContentDisplay.GRAPHIC_ONLY) {
            return Optional.empty();
        }
        // Prefer the label's direct Text child, because a lookup could find text in the label's graphic instead.
        Node node = labeled.getChildrenUnmodifiable().stream()
                .filter(Text.class::isInstance)
                .findFirst()
                .orElseGet(() -> labeled.lookup(".text"));
        return node instanceof Text drawn
                        && drawn.isVisible()
                        && !drawn.getText().isEmpty()
                ? Optional.of(drawn)
                : Optional.empty();
    }

    private static boolean mayBeTruncated(Labeled labeled) {
        for (Node above = labeled; above != null; above = above.getParent()) {
            if (above instanceof Cell<?>
                    || above.getStyleClass().contains("key-cell")
                    || above.getStyleClass().contains("child-row")) {
                // A value preview in a tree or table row may be truncated.
                return true;
            }
        }
        return labeled.getTooltip() != null
                || labeled.getStyleClass().contains("value-preview")
                || labeled.getStyleClass().contains("breadcrumb-part");
    }

    private void checkName(Node control, String words) {
        boolean isPart = control.getStyleClass().contains("arrow-button")
                || control.getStyleClass().contains("increment-arrow-button")
                || control instanceof MenuButton
                || control.getId() == null && control instanceof ButtonBase button && button.getGraphic() == null;
        boolean hasName = words != null && !words.isEmpty() && control instanceof ButtonBase
                || control.getAccessibleText() != null
                        && !control.getAccessibleText().isBlank();
        if (!hasName && !isPart) {
            problems.add("without a name: " + control);
        }
    }

    private void contrast(Text text) {
        if (text.getText().isBlank() || !isOnScreen(text) || isFaded(text)) {
            return;
        }
        if (text.getFill() instanceof Color color && color.getOpacity() > 0) {
            Color backgroundColor = backgroundColor(text.getParent());
            double contrast = contrast(over(color, backgroundColor), backgroundColor);
            if (contrast < MIN_CONTRAST) {
                problems.add(String.format(
                        Locale.ROOT,
                        "contrast %.2f: \"%s\" %s on %s",
                        contrast,
                        text.getText().lines().findFirst().orElse(""),
                        color,
                        backgroundColor));
            }
        }
    }

    /** Whether the node is hidden or disabled. Disabled controls have low contrast on purpose. */
    private static boolean isFaded(Node node) {
        for (Node above = node; above != null; above = above.getParent()) {
            if (above.isDisabled() || !above.isVisible()) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOnScreen(Node node) {
        for (Node above = node; above != null; above = above.getParent()) {
            if (!above.isVisible()) {
                return false;
            }
        }
        Bounds bounds = node.localToScene(node.getLayoutBounds());
        return bounds.getMaxX() > TOLERANCE
                && bounds.getMaxY() > TOLERANCE
                && bounds.getMinX() < node.getScene().getWidth() - TOLERANCE
                && bounds.getMinY() < node.getScene().getHeight() - TOLERANCE;
    }

    /** The background colour behind a node's children. */
    private static Color backgroundColor(Node node) {
        List<Color> layers = new ArrayList<>();
        for (Node above = node; above != null; above = above.getParent()) {
            Optional<Color> fill = fill(above);
            fill.ifPresent(layers::add);
            if (fill.isPresent() && fill.get().isOpaque()) {
                break;
            }
        }
        Color backgroundColor =
                node.getScene() != null && node.getScene().getFill() instanceof Color color ? color : Color.WHITE;
        for (Color layer : layers.reversed()) {
            backgroundColor = over(layer, backgroundColor);
        }
        return backgroundColor;
    }

    private static Optional<Color> fill(Node node) {
        if (!(node instanceof Region region) || region.getBackground() == null) {
            return Optional.empty();
        }
        List<BackgroundFill> fills = region.getBackground().getFills();
        return fills.isEmpty() || !(fills.getLast().getFill() instanceof Color color)
                ? Optional.empty()
                : Optional.of(color);
    }

    private static Color over(Color above, Color below) {
        return below.interpolate(Color.color(above.getRed(), above.getGreen(), above.getBlue()), above.getOpacity());
    }

    /** The contrast ratio of two colours, from 1 to 21. */
    public static double contrast(Color one, Color other) {
        double first = luminance(one);
        double second = luminance(other);
        return (Math.max(first, second) + 0.05) / (Math.min(first, second) + 0.05);
    }

    private static double luminance(Color color) {
        return 0.2126 * linear(color.getRed()) + 0.7152 * linear(color.getGreen()) + 0.0722 * linear(color.getBlue());
    }

    private static double linear(double part) {
        return part <= 0.03928 ? part / 12.92 : Math.pow((part + 0.055) / 1.055, 2.4);
    }
}
