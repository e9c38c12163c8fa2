package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.browser.DirectoryView;
import io.e3fx.app.keys.editor.EditorActions;
import io.e3fx.app.keys.history.HistoryCommands;
import io.e3fx.app.keys.operations.NewNodeDialog;
import io.e3fx.app.keys.operations.OperationCommands;
import io.e3fx.app.keys.operations.SampleKeys;
import io.e3fx.app.keys.search.GoToDialog;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.CopyCommands;
import io.e3fx.app.page.MarkedKeys;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.page.WritePermissions;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyAccess;
import io.e3fx.client.kv.KeyNode;
import io.e3fx.keyspace.undo.JournaledKeys;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The commands on one cluster's keys, with confirmations where needed. Confined to the FX thread. */
final class KeyCommands implements EditorActions, DirectoryView.Actions {

    private final Page page;
    private final ShownCluster cluster;
    private final KeyAccess access;
    private final MarkedKeys bookmarks;
    private final OperationCommands operations;
    private final HistoryCommands history;
    private final WritePermissions permissions;

    /**
     * Creates the commands for a page.
     *
     * @param access records changes in the journal
     * @param bookmarks offered in the Go To dialog
     */
    KeyCommands(
            Page page,
            OperationCommands operations,
            JournaledKeys access,
            MarkedKeys bookmarks,
            WritePermissions permissions) {
        this.permissions = permissions;
        this.bookmarks = bookmarks;
        this.page = page;
        this.cluster = page.cluster();
        this.access = access;
        this.operations = operations;
        history = new HistoryCommands(page, operations, access);
    }

    void register(CommandTable table) {
        history.register(table);
        new CopyCommands(page).register(table);
        table.on(AppCommand.NEW_KEY, () -> newKey(cluster.selectedDirectory()))
                .on(AppCommand.NEW_IN_ORDER, () -> create(NewNodeDialog.Kind.IN_ORDER, cluster.selectedDirectory()))
                .on(AppCommand.DELETE, operations::deleteSelected)
                .on(AppCommand.REFRESH, this::refresh)
                .on(AppCommand.GO_TO, () -> new GoToDialog(page, bookmarks, access, this::find).show())
                .on(AppCommand.LOAD_SAMPLES, this::loadSamples);
        if (hasDirectories()) {
            table.on(AppCommand.NEW_DIRECTORY, () -> newDirectory(cluster.selectedDirectory()));
        }
    }

    @Override
    public void open(Key path) {
        cluster.keys().reveal(path);
    }

    @Override
    public void copy(String text, String what) {
        page.host().copy(text, what);
    }

    @Override
    public void newKey(Key directory) {
        create(NewNodeDialog.Kind.KEY, directory);
    }

    @Override
    public void newDirectory(Key directory) {
        create(NewNodeDialog.Kind.DIRECTORY, directory);
    }

    @Override
    public boolean hasDirectories() {
        return cluster.session().has(Trait.DIRECTORIES);
    }

    @Override
    public void delete(Key directory) {
        operations.deleteSelected();
    }

    @Override
    public void delete(KeyNode node) {
        operations.delete(List.of(node));
    }

    @Override
    public boolean hasHistory() {
        return history.isAvailable();
    }

    @Override
    public void restore(Key path) {
        history.showDeleted(path);
    }

    /** Reloads the tree, the editor and the permissions. */
    private void refresh() {
        cluster.keys().reloadAll();
        cluster.editor().reload();
        permissions.refresh();
        if (cluster.statusProperty().get().needsLogin()) {
            cluster.session().reconnect();
        }
    }

    /** Writes the sample keys, in their own directories. */
    private void loadSamples() {
        if (page.safeguard().mayWrite()) {
            page.safeguard().confirmIfProduction(page.text("menu.loadSamples"), this::writeSamples);
        }
    }

    private void writeSamples() {
        page.context().background().run(() -> SampleKeys.write(access), count -> {
            page.host().toast(page.text("samples.done", count));
            cluster.keys().reloadAll();
        });
    }

    /** Opens the typed key. If it does not exist, opens a key whose name differs only by quotes or a leading slash. */
    void find(String typed) {
        ConnectionSettings connection = cluster.session().access();
        Key parsed = connection.path(typed);
        if (parsed.isRoot()) {
            open(parsed);
            return;
        }
        Key literal = Key.of(Bytes.of(typed), connection.separator());
        Key other = connection.path(typed.startsWith("/") ? typed.substring(1) : "/" + typed);
        List<Key> candidates = (typed.equals(typed.strip())
                        ? Stream.of(parsed, literal, other)
                        : Stream.of(literal, parsed, other))
                .distinct()
                .toList();
        var _ = page.context()
                .background()
                .runInterruptibly(() -> existing(candidates).orElse(parsed), this::open);
    }

    private Optional<Key> existing(List<Key> candidates) throws InterruptedException {
        if (candidates.size() == 1) {
            return Optional.empty();
        }
        for (Key key : candidates) {
            try {
                if (access.findInTree(key)
                        .filter(node -> node.key().equals(key))
                        .isPresent()) {
                    return Optional.of(key);
                }
            } catch (EtcdException _) {
                // Try the next spelling of the key, which the user may have permission to read.
            }
        }
        return Optional.empty();
    }

    private void create(NewNodeDialog.Kind kind, Key directory) {
        if (!page.safeguard().mayWrite()) {
            return;
        }
        new NewNodeDialog(
                        page.host().window(),
                        kind,
                        new NewNodeDialog.Place(directory, cluster.session().access()),
                        access,
                        page.context(),
                        path -> {
                            page.host().toast(page.text("new.done", path.toString()));
                            open(path);
                        })
                .show();
    }
}
