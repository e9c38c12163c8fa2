package io.e3fx.app.shell;

import io.e3fx.app.local.LocalState;
import io.e3fx.app.local.LocalViewModel;
import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.check.ApiSearch;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.shell.workspace.ClusterPages;
import io.e3fx.app.shell.workspace.ClusterViewModel;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Manages the tabs of local clusters. A tab opens while the members are still starting. It connects if the start
 * succeeds, and closes if the start fails. From then on, it follows its cluster. Confined to the FX thread.
 */
final class LocalTabs implements LocalCommands.Place, AutoCloseable {

    private final MainWindow window;
    private final SettingsStore settingsStore;
    private final PageContext context;
    private final Map<LocalViewModel, LocalConnection> connections = new HashMap<>();
    private final Subscriptions subscriptions = new Subscriptions();

    LocalTabs(MainWindow window, SettingsStore settingsStore, PageContext context) {
        this.window = window;
        this.settingsStore = settingsStore;
        this.context = context;
    }

    /** Keeps the cluster's present and future tabs up to date. */
    void follow(LocalViewModel cluster) {
        subscriptions.add(cluster.stateProperty().subscribe(state -> stateChanged(cluster, state)));
        subscriptions.add(cluster.pendingProperty().subscribe((before, _) -> pendingChanged(cluster, before)));
    }

    @Override
    public void showStart(LocalViewModel cluster) {
        if (!isSelected(cluster)) {
            window.showStart(cluster);
        }
    }

    @Override
    public void show(String title, LocalViewModel cluster) {
        if (cluster.isStarting() || window.tabs().mainOf(cluster).isPresent()) {
            open(title, cluster, ApiVersion.V3);
        } else {
            access(cluster).ifPresent(access -> searchApi(access, api -> open(title, cluster, api)));
        }
    }

    private void open(String title, LocalViewModel cluster, ApiVersion api) {
        Optional<ClusterPages> open = window.tabs().mainOf(cluster);
        if (open.isPresent()) {
            ClusterViewModel shown = open.get().shown().cluster();
            window.tabs().show(shown);
            // A session never sends a rejected password again, and never accepts another cluster ID.
            ConnectionStatus status = shown.statusProperty().get();
            if (!cluster.isStarting() && (status.needsLogin() || status.isDifferentCluster())) {
                renew(cluster, open.get());
            }
        } else {
            access(cluster)
                    .map(access -> settingsStore.withLastKeyspace(access.with(api)))
                    .ifPresent(access -> {
                        settingsStore.rememberDetectedKeyspace(access);
                        window.tabs().openLocal(title, cluster, window.pages(access, cluster));
                    });
        }
        window.focusPage();
        if (open.isEmpty() && cluster.isStarting()) {
            // Focus the tab bar explicitly. The page is disabled while the cluster starts, so JavaFX might focus
            // the Cancel button instead.
            window.tabs().pane().requestFocus();
        }
    }

    @Override
    public void readDrafts(LocalViewModel cluster, Consumer<List<TreePath>> done) {
        context.drafts().readKeys(connection(cluster).storageIds(), done);
    }

    @Override
    public void forget(LocalViewModel cluster) {
        pagesOf(cluster).forEach(window.tabs()::close);
        for (String id : connection(cluster).storageIds()) {
            context.drafts()
                    .delete(id, problem -> window.warn(context.texts().get("deleteCluster.draftsKept", problem)));
            settingsStore.forget(id);
        }
    }

