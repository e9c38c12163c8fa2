package io.e3fx.app.shell;

import io.e3fx.app.keys.editor.Drafts;
import io.e3fx.app.local.LocalState;
import io.e3fx.app.local.LocalViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.WindowHost;
import io.e3fx.app.session.changes.ChangeRecord;
import io.e3fx.app.session.check.ApiSearch;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.LocalLogin;
import io.e3fx.app.shell.settings.ClusterSighting;
import io.e3fx.app.shell.settings.ProductionMarks;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.shell.workspace.ClusterPages;
import io.e3fx.app.shell.workspace.ClusterViewModel;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.WriteGate;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.tree.TreePath;
import io.e3fx.launcher.cluster.ClusterSummary;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.util.Subscription;

/**
 * Manages the tabs of local clusters. A tab shows the progress or failure of a start, and its pages appear when the
 * cluster is ready. From then on, it follows its cluster. Confined to the FX thread.
 */
final class LocalTabs implements AutoCloseable {

    /** How long a new tab may take to poll its members. */
    private static final Duration MAX_COMMAND_WAIT = Duration.ofSeconds(5);

    /** How long the first keys have the CPU to themselves, before the requests that can wait are sent. */
    private static final Duration FIRST_PAINT = Duration.ofMillis(300);

    /** The probes wait longer, because a new member's first metrics and health check cost it much CPU time. */
    private static final Duration FIRST_PROBES = Duration.ofSeconds(1);

    private final WindowHost host;
    private final ClusterTabs tabs;
    private final TabRequests requests;
    private final PageFactory factory;
    private final WindowStatus windowStatus;
    private final SettingsStore settingsStore;
    private final Drafts drafts;
    private final PageContext context;
    private final Map<LocalViewModel, LocalConnection> connections = new HashMap<>();
    private final Subscriptions subscriptions = new Subscriptions();
    private boolean isClosed;

    LocalTabs(
            WindowHost host,
            ClusterTabs tabs,
            TabRequests requests,
            PageFactory factory,
            WindowStatus windowStatus,
            SettingsStore settingsStore,
            Drafts drafts,
            PageContext context) {
        this.host = host;
        this.tabs = tabs;
        this.requests = requests;
        this.factory = factory;
        this.windowStatus = windowStatus;
        this.settingsStore = settingsStore;
        this.drafts = drafts;
        this.context = context;
    }

    /** Keeps the cluster's present and future tabs up to date. */
    void follow(LocalViewModel cluster, Supplier<Node> startView) {
        cluster.log().writeTo((id, kind, subject) -> {
            ChangeRecord begun = ChangeRecord.begun(id, context.clock().instant(), "", ApiVersion.V3, kind, subject);
            return context.changeLogs()
                    .begin(
                            connection(cluster).changeLog(),
                            begun,
                            result -> begun.completed(result, Optional.empty(), TreePath.SLASH),
                            () -> context.background()
                                    .mailbox()
                                    .post(() -> host.warn(context.texts().get("changeLog.notSaved"))));
        });
        subscriptions.add(cluster.stateProperty().subscribe(state -> stateChanged(cluster, state)));
        subscriptions.add(
                cluster.pendingProperty().subscribe((before, _) -> pendingChanged(cluster, before, startView)));
        subscriptions.add(cluster.failureProperty().subscribe((_, _) -> leaveAbandonedStart(cluster)));
        subscriptions.add(settingsStore.separatorProperty().subscribe((_, _) -> applySeparator(cluster)));
    }

    /** Replaces the pages that split their keys at another separator. Those of a starting cluster wait until it is ready. */
    private void applySeparator(LocalViewModel cluster) {
        char separator = settingsStore.separatorProperty().get();
        for (ClusterPages old : pagesOf(cluster)) {
            boolean isCurrent = old.access().with(ApiVersion.V3).separator() == separator;
            if (!isCurrent && !old.shown().isCovered()) {
                Supplier<ClusterPages> next =
                        () -> factory.create(old.access().withSeparator(separator), cluster.members());
                tabs.runningTasks().beforeReconnecting(old, () -> tabs.replace(old, next));
            }
        }
    }

    /** Selects a tab that shows the progress of the cluster's start, or opens one. */
    void showStart(LocalViewModel cluster, Supplier<Node> startView) {
        if (!isSelected(cluster)) {
            tabs.openLocal(title(cluster), cluster, startView);
        }
        focusStart(cluster);
    }

