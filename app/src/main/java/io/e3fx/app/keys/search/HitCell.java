package io.e3fx.app.keys.search;

import io.e3fx.app.keys.browser.ChangeMark;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Nodes;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.Tooltip;

/** A search result: its name, its directory, and the matching part of its value. */
final class HitCell extends ListCell<Hit> {
    private final IconView glyph = new IconView(Icon.KEY);
    private final Label name = Nodes.label("", "key-name");
    private final Label badge = Nodes.label("", "badge");
    private final Label directory = Nodes.label("", "key-preview");
    private final Label excerpt = Nodes.label("", "search-excerpt");
    private final ChangeMark mark;
    private final Node content;
    private final KeyTreeViewModel keys;
    private final Function<Hit, String> badgeText;
    private final Function<Hit, Icon> icon;

    HitCell(Page page, Function<Hit, Icon> icon, Function<Hit, String> badgeText) {
        keys = page.cluster().keys();
        mark = new ChangeMark(page.context().texts());
        content = Nodes.column(
                "search-hit", Nodes.row("find-row", glyph, name, Nodes.spacer(), mark, badge), directory, excerpt);
        this.icon = icon;
        this.badgeText = badgeText;
        setPrefWidth(0);
        badge.setMinWidth(USE_PREF_SIZE);
        name.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        directory.setTextOverrun(OverrunStyle.LEADING_ELLIPSIS);
        setOnMouseEntered(_ -> setTooltip(isEmpty() ? null : new Tooltip(getAccessibleText())));
    }

    @Override
    protected void updateItem(Hit hit, boolean isEmpty) {
        super.updateItem(hit, isEmpty);
        refresh();
    }

    /** Updates the existing cell instead of recreating it, so that a click in progress is not lost. */
    void refresh() {
        Hit hit = getItem();
        setGraphic(hit == null ? null : content);
        if (hit != null) {
            glyph.show(icon.apply(hit));
            name.setText(hit.key().label());
            directory.setText(hit.key().parent().prefix().toString());
            excerpt.setText(hit.excerpt());
            badge.setText(badgeText.apply(hit));
            Nodes.show(directory, !hit.key().parent().isRoot());
            Nodes.show(excerpt, !hit.excerpt().isEmpty());
            Nodes.show(badge, !badge.getText().isEmpty());
            String change = mark.show(keys.marks().of(hit.key(), hit.isDirectory()), hit.isDirectory());
            String path = (hit.isDirectory() ? hit.key().prefix() : hit.key().bytes()).toString();
            setAccessibleText(
                    String.join(" ", path, hit.excerpt(), badge.getText()).strip() + change);
        }
    }
}
