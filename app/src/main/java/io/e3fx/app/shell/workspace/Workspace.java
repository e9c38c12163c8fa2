package io.e3fx.app.shell.workspace;

import io.e3fx.app.cluster.members.MemberStrip;
import io.e3fx.app.cluster.members.MembersViewModel;
import io.e3fx.app.connect.snapshot.RecoveryActions;
import io.e3fx.app.connect.snapshot.SnapshotStrip;
import io.e3fx.app.keys.editor.EditorViewModel;
import io.e3fx.app.keys.operations.DestinationFields;
import io.e3fx.app.keys.operations.KeyScope;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.Banners;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.Safeguard;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.page.WritePermissions;
import io.e3fx.app.session.KeyCounts;
import io.e3fx.app.session.SnapshotSummary;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.WriteGate;
import io.e3fx.client.tree.TreePath;
import io.e3fx.snapshot.SnapshotFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/**
 * The pages of one keyspace, with the navigation rail and the member strip. This class does layout and wiring; the keys
 * are in {@link KeysPage} and the state is in {@link ClusterViewModel}.
 */
public final class Workspace extends BorderPane implements AutoCloseable {

    private static final PseudoClass PRODUCTION = PseudoClass.getPseudoClass("production");

    /** The commands of {@link AppCommand.Place#PAGE} that run without switching to the Keys page. */
    private static final Set<AppCommand> FOR_EVERY_PAGE = Set.of(
            AppCommand.REFRESH,
            AppCommand.RECONNECT,
            AppCommand.OTHER_API,
            AppCommand.PRODUCTION,
            AppCommand.COPY_ENDPOINTS,
            AppCommand.TERMINAL,
            AppCommand.FOCUS_BANNER,
            AppCommand.FOCUS_MEMBERS);

    private final ClusterViewModel cluster;
    private final Texts texts;
    private final SettingsStore settingsStore;
    private final Page page;
    private final KeysPage keysPage;
    private final MemberStrip membersView;
    private final ConnectionRecovery recovery;
    private final ProductionMark production;
    private final WritePermissions permissions;
    private final ToolPanes panes;
    private final CommandTable commands = new CommandTable();
    private final Subscriptions subscriptions = new Subscriptions();

    private Workspace(
            ClusterViewModel cluster, ObservableValue<KeyCounts> counts, SettingsStore settingsStore, PagesHost host) {
        this.cluster = cluster;
        PageContext context = cluster.context();
        this.texts = context.texts();
        this.settingsStore = settingsStore;
        permissions = new WritePermissions(cluster, context.background());
        Availability availability =
                new Availability(cluster, cluster.members().clusterProperty(), permissions, context, subscriptions);
        page = new Page(
                cluster, new Safeguard(cluster, availability, context, host), context, host, subscriptions, counts);
        subscriptions.add(host::withdrawActions);
        subscriptions.add(() -> host.clipboard().release(cluster));
        production = new ProductionMark(page, cluster.members().clusterProperty(), settingsStore);
        BorderPane keysFrame = new BorderPane();
        panes = new ToolPanes(
                keysFrame,
                settingsStore.settings().dividers().tools(),
                !cluster.session().isSnapshot(),
                texts);
        keysPage = new KeysPage(page, cluster, commands, permissions, panes, keysFrame, settingsStore, host);
        EndpointCommands.register(page, cluster, commands);
        recovery = new ConnectionRecovery(
                page,
                () -> panes.follow(new Link.SignIn()),
                () -> host.showOtherCluster(cluster, cluster.session().access()));
        membersView = new MemberStrip(
                cluster.members(),
                () -> cluster.statusProperty().get().etcdIndex(),
                () -> commands.run(AppCommand.CLUSTER_PAGE),
                texts,
                context.clock());
    }

    /**
     * Builds the page and connects to the cluster. If the cluster is still starting, the page does not connect until
     * {@link #connect} is called. Closing the page also closes {@code cluster}.
     */
    public static Workspace open(
            ClusterViewModel cluster, ObservableValue<KeyCounts> counts, SettingsStore settingsStore, PagesHost host) {
        Workspace workspace = new Workspace(cluster, counts, settingsStore, host);
        workspace.layOut(host);
        workspace.register(host);
        workspace.followCluster(host);
        if (!workspace.isWaiting()) {
            cluster.start();
        }
        return workspace;
    }

