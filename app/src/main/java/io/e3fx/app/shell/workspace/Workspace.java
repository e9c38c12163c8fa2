package io.e3fx.app.shell.workspace;

import atlantafx.base.theme.Styles;
import io.e3fx.app.cluster.members.MemberStrip;
import io.e3fx.app.cluster.members.MembersViewModel;
import io.e3fx.app.connect.snapshot.RecoveryActions;
import io.e3fx.app.connect.snapshot.SnapshotStrip;
import io.e3fx.app.keys.editor.DetailsView;
import io.e3fx.app.keys.editor.EditorViewModel;
import io.e3fx.app.keys.editor.RecentHistoryPane;
import io.e3fx.app.keys.editor.TtlPane;
import io.e3fx.app.keys.editor.TtlViewModel;
import io.e3fx.app.keys.operations.DestinationFields;
import io.e3fx.app.keys.operations.KeyScope;
import io.e3fx.app.keys.operations.OperationCommands;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.keys.tabs.TabCommands;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.Banners;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.Safeguard;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.page.WritePermissions;
import io.e3fx.app.page.WritePermissions.Target;
import io.e3fx.app.session.KeyCounts;
import io.e3fx.app.session.SnapshotSummary;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Slot;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.WriteGate;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.snapshot.SnapshotFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/**
 * The pages of one keyspace, with the navigation rail and the member strip. This class does layout and wiring; the key
 * commands are in {@link KeyCommands} and the state is in {@link ClusterViewModel}.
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
    private final TreePane treePane;
    private final CenterPane center;
    private final DetailsView detailsView;
    private final MemberStrip membersView;
    private final MemberDataViewModel memberData;
    private final OutageView outage;
    private final ConnectionRecovery recovery;
    private final Availability availability;
    private final Safeguard safeguard;
    private final ProductionMark production;
    private final WritePermissions permissions;
    private final KeysSplit split;
    private final Slot keysSlot;
    private final ToolPanes panes;
    private final OperationCommands operations;
    private final SearchTool search;
    private final TabCommands tabs;
    private final ObservableValue<KeyCounts> counts;
    private final BooleanProperty waiting = new SimpleBooleanProperty();
    private final CommandTable commands = new CommandTable();
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * Builds the page and connects to the cluster. If the cluster is still starting, the page does not connect until
     * {@link #connect} is called. Closing the page also closes {@code cluster}.
     */
    public Workspace(
            ClusterViewModel cluster,
            ObservableValue<KeyCounts> counts,
            SettingsStore settingsStore,
            PageContext context,
            PagesHost host) {
        this.cluster = cluster;
        this.texts = context.texts();
        this.settingsStore = settingsStore;
        this.counts = counts;
        Settings.Dividers dividers = settingsStore.settings().dividers();
        getStyleClass().add("workspace");
        permissions = new WritePermissions(cluster, context.background());
        availability = new Availability(cluster, members().clusterProperty(), permissions, context, subscriptions);
        safeguard = new Safeguard(cluster, availability, context, host);
        Page page = new Page(cluster, safeguard, context, host, subscriptions, counts);
        subscriptions.add(host::withdrawActions);
        production = new ProductionMark(page, members().clusterProperty(), settingsStore);
        operations = new OperationCommands(page, cluster.changes(), cluster.tasks());
        search = new SearchTool(page, commands, operations, cluster.bookmarks());
        KeyCommands keyCommands =
                new KeyCommands(page, operations, cluster.access(), search, permissions, this::focusValue);
        // Reading a member's local data needs no quorum, but the login and the role lookup do. So report NO_QUORUM as a
        // login problem.
        memberData = new MemberDataViewModel(
                cluster,
                context.background(),
                problem -> host.warn(
                        problem.is(Reason.NO_QUORUM)
                                ? texts.get("stale.memberData.needsLogin")
                                : context.failureMessages().apply(problem)));
        Runnable reopen = () -> host.showOtherCluster(cluster, cluster.session().access());
        outage = new OutageView(page, cluster, memberData, this::follow, () -> commands.run(AppCommand.REFRESH));
        recovery = new ConnectionRecovery(page, () -> follow(new Link.SignIn()), reopen);
        subscriptions.add(() -> host.clipboard().release(cluster));
        EndpointCommands.register(page, cluster, commands);
        tabs = new TabCommands(page, cluster.tabs());
        center = new CenterPane(
                cluster,
                tabs.view(),
                keyCommands,
                settingsStore.columnsProperty(),
                () -> new EmptyKeyspace(page, cluster, commands),
                context);
        connectSearch(page, keyCommands, host);
        treePane = new TreePane(cluster, center, commands, search, operations, host.clipboard(), context);
        FirstV2Key.follow(page, center, commands, settingsStore);
        detailsView = new DetailsView(
                cluster.editor(),
                texts,
                ttlPane(context),
                cluster.session().pastRevisions().map(revisions -> recentHistory(revisions, keyCommands, context)),
                cluster.session().access(),
                new MenuItems(texts, commands).copy(),
                context.background().mailbox());
        cluster.onRecovery(detailsView::recover);
        membersView = new MemberStrip(
                cluster.members(),
                () -> cluster.statusProperty().get().etcdIndex(),
                () -> commands.run(AppCommand.CLUSTER_PAGE),
                texts,
                context.clock());
        waiting.set(cluster.isStarting());
        // The page opens with a directory, so a layout with the Details pane would be discarded.
        ObservableValue<Boolean> hasDetails = waiting.flatMap(waits -> waits ? null : outage.replacesKeys())
                .flatMap(isReplaced -> isReplaced ? null : center.hasDetailsProperty())
                .orElse(false);
        split = new KeysSplit(treePane, center, detailsView, hasDetails, dividers);
        keysSlot = new Slot(split);
        BorderPane keysPage = new BorderPane(keysSlot);
        panes = new ToolPanes(keysPage, dividers.tools(), !isSnapshot(), context.texts());
        panes.drawer().addControl(split.detailsToggle(texts));
        panes.setStrip(cluster.session()
                .snapshotSummary()
                .<Node>map(snapshot -> snapshotStrip(snapshot, context, host))
                .orElseGet(this::strip));
        banners().add(Banners.Source.CONNECTION, outage.banner());
        ObservableValue<Boolean> isOutageShown = panes.keysShown()
                .flatMap(showsKeys -> showsKeys ? outage.replacesKeys() : null)
                .orElse(false);
        subscriptions.watch(isOutageShown, isShown -> {
            banners().setOutageShown(isShown);
            membersView.setVisible(!isShown);
        });
        banners().add(Banners.Source.PRODUCTION, production.offer());
        Tools.of(page, cluster).forEach(tool -> tool.addTo(commands, panes));
        commands.offer(panes::paletteActions);

        setCenter(panes);
        keyCommands.register(commands, keysPage);
        center.register(commands, banners());
        editor().setListener(new SaveFeedback(page, center::focusValue));
        ValueCommands.register(commands, center.editor(), context.choices());
        operations.register(commands);
        treePane.showDrafts(cluster.editor().draftKeysProperty());
        treePane.showMarks(
                cluster.bookmarks().pathsProperty(), cluster.watched().pathsProperty());
        tabs.register(commands, panes.drawer(), center::focusValue);
        TypeAhead typeAhead = new TypeAhead(page, center.editor(), search);
        register(host, typeAhead);
        CommandRules rules = new CommandRules(
                page, cluster, commands, permissions, host.liveTabCountProperty(), panes.keysShown(), typeAhead);
        commands.setRules(rules::apply);

        cluster.session().snapshotSummary().ifPresent(snapshot -> registerSnapshot(snapshot, host));
        subscriptions.add(cluster.statusProperty().subscribe(this::showStatus));
        subscriptions.add(memberData.follow());
        subscriptions.onChange(
                outage::update, cluster.sourceProperty(), editor().stateProperty(), keys().linesProperty());
        subscriptions.watch(outage.replacesKeys(), this::showOutage);
        safeguard.register(commands);
        center.editor().denySavingWhen(availability.denied(Need.PUT));
        subscriptions.watch(
                commands.allowedProperty(AppCommand.TTL), isAllowed -> detailsView.setTtlDenied(!isAllowed));
        subscriptions.watch(
                permissions.deniedProperty(),
                denied -> center.showDenial(
                        Optional.ofNullable(denied.getOrDefault(Target.SELECTION, denied.get(Target.DIRECTORY)))
                                .map(path -> texts.get("readOnly.denied", path))));
        subscriptions.add(permissions.follow());
        subscriptions.add(production.follow());
        subscriptions.watch(safeguard.markedProperty(), isMarked -> pseudoClassStateChanged(PRODUCTION, isMarked));
        subscriptions.add(ClusterIdentification.restore(page, banners(), cluster, settingsStore));
        commands.denyAllWhen(visibleProperty()
                .map(isShown -> isShown ? Optional.empty() : Optional.of(texts.get("local.notReady"))));
        if (!isWaiting()) {
            cluster.start();
        }
    }

    /** Whether the page was built while its cluster was starting, and has not sent a request yet. */
    public boolean isWaiting() {
        return waiting.get();
    }

    /** Whether the page is {@linkplain ClusterPages#cover covered}, and so accepts no command. */
    public boolean isCovered() {
        return !isVisible();
    }

    /** Connects without delay, because the cluster has become ready. */
    void connect() {
        if (isWaiting()) {
            cluster.start();
            waiting.set(false);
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
        KeysSplit.WideLayout wide = split.wideLayout();
        return new Settings.Dividers(
                wide.tree(),
                wide.details(),
                panes.drawer().divider(),
                settingsStore.columnsProperty().get(),
                wide.showsDetails());
    }

    /** Runs the command. Returns false if this page has no action for it. */
    public boolean run(AppCommand command) {
        return commands.run(command);
    }

    /** Returns the area that displays this page's banners. The window places it in the status line. */
    public Banners banners() {
        return panes.banners();
    }

    /** The pane in which toasts cover no syntax error, Details or its button. The value is null if there are no details. */
    public ObservableValue<Node> toastArea() {
        ObservableValue<Node> area = center.editor()
                .showsValue()
                .flatMap(showsValue -> showsValue ? center.editor().value().areaAboveProblems() : null)
                .orElse(center);
        return center.hasDetailsProperty().flatMap(hasDetails -> hasDetails ? area : null);
    }

    public CommandTable commands() {
        return commands;
    }

    /** Searches the keys for a name or path. */
    public void find(String text) {
        commands.run(SearchTool.OPEN);
        search.find(text);
    }

    /** Closes the tab of the key that is shown; false if none is open. */
    public boolean closeShownTab() {
        return !isCovered() && panes.showsKeys() && tabs.closeShown();
    }

    public WriteGate gate() {
        return cluster.context().background().gate();
    }

    Safeguard safeguard() {
        return safeguard;
    }

    ToolPanes panes() {
        return panes;
    }

    /** Switches to the page that {@code other} is showing. */
    void showSameAs(Workspace other) {
        panes.showSameAs(other.panes);
    }

    /** Focuses the key tree if the Keys page is shown, and otherwise the navigation rail. */
    public void focus() {
        if (panes.showsKeys()) {
            focusKeys();
        } else {
            panes.focusRail();
        }
    }

    /** Updates the displayed ages and downtimes. Call it periodically. */
    public void tick() {
        outage.update();
        membersView.tick();
    }

    /**
     * Recovers a failed connection. Prompts for a password if a login is needed, and replaces this page if the cluster
     * was rolled back. Do not call this method from a status listener, because it may remove such listeners.
     */
    public void recover() {
        recovery.check(cluster.statusProperty().get());
    }

    @Override
    public void close() {
        subscriptions.close();
        tabs.close();
        treePane.close();
        center.close();
        detailsView.close();
        membersView.close();
        operations.close();

        cluster.close();
    }

    public long startedTaskCount() {
        return cluster.tasks().startedCount();
    }

    public boolean isSnapshot() {
        return cluster.session().isSnapshot();
    }

    private RecentHistoryPane recentHistory(PastRevisions revisions, KeyCommands keyCommands, PageContext context) {
        Node showAll = Nodes.button(
                Icon.HISTORY, texts.get("details.history.all"), () -> commands.run(AppCommand.HISTORY), Styles.SMALL);
        RecentHistoryPane pane = new RecentHistoryPane(
                revisions,
                cluster.writeTimes(),
                context.values(),
                keyCommands::showVersion,
                commands.bind(AppCommand.HISTORY, showAll));
        cluster.onWatchUpdates(_ -> pane.updateTimes());
        return pane;
    }

    private SnapshotStrip snapshotStrip(SnapshotSummary snapshot, PageContext context, PagesHost host) {
        SnapshotStrip strip = new SnapshotStrip(snapshot, commands, banners(), texts);
        SnapshotFile file = cluster.session().snapshot().orElseThrow().file();
        snapshot.report()
                .map(report -> new RecoveryActions(
                        snapshot,
                        report,
                        file,
                        host,
                        context.background(),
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

    private TtlPane ttlPane(PageContext context) {
        TtlViewModel model = new TtlViewModel(
                cluster.access(),
                context.background(),
                context.clock(),
                editor()::reload,
                safeguard::beforeChangingTtl);
        cluster.onRecovery(model::recover);
        TtlPane pane =
                new TtlPane(model, context.texts(), context.failureMessages(), cluster.leaseClock(), context.clock());
        cluster.session()
                .leases()
                .ifPresent(leases -> pane.showLeases(leases, context.background(), id -> follow(new Link.Lease(id))));
        if (isSnapshot()) {
            pane.showStoredTtl();
        }
        return pane;
    }

    /** Makes a search end at its match, or at a next step if there is none. */
    private void connectSearch(Page page, KeyCommands keyCommands, PagesHost host) {
        search.showMatchesIn(center.editor().value());
        Node searchOther = KeyspaceSwitch.offer(
                page, "search-other-api", () -> host.showOtherApi(this).search.repeat(search), Styles.SMALL);
        subscriptions.watch(
                counts,
                _ -> Nodes.show(searchOther, KeyspaceSwitch.otherKeys(page).isPresent()));
        search.offerWithoutResults(searchOther);
        MissingKey missing = new MissingKey(
                page, commands, keyCommands, () -> host.showOtherApi(this).cluster());
        center.editor().setMissingView(missing::show);
    }

    private void register(PagesHost host, TypeAhead typeAhead) {
        commands.onRun(
                command -> {
                    typeAhead.cancel();
                    if (actsOnKeys(command)) {
                        panes.showKeys();
                    }
                },
                host::warn);
        commands.on(AppCommand.EDIT, () -> center.edit(commands))
                .toggle(AppCommand.PRODUCTION, safeguard.markedProperty(), production::toggle)
                .on(AppCommand.SAVE, center.editor()::save)
                .toggle(AppCommand.COMPARE, center.editor().comparingProperty(), center::toggleComparison)
                .on(AppCommand.REVERT, editor()::revert)
                .on(AppCommand.OTHER_API, () -> host.showOtherApi(this))
                .on(AppCommand.COPY_TO, () -> CopyTo.start(this, host))
                .on(AppCommand.RECONNECT, cluster.session()::reconnect)
                .on(AppCommand.KEYS_PAGE, () -> commands.run(AppCommand.FOCUS_TREE))
                .on(AppCommand.CLUSTER_PAGE, () -> panes.open(ToolPanes.CLUSTER))
                .on(AppCommand.FOCUS_TREE, this::focusKeys)
                .on(AppCommand.FOCUS_EDITOR, center::focusValue)
                .on(AppCommand.FOCUS_MEMBERS, membersView::focus)
                .on(AppCommand.FOCUS_TOOLS, this::focusTools);
    }

    /**
     * Returns whether the Keys page must be shown before the command runs. The result is false for undo and redo,
     * because they may apply to a text field. They switch pages themselves if necessary.
     */
    private static boolean actsOnKeys(AppCommand command) {
        return switch (command.place()) {
            case WINDOW, RAIL, CLUSTER, FAULTS, EDIT -> false;
            case FIND, KEYS, PAST, MARK -> true;
            case PAGE -> !FOR_EVERY_PAGE.contains(command);
        };
    }

    private HBox strip() {
        KeyspaceSwitch keyspaces = new KeyspaceSwitch(
                cluster.session().access().api(),
                () -> settingsStore.rememberKeyspace(cluster.session().access()),
                () -> commands.run(AppCommand.OTHER_API),
                texts);
        subscriptions.add(counts.subscribe(keyspaces::show));
        HBox.setHgrow(membersView, Priority.ALWAYS);
        HBox strip = new HBox(keyspaces, membersView, safeguard.chips());
        strip.getStyleClass().add("strip");
        return strip;
    }

    /** Shows the dialog of a copy on this page. */
    void askToCopy(KeyScope scope, DestinationFields.Choices choices, Optional<String> typed) {
        panes.showKeys();
        operations.copyTo(scope, choices, typed);
    }

    void forgetAlarms() {
        availability.forgetAlarms();
    }

    private void focusValue() {
        center.focusValue();
    }

    /** Focuses the drawer that holds the tool panes, or closes the drawer if it already has the focus. */
    private void focusTools() {
        if (panes.drawer().hasFocus()) {
            panes.drawer().close();
            focusKeys();
        } else {
            panes.drawer().focusPane();
        }
    }

    public void follow(Link link) {
        panes.follow(link);
    }

    private void showStatus(ConnectionStatus now) {
        Nodes.toggleStyleClass(split, "stale", now.state() == ConnectionStatus.State.STALE);
        outage.update();
    }

    private void showOutage(boolean replacesKeys) {
        boolean hadFocus = Nodes.ownsFocus(keysSlot);
        keysSlot.show(replacesKeys ? outage.state() : split);
        if (hadFocus) {
            focusKeys();
        }
    }

    /** An outage's buttons do not get the focus, because a key that was meant for the tree would press one. */
    private void focusKeys() {
        if (keysSlot.shows(split)) {
            treePane.focusTree();
        } else {
            outage.state().requestFocus();
        }
    }

    public boolean isMarkedAsProduction() {
        return safeguard.markedProperty().getValue();
    }

    public boolean isWritable() {
        return !isSnapshot() && !isCovered() && !availability.isDenied(Need.DELETE);
    }
}
