package io.e3fx.app.shell.workspace;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.browser.ColumnWidths;
import io.e3fx.app.keys.editor.DetailsView;
import io.e3fx.app.keys.editor.KeyLine;
import io.e3fx.app.keys.editor.RecentHistoryPane;
import io.e3fx.app.keys.editor.TtlContext;
import io.e3fx.app.keys.editor.TtlViewModel;
import io.e3fx.app.keys.operations.LoadValueDialog;
import io.e3fx.app.keys.operations.OperationCommands;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.keys.tabs.TabCommands;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.page.WritePermissions;
import io.e3fx.app.page.WritePermissions.Target;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.ui.Lazy;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Slot;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.Ticker;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.icons.Icon;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.layout.BorderPane;

/** The Keys page: the tree, the editor and Details, or the outage that replaces them. Confined to the FX thread. */
final class KeysPage implements AutoCloseable {

    private final Page page;
    private final ClusterViewModel cluster;
    private final KeysViewModel model;
    private final CommandTable commands;
    private final BorderPane frame;
    private final ToolPanes panes;
    private final OperationCommands operations;
    private final SearchTool search;
    private final KeyCommands keyCommands;
    private final MemberDataViewModel memberData;
    private final OutageView outage;
    private final TabCommands tabs;
    private final CenterPane center;
    private final TreePane treePane;
    private final KeyLine line;
    private final Lazy<DetailsView> details;
    private final KeysSplit split;
    private final Slot slot;
    private final MaximizedValue maximized;
    private final BooleanProperty waiting;

    /** Builds the page in {@code frame}, which is the Keys page of {@code panes}. */
    KeysPage(
            Page page,
            ClusterViewModel cluster,
            CommandTable commands,
            WritePermissions permissions,
            ToolPanes panes,
            BorderPane frame,
            SettingsStore settingsStore,
            PagesHost host) {
        this.page = page;
        this.cluster = cluster;
        this.commands = commands;
        this.panes = panes;
        this.frame = frame;
        PageContext context = page.context();
        model = new KeysViewModel(cluster, permissions::refresh, Ticker.FX_THREAD);
        operations = new OperationCommands(page, cluster.keys(), cluster.changes(), cluster.tasks());
        search = new SearchTool(
                page, model.search(), cluster.keys(), cluster.editor(), commands, operations, cluster.bookmarks());
        keyCommands = new KeyCommands(page, cluster, operations);
        // Reading a member's local data needs no quorum, but the login and the role lookup do. So report NO_QUORUM as a
        // login problem.
        memberData = new MemberDataViewModel(
                cluster,
                context.background(),
                problem -> host.warn(
                        problem.is(Reason.NO_QUORUM)
                                ? page.text("stale.memberData.needsLogin")
                                : page.describe(problem)));
        outage = new OutageView(page, cluster, memberData, panes::follow, () -> commands.run(AppCommand.REFRESH));
        tabs = new TabCommands(page, cluster.keys(), cluster.tabs());
        center = new CenterPane(
                cluster,
                model,
                tabs.view(),
                keyCommands,
                settingsStore.columnsProperty(),
                () -> new EmptyKeyspace(page, cluster, commands),
                context);
        model.start();
        treePane = new TreePane(cluster, center, commands, search, operations, host.clipboard(), context);
        FirstV2Key.follow(page, center, commands, settingsStore);
        details = new Lazy<>(this::createDetails);
        waiting = new SimpleBooleanProperty(cluster.isStarting());
        // The page opens with a directory, so a layout with the Details pane would be discarded.
        ObservableValue<Boolean> hasDetails = waiting.flatMap(waits -> waits ? null : outage.replacesKeys())
                .flatMap(isReplaced -> isReplaced ? null : center.hasDetailsProperty())
                .orElse(false);
        split = new KeysSplit(
                treePane,
                center,
                details::get,
                hasDetails,
                settingsStore.settings().dividers(),
                settingsStore.detailsChoiceProperty());
        slot = new Slot(split);
        frame.setCenter(slot);
        maximized = new MaximizedValue(slot, split, center, panes.drawer());
        line = new KeyLine(
                cluster.editor(),
                center.editor(),
                context.values(),
                ttlContext(),
                cluster.session().past().map(_ -> historyButton()),
                split.detailsToggle(context.texts(), maximized::restore));
        center.setBottom(line);
    }

