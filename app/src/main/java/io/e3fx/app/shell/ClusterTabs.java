package io.e3fx.app.shell;

import io.e3fx.app.connect.Connection;
import io.e3fx.app.connect.ConnectionsView;
import io.e3fx.app.local.LocalMembers;
import io.e3fx.app.local.LocalViewModel;
import io.e3fx.app.local.StartView;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.session.SnapshotSummary;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.shell.workspace.ClusterPages;
import io.e3fx.app.shell.workspace.RunningTasks;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.WholeTabs;
import io.e3fx.client.ApiVersion;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.launcher.recovery.Backup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.stage.Window;
import javafx.util.Subscription;

/** The window's tabs: a permanent one for the welcome page, and one for each cluster. */
final class ClusterTabs implements AutoCloseable {

    /**
     * The identity of a tab.
     *
     * @param key identifies the cluster
     * @param remote empty for local clusters and snapshots
     */
    private record Place(Object key, Optional<RemoteTab> remote) {}

    /** How much of the row a tab's title and tags may take, so that the tab fits beside the row's buttons. */
    private static final double MAX_MARK_SHARE = 0.72;

    private final TabPane pane = new TabPane();
    private final ObjectProperty<Integer> liveCount = new SimpleObjectProperty<>(0);
    private final List<Runnable> remoteListeners = new ArrayList<>();
    private final Tab welcome;
    private final RunningTasks runningTasks;
    private final FxMailbox mailbox;
    private final Texts texts;

    ClusterTabs(Window window, PageContext context) {
        this.runningTasks = new RunningTasks(window, this::title, context);
        this.mailbox = context.background().mailbox();
        this.texts = context.texts();
        welcome = new Tab(texts.get("welcome.tab"));
        welcome.setGraphic(new IconView(Icon.HOME));
        welcome.setClosable(false);
        pane.getTabs().add(welcome);
        pane.getTabs().subscribe(this::countLive);
        pane.getStyleClass().add("clusters");
        pane.setTabClosingPolicy(TabPane.TabClosingPolicy.ALL_TABS);
        pane.skinProperty().subscribe((_, _) -> {
            if (pane.lookup(".clusters > .tab-header-area > .headers-region") instanceof Parent row) {
                WholeTabs.install(row, pane.getSelectionModel().selectedIndexProperty(), /* pinsFirst= */ true);
            }
        });
        KeyCombination paste = Shortcuts.of(AppCommand.PASTE.shortcut().orElseThrow());
        pane.addEventHandler(KeyEvent.KEY_PRESSED, press -> {
            if ((paste.match(press) || isCursorKey(press)) && Nodes.isFocusOwner(pane)) {
                passToPage(press);
            }
            if (isCursorKey(press)) {
                // The tab pane would select another cluster, which the user may not notice.
                press.consume();
            }
        });
    }

    private static boolean isCursorKey(KeyEvent press) {
        KeyCode code = press.getCode();
        boolean isPlain = !press.isAltDown() && !press.isControlDown() && !press.isMetaDown();
        return isPlain && (code.isArrowKey() || code == KeyCode.HOME || code == KeyCode.END);
    }

    /** A click on a tab leaves the focus on the row of tabs, outside the page. */
    private void passToPage(KeyEvent press) {
        selected().ifPresent(pages -> pages.shown().focus());
        if (!Nodes.isFocusOwner(pane)) {
            Node focused = pane.getScene().getFocusOwner();
            focused.fireEvent(press.copyFor(focused, focused));
            press.consume();
        }
    }

    void setWelcome(Node page) {
        welcome.setContent(page);
    }

    RunningTasks runningTasks() {
        return runningTasks;
    }

    /** The selected tab's workspace; empty on the welcome page. */
    Optional<Workspace> workspace() {
        return selected().map(ClusterPages::shown);
    }

    /** Each open keyspace, in the order of the tabs. */
    List<ShownCluster> clusters() {
        return all().stream()
                .flatMap(pages -> pages.all().stream())
                .<ShownCluster>map(Workspace::cluster)
                .toList();
    }

