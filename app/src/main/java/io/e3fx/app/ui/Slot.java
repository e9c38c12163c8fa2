package io.e3fx.app.ui;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.scene.Node;
import javafx.scene.layout.StackPane;

/**
 * Shows its main node, or another node in its place. The main node is hidden instead of removed, because JavaFX styles
 * a node from scratch each time it joins the scene.
 */
public final class Slot extends StackPane {

    private final Node main;
    private final ReadOnlyObjectWrapper<Node> shown;

    public Slot(Node main) {
        this.main = main;
        shown = new ReadOnlyObjectWrapper<>(main);
        getChildren().add(main);
    }

    public ReadOnlyObjectProperty<Node> shownProperty() {
        return shown.getReadOnlyProperty();
    }

    public boolean shows(Node node) {
        return node.equals(shown.get());
    }

    public void show(Node node) {
        if (shows(node)) {
            return;
        }
        if (!shows(main)) {
            getChildren().remove(shown.get());
        }
        Nodes.show(main, node.equals(main));
        if (!node.equals(main)) {
            getChildren().addFirst(node);
        }
        shown.set(node);
    }
}
