package io.e3fx.app.ui;

import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.OverrunStyle;
import org.controlsfx.control.BreadCrumbBar;

/** A key's path, with a link to each directory in it. */
public final class Breadcrumb extends BreadCrumbBar<TreePath> {

    /** The minimum width to which a directory name is shortened. If there is less space, the name is omitted. */
    private static final double MIN_NAME_WIDTH = 140;

    private static final double ROOT_WIDTH = 24;

    private List<TreePath> parts = List.of();
    /**
     * The number of leading directories that are omitted for lack of space. If any are omitted, the root's link opens
     * the deepest of them instead of the root.
     */
    private int omitted;

    /** Creates an empty bar. When the user activates a link, {@code open} receives the link's full path. */
    public Breadcrumb(Consumer<TreePath> open) {
        setFocusTraversable(false);
        setAutoNavigationEnabled(false);
        setMinWidth(0);
        setCrumbFactory(item -> link(item.getValue(), getSelectedCrumb().getValue()));
        setOnCrumbAction(event -> {
            TreePath part = event.getSelectedCrumb().getValue();
            open.accept(part.isRoot() ? parts.get(omitted) : part);
        });
    }

    public void show(TreePath path) {
        parts = Stream.concat(path.ancestors().stream(), Stream.of(path)).toList();
        omitted = 0;
        setSelectedCrumb(buildTreeModel(parts.toArray(TreePath[]::new)));
    }

    private static Button link(TreePath part, TreePath path) {
        Button link = part.isRoot()
                ? new Button()
                : new Button(part.label().replaceFirst("^/", ""), Icon.CHEVRON_RIGHT.view());
        link.setPrefWidth(part.isRoot() ? ROOT_WIDTH : USE_COMPUTED_SIZE);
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

    /**
     * Omits leading directories and shortens long names until the path fits, because ControlsFX's skin lets a long path
     * overflow.
     */
    @Override
    protected void layoutChildren() {
        List<Node> links = getChildren();
        if (links.isEmpty()) {
            return;
        }
        int last = links.size() - 1;
        double[] widths = new double[links.size()];
        widths[0] = ROOT_WIDTH;
        double free = Math.max(0, getWidth() - ROOT_WIDTH);
        for (omitted = last; omitted > 0; omitted--) {
            double width =
                    Math.min(snapSizeX(links.get(omitted).prefWidth(-1)), omitted == last ? free : MIN_NAME_WIDTH);
            if (width > free + 1) {
                break;
            }
            widths[omitted] = width;
            free -= width;
        }
        for (int i = last; i > omitted && free > 0; i--) {
            double extra = Math.min(free, snapSizeX(links.get(i).prefWidth(-1)) - widths[i]);
            widths[i] += extra;
            free -= extra;
        }
        double x = 0;
        for (int i = 0; i <= last; i++) {
            links.get(i).setVisible(i == 0 || i > omitted);
            links.get(i).resizeRelocate(x, 0, widths[i], getHeight());
            x += widths[i];
        }
        boolean isAbsolute = last == 0 || parts.getLast().bytes().indexOf(TreePath.SLASH, 0) == 0;
        ((Button) links.getFirst()).setText(omitted == 0 && isAbsolute ? "/" : "\u22EF");
        links.getFirst().setAccessibleText(parts.get(omitted).toString());
    }
}
