package io.e3fx.app.connect;

import atlantafx.base.theme.Styles;
import atlantafx.base.theme.Tweaks;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Lists the saved connections by group, each with a menu of actions. */
public final class ConnectionsView extends VBox {

    /** The actions that the view delegates to the window. */
    public interface Actions {
        void open(Connection connection);

        /** Prompts for a new connection. */
        void add();

        void edit(Connection connection);

        void duplicate(Connection connection);

        void delete(Connection connection);

        void importFile();

        void exportFile();
    }

    private final Actions actions;
    private final Texts texts;

    public ConnectionsView(Actions actions, Texts texts) {
        this.actions = actions;
        this.texts = texts;
        getStyleClass().add("connections");
        show(List.of());
    }

    /** Shows the connections, sorted by group and name. */
    public void show(List<Connection> connections) {
        MenuButton menu = menu(
                texts.get("connections.more"),
                item("connections.takeFile", Icon.DIRECTORY_OPEN, actions::importFile),
                item("connections.giveFile", Icon.SAVE, actions::exportFile));
        menu.setId("connections-more");
        Button add = Nodes.iconButton(Icon.ADD, texts.get("connections.add"), actions::add);
        add.setId("connections-add");
        HBox title = new HBox(Nodes.label(texts.get("connections.title"), "section-title"), Nodes.spacer(), add, menu);
        title.setAlignment(Pos.CENTER_LEFT);
        getChildren().setAll(title);
        if (connections.isEmpty()) {
            getChildren().add(Nodes.paragraph(texts.get("connections.none"), "remark"));
        }
        List<Connection> sorted = new ArrayList<>(connections);
        sorted.sort(Comparator.comparing(ConnectionsView::groupOrder)
                .thenComparing(each -> each.name().toLowerCase(Locale.ROOT)));
        String group = "";
        for (Connection connection : sorted) {
            if (!connection.group().equals(group)) {
                group = connection.group();
                getChildren().add(Nodes.label(group, "connection-group"));
            }
            getChildren().add(row(connection));
        }
    }

    private static String groupOrder(Connection connection) {
        return connection.group().toLowerCase(Locale.ROOT);
    }

    private HBox row(Connection connection) {
        String addresses = connection.form().addresses();
        String first = addresses.split(",", 2)[0];
        HBox name = Nodes.row("connection-words", Nodes.label(connection.name(), "connection-name"));
        if (connection.kind() != Connection.Kind.OTHER) {
            name.getChildren()
                    .add(Nodes.label(
                            texts.get("connection.kind." + connection.kind()),
                            "connection-kind",
                            "kind-" + connection.kind().name().toLowerCase(Locale.ROOT)));
        }
        VBox lines = new VBox(name, Nodes.label(connection.form().withTunnel(first), "connection-address"));
        HBox words = Nodes.row(
                "connection-words",
                connection.colour() == Connection.Colour.NONE ? Icon.CONNECT.view() : mark(connection.colour()),
                lines);
        Button open = Nodes.button("", () -> actions.open(connection), Styles.FLAT, "connection-open");
        open.setGraphic(words);
        open.setId("connection-" + connection.name());
        open.setAccessibleText(texts.get(
                "connection.open", connection.name(), connection.form().withTunnel(addresses)));

        open.setAlignment(Pos.CENTER_LEFT);
        open.setMaxWidth(Double.MAX_VALUE);
        open.setTooltip(new Tooltip(addresses));
        HBox.setHgrow(open, Priority.ALWAYS);
        MenuButton menu = menu(
                texts.get("connection.more", connection.name()),
                item("connection.edit", Icon.EDIT, () -> actions.edit(connection)),
                item("connection.duplicate", Icon.COPY, () -> actions.duplicate(connection)),
                item("connection.delete", Icon.DELETE, () -> actions.delete(connection)));
        HBox row = new HBox(open, menu);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    /** Creates the dot that shows a connection's colour. */
    public static Region mark(Connection.Colour colour) {
        Region mark = new Region();
        mark.getStyleClass().addAll("connection-mark", "mark-" + colour.name().toLowerCase(Locale.ROOT));
        return mark;
    }

    private static MenuButton menu(String name, MenuItem... items) {
        MenuButton menu = new MenuButton("", new IconView(Icon.MORE), items);
        menu.setAccessibleText(name);
        menu.getStyleClass().addAll(Styles.FLAT, Styles.BUTTON_ICON, Tweaks.NO_ARROW);
        return menu;
    }

    private MenuItem item(String text, Icon icon, Runnable action) {
        MenuItem item = new MenuItem(texts.get(text), new IconView(icon));
        item.setOnAction(_ -> action.run());
        return item;
    }
}
