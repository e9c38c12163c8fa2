package io.e3fx.app.shell;

import io.e3fx.app.cluster.members.MemberActions;
import io.e3fx.app.local.ClusterRequest;
import io.e3fx.app.local.FinishSeedDialog;
import io.e3fx.app.local.FlagsField;
import io.e3fx.app.local.LocalCard;
import io.e3fx.app.local.LocalClusters;
import io.e3fx.app.local.LocalState;
import io.e3fx.app.local.LocalViewModel;
import io.e3fx.app.local.MemoryField;
import io.e3fx.app.local.NewClusterDialog;
import io.e3fx.app.page.PageHost;
import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.recovery.Backup;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The commands for local clusters. Confined to the FX thread. */
final class LocalCommands implements LocalCard.Actions {

    /** The window operations that these commands need. */
    interface Place {
        /** Shows the cluster's startup progress on the welcome page, unless the cluster's tab is selected. */
        void showStart(LocalViewModel cluster);

        /** Shows a cluster in the tab with this title. */
        void show(String title, ConnectionSettings connection, MemberActions actions);

        /** Closes the tab with this title, if there is one. */
        void close(String title);
    }

    private final LocalClusters clusters;
    private final Place place;
    private final PageHost host;
    private final Background background;
    private final Texts texts;

    LocalCommands(LocalClusters clusters, Place place, PageHost host, Background background, Texts texts) {
        this.clusters = clusters;
        this.place = place;
        this.host = host;
        this.background = background;
        this.texts = texts;
    }

    /** The local cluster that the page shows, or else the default cluster. */
    LocalViewModel selected(Optional<Workspace> page) {
        return page.map(shown -> shown.cluster().memberActions()).orElseGet(MemberActions::none)
                        instanceof LocalViewModel local
                ? local
                : clusters.defaultCluster();
    }

    @Override
    public void start(LocalViewModel cluster) {
        if (cluster.needsSeed()) {
            new FinishSeedDialog(host.window(), cluster.folder(), background, texts, request -> start(cluster, request))
                    .show();
            return;
        }
        cluster.start(() -> show(cluster));
        if (cluster.isStarting()) {
            place.showStart(cluster);
        }
    }

    private void start(LocalViewModel cluster, ClusterRequest request) {
        cluster.start(request, () -> show(cluster));
        place.showStart(cluster);
    }

    @Override
    public void show(LocalViewModel cluster) {
        LocalState state = cluster.state();
        if (state.obstacle().isPresent()) {
            host.warn(state.obstacle().get());
        } else {
            state.connection().ifPresent(connection -> place.show(title(cluster), connection, cluster));
        }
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
        clusters.readNames(taken -> create(snapshot, revision, taken));
    }

    private void create(Optional<Path> snapshot, long revision, List<String> taken) {
        new NewClusterDialog(
                        host.window(),
                        taken,
                        snapshot,
                        revision,
                        background,
                        texts,
                        (name, request) -> start(clusters.named(name), request))
                .show();
    }

    @Override
    public void configure(LocalViewModel cluster) {
        MemoryField memory = new MemoryField(cluster.state().settings().memory(), texts);
        FlagsField flags = new FlagsField(cluster.state().settings().memberFlags(), texts);
        new Form(host.window(), Icon.CLUSTER, texts, "clusterSettings", cluster.name())
                .add(memory)
                .add(flags)
                .focusing(memory.input())
                .submit(done -> {
                    try {
                        cluster.configure(memory.value(), flags.value(), done);
                    } catch (IllegalArgumentException _) {
                        done.accept(Optional.of(texts.get("clusterMemory.invalid")));
                    }
                });
    }

    @Override
    public void delete(LocalViewModel cluster) {
        String name = cluster.name();
        new Form(host.window(), Icon.DELETE, texts, "deleteCluster", name, cluster.folder())
                .destructive()
                .submit(done -> cluster.delete(problem -> {
                    if (problem.isEmpty()) {
                        place.close(title(cluster));
                        host.toast(texts.get("deleteCluster.done", name));
                    }
                    done.accept(problem);
                }));
    }

    String title(LocalViewModel cluster) {
        return texts.get("local.tab", cluster.name());
    }
}
