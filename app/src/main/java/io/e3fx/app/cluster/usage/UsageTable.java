package io.e3fx.app.cluster.usage;

import atlantafx.base.theme.Styles;
import atlantafx.base.theme.Tweaks;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RowClicks;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.launcher.usage.Usage;
import io.e3fx.launcher.usage.UsageNode;
import io.e3fx.text.Sizes;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.scene.control.TreeItem;
import javafx.scene.control.TreeTableCell;
import javafx.scene.control.TreeTableColumn;
import javafx.scene.control.TreeTableView;
import javafx.scene.input.KeyCode;
import org.jspecify.annotations.Nullable;

/** A sortable tree of prefixes, or list of keys. Enter or a double-click opens a key. */
final class UsageTable extends TreeTableView<UsageNode> {
    private static final double NAME_WIDTH = 220;
    private static final double NUMBER_WIDTH = 90;

    private final StorageTexts texts;
    private final Consumer<Bytes> openKey;

    private UsageTable(UsageNode root, String name, boolean hasHistory, StorageTexts texts, Consumer<Bytes> openKey) {
        super(item(root));
        this.texts = texts;
        this.openKey = openKey;
        getRoot().setExpanded(true);
        getStyleClass().addAll(Styles.DENSE, Tweaks.EDGE_TO_EDGE);
        setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_ALL_COLUMNS);
        setPlaceholder(Nodes.label(texts.get("none"), "remark"));
        TreeTableColumn<UsageNode, String> names = new TreeTableColumn<>(texts.get(name));
        names.setPrefWidth(NAME_WIDTH);
        names.setCellValueFactory(cell -> new ReadOnlyObjectWrapper<>(name(cell.getValue())));
        getColumns().add(names);
        addColumn("column.size", UsageNode::bytes, Sizes::text);
        if (hasHistory) {
            addColumn("column.history", UsageNode::historyBytes, Sizes::text);
        }
        RowClicks.onDoubleClick(this, this::open);
        Nodes.onKey(
                this,
                KeyCode.ENTER,
                () -> Optional.ofNullable(getSelectionModel().getSelectedItem())
                        .ifPresent(item -> open(item.getValue())));
    }

    static UsageTable ofPrefixes(Usage usage, StorageTexts texts, Consumer<Bytes> openKey) {
        UsageTable table = new UsageTable(usage.root(), "column.prefix", usage.isSnapshot(), texts, openKey);
        table.addColumn("column.keys", UsageNode::keys, Texts::number);
        TreeItem<UsageNode> branching = table.getRoot();
        while (branching.getChildren().size() == 1
                && !branching.getChildren().getFirst().isLeaf()) {
            branching = branching.getChildren().getFirst();
        }
        table.reveal(branching);
        return table;
    }

    static UsageTable ofKeys(List<UsageNode> keys, boolean hasHistory, StorageTexts texts, Consumer<Bytes> openKey) {
        UsageNode root = new UsageNode(UsageNode.Kind.PREFIX, Bytes.EMPTY, 0, 0, 0, 0, keys);
        UsageTable table = new UsageTable(root, "column.key", hasHistory, texts, openKey);
        table.setShowRoot(false);
        table.addColumn("column.writes", UsageNode::version, Texts::number);
        return table;
    }

    /** Opens a key, unless it is deleted. */
    void open(UsageNode node) {
        if (node.kind() == UsageNode.Kind.KEY && node.keys() > 0) {
            openKey.accept(node.name());
        }
    }

    /** Selects an item and scrolls to it. */
    void reveal(TreeItem<UsageNode> item) {
        for (TreeItem<UsageNode> above = item; above != null; above = above.getParent()) {
            above.setExpanded(true);
        }
        getSelectionModel().select(item);
        scrollTo(Math.max(0, getRow(item) - 2));
    }

    String name(TreeItem<UsageNode> item) {
        TreeItem<UsageNode> parent = item.getParent();
        return texts.name(
                item.getValue(),
                parent == null ? Bytes.EMPTY : parent.getValue().name());
    }

    private static TreeItem<UsageNode> item(UsageNode node) {
        TreeItem<UsageNode> item = new TreeItem<>(node);
        item.getChildren().setAll(node.children().stream().map(UsageTable::item).toList());
        return item;
    }

    private void addColumn(String name, ToLongFunction<UsageNode> measure, LongFunction<String> format) {
        TreeTableColumn<UsageNode, Long> column = new TreeTableColumn<>(texts.get(name));
        column.setPrefWidth(NUMBER_WIDTH);
        column.getStyleClass().add(Tweaks.ALIGN_RIGHT);
        column.setCellValueFactory(cell ->
                new ReadOnlyObjectWrapper<>(measure.applyAsLong(cell.getValue().getValue())));
        column.setCellFactory(_ -> new TreeTableCell<>() {
            @Override
            protected void updateItem(@Nullable Long number, boolean isEmpty) {
                super.updateItem(number, isEmpty);
                setText(isEmpty || number == null ? null : format.apply(number));
            }
        });
        getColumns().add(column);
    }
}
