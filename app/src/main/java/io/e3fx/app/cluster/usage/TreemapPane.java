package io.e3fx.app.cluster.usage;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Palette;
import io.e3fx.client.Bytes;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.usage.UsageNode;
import io.e3fx.text.Sizes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.VPos;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.Tooltip;
import javafx.scene.control.TreeItem;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;

/**
 * A treemap of the two levels below the prefix that is selected in the tree. Clicking a tile selects it in the tree and
 * so drills down. The arrow keys, Enter and Backspace also navigate.
 */
final class TreemapPane extends BorderPane {
    private static final int COLOURS = 8;
    private static final double PADDING = 4;
    private static final double MIN_LABEL_WIDTH = 36;

    private final UsageTable tree;
    private final StorageTexts texts;
    private final Canvas canvas = new Canvas();
    private final Pane area = new Pane(canvas);
    private final Label path = Nodes.label("", "section-title");
    private final Button up;
    private final Tooltip tooltip = new Tooltip();
    private final Palette<String> palette = new Palette<>(inks(), this::draw);

    /** The children of {@link #shown}, largest first. */
    private List<Placed> outer = List.of();

    private final List<Placed> inner = new ArrayList<>();
    private TreeItem<UsageNode> shown;
    private int cursor;

    private record Placed(TreeItem<UsageNode> item, Tile tile) {}

    TreemapPane(UsageTable tree, boolean hasHistory, StorageTexts texts) {
        this.tree = tree;
        this.texts = texts;
        this.shown = tree.getRoot();
        getStyleClass().add("treemap");
        setMinSize(0, 0);
        up = Nodes.iconButton(Icon.CHEVRON_UP, texts.get("up"), this::goUp);
        up.setId("storage-up");
        path.setId("storage-path");
        path.setTextOverrun(OverrunStyle.LEADING_ELLIPSIS);
        path.setTooltip(new Tooltip());
        Label measure = Nodes.unshrinkable(Nodes.label(texts.get(hasHistory ? "area.history" : "area"), "remark"));
        HBox head = Nodes.row("treemap-head", up, path, Nodes.spacer(), measure);
        setTop(head);
        setCenter(area);
        canvas.setId("storage-treemap");
        canvas.setManaged(false);
        canvas.setFocusTraversable(true);
        canvas.setAccessibleHelp(texts.get("treemap.help"));
        canvas.setOnKeyPressed(this::press);
        canvas.setOnMouseClicked(this::click);
        canvas.setOnMouseMoved(move -> at(inner, move)
                .or(() -> at(outer, move))
                .ifPresent(placed -> tooltip.setText(texts.details(placed.item.getValue()))));
        Tooltip.install(canvas, tooltip);
        canvas.focusedProperty().subscribe((_, _) -> draw());
        area.layoutBoundsProperty().subscribe((_, _) -> draw());
        area.getChildren().add(palette);
        tree.getSelectionModel().selectedItemProperty().subscribe(item -> show(item == null ? shown : item));
    }

    private static List<String> inks() {
        Stream<String> prefixes = IntStream.range(0, COLOURS).mapToObj(i -> "prefix-" + i);
        return Stream.concat(Stream.of("text", "gap", "other"), prefixes).toList();
    }

    private void show(TreeItem<UsageNode> selected) {
        shown = selected.isLeaf() && selected.getParent() != null ? selected.getParent() : selected;
        cursor = Math.max(0, largestFirst(shown).indexOf(selected));
        path.setText(texts.name(shown.getValue(), Bytes.EMPTY));
        path.getTooltip().setText(texts.details(shown.getValue()));
        tooltip.setText(texts.details(shown.getValue()));
        up.setDisable(shown.getParent() == null);
        draw();
    }

    private void goUp() {
        Optional.ofNullable(shown.getParent()).ifPresent(tree::reveal);
    }

    private void click(MouseEvent click) {
        canvas.requestFocus();
        at(outer, click).ifPresent(placed -> {
            if (click.getClickCount() == 1) {
                tree.reveal(placed.item);
            } else if (placed.item.equals(tree.getSelectionModel().getSelectedItem())) {
                tree.open(placed.item.getValue());
            }
        });
    }

    private void press(KeyEvent press) {
        if (outer.isEmpty() || press.isAltDown() || press.isShortcutDown()) {
            return;
        }
        switch (press.getCode()) {
            case RIGHT, DOWN -> cursor = Math.min(cursor + 1, outer.size() - 1);
            case LEFT, UP -> cursor = Math.max(cursor - 1, 0);
            case BACK_SPACE -> goUp();
            case ENTER -> {
                TreeItem<UsageNode> item = outer.get(cursor).item;
                tree.reveal(item);
                tree.open(item.getValue());
            }
            default -> {
                return;
            }
        }
        press.consume();
        draw();
    }