    /** Focuses the page that is shown on the next pulse. */
    void focusPage() {
        mailbox.post(() -> workspace().ifPresent(page -> {
            // The mailbox may run before a new page has its skins, which add the tree to the scene.
            pane.applyCss();
            page.focus();
        }));
    }

    TabPane pane() {
        return pane;
    }

    ObservableValue<Tab> selectedProperty() {
        return pane.getSelectionModel().selectedItemProperty();
    }

    /** The selected tab's workspace; empty on the welcome page. */
    ObservableValue<Optional<Workspace>> workspaceProperty() {
        return selectedProperty()
                .flatMap(Tab::contentProperty)
                .flatMap(content -> content instanceof ClusterPages pages ? pages.shownProperty() : null)
                .map(Optional::of)
                .orElse(Optional.empty());
    }

    /** The selected tab's local cluster, even if the tab has no pages yet. */
    ObservableValue<Optional<LocalViewModel>> localProperty() {
        return selectedProperty().map(ClusterTabs::local).orElse(Optional.empty());
    }

    static Optional<LocalViewModel> local(Tab tab) {
        if (tab.getUserData() instanceof Place place && place.key() instanceof LocalViewModel cluster) {
            return Optional.of(cluster);
        }
        return pages(tab)
                .map(pages -> pages.shown().cluster().memberActions() instanceof LocalMembers members
                        ? members.cluster()
                        : null);
    }

    Optional<ClusterPages> selected() {
        return pages(pane.getSelectionModel().getSelectedItem());
    }

    /** The pages of the tab that {@link #openLocal} has opened for this cluster. */
    Optional<ClusterPages> mainOf(LocalViewModel cluster) {
        return withKey(cluster).flatMap(ClusterTabs::pages);
    }

    /** The clusters that are open, in the order of their tabs. */
    List<ClusterPages> all() {
        return pane.getTabs().stream().flatMap(tab -> pages(tab).stream()).toList();
    }

    /**
     * Returns the title of the cluster's tab, or an empty string if the tab is closed. If the cluster serves both v2
     * and v3, appends the API version.
     */
    String title(ShownCluster cluster) {
        boolean hasBoth = pagesOf(cluster).filter(ClusterPages::hasOtherApi).isPresent();
        return hasBoth ? name(cluster) + " " + cluster.session().access().api() : name(cluster);
    }

    /** The title without the API version. */
    String name(ShownCluster cluster) {
        return tabOf(cluster).map(Tab::getText).orElse("");
    }

    /** Selects the cluster's tab and, within it, the matching keyspace (v2 or v3). */
    void show(ShownCluster cluster) {
        tabOf(cluster).ifPresent(tab -> {
            page(tab, cluster).ifPresent(pages(tab).orElseThrow()::show);
            pane.getSelectionModel().select(tab);
        });
    }

    ObservableValue<Integer> liveCountProperty() {
        return liveCount;
    }

    private void countLive() {
        liveCount.set((int)
                all().stream().filter(pages -> !pages.shown().isSnapshot()).count());
    }

    /** Whether a cluster or a snapshot is open in a tab that does not match. */
    boolean hasOtherThan(Predicate<Tab> isOwn) {
        return pane.getTabs().stream().filter(Tab::isClosable).anyMatch(isOwn.negate());
    }

    boolean isWelcome() {
        return welcome.isSelected();
    }

    /** Returns the connection of a remote cluster's tab, as it was entered. */
    static Optional<Connection> connection(Tab tab) {
        return remote(tab).map(RemoteTab::connection);
    }

    /** Returns the state of a remote cluster's tab, with the keyspace and the user that it shows now. */
    static Optional<RemoteTab> remote(Tab tab) {
        return tab.getUserData() instanceof Place place
                ? place.remote()
                        .map(state -> state.showing(pages(tab).orElseThrow().access()))
                : Optional.empty();
    }

    /** Replaces the state of a tab, and shows its colour and the title. */
    void setRemote(Tab tab, RemoteTab state, String title) {
        tab.setUserData(new Place(state.access().identity(), Optional.of(state)));
        tab.setText(title);
        mark(tab);
        remoteListeners.forEach(Runnable::run);
    }

