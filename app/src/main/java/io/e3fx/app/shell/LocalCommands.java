package io.e3fx.app.shell;

import io.e3fx.app.cluster.maintenance.MaintenanceTool;
import io.e3fx.app.copyas.QuickStartCommands;
import io.e3fx.app.copyas.RequestText;
import io.e3fx.app.local.ClusterRequest;
import io.e3fx.app.local.FinishSeedDialog;
import io.e3fx.app.local.LocalClusters;
import io.e3fx.app.local.LocalRow;
import io.e3fx.app.local.LocalState;
import io.e3fx.app.local.LocalViewModel;
import io.e3fx.app.local.NewClusterDialog;
import io.e3fx.app.local.ResetDialog;
import io.e3fx.app.local.SettingsDialogs;
import io.e3fx.app.local.StartView;
import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.page.TerminalDialog;
import io.e3fx.app.page.WindowHost;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.LastSnapshot;
import io.e3fx.launcher.recovery.Backup;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;

/** The commands for local clusters. Confined to the FX thread. */
final class LocalCommands implements LocalRow.Actions {

    private static final int MAX_NAMED_DRAFTS = 10;

    private final LocalClusters clusters;
    private final LocalTabs tabs;
    private final WindowHost host;
    private final Background background;
    private final Texts texts;

    LocalCommands(LocalClusters clusters, LocalTabs tabs, WindowHost host, Background background, Texts texts) {
        this.clusters = clusters;
        this.tabs = tabs;
        this.host = host;
        this.background = background;
        this.texts = texts;
    }

    /** The selected tab's local cluster, or else the default cluster. */
    LocalViewModel selected(Optional<LocalViewModel> ofTab) {
        return ofTab.orElseGet(clusters::defaultCluster);
    }

    /** False in the tab of a deleted cluster, where a start would create a different cluster under its name. */
    ObservableValue<Boolean> canStart(Optional<LocalViewModel> ofTab) {
        return selected(ofTab)
                .observe(cluster -> ofTab.isEmpty() || cluster.state().exists());
    }

    @Override
    public void start(LocalViewModel cluster) {
        if (cluster.needsSeed()) {
            new FinishSeedDialog(host.window(), cluster.folder(), background, texts, request -> start(cluster, request))
                    .show();
            return;
        }
        cluster.start(() -> showOrPrepare(cluster));
        showIfStarting(cluster);
    }

    private void start(LocalViewModel cluster, ClusterRequest request) {
        cluster.start(request, () -> tabs.prepare(cluster));
        showIfStarting(cluster);
    }

    /** Creates the view of a start's progress or failure. */
    Node startView(LocalViewModel cluster) {
        return new StartView(cluster, this, texts);
    }

    @Override
    public void stop(LocalViewModel cluster) {
        tabs.gate(cluster).confirm(Impact.NO_KEY, texts.get("menu.stopLocal"), cluster::stop);
    }

    @Override
    public ObservableValue<Boolean> isProduction(LocalViewModel cluster) {
        return tabs.isProduction(cluster);
    }

    private void showIfStarting(LocalViewModel cluster) {
        if (cluster.isStarting()) {
            tabs.showStart(cluster, () -> startView(cluster));
        }
    }

    private void showOrPrepare(LocalViewModel cluster) {
        if (cluster.isStarting()) {
            tabs.prepare(cluster);
        } else {
            show(cluster);
        }
    }

    @Override
    public void show(LocalViewModel cluster) {
        LocalState state = cluster.state();
        if (cluster.isStarting()) {
            tabs.showStart(cluster, () -> startView(cluster));
        } else if (state.obstacle().isPresent()) {
            host.warn(state.obstacle().get());
        } else {
            tabs.show(cluster);
        }
    }

    @Override
    public void reclaimSpace(LocalViewModel cluster) {
        cluster.state().obstacle().ifPresentOrElse(host::warn, () -> tabs.run(cluster, MaintenanceTool.RECLAIM));
    }

    /** Opens the tab of a cluster that was running when the app started. */
    void restore(LocalViewModel cluster, BooleanSupplier isAwaited) {
        cluster.state().obstacle().ifPresentOrElse(host::warn, () -> tabs.open(cluster, isAwaited));
    }

    @Override
    public void showTerminalCommands(LocalViewModel cluster) {
        LocalState state = cluster.state();
        state.runningEndpoint()
                .ifPresent(member -> state.connection()
                        .ifPresent(stored -> cluster.verifyLogin(
                                stored,
                                access -> TerminalDialog.show(
                                        host.window(),
                                        new TerminalDialog.Target(cluster.name(), true),
                                        RequestText.to(access, member),
                                        QuickStartCommands.ETCDCTL,
                                        texts))));
    }

