package io.e3fx.app.shell;

import io.e3fx.app.connect.Connection;
import io.e3fx.app.connect.ConnectionsView;
import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.util.Subscription;

/** One tab for the first page, which stays, and one for each cluster. */
final class ClusterTabs implements AutoCloseable {

    /**
     * What a tab is for.
     *
     * @param key what tells clusters apart
     * @param page makes its page
     * @param connection finds it the next time; absent: it is found otherwise
     */
    private record Place(Object key, Supplier<Workspace> page, Optional<Connection> connection) {}

    private final TabPane pane = new TabPane();
    private final Tab welcome;

    ClusterTabs(WelcomePage page, String title) {
        welcome = new Tab(title, page);
        welcome.setGraphic(new IconView(Icon.HOME));
        welcome.setClosable(false);
        pane.getTabs().add(welcome);
        pane.getStyleClass().add("clusters");
        pane.setTabClosingPolicy(TabPane.TabClosingPolicy.ALL_TABS);
    }

    TabPane pane() {
        return pane;
    }

    /** The tab that is shown. */
    ObservableValue<Tab> selectedProperty() {
        return pane.getSelectionModel().selectedItemProperty();
    }

    /** The cluster that is shown. */
    Optional<Workspace> workspace() {
        return workspace(pane.getSelectionModel().getSelectedItem());
    }

    /** The clusters that are open, in the order of their tabs. */
    List<Workspace> workspaces() {
        return pane.getTabs().stream().flatMap(tab -> workspace(tab).stream()).toList();
    }

    /** What the tab of this cluster says; nothing when it is closed. */
    String title(ShownCluster cluster) {
        return pane.getTabs().stream()
                .filter(tab -> workspace(tab)
                        .filter(page -> page.cluster().equals(cluster))
                        .isPresent())
                .map(Tab::getText)
                .findFirst()
                .orElse("");
    }

    /** Shows the tab of this page. */
    void show(Workspace page) {
        pane.getTabs().stream().filter(tab -> page.equals(tab.getContent())).forEach(pane.getSelectionModel()::select);
    }

    /** Whether the first page is shown. */
    boolean isWelcome() {
        return welcome.isSelected();
    }

    /** How the clusters that are open are found the next time, from left to right. */
    List<Connection> connections() {
        return pane.getTabs().stream()
                .map(Tab::getUserData)
                .flatMap(data -> data instanceof Place place ? place.connection().stream() : null)
                .toList();
    }

    /** How the cluster that is shown is found the next time. */
    Optional<Connection> connection() {
        return pane.getSelectionModel().getSelectedItem().getUserData() instanceof Place place
                ? place.connection()
                : Optional.empty();
    }

    /** Does this when tabs come or go. */
    Subscription onChange(Runnable action) {
        return pane.getTabs().subscribe(action);
    }

    /** Shows the first page. */
    void showWelcome() {
        pane.getSelectionModel().select(welcome);
    }

    /**
     * Shows a cluster: in the tab that it has, or in one that is made for it.
     *
     * @param key what tells clusters apart
     * @param connection finds it the next time, if that is so
     */
    void open(String title, Object key, Supplier<Workspace> page, Optional<Connection> connection) {
        Optional<Tab> open =
                pane.getTabs().stream().filter(tab -> isFor(tab, key)).findFirst();
        Tab tab = open.orElseGet(() -> new Tab(title));
        if (open.isEmpty()) {
            tab.setGraphic(connection
                    .map(Connection::colour)
                    .filter(colour -> colour != Connection.Colour.NONE)
                    .<Node>map(ConnectionsView::mark)
                    .orElseGet(() -> new IconView(Icon.CLUSTER)));
            tab.setOnClosed(_ -> closeContent(tab));
            fill(tab, new Place(key, page, connection));
            pane.getTabs().add(tab);
        }
        pane.getSelectionModel().select(tab);
    }

    /**
     * Shows a cluster that there is only one of: in the tab of this title, if there is one, though it may have moved. A page
     * that does not follow the cluster there gives way to a new one.
     */
    void openOnly(String title, Object key, Supplier<Workspace> page) {
        Place place = new Place(key, page, Optional.empty());
        pane.getTabs().stream()
                .filter(tab -> title.equals(tab.getText()))
                .findFirst()
                .ifPresentOrElse(
                        tab -> {
                            ConnectionStatus now = workspace(tab)
                                    .orElseThrow()
                                    .cluster()
                                    .statusProperty()
                                    .get();
                            boolean isHere = isFor(tab, key) && !now.isOfOtherCluster();
                            if (!isHere && now.state() != ConnectionStatus.State.LIVE) {
                                fill(tab, place);
                            }
                            pane.getSelectionModel().select(tab);
                        },
                        () -> open(title, key, page, Optional.empty()));
    }

    /** Shows the cluster that answers now in the tab that is shown. */
    void renewSelected() {
        if (pane.getSelectionModel().getSelectedItem().getUserData() instanceof Place place) {
            renewSelected(place.page(), place.connection());
        }
    }

    /** Shows another page for the same in the tab that is shown, and finds it by this connection the next time. */
    void renewSelected(Supplier<Workspace> page, Optional<Connection> connection) {
        Tab tab = pane.getSelectionModel().getSelectedItem();
        if (tab.getUserData() instanceof Place place) {
            fill(tab, new Place(place.key(), page, connection));
        }
    }

    private static void fill(Tab tab, Place place) {
        closeContent(tab);
        tab.setUserData(place);
        tab.setContent(place.page().get());
    }

    private static boolean isFor(Tab tab, Object key) {
        return tab.getUserData() instanceof Place place && place.key().equals(key);
    }

    /** Closes the tab that is shown, unless it is the first page. */
    void closeSelected() {
        Tab tab = pane.getSelectionModel().getSelectedItem();
        if (tab.isClosable()) {
            pane.getTabs().remove(tab);
            closeContent(tab);
        }
    }

    /** Closes the tab of this title, if there is one. */
    void close(String title) {
        pane.getTabs().stream()
                .filter(tab -> tab.isClosable() && title.equals(tab.getText()))
                .findFirst()
                .ifPresent(tab -> {
                    pane.getTabs().remove(tab);
                    closeContent(tab);
                });
    }

    @Override
    public void close() {
        pane.getTabs().forEach(ClusterTabs::closeContent);
    }

    static Optional<Workspace> workspace(Tab tab) {
        return tab != null && tab.getContent() instanceof Workspace page ? Optional.of(page) : Optional.empty();
    }

    private static void closeContent(Tab tab) {
        workspace(tab).ifPresent(Workspace::close);
    }
}
