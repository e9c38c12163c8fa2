package io.e3fx.node.v2;

/**
 * The keys that a watcher observes. This record matches only events from the history. {@code WatchTree} matches live
 * events, for which etcd has different rules.
 *
 * @param key the watched node, which need not exist
 * @param depth whether descendants are included
 */
public record WatchScope(KeyPath key, Depth depth) {
    public enum Depth {
        NODE,
        RECURSIVE
    }

    /**
     * Whether an event from the history matches this watch. As in etcd, events of hidden keys can match (recorded case
     * watch-hidden-history). The removal of a directory is matched by string prefix, so removing {@code /a} matches
     * even a watch on {@code /ab} (recorded case watch-past-deleted-prefix).
     */
    boolean matchesInHistory(V2Event event) {
        if (event.visibility() == V2Event.Visibility.REFRESH) {
            return false;
        }
        KeyPath changed = event.node().key();
        boolean fits = depth == Depth.NODE ? key.equals(changed) : key.isAtOrAbove(changed);
        boolean isDirectoryRemoval = event.isRemoval() && event.node().isDirectory();
        return fits || (isDirectoryRemoval && startsWith(changed));
    }

    private boolean startsWith(KeyPath prefix) {
        Bytes mine = key.text();
        Bytes theirs = prefix.text();
        if (mine.length() < theirs.length()) {
            return false;
        }
        for (int i = 0; i < theirs.length(); i++) {
            if (mine.at(i) != theirs.at(i)) {
                return false;
            }
        }
        return true;
    }
}