    /** Changes a part of a remote tab's state that the tab does not show. */
    static void update(Tab tab, UnaryOperator<RemoteTab> change) {
        if (tab.getUserData() instanceof Place place) {
            tab.setUserData(new Place(place.key(), remote(tab).map(change)));
        }
    }

    void rename(Tab tab, String title) {
        if (!title.equals(tab.getText())) {
            tab.setText(title);
            mark(tab);
        }
    }

    /** Runs the action when a tab is opened, closed or gets a new state, or another page is shown. */
    Subscription onChange(Runnable action) {
        remoteListeners.add(action);
        return pane.getTabs()
                .subscribe(action)
                .and(workspaceProperty().subscribe((_, _) -> action.run()))
                .and(() -> remoteListeners.remove(action));
    }

    /** Returns the tab that has this page; empty if the page has been closed or replaced. */
    Optional<Tab> tabOf(ShownCluster cluster) {
        return pane.getTabs().stream()
                .filter(tab -> page(tab, cluster).isPresent())
                .findFirst();
    }

    Optional<ClusterPages> pagesOf(ShownCluster cluster) {
        return tabOf(cluster).flatMap(ClusterTabs::pages);
    }

    Optional<Workspace> workspaceOf(ShownCluster cluster) {
        return tabOf(cluster).flatMap(tab -> page(tab, cluster));
    }

    /** Marks each tab whose cluster has an alarm or an outage. */
    void showProblems() {
        for (Tab tab : pane.getTabs()) {
            if (tab.getGraphic() instanceof TabMark mark) {
                pages(tab).ifPresent(pages -> mark.show(pages.shown().cluster()));
            }
        }
    }

    void showWelcome() {
        pane.getSelectionModel().select(welcome);
    }

    /** Returns the tabs that were opened with the same {@linkplain ConnectionSettings#identity identity}. */
    Stream<Tab> openedWith(ConnectionSettings access) {
        return allWithKey(access.identity());
    }

    /** Adds a tab without selecting it. */
    Tab open(int position, String title, ClusterPages pages, Optional<RemoteTab> state) {
        return add(position, title, new Place(pages.access().identity(), state), pages);
    }

    /** Selects the tab and, within it, this keyspace. */
    void select(Tab tab, ApiVersion api) {
        pages(tab).orElseThrow().show(api);
        pane.getSelectionModel().select(tab);
    }

    /** Selects a local cluster's tab, or opens one. */
    void openLocal(String title, LocalViewModel cluster, Supplier<Node> content) {
        pane.getSelectionModel().select(addLocal(title, cluster, content));
    }

    /** Returns a local cluster's tab, or adds one, which no address or title can be mistaken for. */
    Tab addLocal(String title, LocalViewModel cluster, Supplier<Node> content) {
        return withKey(cluster)
                .orElseGet(
                        () -> add(pane.getTabs().size(), title, new Place(cluster, Optional.empty()), content.get()));
    }

    /** The cluster's tab, if it has only a {@link StartView} and no pages. */
    Optional<Tab> startTabOf(LocalViewModel cluster) {
        return withKey(cluster).filter(tab -> tab.getContent() instanceof StartView);
    }

    private Tab add(int position, String title, Place place, Node content) {
        Tab tab = new Tab(title, content);
        tab.setOnCloseRequest(request -> {
            request.consume();
            requestClose(tab);
        });
        tab.setUserData(place);
        showTotal(tab);
        pane.getTabs().add(position, tab);
        return tab;
    }

    /**
     * Shows a snapshot in a new tab. An open tab for the same path and requested revision is replaced, because the file
     * may have changed.
     */
    void openSnapshot(SnapshotSummary snapshot, ClusterPages pages) {
        Place place = new Place(List.of(snapshot.path(), snapshot.requestedRevision()), Optional.empty());
        withKey(place.key()).ifPresent(this::close);
        String title = title(snapshot.name(), snapshot);
        Tab tab = new Tab(isTaken(title) ? title(snapshot.path().toString(), snapshot) : title, pages);
        tab.setOnClosed(_ -> closeContent(tab));
        tab.setUserData(place);
        showTotal(tab);
        pane.getTabs().add(tab);
        pane.getSelectionModel().select(tab);
    }