    /** Builds the pages behind that progress, unless the user has closed the tab. */
    void prepare(LocalViewModel cluster) {
        tabs.startTabOf(cluster)
                .ifPresent(tab -> access(cluster).ifPresent(access -> {
                    Node progress = tab.getContent();
                    Node focused = host.window().getScene().getFocusOwner();
                    ClusterPages pages = pages(cluster, access.with(ApiVersion.V3));
                    tab.setContent(pages);
                    cover(pages, progress);
                    Optional.ofNullable(focused).ifPresent(Node::requestFocus);
                }));
    }

    /** Selects the cluster's tab, or opens one. */
    void show(LocalViewModel cluster) {
        if (tabs.mainOf(cluster).isPresent()) {
            select(cluster, ApiVersion.V3);
        } else {
            open(cluster, requests.start());
        }
    }

    /** Opens the cluster's tab, and selects it if the user still waits for it by then. */
    void open(LocalViewModel cluster, BooleanSupplier isAwaited) {
        Consumer<ApiVersion> found = api -> {
            if (isAwaited.getAsBoolean()) {
                select(cluster, api);
            } else {
                access(cluster)
                        .ifPresent(now -> tabs.addLocal(title(cluster), cluster, () -> pages(cluster, now.with(api))));
            }
        };
        access(cluster).ifPresent(access -> searchApi(access, found));
    }

    /** Shows the cluster's v3 page, and runs a command there as soon as it is enabled, or else says why it is not. */
    void run(LocalViewModel cluster, AppCommand command) {
        select(cluster, ApiVersion.V3);
        tabs.mainOf(cluster).ifPresent(pages -> {
            pages.show(ApiVersion.V3);
            Workspace page = pages.shown();
            AtomicBoolean isPending = new AtomicBoolean(true);
            Runnable runOnce = () -> {
                if (isPending.getAndSet(false) && isSelected(cluster) && !Dialogs.isAnyOpen(host.window())) {
                    page.run(command);
                }
            };
            FxMailbox mailbox = context.background().mailbox();
            Subscription waiting = page.commands().enabledProperty(command).subscribe(isEnabled -> {
                if (isEnabled) {
                    mailbox.post(runOnce);
                }
            });
            mailbox.postAfter(MAX_COMMAND_WAIT, () -> {
                waiting.unsubscribe();
                runOnce.run();
            });
        });
    }

    private void select(LocalViewModel cluster, ApiVersion api) {
        Optional<ClusterPages> open = tabs.mainOf(cluster);
        if (open.isPresent()) {
            ClusterViewModel shown = open.get().shown().cluster();
            tabs.show(shown);
            // A session never sends a rejected password again, and never accepts another cluster ID.
            ConnectionStatus status = shown.statusProperty().get();
            if (!cluster.isStarting() && (status.needsLogin() || status.isDifferentCluster())) {
                renew(cluster, open.get());
            }
        } else {
            access(cluster)
                    .ifPresent(
                            access -> tabs.openLocal(title(cluster), cluster, () -> pages(cluster, access.with(api))));
        }
        tabs.focusPage();
    }

    private ClusterPages pages(LocalViewModel cluster, ConnectionSettings detected) {
        ConnectionSettings access = settingsStore.withLastKeyspace(detected);
        settingsStore.rememberDetectedKeyspace(access);
        return factory.create(access, cluster.members());
    }

    /** Reports the key of each v2 and v3 draft of the cluster. */
    void readDrafts(LocalViewModel cluster, Consumer<List<TreePath>> done) {
        drafts.readKeys(connection(cluster).storageIds(), done);
    }

    /** The gate of the cluster's tab. Without a tab, it follows the cluster's stored mark. */
    WriteGate gate(LocalViewModel cluster) {
        return pagesOf(cluster).stream()
                .findFirst()
                .map(pages -> pages.shown().gate())
                .orElseGet(() -> gateWithoutTab(cluster));
    }

    private WriteGate gateWithoutTab(LocalViewModel cluster) {
        var production =
                new WriteGate.Production(() -> title(cluster), Optional.empty(), host::window, context.texts());
        WriteGate gate = new WriteGate();
        gate.setProduction(Optional.of(production).filter(_ -> isMarked(cluster)));
        return gate;
    }

    private String title(LocalViewModel cluster) {
        return context.texts().get("local.tab", cluster.name());
    }

    ObservableValue<Boolean> isProduction(LocalViewModel cluster) {
        return Bindings.createBooleanBinding(
                () -> isMarked(cluster),
                cluster.stateProperty(),
                settingsStore.productionProperty(),
                settingsStore.connectionsProperty());
    }

    /** Ties a mark that an earlier release has stored by address to the cluster, whose ID is about to change. */
    void keepMark(LocalViewModel cluster) {
        if (isMarked(cluster)) {
            settingsStore.markProduction(sighting(cluster).localId().stream().toList());
        }
    }

