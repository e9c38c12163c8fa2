package io.e3fx.app.keys.tabs;

import io.e3fx.app.keys.editor.EditorViewModel;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.ui.Subscriptions;
import java.util.Optional;
import javafx.util.Subscription;

/**
 * Synchronizes the tree, the tabs and the editor: the tree's selection and the active tab follow each other, and
 * editing a key pins its tab. Confined to the FX thread.
 */
public final class TabsSync {

    private final KeyTreeViewModel keys;
    private final KeyTabsViewModel tabs;
    private final EditorViewModel editor;

    public TabsSync(KeyTreeViewModel keys, KeyTabsViewModel tabs, EditorViewModel editor) {
        this.keys = keys;
        this.tabs = tabs;
        this.editor = editor;
    }

    /** Synchronizes the models until the subscription is cancelled. */
    public Subscription follow() {
        Subscriptions subscriptions = new Subscriptions();
        subscriptions.add(keys.shownProperty().subscribe(path -> path.ifPresent(tabs::show)));
        subscriptions.add(tabs.tabsProperty().subscribe(this::show));
        subscriptions.add(editor.draftKeysProperty().subscribe(all -> all.forEach(tabs::pin)));
        subscriptions.add(editor.stateProperty()
                .subscribe(state -> state.typed().flatMap(_ -> state.path()).ifPresent(tabs::pin)));
        return subscriptions::close;
    }

    private void show(KeyTabs now) {
        editor.keepOpen(tabs.paths());
        editor.select(now.shown());
        if (!now.shown().equals(keys.shownProperty().get())) {
            now.shown().ifPresentOrElse(keys::display, () -> keys.select(Optional.empty()));
        }
    }
}
