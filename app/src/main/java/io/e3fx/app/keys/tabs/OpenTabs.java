package io.e3fx.app.keys.tabs;

import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The pinned tabs, saved for the next time the cluster is opened. Immutable.
 *
 * @param paths from left to right
 * @param shown the active tab; absent if it is not among the paths
 */
public record OpenTabs(List<TreePath> paths, Optional<TreePath> shown) {

    /**
     * The maximum number of saved tabs. Each tab takes space in the tab bar, and costs a request when the cluster is
     * reopened.
     */
    public static final int MAX_TABS = 20;

    /**
     * The maximum length of a saved tab's path. Long paths would slow down startup, because the app reads all settings
     * before it shows the window.
     */
    public static final int MAX_PATH_BYTES = 1_000;

    public OpenTabs {
        paths = paths.stream()
                .filter(path -> path.bytes().size() <= MAX_PATH_BYTES)
                .distinct()
                .limit(MAX_TABS)
                .toList();
        shown = shown.filter(paths::contains);
    }

    public static OpenTabs none() {
        return new OpenTabs(List.of(), Optional.empty());
    }

    public OpenTabs splitAt(char separator) {
        return new OpenTabs(
                paths.stream().map(path -> path.splitAt(separator)).toList(),
                shown.map(path -> path.splitAt(separator)));
    }

    public OpenTabs within(TreePath top) {
        return new OpenTabs(paths.stream().filter(path -> path.isAtOrBelow(top)).toList(), shown);
    }

    /** Applies one page's change to these stored tabs, and keeps those that another page of the cluster has stored. */
    public OpenTabs changed(OpenTabs before, OpenTabs now) {
        Stream<TreePath> others = paths.stream().filter(path -> !before.paths.contains(path));
        Optional<TreePath> shownByOther = shown.filter(path -> !before.paths.contains(path));
        return new OpenTabs(Stream.concat(now.paths.stream(), others).toList(), now.shown.or(() -> shownByOther));
    }

    public OpenTabs without(Set<TreePath> gone) {
        return new OpenTabs(
                paths.stream().filter(path -> !gone.contains(path)).toList(),
                shown.filter(path -> !gone.contains(path)));
    }
}
