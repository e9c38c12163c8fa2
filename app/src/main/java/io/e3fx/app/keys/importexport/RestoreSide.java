package io.e3fx.app.keys.importexport;

import io.e3fx.app.keys.operations.OperationCommands;
import io.e3fx.app.session.KeySource;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.WantedEntries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import javafx.scene.Node;

/**
 * The source side of a restore comparison: keys from a snapshot or an earlier revision. They are restored under their
 * original names.
 *
 * @param paths non-overlapping keys and directories; never empty
 * @param message describes the source and destination to the user
 */
record RestoreSide(KeyspaceSession session, KeySource source, List<TreePath> paths, String message)
        implements ComparisonSide {

    @Override
    public List<Node> fields() {
        return List.of(RequestDialog.message(message));
    }

    @Override
    public void onChange(Runnable action) {
        // A restore has no input fields for its source, so there are no changes to report.
    }

    @Override
    public Optional<Callable<Differences>> comparisonTask(
            TreePlanner planner, String directory, TreePlanner.Scope scope) {
        return Optional.of(() -> {
            if (!session.isSnapshot()) {
                return planner.compareRevision(source.keys(), paths);
            }
            return source.isPast() ? compareSnapshotRevision(planner) : planner.compareSnapshot(source.keys(), paths);
        });
    }

    /**
     * Compares the cluster's current keys with a snapshot's keys at one of its past revisions. Also reads the TTLs of
     * the snapshot's keys, which a restore needs to replace leases that no longer exist.
     */
    private Differences compareSnapshotRevision(TreePlanner planner) throws EtcdException, InterruptedException {
        ReadBounds bounds = OperationCommands.limits().readBounds();
        List<Subtree> sources = new ArrayList<>();
        int nodes = 0;
        long bytes = 0;
        for (TreePath path : paths) {
            Subtree read = source.keys().subtree(path, bounds, _ -> {});
            nodes += read.size(path);
            bytes += read.valueBytes();
            bounds.check(nodes, bytes);
            sources.add(session.leases().orElseThrow().withTtls(read));
        }
        Transfer transfer = new Transfer(
                Plan.Kind.FROM_SNAPSHOT,
                paths.stream().map(path -> new Transfer.Route(path, path)).toList());
        return new Differences(planner.plan(transfer, new WantedEntries(sources, List.of())), Losses.NONE);
    }

    @Override
    public String subject(String directory) {
        return paths.getFirst() + (paths.size() == 1 ? "" : ", \u2026");
    }

    @Override
    public boolean isFixed() {
        return true;
    }

    @Override
    public String name() {
        return "restoreKeys";
    }
}