    private ButtonBase historyButton() {
        Button button =
                commands.button(AppCommand.HISTORY, Icon.HISTORY, page.text(AppCommand.HISTORY.textKey()), Styles.FLAT);
        button.setId("key-history");
        button.setGraphic(null);
        return button;
    }

    private void openLease(long id) {
        panes.follow(new Link.Lease(id));
    }

    private DetailsView createDetails() {
        Texts texts = page.context().texts();
        DetailsView details = new DetailsView(
                cluster.editor(),
                texts,
                this::openLease,
                cluster.session().pastRevisions().map(revisions -> {
                    RecentHistoryPane pane = new RecentHistoryPane(
                            revisions,
                            cluster.writeTimes(),
                            page.context().values(),
                            keyCommands::showVersion,
                            commands.button(
                                    AppCommand.HISTORY, Icon.HISTORY, texts.get("details.history.all"), Styles.SMALL));
                    cluster.onWatchUpdates(_ -> pane.updateTimes());
                    return pane;
                }),
                cluster.session().access(),
                new MenuItems(texts, commands).copy(),
                page.context().background().mailbox());
        cluster.onRecovery(details::recover);
        return details;
    }

    private TtlContext ttlContext() {
        PageContext context = page.context();
        TtlViewModel model = new TtlViewModel(
                cluster.access(),
                context.background(),
                context.clock(),
                cluster.editor()::reload,
                page.safeguard()::beforeChangingTtl);
        cluster.onRecovery(model::recover);
        return new TtlContext(
                model,
                cluster.leaseClock(),
                cluster.session().leases(),
                this::openLease,
                cluster.session().isSnapshot(),
                commands.allowedProperty(AppCommand.TTL),
                context.failureMessages());
    }

    /** Registers the page's commands, and returns what holds those that have to wait for a key. */
    TypeAhead register(PagesHost host) {
        connectSearch(host);
        keyCommands.register(commands, frame, center::focusValue, panes::follow);
        panes.onLink(Link.TimeTravel.class, link -> {
            panes.showKeys();
            keyCommands.travel(link);
        });
        center.register(commands, panes.banners());
        cluster.editor().setListener(new SaveFeedback(page, center::focusValue));
        ValueCommands.register(commands, center.editor(), page.context().choices());
        operations.register(commands);
        tabs.register(commands, panes.drawer(), center::focusValue);
        commands.on(AppCommand.EDIT, () -> center.edit(commands))
                .on(AppCommand.LOAD_VALUE, this::loadValue)
                .enableWhen(
                        AppCommand.LOAD_VALUE,
                        center.editor().visibleProperty().and(center.editor().showsValue()))
                .on(AppCommand.SAVE, center.editor()::save)
                .toggle(AppCommand.COMPARE, center.editor().comparingProperty(), center.editor()::toggleComparison)
                .on(AppCommand.REFRESH, model::refresh)
                .on(AppCommand.REVERT, cluster.editor()::revert)
                .on(AppCommand.FOCUS_TREE, this::focusKeys)
                .on(AppCommand.FOCUS_EDITOR, center::focusValue)
                .on(AppCommand.FOCUS_TOOLS, this::focusTools);
        registerMaximize();
        commands.denyWhen(AppCommand.COMPARE, center.editor().comparisonDenial());
        return new TypeAhead(page, cluster.editor(), center.editor(), search);
    }

    private void registerMaximize() {
        commands.toggle(AppCommand.MAXIMIZE_VALUE, maximized.onProperty(), maximized::toggle)
                .enableWhen(AppCommand.MAXIMIZE_VALUE, center.hasDetailsProperty());
        Button button = Nodes.iconButton(Icon.MAXIMIZE, "", () -> commands.run(AppCommand.MAXIMIZE_VALUE));
        button.setId("maximize-value");
        maximized.onProperty().subscribe(isOn -> {
            button.setGraphic((isOn ? Icon.RESTORE_SIZE : Icon.MAXIMIZE).view());
            button.setAccessibleText(page.text(isOn ? "editor.restoreSize" : AppCommand.MAXIMIZE_VALUE.textKey()));
            button.setTooltip(null);
        });
        center.editor().addToHeader(button);
        Consumer<Boolean> restoreUnless = showsValue -> {
            if (!showsValue) {
                maximized.restore();
            }
        };
        page.scope().watch(center.hasDetailsProperty(), restoreUnless);
        page.scope().watch(panes.keysShown(), restoreUnless);
    }

