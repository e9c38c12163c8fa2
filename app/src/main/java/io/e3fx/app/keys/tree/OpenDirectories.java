package io.e3fx.app.keys.tree;

import io.e3fx.client.Key;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** A set of expanded directories, indexed by parent. Confined to the FX thread. */
final class OpenDirectories {

    private final Map<Key, TreeSet<Key>> byParent = new HashMap<>();
    private boolean isRootOpen;

    boolean add(Key directory) {
        if (directory.isRoot()) {
            boolean isNew = !isRootOpen;
            isRootOpen = true;
            return isNew;
        }
        return byParent.computeIfAbsent(directory.parent(), _ -> new TreeSet<>())
                .add(directory);
    }

    boolean remove(Key directory) {
        if (directory.isRoot()) {
            boolean was = isRootOpen;
            isRootOpen = false;
            return was;
        }
        TreeSet<Key> siblings = byParent.get(directory.parent());
        boolean was = siblings != null && siblings.remove(directory);
        if (siblings != null && siblings.isEmpty()) {
            byParent.remove(directory.parent());
        }
        return was;
    }

    boolean contains(Key directory) {
        return directory.isRoot()
                ? isRootOpen
                : byParent.getOrDefault(directory.parent(), new TreeSet<>()).contains(directory);
    }

    /** Returns the expanded children of the directory, sorted. */
    Collection<Key> in(Key directory) {
        TreeSet<Key> children = byParent.get(directory);
        return children == null ? List.of() : children;
    }

    void removeAll() {
        byParent.clear();
        isRootOpen = false;
    }
}
