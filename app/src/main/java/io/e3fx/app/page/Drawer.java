package io.e3fx.app.page;

import io.e3fx.app.ui.Lazy;
import io.e3fx.app.ui.Nodes;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.SplitPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

/**
 * A collapsible area at the bottom of the Keys page that shows one tool pane at a time. The window shows the panes'
 * buttons in its status line.
 */
public final class Drawer extends BorderPane {

    /** The main area's minimum height: enough for the tree's filter and a few rows above an open pane. */
    private static final double MIN_HEIGHT_ABOVE = 260;

    private static final double MIN_HEIGHT = 120;

    /**
     * The largest share of the total height that the main area may claim as its minimum height. This leaves space for
     * an open pane in a small window.
     */
    private static final double MAX_SHARE_ABOVE = 0.6;

    private static final double MAX_SHARE = 0.3;

    private final SplitPane split = new SplitPane();
    private final StackPane shown = new StackPane();
    private final HBox buttons = Nodes.unshrinkable(Nodes.row("tool-names"));
    private final Runnable showPage;
    private boolean isPageShown = true;
    private final Map<String, Pane> panes = new LinkedHashMap<>();
    private Optional<Pane> open = Optional.empty();
    private Optional<Pane> last = Optional.empty();
    private double divider;

    /** The user's preferred height for the open pane. The actual height is less if the window is too small. */
    private double wantedHeight;

    private double grabbedDivider;

    /**
     * Creates an empty drawer.
     *
     * @param above the main area
     * @param divider the main area's share of the height while a pane is open
     * @param showPage shows the page of this drawer, because the buttons are also visible on the other pages
     */
    Drawer(Region above, double divider, Runnable showPage) {
        this.showPage = showPage;
        this.divider = divider;
        getStyleClass().add("drawer");
        split.setOrientation(Orientation.VERTICAL);
        split.getItems().add(above);
        split.setMinHeight(0);
        heightProperty().subscribe(height -> {
            above.setMinHeight(Math.min(MIN_HEIGHT_ABOVE, height.doubleValue() * MAX_SHARE_ABOVE));
            shown.setMinHeight(Math.min(MIN_HEIGHT, height.doubleValue() * MAX_SHARE));
        });
        split.heightProperty().subscribe((_, height) -> keepHeight(height.doubleValue()));
        split.addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> grabbedDivider = position());
        split.addEventFilter(MouseEvent.MOUSE_RELEASED, _ -> {
            if (position() != grabbedDivider) {
                wantedHeight = (1 - position()) * split.getHeight();
            }
        });
        shown.getStyleClass().add("tool-content");
        setCenter(split);
    }

    /** The buttons that open and close the panes. */
    public Node buttons() {
        return buttons;
    }

    void setPageShown(boolean isShown) {
        isPageShown = isShown;
        showButtons();
    }

    /**
     * Appends a pane.
     *
     * @param id identifies the pane for {@link #open}; the pane's button has the node ID {@code "tool-" + id}
     * @return the button's text, which the caller may update, for example with a count
     */
    StringProperty add(String id, String title, Icon icon, Supplier<Node> content) {
        ToggleButton button = new ToggleButton(title, new IconView(icon));
        button.setId("tool-" + id);
        button.setMnemonicParsing(false);
        button.getStyleClass().addAll("tool-name", "flat");
        Pane pane = new Pane(button, new Lazy<>(content));
        button.setOnAction(_ -> toggle(pane));
        // A crowded status line shows only the icon.
        button.setOnMouseEntered(_ -> {
            boolean hidesText = button.getContentDisplay() == ContentDisplay.GRAPHIC_ONLY;
            button.setTooltip(hidesText ? new Tooltip(button.getText()) : null);
        });
        panes.put(id, pane);
        buttons.getChildren().add(button);
        return button.textProperty();
    }

    /** Shows a pane's button only while the condition holds, or the pane is open. */
    public void offerWhen(String id, ObservableValue<Boolean> condition) {
        ToggleButton button = Objects.requireNonNull(panes.get(id)).button();
        Nodes.shownWhen(button, button.selectedProperty().or(BooleanExpression.booleanExpression(condition)));
    }

    /** Opens and focuses the pane with the given ID. */
    void open(String id) {
        Pane pane = panes.get(id);
        if (pane == null) {
            throw new IllegalArgumentException("no such pane: " + id);
        }
        show(pane);
        focus(pane);
    }

    /** Focuses the open pane, or reopens the last one. */
    public void focusPane() {
        open.or(() -> last).or(() -> panes.values().stream().findFirst()).ifPresent(pane -> {
            show(pane);
            focus(pane);
        });
    }

    public boolean isOpen() {
        return open.isPresent();
    }

    /** Shows the pane that was open last at its former height, without focusing it. */
    public void reopen() {
        double height = wantedHeight;
        open.or(() -> last).ifPresent(this::show);
        wantedHeight = height;
        keepHeight(split.getHeight());
    }

    /** Whether the focus is in the pane that is open. */
    public boolean hasFocus() {
        return Nodes.ownsFocus(shown);
    }

    public void close() {
        divider = divider();
        last = open;
        open = Optional.empty();
        split.getItems().remove(shown);
        shown.getChildren().clear();
        showButtons();
    }

    /** The main area's share of the height while a pane is open. Remembered when the drawer closes. */
    public double divider() {
        return open.isPresent() ? position() : divider;
    }

    private double position() {
        return open.isPresent() ? split.getDividerPositions()[0] : 1;
    }

    /** Keeps the open pane's height when the total height changes; only the main area is resized. */
    private void keepHeight(double height) {
        if (open.isPresent() && height > 0) {
            if (wantedHeight == 0) {
                // The pane was opened before the page had a size, so its height can only be computed now.
                wantedHeight = (1 - divider) * height;
            }
            // Lay out before positioning the divider, because the first layout pass after a resize spreads the change
            // over both areas.
            split.layout();
            split.setDividerPositions(1 - wantedHeight / height);
        }
    }

    private void toggle(Pane pane) {
        if (isShown(pane)) {
            close();
        } else {
            showPage.run();
            show(pane);
        }
    }

    private boolean isShown(Pane pane) {
        return isPageShown && open.equals(Optional.of(pane));
    }

    private void show(Pane pane) {
        if (open.isEmpty()) {
            split.getItems().add(shown);
            // Lay out before positioning the divider, because the first layout pass moves it to give the new pane its
            // minimum height. Skip the pass while the drawer has no size, because it would push the dividers inside the
            // main area to their limits.
            split.applyCss();
            if (split.getHeight() > 0) {
                split.layout();
            }
            split.setDividerPositions(divider);
            wantedHeight = (1 - divider) * split.getHeight();
        }
        shown.getChildren().setAll(pane.content().get());
        open = Optional.of(pane);
        showButtons();
    }

    private void showButtons() {
        panes.values().forEach(pane -> pane.button().setSelected(isShown(pane)));
    }

    /** Focuses the first focusable control. */
    private static void focus(Pane pane) {
        // Apply CSS first. Until CSS is applied, the content of a scroll or split pane is not among its children, so
        // the search would miss it.
        Node content = pane.content().get();
        content.applyCss();
        firstFocusable(content).ifPresent(Node::requestFocus);
    }

    static Optional<Node> firstFocusable(Node node) {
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

    private record Pane(ToggleButton button, Lazy<Node> content) {}
}
