package io.e3fx.app.ui;

import java.util.List;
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
    private final List<Node> frequent;
    private final ReadOnlyObjectWrapper<Node> shown;

    /**
     * Creates a slot that shows its main node.
     *
     * @param frequent are added when they are first shown, and then only hidden until this slot leaves the scene
     */
    public Slot(Node main, Node... frequent) {
        this.frequent = List.of(frequent);
        this.main = main;
        shown = new ReadOnlyObjectWrapper<>(main);
        getChildren().add(main);
        sceneProperty().subscribe((_, scene) -> {
            if (scene == null) {
                getChildren().retainAll(main, shown.get());
            }
        });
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
        if (shows(main) || frequent.contains(shown.get())) {
            Nodes.show(shown.get(), false);
        } else {
            getChildren().remove(shown.get());
        }
        Nodes.show(node, true);
        if (!getChildren().contains(node)) {
            getChildren().addFirst(node);
        }
        shown.set(node);
    }
}
