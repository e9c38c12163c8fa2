package io.e3fx.app.shell;

import io.e3fx.app.connect.KeychainPasswords;
import io.e3fx.app.connect.snapshot.SnapshotDrop;
import io.e3fx.app.diagnostics.AppLog;
import io.e3fx.app.diagnostics.Diagnostics;
import io.e3fx.app.keys.editor.Drafts;
import io.e3fx.app.local.LocalClusters;
import io.e3fx.app.local.LocalMembers;
import io.e3fx.app.local.LocalNotifications;
import io.e3fx.app.local.LocalViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.page.WindowHost;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.members.PollPace;
import io.e3fx.app.shell.settings.PreferencesDialog;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.shell.settings.Theme;
import io.e3fx.app.shell.workspace.ClusterPages;
import io.e3fx.app.shell.workspace.RunningTasks;
import io.e3fx.app.shell.workspace.TreeClipboard;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PulseTimer;
import io.e3fx.app.ui.RestingCaret;
import io.e3fx.app.ui.StrayCarets;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.SystemInput;
import io.e3fx.app.ui.Ticker;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.icons.AppIcon;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.recovery.Backup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Tab;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.stage.WindowEvent;

/** The main window: the menu, a tab for the welcome page and for each cluster, and the status bar. */
public final class MainWindow implements AutoCloseable {

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final double MIN_WIDTH = 680;
    private static final double MIN_HEIGHT = 560;

    private final Stage stage;
    private final Drafts drafts;
    private final PageContext context;
    private final LocalClusters clusters;
    private final LocalCommands local;
    private final Theme theme;
    private final SettingsStore settingsStore;
    private final Toasts toasts;
    private final WindowHost messages;
    private final Diagnostics diagnostics;
    private final ConnectionCommands connections;
    private final WelcomePage welcome;
    private final ClusterTabs tabs;
    private final TabRequests requests;
    private final RemoteTabs remoteTabs;
    private final SnapshotTabs snapshots;
    private final ConnectionEdits edits;
    private final CommandPalette palette;
    private final CommandTable commands = new CommandTable();
    private final Subscriptions subscriptions = new Subscriptions();

