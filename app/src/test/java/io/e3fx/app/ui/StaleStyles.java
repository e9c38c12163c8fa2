package io.e3fx.app.ui;

import java.lang.reflect.Field;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.stage.Window;

/**
 * Finds nodes that JavaFX will not style again. Its CSS pass skips a clean parent, and a node that is dirty already does
 * not notify its parent of further changes.
 */
final class StaleStyles {

    private static final Field CSS_FLAG = cssFlag();

    private StaleStyles() {}

    /** Fails if a node of any window is dirty below a clean parent. Call it on the FX thread. */
    static void check() {
        Window.getWindows().forEach(window -> check(window.getScene().getRoot()));
    }

    private static void check(Parent parent) {
        boolean isParentClean = isClean(parent);
        for (Node child : parent.getChildrenUnmodifiable()) {
            if (isParentClean && !isClean(child)) {
                throw new AssertionError("no longer styled: "
                        + Stream.iterate(child, Objects::nonNull, Node::getParent)
                                .map(Node::toString)
                                .collect(Collectors.joining(" in ")));
            }
            if (child instanceof Parent branch) {
                check(branch);
            }
        }
    }

    private static boolean isClean(Node node) {
        try {
            return ((Enum<?>) CSS_FLAG.get(node)).name().equals("CLEAN");
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot read a node's CSS flag", e);
        }
    }

    private static Field cssFlag() {
        try {
            Field field = Node.class.getDeclaredField("cssFlag");
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new LinkageError("JavaFX has renamed its CSS flag", e);
        }
    }
}
