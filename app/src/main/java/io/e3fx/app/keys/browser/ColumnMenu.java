package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.tree.Browsing;
import io.e3fx.app.keys.tree.ColumnOffer;
import io.e3fx.app.keys.tree.DirectoryTableViewModel;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.util.Subscription;

/** The menu of a directory's table, which offers the settings of its rows as columns. Confined to the FX thread. */
final class ColumnMenu extends ContextMenu {

    private final DirectoryTableViewModel model;
    private final ColumnHeader header;
    private final Texts texts;
    private final MenuItem status = new MenuItem();
    private List<String> offered = List.of();
    private Subscription reading = Subscription.EMPTY;

    ColumnMenu(DirectoryTableViewModel model, ColumnHeader header, Texts texts) {
        this.model = model;
        this.header = header;
        this.texts = texts;
        status.setDisable(true);
        setOnHidden(_ -> reading.unsubscribe());
    }

    void openBelow(Node anchor) {
        Point2D corner = anchor.localToScreen(0, anchor.getLayoutBounds().getHeight());
        open(anchor, corner.getX(), corner.getY());
    }

    /** Opens at once, and adds the settings as the rows are read. */
    void open(Node anchor, double screenX, double screenY) {
        reading.unsubscribe();
        fill(List.of());
        status.setText(texts.get("directory.fields.reading"));
        show(anchor.getScene().getWindow(), screenX, screenY);
        reading = model.offerFields(this::offer, _ -> status.setText(texts.get("directory.fields.failed")));
    }

    private void offer(ColumnOffer offer) {
        // Replacing the items would close the submenu that the user is in.
        if (!offer.paths().equals(offered)) {
            fill(offer.paths());
        }
        if (offer.isFinal()) {
            status.setText(
                    texts.get(offered.isEmpty() ? "directory.fields.none" : "directory.fields.from", offer.keyCount()));
        }
    }

    private void fill(List<String> paths) {
        offered = paths;
        Menu sort = new Menu(texts.get("directory.sort"));
        header.sortable()
                .forEach(by -> sort.getItems().add(Nodes.menuItem(header.title(by), () -> model.cycleOrder(by))));
        List<MenuItem> items = new ArrayList<>(List.of(
                sort,
                Nodes.menuItem(texts.get("menu.fitColumns"), header::fit),
                Nodes.menuItem(texts.get("menu.resetColumns"), header::reset),
                new SeparatorMenuItem(),
                status));
        // A setting that is a column stays in the menu even if no row has it, so that it can be removed.
        items.addAll(new PathMenus(this::item, texts.get("directory.fields.more"))
                .items(Stream.concat(paths.stream(), model.fields().stream())
                        .distinct()
                        .toList()));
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
