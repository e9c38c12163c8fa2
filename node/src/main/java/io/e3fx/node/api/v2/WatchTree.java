package io.e3fx.node.api.v2;

import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.KeyChange;
import io.e3fx.node.v2.KeyPath;
import io.e3fx.node.v2.V2Event;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Indexes watchers in a tree of key segments. A change affects watchers on the path to its key and, for a removal,
 * those below it. Guarded by its owner's lock.
 */
final class WatchTree {
    private final Branch root = new Branch(null, Bytes.EMPTY);

    private static final class Branch {
        private final @Nullable Branch parent;
        private final Bytes name;
        private Map<Bytes, Branch> children = Map.of();
        private Collection<V2Watcher> watches = List.of();

        Branch(@Nullable Branch parent, Bytes name) {
            this.parent = parent;
            this.name = name;
        }

        boolean isEmpty() {
            return children.isEmpty() && watches.isEmpty();
        }
    }

    void add(V2Watcher watcher) {
        Branch branch = root;
        for (Bytes name : watcher.key().names()) {
            if (branch.children.isEmpty()) {
                branch.children = new HashMap<>(2);
            }
            Branch parent = branch;
            branch = branch.children.computeIfAbsent(name, key -> new Branch(parent, key));
        }
        if (branch.watches.isEmpty()) {
            branch.watches = new LinkedHashSet<>(2);
        }
        branch.watches.add(watcher);
    }

    /** Removes the watcher and returns whether it was present. */
    boolean remove(V2Watcher watcher) {
        Branch branch = find(watcher.key());
        if (branch == null || branch.watches.isEmpty() || !branch.watches.remove(watcher)) {
            return false;
        }
        while (branch.parent != null && branch.isEmpty()) {
            branch.parent.children.remove(branch.name);
            branch = branch.parent;
        }
        return true;
    }

    private @Nullable Branch find(KeyPath key) {
        Branch branch = root;
        for (Bytes name : key.names()) {
            branch = branch.children.get(name);
            if (branch == null) {
                return null;
            }
        }
        return branch;
    }

    /** Calls {@code action} for each watcher affected by the change. The action must not modify this tree. */
    void forEachAffected(KeyChange.Applied applied, Consumer<V2Watcher> action) {
        V2Event event = applied.event();
        if (event.visibility() == V2Event.Visibility.REFRESH) {
            return;
        }
        KeyPath changed = event.node().key();
        int minVisibleDepth = 0;
        for (int i = 0; i < changed.depth(); i++) {
            // A hidden key is visible only to watchers at or below the hidden segment.
            if (KeyPath.isHidden(changed.names().get(i))) {
                minVisibleDepth = i + 1;
            }
        }
        Branch branch = root;
        for (int depth = 0; depth < changed.depth(); depth++) {
            if (depth >= minVisibleDepth) {
                branch.watches.stream().filter(V2Watcher::isRecursive).forEach(action);
            }
            branch = branch.children.get(changed.names().get(depth));
            if (branch == null) {
                return;
            }
        }
        branch.watches.forEach(action);
        if (event.isRemoval()) {
            // As in etcd, a streaming watch on the removed key receives the event twice (recorded case watch-stream).
            branch.watches.forEach(action);
            forEachRemoved(branch, applied, action);
        }
    }

    /** Visits the watchers of keys, including hidden ones, that existed below a removed directory. */
    private static void forEachRemoved(Branch top, KeyChange.Applied applied, Consumer<V2Watcher> action) {
        Deque<Branch> open = new ArrayDeque<>(top.children.values());
        while (!open.isEmpty()) {
            Branch branch = open.pop();
            branch.children.values().forEach(open::push);
            for (V2Watcher watcher : branch.watches) {
                if (!applied.removedDescendant(watcher.key())) {
                    break; // The key was not removed. All watchers of this branch watch the same key, so skip them all.
                }
                action.accept(watcher);
            }
        }
    }

    /** Returns all watchers, in no particular order. */
    List<V2Watcher> all() {
        List<V2Watcher> all = new ArrayList<>();
        Deque<Branch> open = new ArrayDeque<>();
        open.push(root);
        while (!open.isEmpty()) {
            Branch branch = open.pop();
            all.addAll(branch.watches);
            branch.children.values().forEach(open::push);
        }
        return all;
    }
}
