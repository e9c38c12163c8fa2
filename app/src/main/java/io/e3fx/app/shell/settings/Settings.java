package io.e3fx.app.shell.settings;

import io.e3fx.app.keys.browser.ColumnWidths;
import io.e3fx.app.ui.RecentExports;
import io.e3fx.client.tree.TreePath;
import java.util.Optional;

/**
 * The app's saved settings. Immutable.
 *
 * @param bounds the window's position and size
 * @param dividers the layout of a cluster's page
 * @param wrapping whether long lines of values wrap
 * @param formatsJson whether JSON that is stored on one line is shown formatted
 * @param selectedTab identifies the tab that was used last; empty if that is unknown, or if no cluster was open
 */
public record Settings(
        Preferences preferences,
        Optional<Bounds> bounds,
        Dividers dividers,
        Wrapping wrapping,
        boolean formatsJson,
        RecentExports exports,
        KnownClusters clusters,
        String selectedTab) {

    /**
     * The settings of the Preferences dialog.
     *
     * @param language takes effect on the next launch
     * @param separator the separator of v3 keys for new connections and local clusters, one of {@link TreePath#SEPARATORS}
     * @param keepsClustersRunning whether local clusters that the app starts keep running after it quits
     */
    public record Preferences(
            Appearance appearance, int zoomPercent, Language language, char separator, boolean keepsClustersRunning) {

        public static Preferences defaults() {
            return new Preferences(
                    Appearance.SYSTEM, Theme.DEFAULT_ZOOM_PERCENT, Language.SYSTEM, TreePath.SLASH, false);
        }
    }

    public enum Language {
        SYSTEM,
        ENGLISH,
        CHINESE
    }

    public enum Appearance {
        SYSTEM,
        LIGHT,
        DARK
    }

    public enum Wrapping {
        ON,
        OFF
    }

    /** A window's position and size, frame included. A maximized window stores those that it returns to. */
    public record Bounds(double x, double y, double width, double height, boolean isMaximized) {}

    /** What the user last did with the Details pane. */
    public enum DetailsChoice {
        NONE,
        OPEN,
        CLOSED
    }

    /**
     * The divider positions of a cluster's page.
     *
     * @param tree the tree's share of the width
     * @param details where the details pane begins, as a share of the width
     * @param tools where the drawer begins, as a share of the height
     * @param columns the column widths of the directory table
     */
    public record Dividers(
            double tree, double details, double tools, ColumnWidths columns, DetailsChoice detailsChoice) {

        /** Clamps the divider positions so that no pane is collapsed. NaN becomes the minimum position. */
        public Dividers {
            tree = clamp(tree, 0.05, 0.6);
            details = clamp(details, tree + 0.1, 0.95);
            tools = clamp(tools, 0.15, 0.9);
        }

        private static double clamp(double share, double min, double max) {
            return Double.isNaN(share) ? min : Math.clamp(share, min, max);
        }

        public static Dividers defaults() {
            return new Dividers(0.25, 0.76, 0.55, ColumnWidths.defaults(), DetailsChoice.NONE);
        }

        Dividers with(ColumnWidths newColumns, DetailsChoice newChoice) {
            return new Dividers(tree, details, tools, newColumns, newChoice);
        }
    }

    public static Settings defaults() {
        return new Settings(
                Preferences.defaults(),
                Optional.empty(),
                Dividers.defaults(),
                Wrapping.ON,
                true,
                RecentExports.NONE,
                KnownClusters.none(),
                "");
    }
}
