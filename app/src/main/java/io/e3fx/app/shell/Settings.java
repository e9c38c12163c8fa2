package io.e3fx.app.shell;

import io.e3fx.app.keys.ColumnWidths;
import io.e3fx.launcher.client.Key;
import java.util.Optional;

/**
 * What the window remembers. Immutable.
 *
 * @param preferences what was chosen in the dialog of that name
 * @param bounds where the window was
 * @param dividers how a cluster's page is shared out
 * @param wrapping whether lines of values are broken where the pane ends
 * @param clusters what is known of clusters
 */
public record Settings(
        Preferences preferences,
        Optional<Bounds> bounds,
        Dividers dividers,
        Wrapping wrapping,
        KnownClusters clusters) {

    /**
     * What was chosen in the dialog of that name.
     *
     * @param appearance light, dark, or as the system has it
     * @param zoomPercent how large everything in the windows is
     * @param language that of the texts, from the next start on
     * @param separator the separator of v3 keys for new connections and local clusters, one of {@link Key#SEPARATORS}
     * @param keepsClustersRunning whether local clusters that the app starts keep running after it quits
     */
    public record Preferences(
            Appearance appearance, int zoomPercent, Language language, char separator, boolean keepsClustersRunning) {

        /** What holds before anything was chosen. */
        public static Preferences defaults() {
            return new Preferences(Appearance.SYSTEM, Theme.WHOLE_PERCENT, Language.SYSTEM, Key.SLASH, false);
        }
    }

    /** In which language the texts are. */
    public enum Language {
        SYSTEM,
        ENGLISH,
        CHINESE
    }

    /** Which colours are used. */
    public enum Appearance {
        SYSTEM,
        LIGHT,
        DARK
    }

    /** Whether lines are broken where the pane ends. */
    public enum Wrapping {
        ON,
        OFF
    }

    /** A window's place on the screen. */
    public record Bounds(double x, double y, double width, double height, boolean isMaximized) {}

    /**
     * How a cluster's page is shared out.
     *
     * @param tree the share of the width that the tree takes
     * @param details where the details begin
     * @param tools where the tools begin, as a share of the height
     * @param columns how wide the columns of directories are
     */
    public record Dividers(double tree, double details, double tools, ColumnWidths columns) {

        /** Clamps the shares so that no pane is collapsed. A share that is not a number gets the lower limit. */
        public Dividers {
            tree = clamp(tree, 0.05, 0.6);
            details = clamp(details, tree + 0.1, 0.95);
            tools = clamp(tools, 0.15, 0.9);
        }

        private static double clamp(double share, double min, double max) {
            return Double.isNaN(share) ? min : Math.clamp(share, min, max);
        }

        /** What holds before one was moved. */
        public static Dividers defaults() {
            return new Dividers(0.25, 0.76, 0.68, ColumnWidths.styled());
        }

        /** With other columns. */
        Dividers with(ColumnWidths newColumns) {
            return new Dividers(tree, details, tools, newColumns);
        }
    }

    /** What holds before anything was changed. */
    public static Settings defaults() {
        return new Settings(
                Preferences.defaults(), Optional.empty(), Dividers.defaults(), Wrapping.ON, KnownClusters.none());
    }

    /** With another appearance. */
    public Settings with(Appearance newAppearance) {
        return with(new Preferences(
                newAppearance,
                preferences.zoomPercent(),
                preferences.language(),
                preferences.separator(),
                preferences.keepsClustersRunning()));
    }

    /** With everything larger or smaller. */
    Settings withZoom(int newPercent) {
        return with(new Preferences(
                preferences.appearance(),
                newPercent,
                preferences.language(),
                preferences.separator(),
                preferences.keepsClustersRunning()));
    }

    /** With texts in another language. */
    Settings with(Language newLanguage) {
        return with(new Preferences(
                preferences.appearance(),
                preferences.zoomPercent(),
                newLanguage,
                preferences.separator(),
                preferences.keepsClustersRunning()));
    }

    Settings withSeparator(char newSeparator) {
        return with(new Preferences(
                preferences.appearance(),
                preferences.zoomPercent(),
                preferences.language(),
                newSeparator,
                preferences.keepsClustersRunning()));
    }

    Settings withClustersKeptRunning(boolean isKept) {
        return with(new Preferences(
                preferences.appearance(),
                preferences.zoomPercent(),
                preferences.language(),
                preferences.separator(),
                isKept));
    }

    private Settings with(Preferences newPreferences) {
        return new Settings(newPreferences, bounds, dividers, wrapping, clusters);
    }

    /** With another place of the window. */
    public Settings with(Bounds newBounds) {
        return new Settings(preferences, Optional.of(newBounds), dividers, wrapping, clusters);
    }

    /** With other dividers. */
    public Settings with(Dividers newDividers) {
        return new Settings(preferences, bounds, newDividers, wrapping, clusters);
    }

    /** With lines that are broken or not. */
    public Settings with(Wrapping newWrapping) {
        return new Settings(preferences, bounds, dividers, newWrapping, clusters);
    }

    /** With something else known of clusters. */
    public Settings with(KnownClusters newClusters) {
        return new Settings(preferences, bounds, dividers, wrapping, newClusters);
    }
}
