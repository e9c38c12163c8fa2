package io.e3fx.app.shell.workspace;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.editor.EditState;
import io.e3fx.app.keys.editor.EditState.Theirs.Removal;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.EmptyState;
import io.e3fx.app.ui.Nodes;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Button;

/**
 * What the editor shows for a key that does not exist. It offers to create the key, to restore it, and to look for it in
 * the other keyspace. Confined to the FX thread.
 */
final class MissingKey {
    private static final int MAX_DELETED_KEYS = 1_000;

    private final Page page;
    private final EmptyState view = new EmptyState();
    private final Button create;
    private final Button restore;
    private final Button showOther;

    /** The latest deletions. The editor knows only of one that happens while it shows the key. */
    private final SequencedSet<Bytes> deleted = new LinkedHashSet<>();

    private TreePath key = TreePath.ROOT;
    private Removal how = Removal.UNKNOWN;

    /**
     * Creates the view.
     *
     * @param showOtherApi switches to the other keyspace, and returns it
     */
    MissingKey(Page page, CommandTable table, KeyCommands commands, Supplier<ShownCluster> showOtherApi) {
        this.page = page;
        create = Nodes.button(Icon.ADD_KEY, page.text("editor.gone.create"), () -> commands.createMissing(key));
        create.setId("create-missing");
        Nodes.shownWhen(table.bind(AppCommand.NEW_KEY, create), table.offeredProperty(AppCommand.NEW_KEY));
        restore = Nodes.button(Icon.HISTORY, "", () -> commands.restore(key));
        restore.setId("bring-back");
        Nodes.show(restore, commands.hasHistory());
        showOther = KeyspaceSwitch.offer(page, "missing-other-api", () -> openIn(showOtherApi.get()));
        page.scope().onChange(this::describe, page.counts());
        page.cluster().onWatchUpdates(this::noteDeletions);
    }

    Node show(EditState.Gone gone) {
        key = gone.key();
        how = gone.how();
        boolean wasDeleted = how != Removal.UNKNOWN || deleted.contains(key.bytes());
        Nodes.toggleStyleClass(create, Styles.ACCENT, !wasDeleted);
        Nodes.toggleStyleClass(restore, Styles.ACCENT, wasDeleted);
        restore.setText(page.text(wasDeleted ? "editor.gone.bringBack" : "editor.gone.history"));
        if (wasDeleted) {
            view.display(Icon.DELETE, "", "", restore, create, showOther);
        } else {
            view.display(Icon.SEARCH, "", "", create, showOther, restore);
        }
        describe();
        return view;
    }

    private void describe() {
        boolean mayBeInOther =
                how == Removal.UNKNOWN && KeyspaceSwitch.otherKeys(page).isPresent();
        Nodes.show(showOther, mayBeInOther);
        String sentence = mayBeInOther
                ? page.text("editor.gone.inApi", key, page.session().access().api())
                : page.text("editor.gone." + how, key);
        view.setTexts(page.text("editor.gone.title." + how), sentence);
    }

    private void openIn(ShownCluster other) {
        other.keys().display(other.session().access().path(key.toString()));
    }

    private void noteDeletions(List<WatchUpdate> updates) {
        for (WatchUpdate update : updates) {
            if (update instanceof WatchUpdate.Changed(var event) && event.isDelete()) {
                deleted.addLast(event.node().path().bytes());
            }
            if (deleted.size() > MAX_DELETED_KEYS) {
                deleted.removeFirst();
            }
        }
    }
}
