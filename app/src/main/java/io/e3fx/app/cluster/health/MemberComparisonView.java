package io.e3fx.app.cluster.health;

import io.e3fx.app.cluster.health.KeyComparison.Column;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.EmptyState;
import io.e3fx.app.ui.Nodes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.function.Function;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;

/** One key on every member, side by side. */
final class MemberComparisonView extends BorderPane {

    private final MemberComparisonViewModel model;
    private final PageContext context;
    private final HBox cards = new HBox();
    private final ScrollPane scroll = Nodes.scrolling(cards);
    private final EmptyState empty = new EmptyState();
    private final Label footer = Nodes.label("", "footer-text");
    private List<String> names = List.of();

    MemberComparisonView(MemberComparisonViewModel model, Function<String, TreePath> parse, PageContext context) {
        this.model = model;
        this.context = context;
        Controls ui = new Controls(context.texts(), "replicas");
        TextField typed = ui.input("key", ui.text("key"));
        // Parse the field only if the user has changed it. Parsing drops a trailing separator, so it could turn the
        // current key into a different one.
        Runnable read = () -> model.compare(model.keyProperty()
                .get()
                .filter(key -> key.text().equals(typed.getText()))
                .orElseGet(() -> parse.apply(typed.getText())));
        typed.setOnAction(_ -> read.run());

        footer.setWrapText(true);

        cards.getStyleClass().add("replicas");

        empty.display(Icon.CLUSTER, ui.text("empty"), ui.text("empty.sentence"));
        setMinHeight(0);
        setTop(Nodes.row("tool-head", Nodes.grow(typed), ui.button("read", Icon.REFRESH, read)));
        setBottom(Nodes.row("pane-footer", footer));
        model.keyProperty().subscribe(key -> {
            typed.setText(key.map(TreePath::text).orElse(""));
            setCenter(key.isPresent() ? scroll : empty);
        });
        model.columnsProperty().subscribe(this::show);
        sceneProperty().subscribe(scene -> model.setShown(scene != null));
    }

    private void show(List<Column> columns) {
        List<String> next =
                columns.stream().map(column -> column.read().member().name()).toList();
        if (!next.equals(names)) {
            names = next;
            cards.getChildren()
                    .setAll(names.stream()
                            .map(name -> Nodes.grow(new ReplicaCard(name, context)))
                            .toList());
        }
        for (int i = 0; i < columns.size(); i++) {
            ((ReplicaCard) cards.getChildren().get(i)).show(columns.get(i));
        }
        footer.setText(context.texts().get(model.isRefreshed() ? "replicas.refreshed" : "replicas.once"));
    }
}
