package io.e3fx.app.connect;

import atlantafx.base.theme.Styles;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.Badge;
import io.e3fx.app.ui.BadgeLabel;
import io.e3fx.app.ui.ClusterRow;
import io.e3fx.app.ui.ConnectionTags;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.text.NaturalOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Lists the saved connections by group, and then the recent addresses. */
public final class ConnectionsView extends VBox {

    /** The actions that the view delegates to the window. */
    public interface Actions {
        /** Opens the connection, unless it is being opened. */
        void open(Connection connection);

        ObservableValue<Boolean> isOpening(Connection connection);

        /** Whether the connection's tab would be marked as production, which its addresses may decide too. */
        ObservableValue<Boolean> isProduction(Connection connection);

        /** Returns what the connection's open tab knows of its cluster; empty without a tab. Sends nothing. */
        Optional<Badge> health(Connection connection);

        /** Stops opening the connection. */
        void cancel(Connection connection);

        /** Returns an unsaved connection with the default settings. */
        Connection newConnection(String addresses);

        /** Prompts for a new connection. */
        void add();

        void edit(Connection connection);

        void duplicate(Connection connection);

        void delete(Connection connection);

        void importFile();

        void exportFile();
    }

    private final Actions actions;
    private final Consumer<String> copy;
    private final Texts texts;
    private final VBox saved = new VBox();
    private final VBox recent = new VBox();
    private final Map<Connection, Button> openButtons = new LinkedHashMap<>();
    private final Map<Connection, BadgeLabel> savedHealth = new HashMap<>();
    private final Map<Connection, BadgeLabel> recentHealth = new HashMap<>();

    /**
     * Creates an empty list.
     *
     * @param openSnapshot a button for the heading
     * @param copy copies endpoints to the clipboard
     */
    public ConnectionsView(Actions actions, Button openSnapshot, Consumer<String> copy, Texts texts) {
        this.actions = actions;
        this.copy = copy;
        this.texts = texts;
        MenuButton menu = ClusterRow.menuButton(
                texts.get("connections.more"),
                item("connections.takeFile", actions::importFile),
                item("connections.giveFile", actions::exportFile));
        menu.setId("connections-more");
        Button add = Nodes.button(Icon.ADD, texts.get("welcome.new"), actions::add, Styles.FLAT);
        add.setAccessibleText(texts.get("connections.add"));
        add.setId("connections-add");
        getChildren()
                .setAll(ClusterRow.heading(texts.get("connections.title"), openSnapshot, add, menu), saved, recent);
    }

    /** Shows the connections, sorted by group and name. */
    public void show(List<Connection> connections) {
        saved.getChildren().clear();
        openButtons.clear();
        savedHealth.clear();
        List<Connection> sorted = new ArrayList<>(connections);
        sorted.sort(Comparator.comparing(Connection::group, NaturalOrder.IGNORING_CASE)
                .thenComparing(Connection::name, NaturalOrder.IGNORING_CASE));
        String group = "";
        for (Connection connection : sorted) {
            if (!connection.group().equals(group)) {
                group = connection.group();
                saved.getChildren().add(Nodes.label(group, "connection-group"));
            }
            saved.getChildren().add(savedRow(connection));
        }
    }

    /** Updates the health in the rows whose connections have a tab. */
    public void showHealth() {
        savedHealth.forEach((connection, label) -> label.show(actions.health(connection)));
        recentHealth.forEach((connection, label) -> label.show(actions.health(connection)));
    }

    /** Returns the Open button of each saved connection, in the order of the rows. */
    public Map<Connection, Button> openButtons() {
        return Collections.unmodifiableMap(openButtons);
    }

