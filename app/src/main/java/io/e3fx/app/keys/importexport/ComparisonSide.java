package io.e3fx.app.keys.importexport;

import io.e3fx.app.keys.operations.ComparedSides;
import io.e3fx.app.keys.operations.Preview;
import io.e3fx.app.keys.operations.PreviewDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;

/** The part of the differences dialog that selects the source to compare with. Confined to the FX thread. */
interface ComparisonSide {
    /** Returns the input fields for the source. The first one gets the focus. */
    List<Node> fields();

    /**
     * Connects the fields to the dialog, and sets the initial destination directory. A source may change that later,
     * unless the user has.
     */
    void attach(DifferencesDialog dialog, StringProperty directory);

    /**
     * Returns what reads the differences; absent until the user has specified the source.
     *
     * @param directory the destination directory, as typed
     */
    Optional<PreviewDialog.Source> source(TreePlanner planner, String directory, Scope scope);

    /**
     * Returns a short name for this comparison, made from the source, the target directory or both. It appears in the
     * title of the task that applies the differences.
     */
    String subject(String directory);

    /**
     * Names the source and the destination for a reader of the copied preview.
     *
     * @param title the name of the destination's cluster
     */
    String describeSource(String title, String directory);

    /**
     * Names both sides if the user has asked only for a comparison, and not for an import or a restore.
     *
     * @param title the name of the destination's cluster
     */
    default Optional<ComparedSides> sides(String title, String directory) {
        return Optional.empty();
    }

    /** Returns the name of the file that is imported; empty if there is none. */
    default String fileName() {
        return "";
    }

    /** Returns the controls that appear between the fields and the differences. */
    default List<Node> options() {
        return List.of();
    }

    /** Returns the lines that ask what the source means. They follow the options. */
    default List<Node> questions() {
        return List.of();
    }

    /** Changes the destination if the source that was just read shows that another is meant. Returns whether it has. */
    default boolean moveDestination() {
        return false;
    }

    /** Adapts the options to what a comparison has found. */
    default void show(Differences differences) {}

    /** Offers the options that may make an invalid file readable. */
    default void show(InvalidFileException failure) {}

    /** Offers another way after a failure to read the source. */
    default void show(EtcdException failure) {}

    /** Whether the user may ask for the keys that only the destination has, in order to delete them. */
    default boolean mayFindDeletes(Preview preview) {
        return false;
    }

    /** Explains a failure to read the source, if that tells more than its general message. */
    default Optional<String> describe(EtcdException failure) {
        return Optional.empty();
    }

    /** Whether the source is predetermined, so that the dialog shows the differences without asking for input. */
    default boolean isFixed() {
        return false;
    }

    /** Returns the variant of the texts that words the preview for this source. */
    default Texts words(Texts texts) {
        return texts;
    }

    /** Returns the prefix of this source's resource bundle keys. */
    String name();
}
