package io.e3fx.app.exchange;

import io.e3fx.app.fx.RequestDialog;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.launcher.client.Key;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import javafx.scene.Node;

/**
 * Keys of a snapshot that are restored under their own names.
 *
 * @param paths keys and directories, of which none is in another; at least one
 * @param sentence says what is restored from where to where
 */
record RestoreSide(KeyAccess snapshot, List<Key> paths, String sentence) implements ComparisonSide {

    @Override
    public List<Node> fields() {
        return List.of(RequestDialog.sentence(sentence));
    }

    @Override
    public void onChange(Runnable action) {
        // It has no input.
    }

    @Override
    public Optional<Callable<DifferenceSurvey.Result>> reading(
            DifferenceSurvey survey, String directory, DifferenceSurvey.Scope scope) {
        return Optional.of(() -> survey.ofSnapshot(snapshot, paths, Thread.currentThread()::isInterrupted));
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
