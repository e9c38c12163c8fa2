package io.e3fx.app.keys.history;

import io.e3fx.app.keys.operations.OperationCommands;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.session.history.PastKeys;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskLabel.Activity;
import io.e3fx.keyspace.undo.JournaledKeys;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Commands that show and restore earlier versions of one cluster's keys. Confined to the FX thread. */
public final class HistoryCommands {

    private final Page page;
    private final ShownCluster cluster;
    private final OperationCommands operations;
    private final JournaledKeys access;

    /**
     * Creates the commands for the page's cluster.
     *
     * @param access records each restore in the journal
     */
    public HistoryCommands(Page page, OperationCommands operations, JournaledKeys access) {
        this.page = page;
        this.cluster = page.cluster();
        this.operations = operations;
        this.access = access;
    }

    public void register(CommandTable table) {
        table.on(AppCommand.HISTORY, this::showVersions)
                .on(AppCommand.DELETED, () -> showDeleted(cluster.selectedDirectory()))
                .on(AppCommand.BROWSE_REVISION, this::browse);
    }

    /** Whether the cluster provides key history. */
    public boolean isAvailable() {
        return cluster.session().past().isPresent();
    }

    /** Shows the selected key's versions or, for a directory, its deleted keys. */
    private void showVersions() {
        Optional<Key> selected = cluster.keys().selectedProperty().get();
        if (selected.filter(path -> !cluster.isDirectory(path)).isEmpty()) {
            showDeleted(cluster.selectedDirectory());
            return;
        }
        Key key = selected.get();
        withHistory((past, revisions) -> {
            JournaledKeys keys = access.asOneEntry(new TaskLabel(Activity.RESTORE, key.toString()));
            new HistoryDialog(page, key, past, revisions, keys, () -> {
                        operations.done(page.text("history.done", key), keys.number());
                        cluster.keys().reveal(key);
                    })
                    .show();
        });
    }

    /** Offers to restore this key, and the deleted keys below it. */
    public void showDeleted(Key path) {
        withHistory((past, revisions) ->
                new DeletedDialog(page, path, past, revisions, keys -> restore(path, keys)).show());
    }

    private void browse() {
        Key start =
                cluster.keys().selectedProperty().get().orElse(cluster.keys().top());
        withHistory((_, revisions) -> new RevisionDialog(page.host().window(), page, revisions, start).open(0));
    }

    private void withHistory(BiConsumer<PastKeys, PastRevisions> action) {
        Optional<PastKeys> past = cluster.session().past();
        Optional<PastRevisions> revisions = cluster.session().pastRevisions();
        if (past.isPresent() && revisions.isPresent()) {
            action.accept(past.get(), revisions.get());
        } else {
            page.host().warn(page.text("past.v2"));
        }
    }

    private void restore(Key path, List<KeyEntry> keys) {

        Key first = keys.getFirst().key();

        operations.run(
                new TaskLabel(Activity.RESTORE, (keys.size() == 1 ? first : path).toString()),
                Plan.restoring(keys, page.context().clock().instant()),
                () -> cluster.keys().reveal(first));
    }
}