    /** Builds the window in the stage; {@link #show()} shows it. */
    public MainWindow(
            Stage stage,
            LocalClusters clusters,
            Theme theme,
            SettingsStore settingsStore,
            KeychainPasswords passwords,
            Drafts drafts,
            PageContext context,
            AppLog log) {
        this.stage = stage;
        this.toasts = new Toasts(context.clock(), context.texts());
        this.messages = new WindowMessages(stage, toasts, context.texts());
        this.clusters = clusters;
        this.theme = theme;
        this.settingsStore = settingsStore;
        this.drafts = drafts;
        this.context = context;
        this.tabs = new ClusterTabs(stage, context);
        this.requests = new TabRequests(stage, tabs.selectedProperty());
        this.diagnostics = new Diagnostics(log, messages, tabs::clusters, context);
        StatusLine statusLine = new StatusLine(context);
        WindowStatus status = new WindowStatus(tabs, statusLine);
        PageFactory factory = new PageFactory(settingsStore, context);
        LocalTabs localTabs = new LocalTabs(messages, tabs, requests, factory, status, settingsStore, drafts, context);
        subscriptions.add(localTabs::close);
        this.local = new LocalCommands(clusters, localTabs, messages, context.background(), context.texts());
        this.snapshots = new SnapshotTabs(stage, tabs, factory, local, settingsStore, context);
        RecentAddresses recent = new RecentAddresses(settingsStore);
        KeychainUpdates keychain =
                new KeychainUpdates(passwords, settingsStore.connectionsProperty()::get, messages, context);
        this.remoteTabs = new RemoteTabs(stage, tabs, factory, keychain, recent, settingsStore, context);
        this.connections =
                new ConnectionCommands(messages, remoteTabs, requests, settingsStore, passwords, keychain, context);
        this.edits = new ConnectionEdits(remoteTabs, connections, settingsStore);
        TabHost.Shared shared = new TabHost.Shared(
                stage,
                tabs,
                factory,
                toasts,
                statusLine,
                new TreeClipboard(),
                remoteTabs,
                edits,
                snapshots,
                local,
                clusters::runningMembers);
        factory.setHosts(() -> new TabHost(shared, settingsStore, drafts, context));
        this.welcome = new WelcomePage(
                clusters,
                local,
                connections,
                snapshots::choose,
                endpoints -> messages.copy(endpoints, context.texts().get("copied.url")),
                context);
        tabs.setWelcome(welcome);
        ObservableValue<Optional<Workspace>> shown = tabs.workspaceProperty();
        MenuModel menu = new MenuModel(
                context.texts(),
                theme,
                Bindings.createBooleanBinding(() -> Dialogs.isAnyOpen(stage), Window.getWindows()),
                commands,
                shown.map(page -> page.map(Workspace::commands).orElse(null)));
        palette = new CommandPalette(
                menu.bar().getMenus(),
                () -> welcome.paletteActions(tabs::showWelcome),
                () -> workspace().filter(page -> !page.isCovered()),
                context.texts());
        register();
        VBox top = new VBox();
        Nodes.addLazily(top, menu.bar(), diagnostics.banner());
        BorderPane root = new BorderPane(tabsWithThemeButton(), top, null, statusLine.bar(), null);
        root.getStyleClass().add("window");
        toasts.keepInside(shown.flatMap(page -> page.map(Workspace::toastArea).orElse(null)));
        subscriptions.add(tabs.onChange(toasts::updateNames));
        StackPane layers = new StackPane(root, palette, toasts);
        Scene scene = new Scene(layers, SettingsStore.WIDTH, SettingsStore.HEIGHT);
        scene.addEventFilter(KeyEvent.KEY_PRESSED, menu::press);
        scene.addEventHandler(KeyEvent.KEY_PRESSED, menu::explainDisabledShortcut);
        SystemInput.install(scene);
        SnapshotDrop.install(scene, this::openSnapshot);
        subscriptions.add(StrayCarets.install());
        subscriptions.add(PulseTimer.slowWhileMinimized(stage));
        theme.applyTo(scene);
        stage.setScene(scene);
        stage.setTitle(context.texts().get("app.name"));
        stage.getIcons().setAll(AppIcon.images());
        stage.setMinWidth(MIN_WIDTH);
        stage.setMinHeight(MIN_HEIGHT);
        settingsStore.restore(stage);
        subscriptions.add(recent.listedProperty().subscribe(listed -> welcome.showRecent(listed, recent::forget)));
        subscriptions.add(settingsStore.connectionsProperty().subscribe(welcome::showConnections));
        subscriptions.add(tabs.selectedProperty()
                .flatMap(tab -> tab.isClosable() ? tab.textProperty() : null)
                .orElse("")
                .subscribe(this::showTitle));
        subscriptions.add(shown.subscribe(_ -> {
            refreshLocalClusters();
            status.show();
        }));
        subscriptions.add(tabs.localProperty().subscribe((_, _) -> status.show()));
        // The palette offers the local clusters on every tab, and the user may have changed them in a terminal.
        subscriptions.add(stage.focusedProperty().subscribe((_, _) -> clusters.refresh()));
        subscriptions.add(
                shown.flatMap(page -> page.map(workspace -> workspace.cluster().statusProperty())
                                .orElse(null))
                        .subscribe((_, _) -> status.show()));
        subscriptions.add(theme.appearanceProperty().subscribe(settingsStore::remember));
        subscriptions.add(theme.zoomPercentProperty().subscribe(settingsStore::rememberZoom));
        clusters.onEach(cluster -> subscriptions.add(LocalNotifications.install(
                cluster,
                messagesOf(cluster),
                () -> localTabs.showsFailureOf(cluster),
                context.texts(),
                () -> local.move(cluster))));
        clusters.onEach(cluster -> localTabs.follow(cluster, () -> local.startView(cluster)));
        clusters.onEach(
                cluster -> cluster.keepsRunningByDefaultProperty().bind(settingsStore.keepsClustersRunningProperty()));
        RestingCaret caret = new RestingCaret();
        Ticker ticking = new Ticker(context.clock(), TICK, () -> {
            refreshLocalClusters();
            workspace().ifPresent(page -> page.recover(connections.isUserTyping()));
            status.show();
            caret.tick();
        });
        subscriptions.add(ticking.playWhileOnScreen(root));
        subscriptions.add(new Ticker(context.clock(), TICK, welcome::showHealth).playWhileOnScreen(welcome));
        // Notifications stop after a rollback until the page has recovered, so a minimized window recovers too.
        Ticker recovering = new Ticker(context.clock(), PollPace.HIDDEN, () -> {
            refreshLocalClusters();
            workspace().ifPresent(page -> page.recover(connections.isUserTyping()));
        });
        subscriptions.add(
                stage.iconifiedProperty().subscribe(recovering::setPlaying).and(recovering::stop));
    }

