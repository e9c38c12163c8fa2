package io.e3fx.app.history;

import io.e3fx.app.changes.JournaledKeys;
import io.e3fx.app.changes.JournaledKeys.Together;
import io.e3fx.app.changes.TaskLabel;
import io.e3fx.app.changes.TaskLabel.Activity;
import io.e3fx.app.operations.OnExisting;
import io.e3fx.app.operations.OperationCommands;
import io.e3fx.app.operations.Transfer;
import io.e3fx.app.operations.TransferPlan;
import io.e3fx.app.operations.TransferRun;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.PageHost;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.session.PastKeys;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What keys of one cluster were, and bringing it back. Confined to the FX thread. */
public final class HistoryCommands {

    private final ShownCluster cluster;
    private final OperationCommands operations;
    private final JournaledKeys access;
    private final PageContext context;
    private final PageHost host;

    /**
     * For the cluster of this page.
     *
     * @param access remembers what is brought back
     */
    public HistoryCommands(Page page, OperationCommands operations, JournaledKeys access) {
        this.cluster = page.cluster();
        this.operations = operations;
        this.access = access;
        this.context = page.context();
        this.host = page.host();
    }

    /** Lets the menu do this. */
    public void register(CommandTable table) {
        table.on(AppCommand.HISTORY, this::showVersions)
                .on(AppCommand.DELETED, () -> showDeleted(cluster.chosenDirectory()));
    }

    /** Whether the cluster tells what its keys were. */
    public boolean isKept() {
        return cluster.session().past().isPresent();
    }

    /** Of a directory it is what was deleted in it. */
    private void showVersions() {
        Optional<Key> chosen = cluster.keys().selectedProperty().get();
        if (chosen.filter(path -> !cluster.isDirectory(path)).isEmpty()) {
            showDeleted(cluster.chosenDirectory());
            return;
        }
        Key key = chosen.get();
        past().ifPresent(past -> {
            Together keys = access.together(new TaskLabel(Activity.RESTORE, key.toString()));
            new HistoryDialog(host.window(), key, past, keys, context, () -> {
                        operations.done(context.texts().get("history.done", key), keys.number());
                        cluster.keys().reveal(key);
                    })
                    .show();
        });
    }

    /** Offers to make deleted keys again: this one, and those below it. */
    public void showDeleted(Key path) {
        past().ifPresent(past ->
                new DeletedDialog(host.window(), path, past, context, keys -> bringBack(path, keys)).show());
    }

    private Optional<PastKeys> past() {
        Optional<PastKeys> past = cluster.session().past();
        if (past.isEmpty()) {
            host.warn(context.texts().get("past.v2"));
        }
        return past;
    }

    private void bringBack(Key path, List<KeyNode> keys) {
        Instant now = context.clock().instant();
        Key first = keys.getFirst().key();
        TransferPlan plan = new TransferPlan(
                Transfer.Kind.RESTORE,
                keys.stream()
                        .map(key -> new TransferPlan.Item(key, key.key(), TransferPlan.Place.FREE, Optional.empty()))
                        .toList(),
                now,
                List.of());
        operations.run(
                new TaskLabel(Activity.RESTORE, (keys.size() == 1 ? first : path).toString()),
                access -> new TransferRun(access, plan, OnExisting.SKIP, OperationCommands.limits(), context.clock()),
                () -> cluster.keys().reveal(first));
    }
}
