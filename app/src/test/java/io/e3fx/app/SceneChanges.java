package io.e3fx.app;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javafx.collections.ListChangeListener;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;

/** Records the changes after which JavaFX matches a node against all stylesheets. Confined to the FX thread. */
public final class SceneChanges {

    private final Set<Node> observed = new HashSet<>();
    private final List<String> added = new ArrayList<>();
    private final List<String> restyled = new ArrayList<>();

    public SceneChanges(Scene scene) {
        observe(scene.getRoot());
        added.clear();
    }

    /** The nodes that have joined the scene. */
    public List<String> added() {
        return List.copyOf(added);
    }

    /** The nodes whose style classes have changed. */
    public List<String> restyled() {
        return List.copyOf(restyled);
    }

    private void observe(Node node) {
        added.add(describe(node));
        boolean isNew = observed.add(node);
        if (isNew) {
            node.getStyleClass().subscribe(() -> restyled.add(describe(node)));
        }
        if (node instanceof Parent parent) {
            if (isNew) {
                parent.getChildrenUnmodifiable().addListener(this::childrenChanged);
            }
            parent.getChildrenUnmodifiable().forEach(this::observe);
        }
    }

    private void childrenChanged(ListChangeListener.Change<? extends Node> change) {
        while (change.next()) {
            change.getAddedSubList().stream()
                    .filter(node ->
                            node.getScene() != null && !change.getRemoved().contains(node))
                    .forEach(this::observe);
        }
    }

    private static String describe(Node node) {
        return node.getTypeSelector() + "." + String.join(".", node.getStyleClass());
    }
}
