package io.e3fx.node.v2;

/**
 * The keys that a watcher observes. As in etcd, historical events follow other rules than live events, which
 * {@code WatchTree} matches.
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
     * Whether a historical event matches this watch. Hidden keys are included (recorded case watch-hidden-history). A
     * directory removal matches if the directory's path is a string prefix of the watched key (recorded case
     * watch-past-deleted-prefix).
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
