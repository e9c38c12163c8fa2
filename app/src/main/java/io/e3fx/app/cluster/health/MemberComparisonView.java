package io.e3fx.app.cluster.health;

import io.e3fx.app.cluster.health.KeyComparison.Column;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.EmptyState;
import io.e3fx.app.ui.Nodes;
import io.e3fx.client.Key;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.function.Function;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/** One key on every member, side by side. */
final class MemberComparisonView extends BorderPane {

    private final MemberComparisonViewModel model;
    private final PageContext context;
    private final HBox cards = new HBox();
    private final ScrollPane scroll = new ScrollPane(cards);
    private final EmptyState empty = new EmptyState();
    private final Label footer = Nodes.label("", "footer-text");
    private List<String> names = List.of();

    MemberComparisonView(MemberComparisonViewModel model, Function<String, Key> parse, PageContext context) {
        this.model = model;
        this.context = context;
        TextField typed = new TextField();
        typed.setId("replicas-key");
        typed.setPromptText(context.texts().get("replicas.key"));
        typed.setAccessibleText(typed.getPromptText());
        // Reuse the selected key where possible, because parsing its text would drop a trailing separator.
        Runnable read = () -> model.compare(model.keyProperty()
                .get()
                .filter(key -> key.text().equals(typed.getText()))
                .orElseGet(() -> parse.apply(typed.getText())));
        typed.setOnAction(_ -> read.run());
        HBox.setHgrow(typed, Priority.ALWAYS);
        Button button = Nodes.button(Icon.REFRESH, context.texts().get("replicas.read"), read);
        button.setId("replicas-read");
        HBox head = new HBox(typed, button);
        head.setAlignment(Pos.CENTER_LEFT);
        head.getStyleClass().add("tool-head");
        footer.setWrapText(true);
        HBox footerBox = new HBox(footer);
        footerBox.getStyleClass().add("pane-footer");
        cards.getStyleClass().add("replicas");
        scroll.setFitToWidth(true);
        scroll.setFitToHeight(true);
        scroll.getStyleClass().add("edge-to-edge");
        empty.display(
                Icon.CLUSTER,
                context.texts().get("replicas.empty"),
                context.texts().get("replicas.empty.sentence"));
        setMinHeight(0);
        setTop(head);
        setBottom(footerBox);
        model.keyProperty().subscribe(key -> {
            typed.setText(key.map(Key::text).orElse(""));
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
                            .map(name -> new ReplicaCard(name, context))
                            .toList());
        }
        for (int i = 0; i < columns.size(); i++) {
            ((ReplicaCard) cards.getChildren().get(i)).show(columns.get(i));
        }
        footer.setText(context.texts().get(model.isRefreshed() ? "replicas.refreshed" : "replicas.once"));
    }
}
