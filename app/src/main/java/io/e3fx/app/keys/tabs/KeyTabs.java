package io.e3fx.app.keys.tabs;

import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The open keys and directories, with one tab each. At most one tab is a preview, which is reused for the next key
 * shown; the others are pinned until closed. Immutable.
 *
 * @param tabs from left to right
 * @param shown the path of the active tab; absent if no tab is open
 */
public record KeyTabs(List<Tab> tabs, Optional<TreePath> shown) {

    /**
     * The maximum number of tabs, which keeps the tab bar manageable. Opening one more closes the least recently shown
     * tab.
     */
    public static final int MAX_TABS = 30;

    /**
     * One tab.
     *
     * @param path the full path of the key or directory
     * @param isPinned whether the tab stays open when another key is shown
     * @param lastShown the sequence number of its last activation
     */
    public record Tab(TreePath path, boolean isPinned, long lastShown) {
        private Tab pinned() {
            return new Tab(path, true, lastShown);
        }
    }

    public KeyTabs {
        tabs = List.copyOf(tabs);
    }

    public static KeyTabs none() {
        return new KeyTabs(List.of(), Optional.empty());
    }

    public Optional<Tab> tab(TreePath path) {
        return tabs.stream().filter(tab -> tab.path().equals(path)).findFirst();
    }

    /**
     * Shows the path in its existing tab, or else in the preview tab.
     *
     * @param isProtected selects the tabs to keep, if possible, when a tab must be closed to stay within
     *     {@code MAX_TABS}
     */
    KeyTabs show(TreePath path, Predicate<TreePath> isProtected) {
        List<Tab> next = new ArrayList<>(tabs);
        long number = maxLastShown() + 1;
        int own = index(tab -> tab.path().equals(path));
        int preview = index(tab -> !tab.isPinned());
        if (own >= 0) {
            next.set(own, new Tab(path, next.get(own).isPinned(), number));
        } else if (preview >= 0) {
            next.set(preview, new Tab(path, false, number));
        } else {
            int after = shown.map(now -> index(tab -> tab.path().equals(now))).orElse(-1);
            next.add(after < 0 ? next.size() : after + 1, new Tab(path, false, number));
        }
        return new KeyTabs(next, Optional.of(path)).bounded(isProtected);
    }

    /** Pins the path's tab, if it has one. */
    KeyTabs pin(TreePath path) {
        return new KeyTabs(
                tabs.stream()
                        .map(tab -> tab.path().equals(path) ? tab.pinned() : tab)
                        .toList(),
                shown);
    }

    /** Closes the matching tabs. If the active tab is closed, the most recently shown remaining tab becomes active. */
    KeyTabs close(Predicate<TreePath> isClosed) {
        List<Tab> left = tabs.stream().filter(tab -> !isClosed.test(tab.path())).toList();
        Optional<TreePath> next = shown.filter(path -> !isClosed.test(path))
                .or(() -> left.stream()
                        .max(Comparator.comparingLong(Tab::lastShown))
                        .map(Tab::path));
        return new KeyTabs(left, next);
    }

    /**
     * Returns the pinned tabs to persist. If there are more than {@code OpenTabs.MAX_TABS}, returns only the most
     * recently shown ones.
     */
    public OpenTabs pinnedTabs() {
        List<Tab> pinned = tabs.stream().filter(Tab::isPinned).toList();
        Set<TreePath> latest = pinned.stream()
                .sorted(Comparator.comparingLong(Tab::lastShown).reversed())
                .limit(OpenTabs.MAX_TABS)
                .map(Tab::path)
                .collect(Collectors.toSet());
        return new OpenTabs(
                pinned.stream().map(Tab::path).filter(latest::contains).toList(), shown);
    }

    /**
     * Inserts saved tabs to the left of the open ones, without exceeding {@code MAX_TABS}. The active tab does not
     * change.
     */
    KeyTabs withRestored(OpenTabs before) {
        Stream<Tab> returning = before.paths().stream()
                .filter(path -> tab(path).isEmpty())
                .limit(Math.max(0, MAX_TABS - tabs.size()))
                .map(path -> new Tab(path, true, 0));
        KeyTabs next = new KeyTabs(Stream.concat(returning, tabs.stream()).toList(), shown);
        return before.paths().stream().reduce(next, KeyTabs::pin, (_, last) -> last);
    }

    /** Returns the path {@code distance} tabs to the right of the active one, wrapping around. */
    Optional<TreePath> neighbour(int distance) {
        int now = shown.map(path -> index(tab -> tab.path().equals(path))).orElse(-1);
        return now < 0
                ? Optional.empty()
                : Optional.of(
                        tabs.get(Math.floorMod(now + distance, tabs.size())).path());
    }

    /**
     * Returns each tab's title: the shortest run of trailing path segments that distinguishes it from the other tabs.
     */
    public Map<TreePath, String> titles() {
        Map<TreePath, String> titles = new HashMap<>();
        for (Tab tab : tabs) {
            TreePath path = tab.path();
            int parts = 1;
            while (parts <= path.ancestors().size() && isAmbiguous(path, parts)) {
                parts++;
            }
            titles.put(path, pathSuffix(path, parts));
        }
        return titles;
    }

    private boolean isAmbiguous(TreePath path, int parts) {
        String title = pathSuffix(path, parts);
        return tabs.stream()
                .map(Tab::path)
                .anyMatch(
                        other -> !other.equals(path) && pathSuffix(other, parts).equals(title));
    }

    /** Returns the last segments of a path. A leading slash counts as a segment. */
    private static String pathSuffix(TreePath path, int parts) {
        if (path.parent().isRoot()) {
            return parts == 1 && !path.isRoot() ? path.label().replaceFirst("^/", "") : path.label();
        }
        return parts == 1 ? path.label() : pathSuffix(path.parent(), parts - 1) + path.separator() + path.label();
    }

    private KeyTabs bounded(Predicate<TreePath> isProtected) {
        if (tabs.size() <= MAX_TABS) {
            return this;
        }
        Comparator<Tab> order =
                Comparator.comparing((Tab tab) -> isProtected.test(tab.path())).thenComparingLong(Tab::lastShown);
        Optional<Tab> victim = tabs.stream()
                .filter(tab -> !shown.equals(Optional.of(tab.path())))
                .min(order);
        return close(path -> victim.filter(tab -> tab.path().equals(path)).isPresent());
    }

    private long maxLastShown() {
        return tabs.stream().mapToLong(Tab::lastShown).max().orElse(0);
    }

    private int index(Predicate<Tab> matches) {
        for (int index = 0; index < tabs.size(); index++) {
            if (matches.test(tabs.get(index))) {
                return index;
            }
        }
        return -1;
    }
}
