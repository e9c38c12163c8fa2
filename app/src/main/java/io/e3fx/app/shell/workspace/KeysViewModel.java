package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.editor.EditState;
import io.e3fx.app.keys.search.SearchViewModel;
import io.e3fx.app.keys.tree.DirectoryTableViewModel;
import io.e3fx.app.keys.tree.KeyTree;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Ticker;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** The Keys page without its views: the table, the search, and what is shown beside the tree. Confined to the FX thread. */
final class KeysViewModel implements AutoCloseable {
    private static final Duration TICK = Duration.ofSeconds(1);

    /** What is shown beside the tree. */
    sealed interface Content {
        record Editor() implements Content {}

        record Table(TreePath directory) implements Content {}

        /** The keys of this directory were created after the shown revision. */
        record AddedLater(TreePath directory, int keys) implements Content {}

        /** There are no keys, and no draft, hidden key or deleted key is open. */
        record NoKeys() implements Content {}
    }

    private final ClusterViewModel cluster;
    private final KeyTreeViewModel keys;
    private final DirectoryTableViewModel table;
    private final SearchViewModel search;
    private final Runnable refreshPermissions;
    private final Ticker ticker;
    private final ReadOnlyObjectWrapper<Content> content = new ReadOnlyObjectWrapper<>(new Content.Editor());
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * Creates a model that does nothing until {@link #start}.
     *
     * @param ticks runs an action on the FX thread. The mailbox would make an idle app render a frame each second.
     */
    KeysViewModel(ClusterViewModel cluster, Runnable refreshPermissions, Executor ticks) {
        this.cluster = cluster;
        this.refreshPermissions = refreshPermissions;
        PageContext context = cluster.context();
        keys = cluster.keys();
        table = new DirectoryTableViewModel(keys, cluster.browsingProperty());
        search = new SearchViewModel(
                keys.live(),
                keys::upToDateTree,
                context.choices()::encryption,
                cluster.session().access().separator());
        ticker = new Ticker(
                context.clock(),
                TICK,
                ticks,
                () -> keys.live().tick(context.clock().instant()));
    }

    /** Call it after the editor's view was built, which must show a key before it replaces the table. */
    void start() {
        subscriptions.add(cluster.editor().stateProperty().subscribe(this::show));
        subscriptions.watch(keys.linesProperty(), _ -> {
            EditState state = cluster.editor().stateProperty().get();
            boolean showsNoKeys = content.get() instanceof Content.NoKeys;
            if (state instanceof EditState.Gone || hasNothingToShow(state) != showsNoKeys) {
                show(state);
            }
        });
        ticker.play();
    }

    ReadOnlyObjectProperty<Content> contentProperty() {
        return content.getReadOnlyProperty();
    }

    DirectoryTableViewModel table() {
        return table;
    }

    SearchViewModel search() {
        return search;
    }

    /** Reloads the tree, the editor, the permissions and the search results. */
    void refresh() {
        keys.live().refresh();
        refreshPermissions.run();
        if (cluster.statusProperty().get().needsLogin()) {
            cluster.session().reconnect();
        }
    }

    /** Whether the top directory is loaded, so that it is known whether the keyspace is empty. */
    boolean isListed() {
        return listedTop().isPresent();
    }

    private Optional<KeyTree.Directory> listedTop() {
        return keys.treeProperty()
                .get()
                .directory(keys.top())
                .filter(_ -> keys.loader().status(keys.top()).isEmpty());
    }

    private void show(EditState state) {
        Content next = contentOf(state);
        if (next instanceof Content.Table(TreePath directory)) {
            // Load the directory even if it is already shown, because it may have been deleted and restored.
            keys.loader().ensureLoaded(directory);
            table.show(directory);
        }
        content.set(next);
    }

    private Content contentOf(EditState state) {
        if (hasNothingToShow(state)) {
            return new Content.NoKeys();
        }
        // A search result may be outdated, so a read wins.
        return switch (state) {
            case EditState.Gone gone
            when keys.marks().addedBelow(gone.key()) > 0 ->
                new Content.AddedLater(gone.key(), keys.marks().addedBelow(gone.key()));
            case EditState.Loading(TreePath path) when keys.isDirectory(path) -> new Content.Table(path);
            case EditState.Viewing viewing
            when !(viewing.node() instanceof KeyRow) ->
                new Content.Table(viewing.node().path());
            default -> new Content.Editor();
        };
    }

    private boolean hasNothingToShow(EditState state) {
        boolean isAtTop = state.path().orElse(keys.top()).equals(keys.top())
                && state.typed().isEmpty();
        return isAtTop
                && !cluster.source().isPast()
                && listedTop().filter(top -> top.children().isEmpty()).isPresent();
    }

    @Override
    public void close() {
        ticker.stop();
        subscriptions.close();
        search.close();
        table.close();
    }
}
