package io.e3fx.app.keys.importexport;

import io.e3fx.app.session.KeySource;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.client.Key;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.Planner;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import javafx.scene.Node;

/**
 * Compares with keys of a snapshot or an earlier revision, which are restored under their original names.
 *
 * @param paths non-overlapping keys and directories; never empty
 * @param message describes the source and destination to the user
 */
record RestoreSide(KeySource source, List<Key> paths, String message) implements ComparisonSide {

    @Override
    public List<Node> fields() {
        return List.of(RequestDialog.message(message));
    }

    @Override
    public void onChange(Runnable action) {
        // There are no input fields.
    }

    @Override
    public Optional<Callable<Differences>> reading(Planner planner, String directory, Planner.Scope scope) {
        return Optional.of(() -> source.isPast()
                ? planner.compareRevision(source.keys(), paths)
                : planner.compareSnapshot(source.keys(), paths));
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
