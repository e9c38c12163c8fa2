package io.e3fx.node.v2;

/**
 * Decides which events a watcher receives. As in etcd, the rules for live and historical events differ.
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
     * Whether a live watcher is notified of a change. Changes to hidden descendants are excluded. The caller handles
     * the removal of an ancestor directory, which depends on the keys actually removed.
     */
    public boolean seesLive(KeyPath changed) {
        if (depth == Depth.NODE) {
            return key.equals(changed);
        }
        return key.isAtOrAbove(changed) && !changed.isHiddenBelow(key.depth());
    }

    /**
     * Whether a historical event matches. Hidden keys are included (recorded case watch-hidden-history), and a
     * directory removal matches every key that has its path as a string prefix (recorded case
     * watch-past-deleted-prefix).
     */
    boolean findsInHistory(V2Event event) {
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
