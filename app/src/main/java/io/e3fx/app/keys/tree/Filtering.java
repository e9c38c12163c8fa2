package io.e3fx.app.keys.tree;

import io.e3fx.app.ui.Background;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Filters the loaded tree in the background, one run at a time. Changes during a run trigger another run. Confined to
 * the FX thread.
 */
final class Filtering {

    /** The applied filter and its matches. */
    record Result(Filter filter, Filter.Matches matched) {}

    private final Background background;
    private final Supplier<KeyTree> tree;
    private final Runnable changed;
    private Filter wanted = new Filter("");
    private Optional<Result> result = Optional.empty();
    private boolean isRunning;
    private boolean isDue;

    /** Calls {@code changed} whenever the result changes. */
    Filtering(Background background, Supplier<KeyTree> tree, Runnable changed) {
        this.background = background;
        this.tree = tree;
        this.changed = changed;
    }

    /** The current result; absent if everything is shown. */
    Optional<Result> result() {
        return result;
    }

    /** The latest filter, which may not have been applied yet. */
    Filter filter() {
        return wanted;
    }

    void set(String text) {
        wanted = new Filter(text);
        treeChanged();
        if (wanted.isEmpty() && result.isPresent()) {
            result = Optional.empty();
            changed.run();
        }
    }

    /** Reapplies the filter to the current tree. */
    void treeChanged() {
        isDue = !wanted.isEmpty();
        if (isDue && !isRunning) {
            run();
        }
    }

    private void run() {
        isDue = false;
        isRunning = true;
        Filter filter = wanted;
        KeyTree from = tree.get();
        background.run(() -> filter.apply(from), matched -> {
            isRunning = false;
            if (!wanted.isEmpty()) {
                result = Optional.of(new Result(filter, matched));
                changed.run();
            }
            if (isDue) {
                run();
            }
        });
    }
}
