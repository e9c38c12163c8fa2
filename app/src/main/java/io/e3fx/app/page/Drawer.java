package io.e3fx.app.page;

import io.e3fx.app.fx.Nodes;
import io.e3fx.app.fx.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.StringProperty;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.SplitPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

/** Panes below the keys, one at a time. The bar with their names is always shown. */
public final class Drawer extends BorderPane {

    /** Enough to see the tree's filter and some lines above an open pane. */
    private static final double LEAST_ABOVE = 260;

    private static final double LEAST_HEIGHT = 120;

    /** The main area's largest share where there is no room for both. */
    private static final double MOST_SHARE_ABOVE = 0.6;

    private static final double MOST_SHARE = 0.3;

    private final SplitPane split = new SplitPane();
    private final StackPane shown = new StackPane();
    private final HBox bar = new HBox();
    private final HBox names = new HBox();
    private final Button collapse;
    private final Map<String, Pane> panes = new LinkedHashMap<>();
    private Optional<Pane> open = Optional.empty();
    private Optional<Pane> last = Optional.empty();
    private double divider;

    /** How high a person wants the pane that is open; it is lower while there is no room. */
    private double wantedHeight;

    private double grabbedDivider;

    /**
     * Creates it without panes.
     *
     * @param above the main area
     * @param divider which share of the height the main area has while a pane is open
     */
    Drawer(Region above, double divider, Texts texts) {
        this.divider = divider;
        getStyleClass().add("drawer");
        split.setOrientation(Orientation.VERTICAL);
        split.getItems().add(above);
        split.setMinHeight(0);
        heightProperty().subscribe(height -> {
            above.setMinHeight(Math.min(LEAST_ABOVE, height.doubleValue() * MOST_SHARE_ABOVE));
            shown.setMinHeight(Math.min(LEAST_HEIGHT, height.doubleValue() * MOST_SHARE));
        });
        split.heightProperty().subscribe((_, height) -> keepHeight(height.doubleValue()));
        split.addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> grabbedDivider = position());
        split.addEventFilter(MouseEvent.MOUSE_RELEASED, _ -> {
            if (position() != grabbedDivider) {
                wantedHeight = (1 - position()) * split.getHeight();
            }
        });
        shown.getStyleClass().add("tool-content");
        collapse = Nodes.iconButton(Icon.CHEVRON_DOWN, texts.get("tools.close"), this::close);
        collapse.setId("tools-close");
        Nodes.show(collapse, false);
        names.setAlignment(Pos.CENTER_LEFT);
        names.getStyleClass().add("tool-names");
        bar.getChildren().addAll(names, Nodes.spacer(), collapse);
        bar.setAlignment(Pos.CENTER_LEFT);
        bar.getStyleClass().add("tool-bar-line");
        setCenter(split);
        setBottom(bar);
    }

    /**
     * Adds a pane behind those that are there.
     *
     * @param id names it for {@link #open}; its button has the ID {@code tool-ID}
     * @param title what its button says
     * @return the text of its button, which may change: a number of things that wait, say
     */
    StringProperty add(String id, String title, Icon icon, Node content) {
        ToggleButton button = new ToggleButton(title, new IconView(icon));
        button.setId("tool-" + id);
        button.setMnemonicParsing(false);
        button.getStyleClass().addAll("tool-name", "flat");
        Pane pane = new Pane(button, content);
        button.setOnAction(_ -> toggle(pane));
        panes.put(id, pane);
        names.getChildren().add(button);
        return button.textProperty();
    }

    /** Opens this pane and puts the focus into it. */
    void open(String id) {
        Pane pane = panes.get(id);
        if (pane == null) {
            throw new IllegalArgumentException("no such pane: " + id);
        }
        show(pane);
        focus(pane);
    }

    /** Puts the focus into the pane that is open, or opens the last one that was. */
    public void focusPane() {
        open.or(() -> last).or(() -> panes.values().stream().findFirst()).ifPresent(pane -> {
            show(pane);
            focus(pane);
        });
    }

    /** Whether the focus is in the pane that is open. */
    public boolean hasFocus() {
        Node owner = getScene() == null ? null : getScene().getFocusOwner();
        for (Node node = owner; node != null; node = node.getParent()) {
            if (node.equals(shown)) {
                return true;
            }
        }
        return false;
    }

    /** Closes the pane that is open. */
    public void close() {
        divider = divider();
        last = open;
        open = Optional.empty();
        split.getItems().remove(shown);
        shown.getChildren().clear();
        showButtons();
    }

    /** Which share of the height the main area has, or had while a pane was open. */
    public double divider() {
        return open.isPresent() ? position() : divider;
    }

    private double position() {
        return open.isPresent() ? split.getDividerPositions()[0] : 1;
    }

    /** What comes and goes above or below takes its room from the main area alone. */
    private void keepHeight(double height) {
        if (open.isPresent() && height > 0) {
            if (wantedHeight == 0) {
                // It was opened before the page had a size.
                wantedHeight = (1 - divider) * height;
            }
            // The first layout shares the change between both.
            split.layout();
            split.setDividerPositions(1 - wantedHeight / height);
        }
    }

    private void toggle(Pane pane) {
        if (open.filter(pane::equals).isPresent()) {
            close();
        } else {
            show(pane);
        }
    }

    private void show(Pane pane) {
        if (open.isEmpty()) {
            split.getItems().add(shown);
            // Still empty: the first layout gives it its least height, which moves the divider.
            // A layout without a size would push the dividers of the main area to their limits.
            split.applyCss();
            if (split.getHeight() > 0) {
                split.layout();
            }
            split.setDividerPositions(divider);
            wantedHeight = (1 - divider) * split.getHeight();
        }
        shown.getChildren().setAll(pane.content());
        open = Optional.of(pane);
        showButtons();
    }

    private void showButtons() {
        panes.values()
                .forEach(pane ->
                        pane.button().setSelected(open.filter(pane::equals).isPresent()));
        Nodes.show(collapse, open.isPresent());
    }

    /** Focuses the first control that takes the focus. */
    private static void focus(Pane pane) {
        // What is in a scroll or split pane is only there with its style.
        pane.content().applyCss();
        firstFocusable(pane.content()).ifPresent(Node::requestFocus);
    }

    private static Optional<Node> firstFocusable(Node node) {
        if (!node.isVisible() || node.isDisabled()) {
            return Optional.empty();
        }
        if (node.isFocusTraversable()) {
            return Optional.of(node);
        }
        return node instanceof javafx.scene.Parent parent
                ? parent.getChildrenUnmodifiable().stream()
                        .flatMap(child -> firstFocusable(child).stream())
                        .findFirst()
                : Optional.empty();
    }

    private record Pane(ToggleButton button, Node content) {}
}
