package io.e3fx.app.keys.importexport;

import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;

/** The part of the differences dialog that selects the source to compare with. Confined to the FX thread. */
interface ComparisonSide {

    /** Returns the input fields for the source. The first one gets the focus. */
    List<Node> fields();

    /** Registers an action to run whenever the input changes. */
    void onChange(Runnable action);

    /** Registers an action to run after a selection whose effect the preview shows at once. */
    default void onRefresh(Runnable action) {}

    /**
     * Returns the task that computes the differences; absent until the user has specified the source.
     *
     * @param directory the destination directory, as typed
     */
    Optional<Callable<Differences>> comparisonTask(TreePlanner planner, String directory, Scope scope);

    /**
     * Returns a short name for this comparison, made from the source, the target directory or both. It appears in the
     * title of the task that applies the differences.
     */
    String subject(String directory);

    /** Sets the initial destination directory. A source may change it later, unless the user has. */
    default void suggestDirectory(StringProperty directory) {}

    /** Returns the controls that appear between the fields and the differences. */
    default List<Node> options() {
        return List.of();
    }

    /** Adapts the options to what a comparison has found. */
    default void show(DifferencesViewModel.State state) {}

    /** Says where the source was not found, if that tells more than the failure does. */
    default Optional<String> describeMissing() {
        return Optional.empty();
    }

    /** Whether the source is predetermined, so that the dialog shows the differences without asking for input. */
    default boolean isFixed() {
        return false;
    }

    /** Returns the resource bundle key of the text that counts the keys that only the destination has. */
    default String targetOnlyCountKey() {
        return "differences.count.ONLY_IN_TARGET";
    }

    /** Returns the prefix of this source's resource bundle keys. */
    String name();
}
