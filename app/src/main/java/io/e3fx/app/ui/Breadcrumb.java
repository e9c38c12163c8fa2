package io.e3fx.app.ui;

import io.e3fx.client.Key;
import io.e3fx.icons.Icon;
import java.util.Comparator;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.OverrunStyle;
import org.controlsfx.control.BreadCrumbBar;

/** A key's path, with a link to each directory in it. */
public final class Breadcrumb extends BreadCrumbBar<Key> {

    /** An empty bar that passes the full path of an activated link to {@code open}. */
    public Breadcrumb(Consumer<Key> open) {
        setFocusTraversable(false);
        setAutoNavigationEnabled(false);
        setMinWidth(0);
        setCrumbFactory(item -> link(item.getValue(), getSelectedCrumb().getValue()));
        setOnCrumbAction(event -> open.accept(event.getSelectedCrumb().getValue()));
    }

    public void show(Key path) {
        setSelectedCrumb(buildTreeModel(
                Stream.concat(path.ancestors().stream(), Stream.of(path)).toArray(Key[]::new)));
    }

    private static Button link(Key part, Key path) {
        String root = path.isRoot() || path.bytes().indexOf(Key.SLASH, 0) == 0 ? "/" : "\u22EF";
        Button link = part.isRoot()
                ? new Button(root)
                : new Button(part.label().replaceFirst("^/", ""), Icon.CHEVRON_RIGHT.view());
        link.getStyleClass().setAll("hyperlink", part.equals(path) ? "breadcrumb-last" : "breadcrumb-part");
        link.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        link.setAccessibleText(part.toString());
        return link;
    }

    @Override
    protected double computePrefWidth(double height) {
        return getChildren().stream()
                .mapToDouble(link -> snapSizeX(link.prefWidth(-1)))
                .sum();
    }

    /** Shortens the longest names until the path fits. ControlsFX's skin would draw it over the adjacent buttons. */
    @Override
    protected void layoutChildren() {
        double remaining = getWidth();
        int count = getChildren().size();
        for (Node link : getChildren().stream()
                .sorted(Comparator.comparingDouble(node -> node.prefWidth(-1)))
                .toList()) {
            link.resize(snapSizeX(Math.min(link.prefWidth(-1), remaining / count--)), getHeight());
            remaining -= link.getLayoutBounds().getWidth();
        }
        double x = 0;
        for (Node link : getChildren()) {
            link.relocate(x, 0);
            x += link.getLayoutBounds().getWidth();
        }
    }
}