    /** Whether the welcome page shows the cluster's failure, or is about to. */
    boolean showsFailureOf(LocalViewModel cluster) {
        return window.tabs().isWelcome()
                || (cluster.isStarting()
                        && isSelected(cluster)
                        && !cluster.state().isRunning());
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    private void stateChanged(LocalViewModel cluster, LocalState state) {
        boolean hasOtherMembers = connection(cluster).update(state);
        renewOutdated(cluster);
        for (ClusterPages pages : pagesOf(cluster)) {
            if (hasOtherMembers && isReady(cluster)) {
                pages.connect();
            }
            pages.all().forEach(page -> page.members().refresh());
            window.showStatus();
        }
    }

    private void pendingChanged(LocalViewModel cluster, LocalViewModel.Pending before) {
        renewOutdated(cluster);
        if (before == LocalViewModel.Pending.START) {
            for (ClusterPages pages : pagesOf(cluster)) {
                if (isReady(cluster)) {
                    connect(cluster, pages);
                } else {
                    abandon(cluster, pages);
                }
            }
        }
        pagesOf(cluster)
                .forEach(pages -> pages.all().forEach(page -> page.members().refresh()));
        window.showStatus();
    }

    /** Replaces the pages from before a reset or restore. Waits for open dialogs, which may belong to those pages. */
    private void renewOutdated(LocalViewModel cluster) {
        if (!outdated(cluster).isEmpty()) {
            Dialogs.afterLastCloses(
                    window.window(),
                    context.background().mailbox(),
                    () -> outdated(cluster).forEach(pages -> renew(cluster, pages)));
        }
    }

    private List<ClusterPages> outdated(LocalViewModel cluster) {
        return pagesOf(cluster).stream()
                .filter(pages -> isReady(cluster) && connection(cluster).isOutdated(pages.access()))
                .toList();
    }

    /** The main tab uses the stored login. A tab that was opened as another user keeps that user. */
    private void renew(LocalViewModel cluster, ClusterPages old) {
        boolean isMain = window.tabs().mainOf(cluster).equals(Optional.of(old));
        Optional<ConnectionSettings> access =
                isMain ? access(cluster) : Optional.of(connection(cluster).bind(old.access()));
        access.ifPresent(next -> window.tabs()
                .replace(old, () -> window.pages(next.with(old.access().api()), cluster)));
        focusIfSelected(cluster);
    }

    private void connect(LocalViewModel cluster, ClusterPages pages) {
        boolean isNew = pages.shown().isWaiting();
        pages.connect();
        if (!isNew) {
            return;
        }
        focusIfSelected(cluster);
        searchApi(pages.access(), api -> {
            ApiVersion wanted =
                    settingsStore.withLastKeyspace(pages.access().with(api)).api();
            if (api == ApiVersion.V2 && wanted == api && pagesOf(cluster).contains(pages)) {
                pages.show(wanted);
                settingsStore.rememberDetectedKeyspace(pages.access());
                focusIfSelected(cluster);
            }
        });
    }

    private void abandon(LocalViewModel cluster, ClusterPages pages) {
        boolean isNew = pages.all().stream().anyMatch(Workspace::isWaiting);
        boolean hasFailed = cluster.failureProperty().get().isPresent();
        if (isSelected(cluster) && hasFailed) {
            window.showStart(cluster);
        } else if (isSelected(cluster) && isNew) {
            window.tabs().showWelcome();
        }
        if (isNew) {
            window.tabs().close(pages);
        }
    }

    private Optional<ConnectionSettings> access(LocalViewModel cluster) {
        return cluster.state()
                .connection()
                .map(stored -> stored.withEnvironment(context.environment()).withSeparator(settingsStore.separator()))
                .map(connection(cluster)::bind);
    }

    private LocalConnection connection(LocalViewModel cluster) {
        return connections.computeIfAbsent(cluster, _ -> new LocalConnection(cluster.folder()));
    }

    private void searchApi(ConnectionSettings access, Consumer<ApiVersion> found) {
        subscriptions.add(context.background()
                .request(() -> ApiSearch.of(access).orElse(ApiVersion.V3), found, _ -> found.accept(ApiVersion.V3)));
    }

    private List<ClusterPages> pagesOf(LocalViewModel cluster) {
        return window.tabs().all().stream()
                .filter(pages -> pages.shown().cluster().memberActions().equals(cluster))
                .toList();
    }

    private void focusIfSelected(LocalViewModel cluster) {
        if (isSelected(cluster)) {
            window.focusPage();
        }
    }

    private boolean isSelected(LocalViewModel cluster) {
        return window.tabs().selected().filter(pagesOf(cluster)::contains).isPresent();
    }

    private static boolean isReady(LocalViewModel cluster) {
        return cluster.pendingProperty().get() == LocalViewModel.Pending.NONE
                && cluster.state().acceptsClients();
    }
}