    private boolean isMarked(LocalViewModel cluster) {
        return marks().isMarked(
                        sighting(cluster), settingsStore.connectionsProperty().get());
    }

    private ClusterSighting sighting(LocalViewModel cluster) {
        return connection(cluster).sighting(cluster.state());
    }

    private ProductionMarks marks() {
        return settingsStore.productionProperty().getValue();
    }

    /** Makes the cluster's next tab select its keyspace as that of a new cluster does. */
    void forgetKeyspace(LocalViewModel cluster) {
        access(cluster).ifPresent(settingsStore::forgetKeyspace);
    }

    /** Closes the tabs of a deleted cluster, and deletes its drafts and settings. */
    void forget(LocalViewModel cluster) {
        pagesOf(cluster).forEach(tabs::close);
        settingsStore.remember(marks().withoutLocal(sighting(cluster)));
        var _ = context.changeLogs().delete(connection(cluster).changeLog());
        for (String id : connection(cluster).storageIds()) {
            drafts.delete(id, problem -> host.warn(context.texts().get("deleteCluster.draftsKept", problem)));
            settingsStore.forget(id);
        }
    }

    /** Whether the selected tab shows the cluster's failure, or is about to. */
    boolean showsFailureOf(LocalViewModel cluster) {
        return tabs.isWelcome()
                || (cluster.isStarting()
                        && isSelected(cluster)
                        && !cluster.state().isRunning());
    }

    @Override
    public void close() {
        isClosed = true;
        subscriptions.close();
    }

    private void stateChanged(LocalViewModel cluster, LocalState state) {
        boolean hasOtherMembers = connection(cluster).update(state);
        renewOutdated(cluster);
        for (ClusterPages pages : pagesOf(cluster)) {
            if (hasOtherMembers && isReady(cluster)) {
                pages.connect();
            }
            for (Workspace page : pages.all()) {
                page.members().refresh();
                if (page.cluster().statusProperty().get().isOutage()) {
                    // A hidden tab would wait for its next slow poll.
                    page.cluster().session().retryNow();
                }
            }
            windowStatus.show();
        }
    }

    private void pendingChanged(LocalViewModel cluster, LocalViewModel.Pending before, Supplier<Node> startView) {
        renewOutdated(cluster);
        if (cluster.isStarting()) {
            pagesOf(cluster).forEach(pages -> cover(pages, startView.get()));
            focusStart(cluster);
        } else if (before == LocalViewModel.Pending.START && isReady(cluster)) {
            tabs.mainOf(cluster)
                    .filter(pages -> hasReplacedPassword(cluster, pages))
                    .ifPresent(pages -> renew(cluster, pages));
            prepare(cluster);
            pagesOf(cluster).forEach(pages -> connect(cluster, pages));
        } else {
            leaveAbandonedStart(cluster);
        }
        pagesOf(cluster)
                .forEach(pages -> pages.all().forEach(page -> page.members().refresh()));
        windowStatus.show();
    }

    /** Replaces the pages from before a reset, a restore or {@code up --auth}. Waits for open dialogs, which may belong to those pages. */
    private void renewOutdated(LocalViewModel cluster) {
        if (!outdated(cluster).isEmpty()) {
            Dialogs.afterLastCloses(
                    host.window(),
                    context.background().mailbox(),
                    () -> outdated(cluster).forEach(pages -> renew(cluster, pages)));
        }
    }

    private List<ClusterPages> outdated(LocalViewModel cluster) {
        return pagesOf(cluster).stream()
                .filter(pages -> isReady(cluster)
                        && (connection(cluster).isOutdated(pages.access()) || lacksStoredLogin(cluster, pages)))
                .toList();
    }

    private boolean lacksStoredLogin(LocalViewModel cluster, ClusterPages pages) {
        boolean isGuest = pages.all().stream()
                .allMatch(
                        page -> page.cluster().session().access().credentials().isEmpty());
        boolean isMain = tabs.mainOf(cluster).equals(Optional.of(pages));
        return isGuest
                && isMain
                && cluster.state().connection().filter(LocalLogin::usesFile).isPresent();
    }

    /** A start that sets up auth generates a password if root's was not stored. */
    private static boolean hasReplacedPassword(LocalViewModel cluster, ClusterPages pages) {
        Optional<Credentials> stored =
                cluster.state().connection().filter(LocalLogin::usesFile).flatMap(ConnectionSettings::credentials);
        Optional<Credentials> used = pages.access().credentials();
        if (stored.isEmpty() || used.isEmpty()) {
            return false;
        }
        return used.get().user().equals(stored.get().user())
                && !used.get().password().equals(stored.get().password());
    }

