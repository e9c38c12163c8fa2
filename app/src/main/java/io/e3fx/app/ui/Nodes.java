package io.e3fx.app.ui;

import io.e3fx.icons.Icon;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import javafx.beans.property.Property;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.SplitPane;
import javafx.scene.control.Toggle;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.controlsfx.control.SegmentedButton;

/** Factories for the small controls that all pages use, with their accessible names. */
public final class Nodes {

    private static final double MIN_SIDE_BY_SIDE_WIDTH = 800;
    private static final double MIN_STACKED_HEIGHT = 360;
    private static final double MAX_STACKED_SHARE = 0.68;

    private Nodes() {}

    public static Label label(String text, String... styleClasses) {
        Label label = new Label(text);
        label.getStyleClass().addAll(styleClasses);
        return label;
    }

    /** Creates a label that wraps its text and is always tall enough to show every line. */
    public static Label paragraph(String text, String... styleClasses) {
        Label label = label(text, styleClasses);
        label.setWrapText(true);
        label.setMinHeight(Region.USE_PREF_SIZE);
        return label;
    }

    public static Button button(Icon icon, String text, Runnable action, String... styleClasses) {
        Button button = button(text, action, styleClasses);
        button.setGraphic(icon.view());
        return button;
    }

    public static Button button(String text, Runnable action, String... styleClasses) {
        Button button = new Button(text);
        button.setOnAction(_ -> action.run());
        button.getStyleClass().addAll(styleClasses);
        button.setMnemonicParsing(false);
        return button;
    }

    /** An icon-only button; {@code name} is its tooltip and its accessible name. */
    public static Button iconButton(Icon icon, String name, Runnable action, String... styleClasses) {
        Button button = button(icon, "", action, styleClasses);
        button.setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
        button.getStyleClass().addAll("button-icon", "flat");
        button.setAccessibleText(name);
        // Create the tooltip lazily, because a page has dozens of tooltips and each has its own scene.
        button.setOnMouseEntered(_ -> {
            if (button.getTooltip() == null) {
                button.setTooltip(new Tooltip(button.getAccessibleText()));
            }
        });
        return button;
    }

    /** Makes a double click run the button once. Use it for a button that changes the cluster and then stays in place. */
    public static void ignoreDoubleClicks(Button button) {
        button.addEventFilter(MouseEvent.MOUSE_PRESSED, press -> {
            if (press.getClickCount() > 1) {
                press.consume();
            }
        });
    }

