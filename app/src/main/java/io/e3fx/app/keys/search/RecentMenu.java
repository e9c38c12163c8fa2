package io.e3fx.app.keys.search;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.search.RecentSearches.Entry;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import java.util.List;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.MouseEvent;

/** The Find field's drop-down list of recent searches, and its button. Confined to the FX thread. */
final class RecentMenu {
    private static final int MAX_TEXT_CHARS = 60;

    private final Texts texts;
    private final SearchForm form;
    private final RecentSearches searches = new RecentSearches();
    private final ContextMenu menu = new ContextMenu();
    private final Button button;

    RecentMenu(Texts texts, SearchForm form) {
        this.texts = texts;
        this.form = form;
        String name = Shortcuts.label(texts, texts.get("search.recent"), "Up");
        button = Nodes.iconButton(Icon.CHEVRON_DOWN, name, this::open, Styles.SMALL, "clear");
        button.setId("search-recent");
        button.setFocusTraversable(false);
        Nodes.show(button, false);
        // A menu stays open after a click on its owner. The button must not open it again.
        form.field().addEventFilter(MouseEvent.MOUSE_PRESSED, press -> {
            if (menu.isShowing()) {
                menu.hide();
                press.consume();
            }
        });
        form.field().textProperty().subscribe((before, text) -> {
            menu.hide();
            if (!text.startsWith(before)) {
                searches.settle();
            }
        });
    }

    Node button() {
        return button;
    }

    /** Remembers the form's search. */
    void add() {
        searches.add(form.entry());
        showButton();
    }

    /** Remembers the form's search, unless the user goes on to refine it. */
    void addTentative() {
        searches.addTentative(form.entry());
        showButton();
    }

    /** Opens the list at the newest search that the form does not have already, so that Enter runs it. */
    void open() {
        List<Entry> entries = searches.list();
        if (entries.isEmpty()) {
            return;
        }
        menu.getItems().clear();
        for (Entry entry : entries) {
            menu.getItems().add(Nodes.menuItem(describe(entry), () -> recall(entry)));
        }
        menu.getItems().addAll(new SeparatorMenuItem(), Nodes.menuItem(texts.get("search.recent.clear"), this::clear));
        form.field().requestFocus();
        menu.show(form.field(), Side.BOTTOM, 0, 0);
        boolean skipsFirst = entries.size() > 1 && entries.getFirst().equals(form.entry());
        Node row = menu.getItems().get(skipsFirst ? 1 : 0).getStyleableNode();
        if (row != null) {
            row.requestFocus();
        }
    }

    private void recall(Entry entry) {
        searches.settle();
        form.recall(entry);
        add();
    }

    private void clear() {
        // The field would bring its search back into the list.
        form.reset();
        searches.clear();
        showButton();
    }

    private String describe(Entry entry) {
        String text = Texts.truncated(entry.input().text(), MAX_TEXT_CHARS);
        String options = String.join(texts.get("search.recent.between"), form.describeOptions(entry));
        if (text.isEmpty() || options.isEmpty()) {
            return text + options;
        }
        return texts.get("search.recent.entry", text, options);
    }

    private void showButton() {
        Nodes.show(button, !searches.list().isEmpty());
    }
}
