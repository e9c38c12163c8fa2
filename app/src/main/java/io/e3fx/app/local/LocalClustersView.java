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

/** Lists the clusters on this machine, each with its action buttons. Hidden while there are none. */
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

    private record RowContent(String name, LocalClusters.State state, int members) {
        RowContent(LocalClusters.Known cluster) {
            this(cluster.name(), cluster.state(), cluster.endpoints().size());
        }
    }

    private final Actions actions;
    private final Texts texts;
    private final Map<RowContent, HBox> rows = new HashMap<>();
    private final Map<String, LocalClusters.Known> latest = new HashMap<>();

    public LocalClustersView(Actions actions, Texts texts) {
        this.actions = actions;
        this.texts = texts;
        setId("local-clusters");
        getStyleClass().add("connections");
        show(List.of());
    }

    /**
     * Shows the clusters. Unchanged rows are reused, so that a refresh loses neither the focus nor a click in progress.
     */
    public void show(List<LocalClusters.Known> clusters) {
        List<Node> children = new ArrayList<>(List.of(Nodes.label(texts.get("localClusters.title"), "section-title")));
        for (LocalClusters.Known cluster : clusters) {
            latest.put(cluster.name(), cluster);
            children.add(rows.computeIfAbsent(new RowContent(cluster), _ -> row(cluster)));
        }
        rows.values().retainAll(children);
        getChildren().setAll(children);
        Nodes.show(this, !clusters.isEmpty());
    }

    private HBox row(LocalClusters.Known cluster) {
        Label name = Nodes.label(cluster.name(), "connection-name");
        Label state = Nodes.paragraph(
                texts.get(
                        "localClusters." + cluster.state(), cluster.endpoints().size()),
                "remark");
        VBox words = Nodes.grow(new VBox(name, state));
        words.setMinWidth(0);
        Tooltip.install(words, new Tooltip(cluster.folder().toString()));
        HBox row = Nodes.row("local-row", new IconView(Icon.CLUSTER), words);
        row.getChildren().addAll(buttons(cluster));
        return row;
    }

    private List<Node> buttons(LocalClusters.Known cluster) {
        Button delete = button(cluster, "delete", actions::delete);
        return switch (cluster.state()) {
            case STOPPED ->
                List.of(
                        button(cluster, "start", actions::open),
                        button(cluster, "settings", actions::configure),
                        delete);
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
        return button;
    }
}
