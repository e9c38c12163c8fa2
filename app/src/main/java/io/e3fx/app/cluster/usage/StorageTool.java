package io.e3fx.app.cluster.usage;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Needs;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.ui.Ticker;
import io.e3fx.client.Bytes;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.usage.SnapshotUsage;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;

/** The Storage page. Confined to the FX thread. */
public final class StorageTool implements Tool {
    private static final String ID = "storage";

    public static final AppCommand OPEN =
            new AppCommand(ID, Icon.STORAGE, "Shortcut+5", AppCommand.Place.RAIL, Needs.NO_DIALOG);

    private final Page page;
    private final ObservableValue<ObservedCluster> members;

    public static <M> Feature<M> feature(Function<M, ObservableValue<ObservedCluster>> members) {
        return Feature.of((page, of) -> new StorageTool(page, members.apply(of)), OPEN);
    }

    private StorageTool(Page page, ObservableValue<ObservedCluster> members) {
        this.members = members;
        this.page = page;
    }

    /** Adds the Storage page, whose content is built when it is first shown. */
    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        Supplier<Node> content = () -> source().<Node>map(source -> view(source, commands))
                .orElseGet(() -> page.v3Only(ID, Icon.STORAGE, commands));
        panes.addPage(ID, page.text("storage.title"), Icon.STORAGE, content);
        commands.on(OPEN, () -> panes.open(ID));
    }

    private Optional<StorageViewModel.Source> source() {
        KeyspaceSession session = page.session();
        Bytes prefix = session.access().start().prefix();
        char separator = session.access().separator();
        return session.snapshot()
                .<StorageViewModel.Source>map(index -> _ -> SnapshotUsage.of(
                        index, session.snapshotSummary().orElseThrow().databaseBytes(), prefix, separator))
                .or(() -> session.usageScan().map(scan -> progress -> scan.run(prefix, separator, progress)));
    }

    private Node view(StorageViewModel.Source source, CommandTable commands) {
        boolean isSnapshot = page.session().snapshot().isPresent();
        StorageViewModel model = new StorageViewModel(source, page.context().background());
        page.scope().add(model::cancel);
        page.cluster().onRecovery(model::recover);
        if (isSnapshot) {
            model.start();
        }
        StorageTexts texts =
                new StorageTexts(page.context().texts(), page.context().failureMessages());
        StorageView view = new StorageView(model, lastResponsivePoll(), isSnapshot, texts, name -> {
            TreePath key = TreePath.of(name, page.session().access().separator());
            commands.run(AppCommand.FOCUS_TREE);
            page.cluster().keys().reveal(page.cluster().isDirectory(key) ? key.asOwnKey() : key);
        });
        var isDenied = page.availability().denied(Need.READ);
        page.scope().onChange(() -> view.showOutage(isDenied.getValue()), isDenied, model.stateProperty());
        Ticker ticker = new Ticker(page.context().clock(), Duration.ofSeconds(1), view::refresh);
        page.scope().add(ticker.playWhileOnScreen(view));
        return view;
    }

    /**
     * Returns an observable that holds the latest poll to which a member responded. During an outage, the page thus
     * keeps showing the last polled sizes. It would otherwise fall back to older sizes from the key scan.
     */
    private ObservableValue<ObservedCluster> lastResponsivePoll() {
        var responsive = new SimpleObjectProperty<>(members.getValue());
        page.scope().watch(members, cluster -> {
            if (cluster.etcdIndex().isPresent()) {
                responsive.set(cluster);
            }
        });
        return responsive;
    }
}