    /** Shows the window, reopens the previous tabs, and opens the local clusters that are running. */
    public void show() {
        stage.show();
        welcome.focusAddress();
        subscriptions.add(edits.followSaved().and(remoteTabs.follow()));
        StoredTabs stored = new StoredTabs(tabs, requests, remoteTabs, settingsStore);
        subscriptions.add(stored.restore(connections));
        clusters.forEachRunning(cluster -> local.restore(cluster, () -> stored.isAwaited(cluster)));
    }

    /** Sets the action of Quit and of the window's close button. The user confirms it if work would be lost. */
    public void onQuit(Runnable quit) {
        UnstoredDrafts unstored = new UnstoredDrafts(stage, drafts, context);
        stage.setOnCloseRequest(request -> {
            request.consume();
            tabs.runningTasks().beforeQuitting(tabs.all(), () -> unstored.beforeQuitting(quit));
        });
    }

    /** Opens a cluster in its own tab and saves its address, but no secrets. */
    public void openRemote(ConnectionSettings access) {
        connections.open(access);
    }

    /** Opens the cluster at these endpoints without credentials. */
    public void openRemote(List<Endpoint> endpoints) {
        openRemote(ConnectionSettings.of(endpoints)
                .withEnvironment(context.environment())
                .withSeparator(settingsStore.separator()));
    }

    /** Shows a snapshot, a member's database or a data directory in a read-only tab. */
    public void openSnapshot(Path file) {
        snapshots.open(file, Backup.NEWEST);
    }

    /** The title of the cluster's tab. */
    public String title(ShownCluster cluster) {
        return tabs.title(cluster);
    }

    /** The running members of this user's local clusters. Blocks; thread-safe. */
    public List<MemberLayout> localMembers() {
        return clusters.runningMembers();
    }

    public boolean hasRunningTasks() {
        return !RunningTasks.busyClusters(tabs.all()).isEmpty();
    }

    public Optional<Workspace> workspace() {
        return tabs.workspace();
    }

    /** Shows messages that belong to no tab. */
    public WindowHost messages() {
        return messages;
    }

    private WindowHost messagesOf(LocalViewModel cluster) {
        return new WindowMessages(stage, toasts, context.texts()) {
            @Override
            Optional<String> clusterName() {
                boolean hasOthers =
                        tabs.hasOtherThan(tab -> ClusterTabs.local(tab).equals(Optional.of(cluster)));
                return hasOthers ? Optional.of(context.texts().get("local.tab", cluster.name())) : Optional.empty();
            }
        };
    }

    /** Shows a warning that the user could miss while the app starts. */
    public void warnUntilClosed(String message) {
        toasts.warnUntilClosed(new Toasts.Message(message, Optional::empty));
    }

    /** Starts the selected tab's local cluster, or else the default one. */
    public void startLocalCluster() {
        local.start(selectedLocal());
    }

    /** All clusters that are open, in the order of their tabs. */
    public List<ShownCluster> clusters() {
        return tabs.clusters();
    }

    public Window window() {
        return stage;
    }

    @Override
    public void close() {
        settingsStore.remember(stage);
        workspace().ifPresent(shown -> settingsStore.remember(shown.dividers()));
        subscriptions.close();
        tabs.close();
        connections.close();
        welcome.close();
    }

    /** The button is in the tabs' row, because the window has no row for the menus on macOS. */
    private StackPane tabsWithThemeButton() {
        Button appearance = Nodes.iconButton(Icon.SYSTEM, context.texts().get("appearance.toggle"), theme::toggle);
        appearance.setId("appearance");
        StackPane.setAlignment(appearance, Pos.TOP_RIGHT);
        return new StackPane(tabs.pane(), appearance);
    }

    private LocalViewModel selectedLocal() {
        return local.selected(tabs.localProperty().getValue());
    }

