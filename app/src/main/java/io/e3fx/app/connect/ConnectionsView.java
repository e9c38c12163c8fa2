package io.e3fx.app.connect;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.ClusterRow;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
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
        List<Connection> sorted = new ArrayList<>(connections);
        sorted.sort(Comparator.comparing(ConnectionsView::groupOrder)
                .thenComparing(each -> each.name().toLowerCase(Locale.ROOT)));
        String group = "";
        for (Connection connection : sorted) {
            if (!connection.group().equals(group)) {
                group = connection.group();
                saved.getChildren().add(Nodes.label(group, "connection-group"));
            }
            saved.getChildren().add(row(connection));
        }
    }

    /** Shows the recent addresses in the given order. */
    public void showRecent(List<String> addresses, Consumer<String> connect, Consumer<String> forget) {
        recent.getChildren().setAll(Nodes.label(texts.get("recent.title"), "connection-group"));
        Nodes.show(recent, !addresses.isEmpty());
        for (String endpoints : addresses) {
            String first = ClusterRow.firstAddress(endpoints);
            String host = first.replaceFirst(":\\d+$", "");
            ClusterRow row = new ClusterRow(host, Optional.empty(), copy, texts);
            row.getStyleClass().addAll("home-entry", "home-recent");
            row.setMark(Icon.HISTORY.view());
            // These rows have no name to tell them apart.
            int others = endpoints.split(",", -1).length - 1;
            row.setAddress(others == 0 ? first : first + " +" + others, endpoints);
            row.setButtons(List.of(openButton(host, endpoints, () -> connect.accept(endpoints))), List.of());
            row.menu().getItems().add(item("recent.remove", () -> forget.accept(endpoints)));
            recent.getChildren().add(row);
        }
    }

    private static String groupOrder(Connection connection) {
        return connection.group().toLowerCase(Locale.ROOT);
    }

    private Optional<Node> badge(Connection.Kind kind) {
        if (kind == Connection.Kind.OTHER) {
            return Optional.empty();
        }
        return Optional.of(Nodes.label(
                texts.get("connection.kind." + kind),
                "connection-kind",
                "kind-" + kind.name().toLowerCase(Locale.ROOT)));
    }

    private ClusterRow row(Connection connection) {
        ConnectForm form = connection.form();
        ClusterRow row = new ClusterRow(connection.name(), badge(connection.kind()), copy, texts);
        row.getStyleClass().add("home-entry");
        row.setMark(connection.colour() == Connection.Colour.NONE ? Icon.CONNECT.view() : mark(connection.colour()));
        row.setAddress(form.withTunnel(ClusterRow.firstAddress(form.addresses())), form.addresses());
        Button open = openButton(connection.name(), form.withTunnel(form.addresses()), () -> actions.open(connection));
        open.setId("connection-" + connection.name());
        row.setButtons(List.of(open), List.of());
        row.menu()
                .getItems()
                .addAll(
                        item("connection.edit", () -> actions.edit(connection)),
                        item("connection.duplicate", () -> actions.duplicate(connection)),
                        new SeparatorMenuItem(),
                        item("connection.delete", () -> actions.delete(connection)));
        return row;
    }

    private Button openButton(String name, String addresses, Runnable action) {
        Button open = Nodes.button(texts.get("welcome.open"), action);
        open.setAccessibleText(texts.get("connection.open", name, addresses));
        open.setTooltip(new Tooltip(open.getAccessibleText()));
        Nodes.ignoreDoubleClicks(open);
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
