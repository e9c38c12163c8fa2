package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.tree.Browsing;
import io.e3fx.app.keys.tree.DirectoryTableViewModel;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.util.Subscription;

/** The menu of a directory's table, which offers the fields of its visible rows as columns. Confined to the FX thread. */
final class ColumnMenu extends ContextMenu {

    private final DirectoryTableViewModel model;
    private final ColumnHeader header;
    private final Texts texts;
    private Subscription reading = Subscription.EMPTY;

    ColumnMenu(DirectoryTableViewModel model, ColumnHeader header, Texts texts) {
        this.model = model;
        this.header = header;
        this.texts = texts;
        setOnHidden(_ -> reading.unsubscribe());
    }

    /** Opens at once, and adds the fields when the rows have been read. */
    void open(Node anchor, double screenX, double screenY) {
        reading.unsubscribe();
        fill(List.of(), "directory.fields.reading");
        show(anchor.getScene().getWindow(), screenX, screenY);
        reading = model.offerFields(
                paths -> fill(paths, "directory.fields.none"), _ -> fill(List.of(), "directory.fields.failed"));
    }

    private void fill(List<String> offered, String ifNone) {
        Menu sort = new Menu(texts.get("directory.sort"));
        header.sortable()
                .forEach(by -> sort.getItems().add(Nodes.menuItem(header.title(by), () -> model.cycleOrder(by))));
        List<MenuItem> items = new ArrayList<>(List.of(
                sort,
                Nodes.menuItem(texts.get("menu.fitColumns"), header::fit),
                Nodes.menuItem(texts.get("menu.resetColumns"), header::reset),
                new SeparatorMenuItem()));
        Map<String, Menu> objects = new HashMap<>();
        // A field that is a column stays in the menu even if no visible row has it, so that it can be removed.
        for (String path : Stream.concat(offered.stream(), model.fields().stream())
                .distinct()
                .toList()) {
            String outer = path.split("[.\\[]", 2)[0];
            if (outer.isEmpty() || outer.equals(path)) {
                items.add(item(path));
                continue;
            }
            if (!objects.containsKey(outer)) {
                Menu object = new Menu(outer);
                object.setMnemonicParsing(false);
                objects.put(outer, object);
                items.add(object);
            }
            Objects.requireNonNull(objects.get(outer)).getItems().add(item(path));
        }
        if (offered.isEmpty()) {
            items.add(new MenuItem(texts.get(ifNone)));
            items.getLast().setDisable(true);
        }
        getItems().setAll(items);
    }

    private MenuItem item(String path) {
        CheckMenuItem item = new CheckMenuItem(path);
        item.setMnemonicParsing(false);
        item.setSelected(model.fields().contains(path));
        item.setDisable(!item.isSelected() && model.fields().size() == Browsing.MAX_FIELDS);
        item.setOnAction(_ -> model.toggleField(path));
        return item;
    }
}
