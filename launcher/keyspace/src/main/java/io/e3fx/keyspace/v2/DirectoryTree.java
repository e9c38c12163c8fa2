package io.e3fx.keyspace.v2;

import io.e3fx.client.Key;
import io.e3fx.client.kv.DirectoryNode;
import io.e3fx.client.kv.KeyNode;
import io.e3fx.client.kv.Subtree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Arranges keys in directories, for a v2 store and for code that draws a tree. Stateless. */
public final class DirectoryTree {
    private DirectoryTree() {}

    /** Lists the keys with their stored and implied directories from {@code top} down, each before its contents. */
    public static List<KeyNode> of(Subtree subtree, Key top) {
        List<KeyNode> listing = new ArrayList<>(subtree.keys());
        subtree.directories().forEach(stored -> listing.add(stored.listingIndex(), stored.node()));
        Map<Key, KeyNode> tree = new LinkedHashMap<>();
        for (KeyNode node : listing) {
            for (Key ancestor : node.key().ancestors()) {
                if (ancestor.isAtOrBelow(top)) {
                    tree.computeIfAbsent(ancestor, DirectoryNode::new);
                }
            }
            tree.put(node.key(), node);
        }
        return tree.isEmpty() && top.isRoot() ? List.of(new DirectoryNode(top)) : List.copyOf(tree.values());
    }
}
