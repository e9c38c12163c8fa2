package io.e3fx.node.v2;

import io.e3fx.node.v2.TreeNode.Directory;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Lookup and path copying in the immutable key tree. All operations are iterative, because a key may be thousands of
 * levels deep.
 */
final class Tree {
    private Tree() {}

    /**
     * Finds the node at {@code path}. If an ancestor is a file, returns error 104 for that ancestor. If the node does
     * not exist, returns error 100 for the first missing path segment.
     */
    static Lookup find(Directory root, KeyPath path, long etcdIndex) {
        TreeNode node = root;
        for (int i = 0; i < path.depth(); i++) {
            if (!(node instanceof Directory directory)) {
                return new Lookup.Missing(StoreError.at(V2ErrorCode.NOT_A_DIRECTORY, path.first(i), etcdIndex));
            }
            TreeNode child = directory.children().get(path.names().get(i));
            if (child == null) {
                return new Lookup.Missing(StoreError.at(V2ErrorCode.KEY_NOT_FOUND, path.first(i + 1), etcdIndex));
            }
            node = child;
        }
        return new Lookup.Found(node);
    }

    /** Stores {@code node} at {@code path}, creating missing parents at {@code newIndex}. */
    static Directory put(Directory root, KeyPath path, TreeNode node, long newIndex) {
        return copyUp(spine(root, path, newIndex), path, node);
    }

    /** Removes the node at {@code path}, if any. */
    static Directory remove(Directory root, KeyPath path) {
        List<Directory> spine = spine(root, path, 0);
        Directory shorter = spine.removeLast().without(path.name());
        return copyUp(spine, path, shorter);
    }

    /** Returns the directories from the root to the parent of {@code path}, creating any that are missing. */
    private static List<Directory> spine(Directory root, KeyPath path, long newIndex) {
        List<Directory> spine = new ArrayList<>(path.depth());
        Directory directory = root;
        spine.add(root);
        for (int i = 0; i < path.depth() - 1; i++) {
            TreeNode child = directory.children().get(path.names().get(i));
            directory = child instanceof Directory existing ? existing : Directory.empty(newIndex, Expiry.NEVER);
            spine.add(directory);
        }
        return spine;
    }

    /** Puts {@code node} into the last directory of {@code spine}, copies each ancestor, and returns the new root. */
    private static Directory copyUp(List<Directory> spine, KeyPath path, TreeNode node) {
        TreeNode changed = node;
        for (int i = spine.size() - 1; i >= 0; i--) {
            changed = spine.get(i).with(path.names().get(i), changed);
        }
        return (Directory) changed;
    }

    /** Calls {@code action} for each node in the subtree that has a TTL. */
    static void forEachExpiring(KeyPath top, TreeNode node, Consumer<ExpiringKey> action) {
        Deque<Placed> open = new ArrayDeque<>();
        open.push(new Placed(top, node));
        while (!open.isEmpty()) {
            Placed placed = open.pop();
            Instant at = placed.node().expiry().at();
            if (!placed.node().expiry().isNever()) {
                action.accept(new ExpiringKey(at, placed.path()));
            }
            if (placed.node() instanceof Directory directory) {
                directory
                        .children()
                        .forEach((name, child) ->
                                open.push(new Placed(placed.path().child(name), child)));
            }
        }
    }

    private record Placed(KeyPath path, TreeNode node) {}
}
