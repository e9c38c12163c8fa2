package io.e3fx.app.keys.search;

import io.e3fx.app.keys.browser.ChangeMark;
import io.e3fx.app.keys.browser.SiblingName;
import io.e3fx.app.keys.tree.Children;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Nodes;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.Tooltip;

/** A search result: its name and directory, and then the matching part of its value. All cells have one height. */
final class HitCell extends ListCell<Hit> {
    private final IconView glyph = new IconView(Icon.KEY);
    private final SiblingName name = new SiblingName("key-name");
    private final Label badge = Nodes.hiddenWhenEmpty(Nodes.unshrinkable(Nodes.label("", "badge")));
    private final Label directory = Nodes.label("", "key-preview", "search-directory");

    /** Takes the second line of a directory or a bookmark, which has no value. */
    private final Label directoryBelow = Nodes.label("", "key-preview");

    private final ExcerptLine excerpt = new ExcerptLine();
    private final ChangeMark mark;
    private final Node content;
    private final KeyTreeViewModel keys;
    private final Function<Hit, String> badgeText;
    private final Function<Hit, Icon> icon;
    private final Function<Hit, Optional<String>> value;

    /** Creates a cell. {@code value} returns the text of a hit's value line, or empty if it has no such line. */
    HitCell(
            Page page,
            KeyTreeViewModel keys,
            Function<Hit, Icon> icon,
            Function<Hit, String> badgeText,
            Function<Hit, Optional<String>> value) {
        this.value = value;
        this.keys = keys;
        mark = new ChangeMark(page.context().texts());
        Node firstLine = Nodes.row("find-row", glyph, name, Nodes.grow(directory), mark, badge);
        content = Nodes.column("search-hit", firstLine, directoryBelow, excerpt);
        this.icon = icon;
        this.badgeText = badgeText;
        setPrefWidth(0);
        name.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        directory.setTextOverrun(OverrunStyle.LEADING_ELLIPSIS);
        directoryBelow.setTextOverrun(OverrunStyle.LEADING_ELLIPSIS);
        setOnMouseEntered(_ -> setTooltip(isEmpty() ? null : new Tooltip(getAccessibleText())));
    }

    @Override
    protected void updateItem(Hit hit, boolean isEmpty) {
        super.updateItem(hit, isEmpty);
        refresh();
    }

    private int sharedPrefix() {
        List<Hit> hits = getListView() == null ? List.of() : getListView().getItems();
        return Children.sharedPrefix(
                getIndex(), hits.size(), index -> hits.get(index).key().label());
    }

    /** Updates the existing cell instead of recreating it, so that a click in progress is not lost. */
    void refresh() {
        Hit hit = getItem();
        setGraphic(hit == null ? null : content);
        if (hit != null) {
            glyph.show(icon.apply(hit));
            name.show(hit.key().label(), this::sharedPrefix);
            Optional<String> line = value.apply(hit);
            String parent = hit.key().parent().prefix().toString();
            directory.setText(line.isPresent() ? parent : "");
            directoryBelow.setText(parent);
            Nodes.toggleStyleClass(directory, "filled", !directory.getText().isEmpty());
            excerpt.show(line.orElse(""), hit.match());
            badge.setText(badgeText.apply(hit));
            Nodes.show(directoryBelow, line.isEmpty());
            Nodes.show(excerpt, line.isPresent());
            String change = mark.show(keys.marks().of(hit.key(), hit.isDirectory()), hit.isDirectory());
            String path = (hit.isDirectory() ? hit.key().prefix() : hit.key().bytes()).toString();
            setAccessibleText(
                    String.join(" ", path, line.orElse(""), badge.getText()).strip() + change);
        }
    }
}
