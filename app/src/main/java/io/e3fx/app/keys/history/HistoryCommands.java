package io.e3fx.app.keys.history;

import io.e3fx.app.keys.operations.OperationCommands;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.session.KeySource;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskLabel.Activity;
import io.e3fx.keyspace.undo.JournaledKeys;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;
import javafx.scene.layout.BorderPane;

/** Commands that show and restore earlier versions of one cluster's keys. Confined to the FX thread. */
public final class HistoryCommands {

    private final Page page;
    private final ShownCluster cluster;
    private final OperationCommands operations;

    private final TimeTravelViewModel travel;

    /** Creates the commands. The page's session must have a history. */
    public HistoryCommands(Page page, KeyTreeViewModel keys, OperationCommands operations) {
        this.page = page;
        this.cluster = page.cluster();
        this.operations = operations;
        travel = new TimeTravelViewModel(page, keys::showMarks);
    }

    /**
     * Registers the commands. Also shows the revision bar at the top of the Keys page while a past revision is
     * displayed.
     */
    public void register(CommandTable table, BorderPane keysPage, Consumer<Link> follow) {
        Optional<Consumer<Link>> toEvents = page.session().isSnapshot() ? Optional.empty() : Optional.of(follow);
        RevisionBar bar =
                new RevisionBar(travel, table, page.context().texts(), new LaterChange(page, table), toEvents);
        ObservableValue<Boolean> isPast = cluster.sourceProperty().map(KeySource::isPast);
        page.scope().watch(isPast, isShown -> {
            boolean hadFocus = bar.isFocusWithin();
            keysPage.setTop(isShown ? bar : null);
            if (isShown) {
                bar.focus();
            } else if (hadFocus) {
                table.run(AppCommand.FOCUS_TREE);
            }
        });
        table.on(AppCommand.HISTORY, () -> showVersions(0))
                .on(AppCommand.DELETED, () -> showDeleted(cluster.selectedDirectory()))
                .toggle(AppCommand.BROWSE_REVISION, isPast, this::toggleTravel)
                .on(AppCommand.PREVIOUS_CHANGE, () -> travel.step(-1))
                .on(AppCommand.NEXT_CHANGE, () -> travel.step(1))
                .enableWhen(AppCommand.PREVIOUS_CHANGE, isPast)
                .enableWhen(AppCommand.NEXT_CHANGE, travel.stateProperty().map(TimeTravelViewModel.State::hasNewer))
                .enableWhen(AppCommand.RESTORE_KEYS, travel.stateProperty().map(this::canRestore));
    }

    private boolean canRestore(TimeTravelViewModel.State state) {
        boolean isSnapshot = cluster.session().isSnapshot();
        if (state.revision() == 0) {
            return isSnapshot;
        }
        return state.isShown() && (isSnapshot || state.hasNewer()) && !state.isCompacted();
    }

    private void toggleTravel() {
        if (cluster.source().isPast()) {
            cluster.readLive();
        } else {
            travel.open(0, () -> {});
        }
    }

    public void travelTo(TreePath path, long revision) {
        travel.open(revision, () -> cluster.keys().reveal(path));
    }

    /**
     * Shows the selected key's versions or, for a directory, the changes below it.
     *
     * @param revision the revision of the version to select, or 0 for the newest
     */
    public void showVersions(long revision) {
        Optional<TreePath> selected = cluster.keys().selectedProperty().get();
        if (selected.filter(path -> !cluster.isDirectory(path)).isEmpty()) {
            new DirectoryHistoryDialog(page, cluster.selectedDirectory(), this::travelTo, this::showVersions).show();
        } else {
            showVersions(selected.get(), revision);
        }
    }

    private void showVersions(TreePath key, long revision) {
        JournaledKeys keys = operations.newEntry(Activity.RESTORE, key.toString());
        new HistoryDialog(page, key, revision, this::travelTo, keys, () -> {
                    cluster.readLive();
                    operations.done(page.text("history.done", key), keys.entryNumber());
                    cluster.keys().reveal(key);
                })
                .show();
    }

    /** Offers to restore this key, and the deleted keys below it. */
    public void showDeleted(TreePath path) {
        new DeletedDialog(page, path, this::travelTo, this::restore).show();
    }

    private void restore(Plan plan, List<TreePath> paths) {
        TreePath first = paths.getFirst();
        TreePath path = paths.stream().reduce(first, TreePath::commonPath);

        cluster.readLive();
        operations.run(new TaskLabel(Activity.RESTORE, path.toString()), plan, () -> {});
    }
}