    MaximizedValue maximized() {
        return maximized;
    }

    private void loadValue() {
        cluster.editor()
                .stateProperty()
                .get()
                .path()
                .ifPresent(key -> new LoadValueDialog(page, key, center::focusValue).show());
    }

    /** Makes a search end at its match, or at a next step if there is none. */
    private void connectSearch(PagesHost host) {
        search.showMatchesIn(center.editor().value());
        Node searchOther = KeyspaceSwitch.offer(
                page,
                "search-other-api",
                () -> host.showOtherApi(cluster).search().repeat(search),
                Styles.SMALL);
        page.scope()
                .watch(
                        page.counts(),
                        _ -> Nodes.show(
                                searchOther, KeyspaceSwitch.otherKeys(page).isPresent()));
        search.offerWithoutResults(searchOther);
        MissingKey missing = new MissingKey(
                page, commands, keyCommands, () -> host.showOtherApi(cluster).cluster());
        center.editor().setMissingView(missing::show);
    }

    /** Shows the connection's state and the user's permissions, until the page's scope closes. */
    void follow(WritePermissions permissions) {
        Subscriptions scope = page.scope();
        scope.add(cluster.statusProperty().subscribe(this::showStatus));
        scope.add(memberData.follow());
        scope.onChange(
                outage::update,
                cluster.sourceProperty(),
                cluster.editor().stateProperty(),
                cluster.keys().linesProperty());
        scope.watch(outage.replacesKeys(), this::showOutage);
        center.editor().denySavingWhen(page.availability().denied(Need.PUT));
        scope.watch(
                permissions.deniedProperty(),
                denied -> center.showDenial(
                        Optional.ofNullable(denied.getOrDefault(Target.SELECTION, denied.get(Target.DIRECTORY)))
                                .map(path -> page.text("readOnly.denied", path))));
    }

    /** Whether the cluster was starting when the page was built, and the page has not connected yet. */
    BooleanProperty waitingProperty() {
        return waiting;
    }

    OutageView outage() {
        return outage;
    }

    SearchTool search() {
        return search;
    }

    OperationCommands operations() {
        return operations;
    }

    Settings.Dividers dividers(ColumnWidths columns) {
        KeysSplit.WideLayout wide = split.wideLayout();
        return new Settings.Dividers(
                wide.tree(), wide.details(), panes.drawer().divider(), columns, wide.detailsChoice());
    }

    ObservableValue<Node> toastArea() {
        return slot.shownProperty()
                .flatMap(shown -> shown.equals(split) || shown.equals(center) ? center.toastArea() : null)
                .orElse(slot);
    }

    boolean closeShownTab() {
        return tabs.closeShown();
    }

    /** An outage's buttons do not get the focus, because a key that was meant for the tree would press one. */
    void focusKeys() {
        if (slot.shows(split)) {
            treePane.focusTree();
        } else if (slot.shows(center)) {
            center.focusValue();
        } else {
            outage.state().requestFocus();
        }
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

    private void showStatus(ConnectionStatus now) {
        Nodes.toggleStyleClass(slot, "stale", now.state() == ConnectionStatus.State.STALE);
        outage.update();
    }

    private void showOutage(boolean replacesKeys) {
        maximized.restore();
        boolean hadFocus = Nodes.ownsFocus(slot);
        slot.show(replacesKeys ? outage.state() : split);
        if (hadFocus) {
            focusKeys();
        }
    }

    @Override
    public void close() {
        model.close();
        tabs.close();
        treePane.close();
        center.close();
        line.close();
        details.ifBuilt().ifPresent(DetailsView::close);
    }
}
