package io.e3fx.client.tree;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A subtree of v2 or of a file system, whose directories exist even without keys. Immutable.
 *
 * @param listing the keys and directories, each directory before its contents
 */
public record DirectoryTree(List<KeyNode> listing, boolean omitsHiddenKeys) implements Subtree {
    public DirectoryTree {
        listing = List.copyOf(listing);
    }

    @Override
    public List<KeyRow> keys() {
        return nodes(KeyRow.class).toList();
    }

    @Override
    public Stream<TreePath> prefixes() {
        return Stream.concat(storedDirectories(this).map(DirectoryNode::path), Subtree.super.prefixes());
    }

    private <T> Stream<T> nodes(Class<T> type) {
        return listing.stream().filter(type::isInstance).map(type::cast);
    }

    /** Returns the subtree's explicitly stored directories, parents first. A v3 subtree has none. */
    public static Stream<DirectoryNode> storedDirectories(Subtree subtree) {
        return subtree instanceof DirectoryTree tree ? tree.nodes(DirectoryNode.class) : Stream.empty();
    }

    /**
     * Lists the keys and directories at and below {@code top}, each directory before its contents. This includes
     * directories that are not stored, but only implied by the keys' paths.
     */
    public static List<KeyNode> of(Subtree subtree, TreePath top) {
        List<? extends KeyNode> listing = subtree instanceof DirectoryTree stored ? stored.listing : subtree.keys();
        Map<TreePath, KeyNode> tree = new LinkedHashMap<>();
        for (KeyNode node : listing) {
            for (TreePath ancestor : node.path().ancestors()) {
                if (ancestor.isAtOrBelow(top)) {
                    tree.computeIfAbsent(ancestor, DirectoryNode::new);
                }
            }
            tree.put(node.path(), node);
        }
        return tree.isEmpty() && top.isRoot() ? List.of(new DirectoryNode(top)) : List.copyOf(tree.values());
    }
}
