package io.e3fx.app.local;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Lists the clusters that the {@link LocalCard} does not show, each with its buttons. Hidden while there are none. */
public final class LocalClustersView extends VBox {

    public interface Actions {
        /** Opens the cluster, starting it first if necessary. */
        void open(LocalClusters.Known cluster);

        /** Stops all members, regardless of who started them. */
        void stop(LocalClusters.Known cluster);

        void configure(LocalClusters.Known cluster);

        /** Deletes the cluster with its data, after asking. */
        void delete(LocalClusters.Known cluster);
    }

    private record RowContent(String name, LocalClusters.State state) {}

    private record Row(HBox node, ClusterStateLabel state) {}

    private final Actions actions;
    private final Texts texts;
    private final Map<RowContent, Row> rows = new HashMap<>();
    private final Map<String, LocalClusters.Known> latest = new HashMap<>();

    public LocalClustersView(Actions actions, Texts texts) {
        this.actions = actions;
        this.texts = texts;
        setId("local-clusters");
        getStyleClass().add("connections");
        Nodes.show(this, false);
    }

    /**
     * Shows the clusters. Rows are reused while their buttons stay the same, so that a refresh loses neither the focus
     * nor a click in progress.
     *
     * @param onCard the name of the cluster to omit
     */
    public void show(List<LocalClusters.Known> clusters, String onCard) {
        List<LocalClusters.Known> listed = clusters.stream()
                .filter(cluster -> !cluster.name().equals(onCard))
                .toList();
        String title = texts.get(listed.size() < clusters.size() ? "localClusters.others" : "localClusters.title");
        List<Node> children = new ArrayList<>(List.of(Nodes.label(title, "section-title")));
        for (LocalClusters.Known cluster : listed) {
            latest.put(cluster.name(), cluster);
            Row row = rows.computeIfAbsent(new RowContent(cluster.name(), cluster.state()), _ -> row(cluster));
            row.state().show(cluster);
            children.add(row.node());
        }
        rows.values().removeIf(row -> !children.contains(row.node()));
        getChildren().setAll(children);
        Nodes.show(this, !listed.isEmpty());
    }

    private Row row(LocalClusters.Known cluster) {
        Label name = Nodes.label(cluster.name(), "connection-name");
        ClusterStateLabel state = new ClusterStateLabel(texts);
        VBox words = Nodes.grow(new VBox(name, state));
        words.setMinWidth(0);
        Tooltip.install(words, new Tooltip(cluster.folder().toString()));
        HBox row = Nodes.row("local-row", new IconView(Icon.CLUSTER), words);
        row.getChildren().addAll(buttons(cluster));
        return new Row(row, state);
    }

    private List<Node> buttons(LocalClusters.Known cluster) {
        Button delete = button(cluster, "delete", actions::delete);
        return switch (cluster.state()) {
            // Delete comes first, so that it does not appear under the pointer where Stop was.
            case STOPPED ->
                List.of(
                        delete,
                        button(cluster, "settings", actions::configure),
                        button(cluster, "start", actions::open));
            case RUNNING -> List.of(button(cluster, "show", actions::open), button(cluster, "stop", actions::stop));
            case CORRUPT -> List.of(delete);
        };
    }

    private Button button(LocalClusters.Known cluster, String name, Consumer<LocalClusters.Known> action) {
        Button button = Nodes.button(
                texts.get("localClusters." + name),
                () -> action.accept(latest.getOrDefault(cluster.name(), cluster)),
                Styles.SMALL);
        button.setId(name + "-cluster-" + cluster.name());
        button.setAccessibleText(button.getText() + " " + cluster.name());
        button.setMinWidth(USE_PREF_SIZE);
        // After the first click, another row may be under the pointer.
        Nodes.ignoreDoubleClicks(button);
        return button;
    }
}
