package io.e3fx.app.keys.operations;

import io.e3fx.app.page.CopyDestination;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;

/**
 * The cluster and the API that a copy goes to. A dialog writes only to its own page, whose safeguards and undo apply. So
 * for any other destination, it hands the copy over to that page. Confined to the FX thread.
 */
public final class DestinationFields {

    /**
     * What the fields offer.
     *
     * @param all for each cluster, its likeliest API comes first
     * @param own the dialog's page; absent for a snapshot
     * @param handOver previews the copy on a destination's page, at the path that was typed
     */
    public record Choices(
            List<CopyDestination> all,
            Optional<CopyDestination> own,
            CopyDestination initial,
            BiConsumer<CopyDestination, String> handOver) {}

    private final Choices choices;
    private final ObjectProperty<CopyDestination> selected;
    private final ComboBox<CopyDestination> api;
    private final Node apiField;
    private final Node row;

    DestinationFields(Choices choices, Texts texts) {
        this.choices = choices;
        selected = new SimpleObjectProperty<>(choices.initial());
        Controls ui = new Controls(texts, "destination");
        Set<ShownCluster> tabs = new HashSet<>();
        List<CopyDestination> clusters =
                choices.all().stream().filter(each -> tabs.add(each.tab())).toList();
        ComboBox<CopyDestination> cluster = ui.choice("cluster", clusters, CopyDestination::name);
        cluster.setMaxWidth(Double.MAX_VALUE);
        cluster.setValue(keyspacesOf(choices.initial()).getFirst());
        api = ui.choice("api", List.of(), CopyDestination::apiName);
        apiField = RequestDialog.field(ui.text("api"), api);
        row = Nodes.row("connect-row", Nodes.grow(RequestDialog.field(ui.text("cluster"), cluster)), apiField);
        select(choices.initial());
        cluster.valueProperty().subscribe((_, now) -> select(now));
        api.valueProperty().subscribe((_, now) -> Optional.ofNullable(now).ifPresent(selected::set));
    }

    private void select(CopyDestination destination) {
        api.setValue(null);
        api.getItems().setAll(keyspacesOf(destination));
        api.setValue(destination);
        Nodes.show(apiField, api.getItems().size() > 1);
    }

    private List<CopyDestination> keyspacesOf(CopyDestination cluster) {
        return choices.all().stream()
                .filter(each -> each.tab().equals(cluster.tab()))
                .toList();
    }

    Node node() {
        return row;
    }

    ObservableValue<CopyDestination> selectedProperty() {
        return selected;
    }

    /** Whether the selected destination is not the dialog's page. */
    boolean isElsewhere() {
        return !choices.own().equals(Optional.of(selected.get()));
    }

    void handOver(String path) {
        choices.handOver().accept(selected.get(), path);
    }
}