    /** The main tab uses the stored login. A tab that was opened as another user keeps that user. */
    private void renew(LocalViewModel cluster, ClusterPages old) {
        boolean isMain = tabs.mainOf(cluster).equals(Optional.of(old));
        Optional<ConnectionSettings> access =
                isMain ? access(cluster) : Optional.of(connection(cluster).bind(old.access()));
        boolean returnsToV3 = isMain && connection(cluster).isOutdated(old.access());
        if (returnsToV3) {
            forgetKeyspace(cluster);
        }
        ApiVersion api = returnsToV3 ? ApiVersion.V3 : old.access().api();
        access.ifPresent(next -> tabs.replace(old, () -> factory.create(next.with(api), cluster.members())));
        focusIfSelected(cluster);
    }

    private void cover(ClusterPages pages, Node progress) {
        pages.cover(progress);
        pages.setProbing(false);
        windowStatus.show();
    }

    private void connect(LocalViewModel cluster, ClusterPages pages) {
        boolean isNew = pages.shown().isWaiting();
        pages.connect();
        Workspace page = pages.shown();
        ObservableValue<ConnectionStatus> status = page.cluster().statusProperty();
        if (!isNew || !cluster.state().is(ClusterSummary.Condition.RUNNING)) {
            uncover(cluster, pages, isNew);
            return;
        }
        // A healthy cluster responds at once, so skip the page that would only say "Connecting".
        status.map(now -> now.state() == ConnectionStatus.State.CONNECTING).subscribe((_, _) -> {
            if (page.isCovered() && isReady(cluster)) {
                uncover(cluster, pages, true);
            }
        });
    }

    private void uncover(LocalViewModel cluster, ClusterPages pages, boolean searchesApi) {
        pages.uncover();
        runIfOpenAfter(Duration.ZERO, pages, () -> applySeparator(cluster));
        focusIfSelected(cluster);
        windowStatus.show();
        runIfOpenAfter(FIRST_PROBES, pages, () -> pages.setProbing(true));
        if (searchesApi) {
            runIfOpenAfter(FIRST_PAINT, pages, () -> showApiInUse(cluster, pages));
        }
    }

    private void runIfOpenAfter(Duration delay, ClusterPages pages, Runnable action) {
        context.background().mailbox().postAfter(delay, () -> {
            if (!isClosed && tabs.all().contains(pages)) {
                action.run();
            }
        });
    }

    private void showApiInUse(LocalViewModel cluster, ClusterPages pages) {
        searchApi(pages.access(), api -> {
            ApiVersion wanted =
                    settingsStore.withLastKeyspace(pages.access().with(api)).api();
            boolean maySwitch = pagesOf(cluster).contains(pages) && !Dialogs.isAnyOpen(host.window());
            if (api == ApiVersion.V2 && wanted == api && maySwitch) {
                pages.show(wanted);
                settingsStore.rememberDetectedKeyspace(pages.access());
                focusIfSelected(cluster);
            }
        });
    }

    /** After Cancel, or once a failure is dismissed, closes a new tab and shows the pages of an older one again. */
    private void leaveAbandonedStart(LocalViewModel cluster) {
        if (cluster.isStarting() || cluster.hasFailedToStart()) {
            return;
        }
        boolean wasSelected = isSelected(cluster);
        tabs.startTabOf(cluster).ifPresent(tabs::close);
        for (ClusterPages pages : pagesOf(cluster)) {
            if (pages.shown().isWaiting()) {
                tabs.close(pages);
            } else if (pages.shown().isCovered()) {
                uncover(cluster, pages, false);
            }
        }
        if (wasSelected && !isSelected(cluster)) {
            tabs.showWelcome();
        }
    }

    /** Focuses the progress itself. JavaFX would otherwise focus Cancel, which a repeated key would press. */
    private void focusStart(LocalViewModel cluster) {
        if (isSelected(cluster)) {
            Node content = tabs.selectedProperty().getValue().getContent();
            Optional.ofNullable(content.lookup(".start-view")).ifPresent(Node::requestFocus);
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
        return tabs.all().stream()
                .filter(pages -> pages.shown().cluster().memberActions().equals(cluster.members()))
                .toList();
    }

    private void focusIfSelected(LocalViewModel cluster) {
        if (isSelected(cluster)) {
            tabs.focusPage();
        }
    }

    private boolean isSelected(LocalViewModel cluster) {
        return tabs.localProperty().getValue().equals(Optional.of(cluster));
    }

    private static boolean isReady(LocalViewModel cluster) {
        return cluster.pendingProperty().get() == LocalViewModel.Pending.NONE
                && cluster.state().acceptsClients();
    }
}
