package io.e3fx.app.page;

import io.e3fx.app.ui.Lazy;
import io.e3fx.app.ui.Nodes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.Pane;

/**
 * A bar of buttons, each of which shows one JavaFX node. Unlike a tab pane, it keeps only the shown node in the scene
 * graph.
 */
public final class Deck {

    private final Pane bar;
    private final ToggleGroup group = new ToggleGroup();
    private final Map<String, ToggleButton> buttons = new LinkedHashMap<>();
    private final Map<String, Lazy<Node>> contents = new LinkedHashMap<>();
    private final ReadOnlyStringWrapper shown = new ReadOnlyStringWrapper("");

    /** Creates a deck that adds its buttons to {@code bar} and passes the selected node to {@code show}. */
    public Deck(Pane bar, Consumer<Node> show) {
        this.bar = bar;
        group.selectedToggleProperty().subscribe(selected -> {
            if (selected != null && selected.getUserData() instanceof String id && !id.equals(shown.get())) {
                show.accept(Objects.requireNonNull(contents.get(id)).get());
                shown.set(id);
            }
        });
    }

    /** Adds a button and its node, which is built when it is first shown. The first node added is shown. */
    public void add(String id, ToggleButton button, Supplier<Node> content) {
        button.setUserData(id);
        button.setMnemonicParsing(false);
        button.setToggleGroup(group);
        // A click on the selected button must not deselect it.
        button.setOnAction(_ -> button.setSelected(true));
        buttons.put(id, button);
        contents.put(id, new Lazy<>(content));
        bar.getChildren().add(button);
        if (buttons.size() == 1) {
            button.setSelected(true);
        }
    }

    /** Shows or hides a button. If its node is shown when it is hidden, the first node takes its place. */
    void setOffered(String id, boolean isOffered) {
        Nodes.show(Objects.requireNonNull(buttons.get(id)), isOffered);
        if (!isOffered && shown.get().equals(id)) {
            show(buttons.keySet().iterator().next());
        }
    }

    boolean has(String id) {
        return buttons.containsKey(id);
    }

    /** Shows the node with this ID. Does nothing if there is none. */
    public void show(String id) {
        ToggleButton button = buttons.get(id);
        if (button != null && button.isVisible()) {
            button.setSelected(true);
        }
    }

    /** The ID of the shown node; empty until one is added. It changes after the nodes have been swapped. */
    ReadOnlyStringProperty shown() {
        return shown.getReadOnlyProperty();
    }

    /** Focuses the selected button. */
    public void focus() {
        if (group.getSelectedToggle() instanceof ToggleButton button) {
            button.requestFocus();
        }
    }
}
