package io.e3fx.app.keys.tabs;

import atlantafx.base.theme.Styles;
import atlantafx.base.theme.Tweaks;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.WholeTabs;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.MenuButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.shape.Rectangle;

/**
 * The tab strip for open keys and directories. If the tabs overflow, the strip scrolls and a menu at its end lists
 * them. The arrow keys switch tabs, and Delete closes one.
 */
public final class KeyTabsView extends HBox implements AutoCloseable {

    /** Actions that the strip delegates to the enclosing window. */
    public interface Host {
        /** Whether this is a directory, as far as is known. */
        boolean isDirectory(TreePath path);

        /** Closes the matching tabs, and notifies the user that their drafts are retained. */
        void close(Predicate<TreePath> isClosed);

        void copyPath(TreePath path);

        /** Focuses the content of the active tab. */
        void focusContent();
    }

    private final KeyTabsViewModel model;
    private final Host host;
    private final Texts texts;
    private final ObservableValue<Set<TreePath>> drafts;
    private final HBox strip = new HBox();
    private final IntegerProperty selectedIndex = new SimpleIntegerProperty(-1);
    private final MenuButton all = Nodes.unshrinkable(new MenuButton());
    private final Map<TreePath, KeyTabHandle> handles = new HashMap<>();
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * Creates the strip.
     *
     * @param drafts the keys that have drafts
     */
    public KeyTabsView(KeyTabsViewModel model, ObservableValue<Set<TreePath>> drafts, Host host, Texts texts) {
        this.model = model;
        this.drafts = drafts;
        this.host = host;
        this.texts = texts;
        getStyleClass().add("key-tabs");
        strip.getStyleClass().add("key-tab-strip");
        strip.setAccessibleText(texts.get("tabs.accessible"));
        strip.setMinWidth(0);
        Rectangle clip = new Rectangle();
        clip.widthProperty().bind(strip.widthProperty());
        clip.heightProperty().bind(strip.heightProperty());
        strip.setClip(clip);
        all.setId("all-tabs");
        all.setGraphic(new IconView(Icon.CHEVRON_DOWN));
        all.getStyleClass().addAll("button-icon", Styles.FLAT, Tweaks.NO_ARROW, Styles.SMALL);
        all.setAccessibleText(texts.get("tabs.all"));
        all.setOnShowing(_ -> populateTabMenu());
        getChildren().addAll(Nodes.grow(strip), all);
        WholeTabs.install(strip, selectedIndex, /* pinsFirst= */ false);
        strip.addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
        subscriptions.onChange(this::show, model.tabsProperty(), drafts);
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    /** Updates the icons whenever the tree changes, because a tab can open before its path has been listed. */
    void followTree(ObservableValue<?> tree) {
        subscriptions.onChange(() -> handles.values().forEach(KeyTabHandle::updateIcon), tree);
    }

    private void show() {
        KeyTabs now = model.tabsProperty().get();
        Map<TreePath, String> titles = now.titles();
        Deque<KeyTabHandle> spare = new ArrayDeque<>(handles.values());
        handles.keySet().retainAll(Set.copyOf(model.paths()));
        spare.removeAll(handles.values());
        List<KeyTabHandle> shown = new ArrayList<>();
        for (KeyTabs.Tab tab : now.tabs()) {
            KeyTabHandle handle = handles.computeIfAbsent(
                    tab.path(),
                    path -> spare.isEmpty() ? handle(path) : spare.pop().reuseFor(path));
            handle.show(
                    titles.getOrDefault(tab.path(), tab.path().toString()),
                    tab.isPinned(),
                    drafts.getValue().contains(tab.path()),
                    now.shown().filter(tab.path()::equals).isPresent());
            shown.add(handle);
        }
        boolean hadFocus = strip.getChildren().stream().anyMatch(Node::isFocused);
        Nodes.setChildren(strip, shown);
        Nodes.show(this, !shown.isEmpty());
        Optional<KeyTabHandle> selected = now.shown().map(handles::get);
        selectedIndex.set(selected.map(shown::indexOf).orElse(-1));
        if (hadFocus) {
            selected.ifPresent(Node::requestFocus);
        }
    }

    private KeyTabHandle handle(TreePath path) {
        return Nodes.unshrinkable(new KeyTabHandle(path, model, host, texts));
    }

    /**
     * Shows or hides the overflow menu, then lays out the children. The menu is toggled here because JavaFX may lose
     * changes that are made during a child's layout.
     */
    @Override
    protected void layoutChildren() {
        double wanted = snappedLeftInset() + snappedRightInset();
        for (Node child : getManagedChildren()) {
            if (!child.equals(all)) {
                wanted += snapSizeX(child.prefWidth(-1));
            }
        }
        Nodes.show(all, wanted > getWidth());
        super.layoutChildren();
    }

    private void populateTabMenu() {
        all.getItems()
                .setAll(model.paths().stream()
                        .map(path -> Nodes.menuItem(path.toString(), () -> model.show(path)))
                        .toList());
    }

    private void pressed(KeyEvent press) {
        if (press.isAltDown()) {
            return;
        }
        switch (Shortcuts.isDelete(press) ? KeyCode.DELETE : press.getCode()) {
            case LEFT -> model.previous();
            case RIGHT -> model.next();
            case ENTER, SPACE -> host.focusContent();
            case DELETE -> model.tabsProperty().get().shown().ifPresent(path -> host.close(path::equals));
            default -> {
                return;
            }
        }
        press.consume();
    }
}