    private String title(String name, SnapshotSummary snapshot) {
        return snapshot.requestedRevision() == Backup.NEWEST
                ? name
                : texts.get("recovered.tab", name, String.valueOf(snapshot.requestedRevision()));
    }

    /** Closes these pages, and then shows new ones in their tab. */
    void replace(ClusterPages old, Supplier<ClusterPages> pages) {
        withContent(old).ifPresent(tab -> tab.setContent(old.replaceWith(pages)));
    }

    /** Replaces all pages of the tab. A tab that is named after its first address is renamed. */
    void renew(Tab tab, ConnectionSettings access, Supplier<ClusterPages> pages) {
        if (tab.getText().equals(pages(tab).orElseThrow().access().title())) {
            tab.setText(access.title());
        }
        if (access.localId().isEmpty()) {
            tab.setUserData(new Place(access.identity(), remote(tab)));
        }
        closeContent(tab);
        tab.setContent(pages.get());
    }

    /** Closes the selected tab, unless it is the welcome page. */
    void closeSelected() {
        requestClose(pane.getSelectionModel().getSelectedItem());
    }

    private void requestClose(Tab tab) {
        if (tab.isClosable()) {
            pages(tab).ifPresentOrElse(pages -> runningTasks.beforeClosing(pages, () -> close(tab)), () -> close(tab));
        }
    }

    void close(ClusterPages pages) {
        withContent(pages).ifPresent(this::close);
    }

    @Override
    public void close() {
        pane.getTabs().forEach(ClusterTabs::closeContent);
    }

    private void showTotal(Tab tab) {
        tab.getStyleClass().add("marked-tab");
        tab.contentProperty().subscribe(_ -> {
            mark(tab);
            countLive();
        });
    }

    private void mark(Tab tab) {
        boolean isSnapshot =
                pages(tab).filter(pages -> pages.shown().isSnapshot()).isPresent();
        Node icon = connection(tab)
                .map(Connection::colour)
                .filter(colour -> colour != Connection.Colour.NONE)
                .<Node>map(ConnectionsView::mark)
                .orElseGet(() -> new IconView(isSnapshot ? Icon.SAVE : Icon.CLUSTER));
        Node total = pages(tab).map(ClusterPages::total).orElseGet(Group::new);
        Node tags = pages(tab).map(ClusterPages::tags).orElseGet(Group::new);
        TabMark mark = new TabMark(icon, tab.getText(), tags, total, texts);
        mark.maxWidthProperty().bind(pane.widthProperty().multiply(MAX_MARK_SHARE));
        tab.setGraphic(mark);
        if (tab.getContent() instanceof ClusterPages pages && pages.host() instanceof TabHost host) {
            host.placeIn(tab);
        }
    }

    void close(Tab tab) {
        pane.getTabs().remove(tab);
        closeContent(tab);
    }

    private boolean isTaken(String title) {
        return pane.getTabs().stream().anyMatch(tab -> tab.isClosable() && title.equals(tab.getText()));
    }

    private Optional<Tab> withKey(Object key) {
        return allWithKey(key).findFirst();
    }

    private Stream<Tab> allWithKey(Object key) {
        return pane.getTabs().stream()
                .filter(tab ->
                        tab.getUserData() instanceof Place place && place.key().equals(key));
    }

    private Optional<Tab> withContent(ClusterPages pages) {
        return pane.getTabs().stream()
                .filter(tab -> pages.equals(tab.getContent()))
                .findFirst();
    }

    static Optional<ClusterPages> pages(Tab tab) {
        return tab != null && tab.getContent() instanceof ClusterPages pages ? Optional.of(pages) : Optional.empty();
    }

    private static Optional<Workspace> page(Tab tab, ShownCluster cluster) {
        return pages(tab).stream()
                .flatMap(pages -> pages.all().stream())
                .filter(page -> page.cluster().equals(cluster))
                .findFirst();
    }

    private static void closeContent(Tab tab) {
        pages(tab).ifPresent(ClusterPages::close);
    }
}