    private void layOut(PagesHost host) {
        getStyleClass().add("workspace");
        panes.setStrip(cluster.session()
                .snapshotSummary()
                .<Node>map(snapshot -> snapshotStrip(snapshot, host))
                .orElseGet(this::strip));
        banners().add(Banners.Source.CONNECTION, keysPage.outage().banner());
        ObservableValue<Boolean> isOutageShown = panes.keysShown()
                .flatMap(showsKeys -> showsKeys ? keysPage.outage().replacesKeys() : null)
                .orElse(false);
        subscriptions.watch(isOutageShown, isShown -> {
            banners().setOutageShown(isShown);
            membersView.setVisible(!isShown);
        });
        banners().add(Banners.Source.PRODUCTION, production.offer());
        Tools.of(page, cluster).forEach(tool -> tool.addTo(commands, panes));
        commands.offer(panes::paletteActions);
        subscriptions.watch(keysPage.maximized().onProperty(), isOn -> panes.setRailShown(!isOn));
        setCenter(panes);
    }

    private void register(PagesHost host) {
        TypeAhead typeAhead = keysPage.register(host);
        commands.onRun(
                command -> {
                    typeAhead.cancel();
                    keysPage.maximized().prepareFor(command);
                    if (actsOnKeys(command)) {
                        panes.showKeys();
                    }
                },
                host::warn);
        commands.toggle(AppCommand.PRODUCTION, safeguard().markedProperty(), production::toggle)
                .on(AppCommand.OTHER_API, () -> host.showOtherApi(cluster))
                .on(AppCommand.COPY_TO, () -> CopyTo.start(this, host))
                .on(AppCommand.RECONNECT, cluster::reconnect)
                .on(AppCommand.KEYS_PAGE, () -> commands.run(AppCommand.FOCUS_TREE))
                .on(AppCommand.CLUSTER_PAGE, () -> panes.open(ToolPanes.CLUSTER))
                .on(AppCommand.FOCUS_MEMBERS, membersView::focus);
        CommandRules rules = new CommandRules(
                page, cluster, commands, permissions, host.liveTabCountProperty(), panes.keysShown(), typeAhead);
        commands.setRules(rules::apply);
        cluster.session().snapshotSummary().ifPresent(snapshot -> registerSnapshot(snapshot, host));
        safeguard().register(commands);
    }

    private void followCluster(PagesHost host) {
        keysPage.follow(permissions);
        subscriptions.add(permissions.follow());
        subscriptions.add(production.follow());
        subscriptions.add(MemberRecording.follow(page, cluster.members().clusterProperty(), settingsStore));
        subscriptions.watch(safeguard().markedProperty(), isMarked -> pseudoClassStateChanged(PRODUCTION, isMarked));
        subscriptions.add(ClusterIdentification.restore(page, banners(), cluster, host.drafts(), settingsStore));
        commands.denyAllWhen(visibleProperty()
                .map(isShown -> isShown ? Optional.empty() : Optional.of(texts.get("local.notReady"))));
    }

    /** Whether the page was built while its cluster was starting, and has not sent a request yet. */
    public boolean isWaiting() {
        return keysPage.waitingProperty().get();
    }

    /** Whether the page is {@linkplain ClusterPages#cover covered}, and so accepts no command. */
    public boolean isCovered() {
        return !isVisible();
    }

    /** Connects without delay, because the cluster has become ready. */
    void connect() {
        if (isWaiting()) {
            cluster.start();
            keysPage.waitingProperty().set(false);
        } else {
            cluster.session().retryNow();
        }
    }

    public ClusterViewModel cluster() {
        return cluster;
    }

    /** Returns the UI texts, worded for this page's API version. */
    public Texts texts() {
        return texts;
    }

    public KeyTreeViewModel keys() {
        return cluster.keys();
    }

    public EditorViewModel editor() {
        return cluster.editor();
    }

    public MembersViewModel members() {
        return cluster.members();
    }

    public Settings.Dividers dividers() {
        return keysPage.dividers(settingsStore.columnsProperty().get());
    }

    /** Runs the command. Returns false if this page has no action for it. */
    public boolean run(AppCommand command) {
        return commands.run(command);
    }

    /** Returns the area that displays this page's banners. The window places it in the status line. */
    public Banners banners() {
        return panes.banners();
    }

    /** Returns the buttons of the bottom panes, which the window places in the status line. */
    public Node paneButtons() {
        return panes.drawer().buttons();
    }

    /** The part of the Keys page in which toasts cover no button, syntax error or pane. */
    public ObservableValue<Node> toastArea() {
        return keysPage.toastArea();
    }

    public CommandTable commands() {
        return commands;
    }

