package io.e3fx.app.fx;

import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.List;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/** Makes the small controls that every page is built of, all with their accessible names. */
public final class Nodes {

    private Nodes() {}

    /** A label of these style classes. */
    public static Label label(String text, String... styleClasses) {
        Label label = new Label(text);
        label.getStyleClass().addAll(styleClasses);
        return label;
    }

    /** A label that wraps and always gets the height of all its lines. */
    public static Label paragraph(String text, String... styleClasses) {
        Label label = label(text, styleClasses);
        label.setWrapText(true);
        label.setMinHeight(Region.USE_PREF_SIZE);
        return label;
    }

    /** A button with a glyph and a text. */
    public static Button button(Icon icon, String text, Runnable action, String... styleClasses) {
        Button button = new Button(text, new IconView(icon));
        button.setOnAction(_ -> action.run());
        button.getStyleClass().addAll(styleClasses);
        button.setMnemonicParsing(false);
        return button;
    }

    /** A button with a glyph alone; the name is its tooltip and its accessible name. */
    public static Button iconButton(Icon icon, String name, Runnable action, String... styleClasses) {
        Button button = button(icon, "", action, styleClasses);
        button.setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
        button.getStyleClass().addAll("button-icon", "flat");
        button.setAccessibleText(name);
        // Made when it is wanted: a page has dozens, each with a scene of its own.
        button.setOnMouseEntered(_ -> {
            if (button.getTooltip() == null) {
                button.setTooltip(new Tooltip(name));
            }
        });
        return button;
    }

    /** Makes a button ignore the second click of a double-click, whose first click may have hit what was there before. */
    public static void ignoreDoubleClicks(Button button) {
        button.addEventFilter(MouseEvent.MOUSE_PRESSED, press -> {
            if (press.getClickCount() > 1) {
                press.consume();
            }
        });
    }

    /** A menu item whose text is shown literally. */
    public static MenuItem menuItem(String text, Runnable action) {
        MenuItem item = new MenuItem(text);
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> action.run());
        return item;
    }

    /** What pushes its neighbours in a row apart. */
    public static Region spacer() {
        Region spacer = new Region();
        HBox.setHgrow(spacer, Priority.ALWAYS);
        return spacer;
    }

    /** Shows the node, and gives it room, only while the condition holds. */
    public static <T extends Node> T shownWhen(T node, ObservableValue<Boolean> condition) {
        node.visibleProperty().bind(condition);
        node.managedProperty().bind(condition);
        return node;
    }

    /**
     * Gives the node a style class, or takes it away. The toolkit looks up all styles below a node anew when its classes
     * are touched; here that is only when they change.
     */
    public static void style(Node node, String name, boolean isWanted) {
        boolean has = node.getStyleClass().contains(name);
        if (isWanted && !has) {
            node.getStyleClass().add(name);
        } else if (!isWanted && has) {
            node.getStyleClass().remove(name);
        }
    }

    /**
     * Puts the parts into a pane. Those that are hidden now come to their place when they are first shown: the toolkit looks
     * up the styles of hidden ones too, and most of what a page has is seldom seen.
     */
    public static void fill(Pane pane, Node... parts) {
        List<Node> order = List.of(parts);
        for (Node part : order) {
            part.visibleProperty().subscribe(isShown -> {
                if (isShown && part.getParent() == null) {
                    long place = order.stream()
                            .takeWhile(before -> !before.equals(part))
                            .filter(before -> before.getParent() != null)
                            .count();
                    pane.getChildren().add((int) place, part);
                    part.applyCss();
                }
            });
        }
    }

    /** Shows the node, and gives it room, or not. */
    public static void show(Node node, boolean isShown) {
        node.setVisible(isShown);
        node.setManaged(isShown);
    }

    /** Whether the node is in a scene, and neither it nor an ancestor, such as the content of a tab, is invisible. */
    public static ObservableValue<Boolean> onScreen(Node node) {
        ObservableValue<Boolean> above =
                node.parentProperty().flatMap(Nodes::onScreen).orElse(true);
        return node.sceneProperty()
                .flatMap(_ -> node.visibleProperty())
                .flatMap(isVisible -> isVisible ? above : null)
                .orElse(false);
    }
}
