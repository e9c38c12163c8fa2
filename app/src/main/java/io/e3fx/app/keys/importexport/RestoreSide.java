package io.e3fx.app.keys.importexport;

import io.e3fx.app.session.KeySource;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.tree.TreePlanner;
import java.util.List;
import java.util.Map;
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
                return planner.compareRevision(source.keys(), paths, scope);
            }
            TreePlanner.LeaseTimes leases =
                    source.isPast() ? session.leases().orElseThrow()::timesForTask : _ -> Map.of();
            return planner.compareSnapshot(source.keys(), paths, leases, scope);
        });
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
    public String targetOnlyCountKey() {
        return session.isSnapshot() ? "restoreKeys.count.notInSnapshot" : "restoreKeys.count.added";
    }

    @Override
    public String name() {
        return "restoreKeys";
    }
}