    /** Returns what a row shows besides the name, on one line. */
    public String details(Connection connection) {
        return Stream.of(kind(connection), connection.group(), address(connection.form()))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" \u00b7 "));
    }

    /** Shows the recent clusters in the given order. */
    public void showRecent(List<RecentCluster> clusters, Consumer<RecentCluster> forget) {
        recent.getChildren().setAll(Nodes.label(texts.get("recent.title"), "connection-group"));
        Nodes.show(recent, !clusters.isEmpty());
        recentHealth.clear();
        for (RecentCluster cluster : clusters) {
            String endpoints = cluster.addresses();
            String first = ClusterRow.firstAddress(endpoints);
            String host = first.replaceFirst(":\\d+$", "");
            String title = cluster.user().isEmpty() ? host : cluster.user() + "@" + host;
            Connection guest = actions.newConnection(endpoints);
            Connection connection = guest.with(guest.form().with(FormText.USER, cluster.user()));
            ClusterRow row = row(title, connection, openButton(title, connection), recentHealth);
            row.getStyleClass().add("home-recent");
            row.setMark(Icon.HISTORY.view());
            // These rows have no name to tell them apart.
            int others = endpoints.split(",", -1).length - 1;
            row.setAddress(others == 0 ? first : first + " +" + others, endpoints);
            row.menu().getItems().add(item("recent.remove", () -> forget.accept(cluster)));
            recent.getChildren().add(row);
        }
    }

    private String kind(Connection connection) {
        return connection.kind() == Connection.Kind.OTHER ? "" : texts.get("connection.kind." + connection.kind());
    }

    private static String address(ConnectForm form) {
        return form.withTunnel(ClusterRow.firstAddress(form.addresses()));
    }

    /** Creates a row that shows its progress and Cancel while the connection is being opened. */
    private ClusterRow row(String name, Connection connection, Button open, Map<Connection, BadgeLabel> labels) {
        Label progress = Nodes.shownWhen(Nodes.label(texts.get("connect.inProgress")), actions.isOpening(connection));
        Button cancel = Nodes.button(
                texts.get("cancel"),
                () -> {
                    open.requestFocus();
                    actions.cancel(connection);
                },
                Styles.FLAT,
                "cancel-opening");
        cancel.setAccessibleText(cancel.getText() + " " + name);
        BadgeLabel health = new BadgeLabel("home-health");
        health.setWrapText(true);
        health.show(actions.health(connection));
        labels.put(connection, health);
        ClusterRow row = new ClusterRow(name, tags(connection, health), copy, texts);
        row.coverAddress(progress);
        row.getStyleClass().add("home-entry");
        row.setButtons(List.of(open), List.of(Nodes.shownWhen(cancel, progress.visibleProperty())));
        return row;
    }

    private Node tags(Connection connection, Node health) {
        ObservableValue<Boolean> isProduction = actions.isProduction(connection);
        boolean isReadOnly = connection.form().cautions().contains(WriteCaution.READ_ONLY);
        Label environment = Nodes.label(kind(connection), "connection-kind");
        Nodes.shownWhen(
                environment,
                isProduction.map(marked -> !marked && !environment.getText().isEmpty()));
        return Nodes.row(
                "connection-tags",
                environment,
                new ConnectionTags(isProduction, new SimpleBooleanProperty(isReadOnly), texts),
                health);
    }

    private ClusterRow savedRow(Connection connection) {
        Button open = openButton(connection.name(), connection);
        open.setId("connection-" + connection.name());
        openButtons.put(connection, open);
        ClusterRow row = row(connection.name(), connection, open, savedHealth);
        row.setMark(connection.colour() == Connection.Colour.NONE ? Icon.CONNECT.view() : mark(connection.colour()));
        row.setAddress(address(connection.form()), connection.form().addresses());
        row.menu()
                .getItems()
                .addAll(
                        item("connection.edit", () -> actions.edit(connection)),
                        item("connection.duplicate", () -> actions.duplicate(connection)),
                        new SeparatorMenuItem(),
                        item("connection.delete", () -> actions.delete(connection)));
        return row;
    }

    private Button openButton(String name, Connection connection) {
        String addresses = connection.form().withTunnel(connection.form().addresses());
        Button open = Nodes.button(texts.get("welcome.open"), () -> actions.open(connection));
        open.setAccessibleText(texts.get("connection.open", name, addresses));
        open.setTooltip(new Tooltip(open.getAccessibleText()));
        return open;
    }

    /** Creates the dot that shows a connection's colour. */
    public static Region mark(Connection.Colour colour) {
        Region mark = new Region();
        mark.getStyleClass().addAll("connection-mark", "mark-" + colour.name().toLowerCase(Locale.ROOT));
        return mark;
    }

    private MenuItem item(String textKey, Runnable action) {
        return Nodes.menuItem(texts.get(textKey), action);
    }
}