    private void showTitle(String tabTitle) {
        String name = context.texts().get("app.name");
        stage.setTitle(tabTitle.isEmpty() ? name : context.texts().get("app.title", tabTitle, name));
    }

    /** Reads the local clusters that are displayed: all on Home, and otherwise those with a tab. */
    private void refreshLocalClusters() {
        if (tabs.selected().isEmpty()) {
            clusters.refresh();
            return;
        }
        for (ClusterPages pages : tabs.all()) {
            if (pages.shown().cluster().memberActions() instanceof LocalMembers members) {
                members.cluster().refresh();
            }
        }
    }

    private void register() {
        commands.on(AppCommand.START_LOCAL, this::startLocalCluster)
                .on(AppCommand.NEW_LOCAL, local::create)
                .on(AppCommand.STOP_LOCAL, () -> local.stop(selectedLocal()))
                .on(AppCommand.RESET_LOCAL, () -> local.reset(selectedLocal()))
                .on(AppCommand.LOCAL_SETTINGS, () -> local.configure(selectedLocal()))
                .on(AppCommand.SHARE_LOCAL, () -> local.share(selectedLocal()))
                .on(AppCommand.UNSHARE_LOCAL, () -> local.stopSharing(selectedLocal()))
                .toggle(
                        AppCommand.KEEP_RUNNING,
                        observeLocal(LocalViewModel::keepsRunning),
                        () -> selectedLocal().toggleKeepRunning())
                .on(AppCommand.CONNECT, connections::add)
                .on(AppCommand.OPEN_SNAPSHOT, snapshots::choose)
                .on(AppCommand.CLOSE_TAB, this::closeTab)
                .on(AppCommand.QUIT, () -> stage.fireEvent(new WindowEvent(stage, WindowEvent.WINDOW_CLOSE_REQUEST)))
                .on(AppCommand.PREFERENCES, () -> PreferencesDialog.show(stage, theme, settingsStore, context.texts()))
                .on(AppCommand.PALETTE, palette::showCommands)
                .on(AppCommand.SHORTCUTS, palette::showShortcuts)
                .on(AppCommand.ZOOM_IN, () -> theme.zoom(1))
                .on(AppCommand.ZOOM_OUT, () -> theme.zoom(-1))
                .on(AppCommand.ZOOM_RESET, () -> theme.zoomPercentProperty().set(Theme.DEFAULT_ZOOM_PERCENT))
                .on(Diagnostics.MANUAL, diagnostics::openManual)
                .on(Diagnostics.WHATS_NEW, diagnostics::openChangelog)
                .on(Diagnostics.OPEN_LOG, diagnostics::openLog)
                .on(Diagnostics.COPY, diagnostics::copy)
                .on(AppCommand.ABOUT, () -> AboutDialog.show(stage, context))
                .enableWhen(
                        AppCommand.CLOSE_TAB,
                        tabs.selectedProperty().map(Tab::isClosable).orElse(false))
                .enableWhen(AppCommand.STOP_LOCAL, observeLocal(LocalViewModel::canStop))
                .enableWhen(AppCommand.START_LOCAL, tabs.localProperty().flatMap(local::canStart))
                .enableWhen(AppCommand.RESET_LOCAL, observeLocal(LocalViewModel::canReset))
                .enableWhen(AppCommand.KEEP_RUNNING, observeLocal(LocalViewModel::canToggleKeepRunning))
                .enableWhen(AppCommand.ZOOM_IN, theme.zoomPercentProperty().isNotEqualTo(Theme.ZOOMS.getLast()))
                .enableWhen(AppCommand.ZOOM_OUT, theme.zoomPercentProperty().isNotEqualTo(Theme.ZOOMS.getFirst()));
        commands.offerWhen(AppCommand.UNSHARE_LOCAL, observeLocal(LocalViewModel::isSetToShare));
    }

    private ObservableValue<Boolean> observeLocal(Function<LocalViewModel, Boolean> fact) {
        return tabs.localProperty().flatMap(ofTab -> local.selected(ofTab).observe(fact));
    }

    /** Closes the current key's tab, or the cluster's tab if no key is open. */
    private void closeTab() {
        if (workspace().filter(Workspace::closeShownTab).isEmpty()) {
            tabs.closeSelected();
        }
    }
}