    @Override
    public void showSharedAddress(LocalViewModel cluster) {
        settings(cluster).share();
    }

    /** Returns an action for each cluster, which opens it as its button on the welcome page does. */
    List<PaletteAction> paletteActions() {
        return clusters.listedProperty().get().stream()
                .filter(cluster -> cluster.state() instanceof LocalState.Present)
                .map(cluster -> new PaletteAction(
                        texts.get("localClusters.title"),
                        texts.get(cluster.isStopped() ? "palette.startLocal" : "palette.showLocal", cluster.name()),
                        cluster.isStopped() ? () -> start(cluster) : () -> show(cluster)))
                .toList();
    }

    /** Asks for a name and a size, and starts a new cluster. */
    void create() {
        create(Optional.empty(), Backup.NEWEST);
    }

    /** Prompts for a new cluster, with the snapshot preselected as its initial data. */
    void create(Optional<Path> snapshot, long revision) {
        create(snapshot, revision, _ -> {});
    }

    private void create(Optional<Path> snapshot, long revision, Consumer<NewClusterDialog> prepare) {
        clusters.readNames(taken -> {
            NewClusterDialog dialog = new NewClusterDialog(
                    host.window(),
                    taken,
                    clusters::folder,
                    snapshot,
                    revision,
                    background,
                    texts,
                    (name, request) -> start(clusters.named(name), request));
            prepare.accept(dialog);
            dialog.show();
        });
    }

    @Override
    public void move(LocalViewModel cluster) {
        settings(cluster).move(() -> start(cluster));
    }

    @Override
    public void configure(LocalViewModel cluster) {
        changeSettings(cluster, SettingsDialogs::showAll, _ -> {});
    }

    void share(LocalViewModel cluster) {
        changeSettings(cluster, SettingsDialogs::share, NewClusterDialog::selectSharing);
    }

    void stopSharing(LocalViewModel cluster) {
        settings(cluster).stopSharing();
    }

    /** A cluster that does not exist yet gets its settings in the dialog that creates it. */
    private void changeSettings(
            LocalViewModel cluster, Consumer<SettingsDialogs> show, Consumer<NewClusterDialog> prepare) {
        cluster.refresh(() -> {
            switch (cluster.state()) {
                case LocalState.Present _ -> show.accept(settings(cluster));
                case LocalState.Corrupt _ -> host.warn(texts.get("localClusters.CORRUPT"));
                case LocalState.Absent _ -> create(Optional.empty(), Backup.NEWEST, prepare);
            }
        });
    }

    private SettingsDialogs settings(LocalViewModel cluster) {
        return new SettingsDialogs(cluster, host, tabs.gate(cluster), background, texts);
    }

    @Override
    public void reset(LocalViewModel cluster) {
        background.run(
                new LastSnapshot(new KnownCluster(cluster.folder()))::find,
                last -> resetDialog(cluster, last).show());
    }

    void resetTo(String name, Path snapshot) {
        resetDialog(clusters.named(name), Optional.of(snapshot)).showWithSnapshotSelected();
    }

    private ResetDialog resetDialog(LocalViewModel cluster, Optional<Path> snapshot) {
        return new ResetDialog(host, cluster, tabs.gate(cluster), snapshot, background, texts, wasRunning -> {
            tabs.keepMark(cluster);
            tabs.forgetKeyspace(cluster);
            if (wasRunning) {
                start(cluster);
            }
        });
    }

    @Override
    public void delete(LocalViewModel cluster) {
        tabs.readDrafts(cluster, drafts -> delete(cluster, drafts));
    }

    private void delete(LocalViewModel cluster, List<TreePath> drafts) {
        String name = cluster.name();
        Form form = new Form(host.window(), Icon.DELETE, texts, "deleteCluster", name, cluster.folder());
        if (!drafts.isEmpty()) {
            List<String> keys =
                    drafts.stream().map(TreePath::toString).distinct().toList();
            String named = keys.stream()
                    .limit(MAX_NAMED_DRAFTS)
                    .collect(Collectors.joining(", ", "", keys.size() > MAX_NAMED_DRAFTS ? ", \u2026" : ""));
            form.paragraph(texts.get("deleteCluster.drafts", drafts.size(), named));
        }
        form.destructive()
                .writing(tabs.gate(cluster), Impact.BULK)
                .submit(done -> cluster.delete(problem -> {
                    if (problem.isEmpty()) {
                        tabs.forget(cluster);
                        host.toast(texts.get("deleteCluster.done", name));
                    }
                    done.accept(problem);
                }));
    }
}