    /** Searches the keys for a name or path. */
    public void find(String text) {
        commands.run(SearchTool.OPEN);
        search().find(text);
    }

    /** Closes the tab of the key that is shown; false if none is open. */
    public boolean closeShownTab() {
        return !isCovered() && panes.showsKeys() && keysPage.closeShownTab();
    }

    public WriteGate gate() {
        return cluster.context().background().gate();
    }

    Safeguard safeguard() {
        return page.safeguard();
    }

    SearchTool search() {
        return keysPage.search();
    }

    ToolPanes panes() {
        return panes;
    }

    /** Focuses the key tree if the Keys page is shown, and otherwise the navigation rail. */
    public void focus() {
        if (panes.showsKeys()) {
            keysPage.focusKeys();
        } else {
            panes.focusRail();
        }
    }

    /** Updates the displayed ages and downtimes. Call it periodically. */
    public void tick() {
        keysPage.outage().update();
        membersView.tick();
    }

    /**
     * Recovers a failed connection. Prompts for a password if a login is needed, and replaces this page if the cluster
     * was rolled back. Do not call this method from a status listener, because it may remove such listeners.
     */
    public void recover(boolean isUserTyping) {
        // Once its local cluster has started, a covered page gets the stored password without a prompt.
        if (!isCovered()) {
            recovery.check(cluster.statusProperty().get(), isUserTyping);
        }
    }

    @Override
    public void close() {
        subscriptions.close();
        keysPage.close();
        membersView.close();
        cluster.close();
    }

    public long startedTaskCount() {
        return cluster.tasks().startedCount();
    }

    public boolean isSnapshot() {
        return cluster.session().isSnapshot();
    }

    private HBox strip() {
        KeyspaceSwitch keyspaces = new KeyspaceSwitch(
                cluster.session().access().api(),
                () -> settingsStore.rememberKeyspace(cluster.session().access()),
                () -> commands.run(AppCommand.OTHER_API),
                texts);
        subscriptions.add(page.counts().subscribe(keyspaces::show));
        HBox.setHgrow(membersView, Priority.ALWAYS);
        HBox strip = new HBox(keyspaces, membersView, safeguard().chips());
        strip.getStyleClass().add("strip");
        return Nodes.shownWhen(
                strip, keysPage.maximized().onProperty().not().or(safeguard().hasChips()));
    }

    private SnapshotStrip snapshotStrip(SnapshotSummary snapshot, PagesHost host) {
        SnapshotStrip strip = new SnapshotStrip(snapshot, commands, banners(), texts);
        SnapshotFile file = cluster.session().snapshot().orElseThrow().file();
        snapshot.report()
                .map(report -> new RecoveryActions(
                        snapshot,
                        report,
                        file,
                        host,
                        page.context().background(),
                        texts,
                        revision -> host.openSnapshot(snapshot.path(), revision)))
                .ifPresent(recovery -> strip.addRecovery(recovery, commands));
        return strip;
    }

    private void registerSnapshot(SnapshotSummary snapshot, PagesHost host) {
        commands.on(AppCommand.LOCAL_COPY, () -> host.startLocalCopy(snapshot.path(), snapshot.requestedRevision()))
                .on(AppCommand.RESTORE_KEYS, () -> {
                    List<TreePath> keys = KeyScope.of(cluster.selection()).paths();
                    host.onOtherCluster(this, other -> other.follow(new Link.Restore(cluster, keys)));
                });
    }

    /**
     * Returns whether the Keys page must be shown before the command runs. The result is false for undo and redo,
     * because they may apply to a text field. They switch pages themselves if necessary.
     */
    private static boolean actsOnKeys(AppCommand command) {
        return switch (command.place()) {
            case WINDOW, RAIL, CLUSTER, FAULTS, EDIT -> false;
            case COPY_AS, FIND, KEYS, PAST, MARK -> true;
            case PAGE -> !FOR_EVERY_PAGE.contains(command);
        };
    }

    /** Shows the dialog of a copy on this page. */
    void askToCopy(KeyScope scope, DestinationFields.Choices choices, Optional<String> typed) {
        panes.showKeys();
        keysPage.operations().copyTo(scope, choices, typed);
    }

    void forgetAlarms() {
        page.availability().forgetAlarms();
    }

    public void follow(Link link) {
        panes.follow(link);
    }

    public boolean isMarkedAsProduction() {
        return safeguard().markedProperty().getValue();
    }

    public boolean isWritable() {
        return !isSnapshot() && !isCovered() && !page.availability().isDenied(Need.DELETE);
    }
}