    /** A menu item that does not treat underscores as mnemonics. */
    public static MenuItem menuItem(String text, Runnable action) {
        MenuItem item = new MenuItem(text);
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> action.run());
        return item;
    }

    /** A menu with one radio item per value, which shows and sets {@code selected}. */
    public static <T> Menu choiceMenu(String title, List<T> values, Property<T> selected, Function<T, String> text) {
        Menu menu = new Menu(title);
        ToggleGroup group = new ToggleGroup();
        for (T value : values) {
            RadioMenuItem item = new RadioMenuItem(text.apply(value));
            item.setToggleGroup(group);
            item.setOnAction(_ -> selected.setValue(value));
            selected.subscribe(now -> item.setSelected(now.equals(value)));
            menu.getItems().add(item);
        }
        return menu;
    }

    /** Gives a menu item a tooltip, which also shows while the item is disabled, and which screen readers read. */
    public static void explain(MenuItem item, Tooltip tooltip) {
        // A menu item has no tooltip of its own, and no node until its menu is shown.
        item.parentPopupProperty().flatMap(Window::showingProperty).subscribe((_, _) -> {
            Node row = item.getStyleableNode();
            if (row != null) {
                Tooltip.install(row, tooltip);
                row.accessibleHelpProperty().bind(tooltip.textProperty());
            }
        });
    }

    /** Keeps the control from being truncated when its row is too narrow. */
    public static <T extends Region> T unshrinkable(T control) {
        control.setMinWidth(Region.USE_PREF_SIZE);
        return control;
    }

    /** Lets the label shrink, and shows its full text in a tooltip. */
    public static Label truncating(Label label) {
        label.setMinWidth(0);
        label.setTooltip(new Tooltip());
        label.getTooltip().textProperty().bind(label.textProperty());
        return label;
    }

    /** Creates a borderless scroll pane that stretches its content to fill the viewport. */
    public static ScrollPane scrolling(Node content) {
        ScrollPane scroll = new ScrollPane(content);
        scroll.setFitToWidth(true);
        scroll.setFitToHeight(true);
        scroll.getStyleClass().add("edge-to-edge");
        return scroll;
    }

    /** The header of a dialog or card: a large icon beside its titles. */
    public static HBox head(Icon icon, Node titles) {
        StackPane picture = new StackPane(icon.view());
        picture.getStyleClass().add("choice-picture");
        return row("choice-head", picture, titles);
    }

    public static HBox row(String styleClass, Node... children) {
        HBox row = new HBox(children);
        row.setAlignment(Pos.CENTER_LEFT);
        row.getStyleClass().add(styleClass);
        return row;
    }

    public static VBox column(String styleClass, Node... children) {
        VBox column = new VBox(children);
        column.getStyleClass().add(styleClass);
        return column;
    }

    /** Combines the buttons into a segmented button. Exactly one of them is always selected, initially the first. */
    public static SegmentedButton segmented(ToggleButton... buttons) {
        for (ToggleButton button : buttons) {
            button.setOnAction(_ -> button.setSelected(true));
        }
        SegmentedButton segmented = new SegmentedButton(buttons);
        // Add the buttons to the toggle group now. The control's skin also does this, but not until the control is
        // first shown.
        segmented.getToggleGroup().getToggles().addAll(buttons);
        segmented.setMinWidth(Region.USE_PREF_SIZE);
        buttons[0].setSelected(true);
        return segmented;
    }

    /** Creates one button per value, and keeps the selected button and the property in sync. */
    public static <T> SegmentedButton segmented(
            List<T> values, Property<T> selected, Function<T, ToggleButton> button) {
        SegmentedButton segmented = segmented(values.stream().map(button).toArray(ToggleButton[]::new));
        List<Toggle> toggles = List.copyOf(segmented.getButtons());
        selected.subscribe(value -> toggles.get(values.indexOf(value)).setSelected(true));
        segmented.getToggleGroup().selectedToggleProperty().subscribe(toggle -> {
            if (toggle != null) {
                selected.setValue(values.get(toggles.indexOf(toggle)));
            }
        });
        return segmented;
    }

    /** A grid whose columns have equal widths. */
    public static GridPane grid(int columns) {
        ColumnConstraints column = new ColumnConstraints();
        column.setPercentWidth(100.0 / columns);
        GridPane grid = new GridPane();
        grid.getColumnConstraints().addAll(Collections.nCopies(columns, column));
        grid.getStyleClass().add("even-grid");
        return grid;
    }

    /** Creates a row of buttons that continues on the next line if it is too wide. */
    public static FlowPane flow(Node... children) {
        FlowPane flow = new FlowPane(children);
        flow.getStyleClass().add("panel-actions");
        return flow;
    }

    /** Gives the node the free space of its row or column. */
    public static <T extends Node> T grow(T node) {
        HBox.setHgrow(node, Priority.ALWAYS);
        VBox.setVgrow(node, Priority.ALWAYS);
        return node;
    }

    /** A region that fills the free width of an {@code HBox}. */
    public static Region spacer() {
        Region spacer = new Region();
        HBox.setHgrow(spacer, Priority.ALWAYS);
        return spacer;
    }

    /**
     * Creates a split pane with a list on the left and the selected item's details on the right. {@code share} is the
     * list's fraction of the width. If the pane is narrow and tall enough, the details are below the list.
     */
    public static SplitPane masterDetail(Region master, Region detail, double share) {
        SplitPane split = new SplitPane(master, detail);
        split.layoutBoundsProperty()
                .map(size -> size.getWidth() < MIN_SIDE_BY_SIDE_WIDTH && size.getHeight() >= MIN_STACKED_HEIGHT)
                .subscribe(isStacked -> {
                    split.setOrientation(isStacked ? Orientation.VERTICAL : Orientation.HORIZONTAL);
                    split.setDividerPositions(isStacked ? Math.clamp(share, 0.5, MAX_STACKED_SHARE) : share);
                });
        List.of(split, master, detail).forEach(part -> part.setMinHeight(0));
        return split;
    }

    /** Runs the action instead of the node's own handling of a key. */
    public static void onKey(Node node, KeyCode key, Runnable action) {
        node.addEventFilter(KeyEvent.KEY_PRESSED, press -> {
            if (press.getCode() == key) {
                press.consume();
                action.run();
            }
        });
    }

    /** Makes the node visible and managed only while the condition holds. */
    public static <T extends Node> T shownWhen(T node, ObservableValue<Boolean> condition) {
        node.visibleProperty().bind(condition);
        node.managedProperty().bind(condition);
        return node;
    }

    /** Shows the label only while it has a text. */
    public static Label hiddenWhenEmpty(Label label) {
        return shownWhen(label, label.textProperty().isNotEmpty());
    }

    /** Replaces the children unless they are the same, because a node that is added again loses the focus and a press. */
    public static void setChildren(Pane pane, List<? extends Node> children) {
        if (!pane.getChildren().equals(children)) {
            pane.getChildren().setAll(children);
        }
    }

    /**
     * Adds or removes a style class. Leaves the list of classes untouched if it is already correct, because any
     * modification makes JavaFX restyle the whole subtree.
     */
    public static void toggleStyleClass(Node node, String name, boolean isWanted) {
        boolean has = node.getStyleClass().contains(name);
        if (isWanted && !has) {
            node.getStyleClass().add(name);
        } else if (!isWanted && has) {
            node.getStyleClass().remove(name);
        }
    }

    /**
     * Adds the parts to a pane, deferring each hidden part until it is first shown. JavaFX styles hidden nodes too, and
     * most parts of a page are rarely visible.
     */
    public static void addLazily(Pane pane, Node... parts) {
        List<Node> order = List.of(parts);
        // A binding refers to its node weakly, so nothing else may keep a part that is not in the scene.
        pane.getProperties().put(Nodes.class, order);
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

    /** Sets whether the node is visible and managed. */
    public static void show(Node node, boolean isShown) {
        node.setVisible(isShown);
        node.setManaged(isShown);
    }

    /** Whether the node or one of its ancestors is invisible. */
    public static boolean isHidden(Node node) {
        return !node.isVisible() || (node.getParent() != null && isHidden(node.getParent()));
    }

    /**
     * Whether the node is in a scene whose window is not minimized, and neither it nor an ancestor, such as the content
     * of a tab, is invisible.
     */
    public static ObservableValue<Boolean> onScreen(Node node) {
        ObservableValue<Boolean> visible = visibleInScene(node);
        return node.sceneProperty()
                .flatMap(Scene::windowProperty)
                .flatMap(window -> window instanceof Stage stage ? stage.iconifiedProperty() : null)
                .orElse(false)
                .flatMap(isMinimized -> isMinimized ? null : visible)
                .orElse(false);
    }

    /** Unlike {@code isFocusWithin}, this also holds while a terminal or a dialog is the active window. */
    public static boolean ownsFocus(Node parent) {
        Node node = parent.getScene() == null ? null : parent.getScene().getFocusOwner();
        while (node != null && !node.equals(parent)) {
            node = node.getParent();
        }
        return node != null;
    }

    /** Like {@link #ownsFocus}, but only for the node itself. */
    public static boolean isFocusOwner(Node node) {
        return node.getScene() != null && node.equals(node.getScene().getFocusOwner());
    }

    private static ObservableValue<Boolean> visibleInScene(Node node) {
        ObservableValue<Boolean> above =
                node.parentProperty().flatMap(Nodes::visibleInScene).orElse(true);
        return node.sceneProperty()
                .flatMap(_ -> node.visibleProperty())
                .flatMap(isVisible -> isVisible ? above : null)
                .orElse(false);
    }
}
