package io.e3fx.node.v2;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/** A node of the key tree: a file or a directory. Immutable. */
public sealed interface TreeNode {
    long modifiedIndex();

    long createdIndex();

    Expiry expiry();

    /** Returns the memory used by this subtree, excluding this node's name. See {@link V2Store#bytes}. */
    long bytes();

    /** Returns the number of files in this subtree, including hidden ones. */
    long files();

    /** A key with a value, which may be empty. */
    record File(Bytes value, long modifiedIndex, long createdIndex, Expiry expiry) implements TreeNode {
        @Override
        public long bytes() {
            return KeyFootprint.NODE + value.length();
        }

        @Override
        public long files() {
            return 1;
        }
    }

    /**
     * A directory. Use {@link #of}, which computes the totals.
     *
     * @param children by name, in byte order, including hidden ones
     * @param modifiedIndex the index of the last change to the directory itself
     * @param expiry when the directory and its contents expire
     * @param bytes the memory used by the subtree
     * @param files the number of files in the subtree
     */
    record Directory(
            TreePMap<Bytes, TreeNode> children,
            long modifiedIndex,
            long createdIndex,
            Expiry expiry,
            long bytes,
            long files)
            implements TreeNode {
        static final Directory ROOT = empty(0, Expiry.NEVER);

        /** Creates a directory, computing its totals from the children. */
        public static Directory of(
                TreePMap<Bytes, TreeNode> children, long modifiedIndex, long createdIndex, Expiry expiry) {
            long bytes = KeyFootprint.NODE;
            long files = 0;
            for (Map.Entry<Bytes, TreeNode> child : children.entrySet()) {
                bytes += KeyFootprint.of(child.getKey(), child.getValue());
                files += child.getValue().files();
            }
            return new Directory(children, modifiedIndex, createdIndex, expiry, bytes, files);
        }

        static Directory empty(long index, Expiry expiry) {
            return new Directory(TreePMap.empty(), index, index, expiry, KeyFootprint.NODE, 0);
        }

        Directory with(Bytes name, TreeNode child) {
            TreeNode old = children.get(name);
            return new Directory(
                    children.plus(name, child),
                    modifiedIndex,
                    createdIndex,
                    expiry,
                    bytes - bytes(name, old) + KeyFootprint.of(name, child),
                    files - files(old) + child.files());
        }

        Directory without(Bytes name) {
            TreeNode old = children.get(name);
            return new Directory(
                    children.minus(name),
                    modifiedIndex,
                    createdIndex,
                    expiry,
                    bytes - bytes(name, old),
                    files - files(old));
        }

        Directory withExpiry(Expiry newExpiry) {
            return new Directory(children, modifiedIndex, createdIndex, newExpiry, bytes, files);
        }

        private static long bytes(Bytes name, @Nullable TreeNode child) {
            return child == null ? 0 : KeyFootprint.of(name, child);
        }

        private static long files(@Nullable TreeNode child) {
            return child == null ? 0 : child.files();
        }
    }
}
