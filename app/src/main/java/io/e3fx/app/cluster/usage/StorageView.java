package io.e3fx.app.cluster.usage;

import atlantafx.base.theme.Styles;
import io.e3fx.app.cluster.usage.StorageViewModel.State;
import io.e3fx.app.ui.EmptyState;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PageHeader;
import io.e3fx.client.Bytes;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.usage.Usage;
import io.e3fx.launcher.usage.UsageNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.SplitPane;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;

/**
 * The Storage page: database size against the quota at the top, prefixes and keys on the left, and the treemap on the
 * right.
 */
final class StorageView extends BorderPane {
    private final StorageTexts texts;
    private final Consumer<Bytes> openKey;
    private final Label summary = Nodes.hiddenWhenEmpty(Nodes.label("", "remark"));
    private final Label status = Nodes.label("", "remark");
    private final Label problem = Nodes.hiddenWhenEmpty(Nodes.paragraph("", "field-problem"));
    private final ProgressBar progress = new ProgressBar(0);
    private final Label age = Nodes.paragraph("", "page-note");
    private final BorderPane body = new BorderPane();
    private final StorageViewModel model;
    private final ObservableValue<ObservedCluster> cluster;
    private final Button scan = new Button();
    private Optional<Usage> shownUsage = Optional.empty();

    StorageView(
            StorageViewModel model,
            ObservableValue<ObservedCluster> cluster,
            boolean isSnapshot,
            StorageTexts texts,
            Consumer<Bytes> openKey) {
        this.model = model;
        this.cluster = cluster;
        this.texts = texts;
        this.openKey = openKey;
        getStyleClass().add("storage");
        setMinSize(0, 0);
        scan.setId("storage-scan");
        scan.getStyleClass().addAll(Styles.SMALL, Styles.ACCENT);
        scan.setOnAction(_ -> {
            if (model.stateProperty().get() instanceof State.Scanning) {
                model.cancel();
            } else {
                model.start();
            }
        });
        Nodes.show(scan, !isSnapshot);
        progress.setAccessibleText(texts.get("progress"));
        setTop(new VBox(new PageHeader(texts.get("title"), summary, status, progress, scan), problem));
        EmptyState empty = new EmptyState();
        empty.display(Icon.STORAGE, texts.get("empty.title"), texts.get(isSnapshot ? "empty.file" : "empty.cluster"));
        setCenter(empty);
        model.usageProperty().subscribe(usage -> usage.ifPresent(this::show));
        model.stateProperty().subscribe(state -> show(state));
    }

    /** Disables Scan during an outage; a running scan can still be cancelled. */
    void showOutage(boolean isOutage) {
        scan.setDisable(isOutage && !(model.stateProperty().get() instanceof State.Scanning));
    }

    private void show(State state) {
        boolean isScanning = state instanceof State.Scanning;
        scan.setText(texts.get(isScanning ? "cancel" : "scan"));
        Nodes.show(progress, isScanning);
        problem.setText(state instanceof State.Failed failed ? texts.failure(failed.failure()) : "");
        if (state instanceof State.Scanning(long keys, long knownKeys) && knownKeys > 0) {
            status.setText(texts.get("scanning", keys, knownKeys));
            progress.setProgress((double) keys / knownKeys);
        } else {
            status.setText("");
            progress.setProgress(0);
        }
    }

    private void show(Usage usage) {
        summary.setText(texts.summary(usage));
        UsageTable prefixes = UsageTable.ofPrefixes(usage, texts, openKey);
        prefixes.setId("storage-prefixes");
        TabPane tabs = new TabPane(
                tab("prefixes", prefixes),
                tab("largest", keys("largest", usage.largest(), usage)),
                tab("rewritten", keys("rewritten", usage.mostRewritten(), usage)));
        tabs.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        SplitPane split = Nodes.masterDetail(tabs, new TreemapPane(prefixes, usage.isSnapshot(), texts), 0.5);

        body.setCenter(split);
        List.of(body, split, tabs).forEach(part -> part.setMinSize(0, 0));
        setCenter(body);
        refresh();
    }

    /** Updates the displayed database size and the time since the last scan. Sends no request. */
    void refresh() {
        model.usageProperty().get().ifPresent(usage -> {
            Usage current = StorageViewModel.withCurrentSize(usage, cluster.getValue());
            if (!shownUsage.equals(Optional.of(current))) {
                shownUsage = Optional.of(current);
                body.setTop(current.space()
                        .map(space -> new SpacePane(space, texts.database(current, space), texts))
                        .orElse(null));
            }
            if (!usage.isSnapshot()) {
                long revisions = cluster.getValue().etcdIndex().orElse(0) - usage.revision();
                age.setText(texts.get(
                        revisions > 0 ? "outdated" : "age", texts.texts().duration(model.age()), revisions));
                Nodes.toggleStyleClass(age, Styles.WARNING, revisions > 0);
                body.setBottom(age);
            }
        });
    }

    private UsageTable keys(String name, List<UsageNode> keys, Usage usage) {
        UsageTable table = UsageTable.ofKeys(keys, usage.isSnapshot(), texts, openKey);
        table.setId("storage-" + name);
        return table;
    }

    private Tab tab(String name, UsageTable table) {
        table.setAccessibleText(texts.get(name));
        Tab tab = new Tab(texts.get(name), table);
        tab.setId("storage-tab-" + name);
        return tab;
    }
}