    private static Optional<Placed> at(List<Placed> tiles, MouseEvent pointer) {
        return tiles.stream()
                .filter(placed -> placed.tile.contains(pointer.getX(), pointer.getY()))
                .findFirst();
    }

    /** Returns the children, largest first, regardless of the column by which the tree is sorted. */
    private static List<TreeItem<UsageNode>> largestFirst(TreeItem<UsageNode> parent) {
        return parent.getChildren().stream()
                .sorted(Comparator.comparingLong(item -> -item.getValue().totalBytes()))
                .toList();
    }

    private static List<Placed> place(TreeItem<UsageNode> parent, Tile space) {
        List<TreeItem<UsageNode>> items = largestFirst(parent);
        List<Tile> tiles = space.squarify(
                items.stream().mapToLong(item -> item.getValue().totalBytes()).toArray());
        return IntStream.range(0, items.size())
                .mapToObj(i -> new Placed(items.get(i), tiles.get(i)))
                .toList();
    }

    private void draw() {
        canvas.setWidth(area.getWidth());
        canvas.setHeight(area.getHeight());
        GraphicsContext pen = canvas.getGraphicsContext2D();
        pen.clearRect(0, 0, canvas.getWidth(), canvas.getHeight());
        pen.setFont(palette.font());
        pen.setTextBaseline(VPos.TOP);
        double headHeight = palette.measure("").getHeight() + 2 * PADDING;
        outer = place(shown, new Tile(0, 0, Math.max(1, area.getWidth()), Math.max(1, area.getHeight())));
        inner.clear();
        for (int rank = 0; rank < outer.size(); rank++) {
            Placed placed = outer.get(rank);
            String ink = "prefix-" + rank % COLOURS;
            Tile tile = placed.tile;
            boolean isOpen = !placed.item.isLeaf() && tile.width() > MIN_LABEL_WIDTH && tile.height() > 2 * headHeight;
            paint(pen, placed, ink, headHeight);
            if (isOpen) {
                List<Placed> children = place(
                        placed.item,
                        new Tile(
                                tile.x() + PADDING,
                                tile.y() + headHeight,
                                tile.width() - 2 * PADDING,
                                tile.height() - headHeight - PADDING));
                children.forEach(child -> paint(pen, child, ink, headHeight));
                inner.addAll(children);
            }
        }

        if (!outer.isEmpty()) {
            markCursor(pen, outer.get(cursor));
        }
    }

    private void markCursor(GraphicsContext pen, Placed current) {
        canvas.setAccessibleText(texts.get("treemap", texts.details(current.item.getValue())));
        if (canvas.isFocused() || current.item.equals(tree.getSelectionModel().getSelectedItem())) {
            Tile tile = current.tile;
            pen.setStroke(palette.paint("text"));
            pen.setLineWidth(2);
            pen.strokeRect(tile.x() + 1, tile.y() + 1, Math.max(1, tile.width() - 2), Math.max(1, tile.height() - 2));
        }
    }

    private void paint(GraphicsContext pen, Placed placed, String ink, double headHeight) {
        Tile tile = placed.tile;
        UsageNode node = placed.item.getValue();
        pen.setFill(palette.paint(node.kind() == UsageNode.Kind.OTHER ? "other" : ink));
        pen.fillRect(tile.x(), tile.y(), tile.width(), tile.height());
        pen.setStroke(palette.paint("gap"));
        pen.setLineWidth(1);
        pen.strokeRect(tile.x(), tile.y(), tile.width(), tile.height());
        if (tile.width() > MIN_LABEL_WIDTH && tile.height() > headHeight) {
            String name = tree.name(placed.item);
            String whole = name + "  " + Sizes.text(node.totalBytes());
            double maxWidth = tile.width() - 2 * PADDING;
            pen.setFill(palette.paint("text"));
            pen.fillText(
                    width(whole) <= maxWidth ? whole : shortened(name, maxWidth),
                    tile.x() + PADDING,
                    tile.y() + PADDING);
        }
    }

    private String shortened(String name, double maxWidth) {
        String text = name;
        int length = name.codePointCount(0, name.length());
        while (length > 0 && width(text) > maxWidth) {
            length = Math.min(length - 1, (int) (length * maxWidth / width(text)));
            text = name.substring(0, name.offsetByCodePoints(0, length)) + "\u2026";
        }
        return text;
    }

    private double width(String text) {
        return palette.measure(text).getWidth();
    }
}
