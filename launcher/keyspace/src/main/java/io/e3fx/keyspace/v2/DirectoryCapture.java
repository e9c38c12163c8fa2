package io.e3fx.keyspace.v2;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.tree.DirectoryTree;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.V2Names;
import io.e3fx.keyspace.task.UndoRejection;
import java.util.List;
import java.util.Optional;

/**
 * The contents of a v2 directory, saved so that its deletion can be undone. They must be read before the deletion,
 * because v2 has no past revisions. Immutable.
 *
 * @param nodes the contents, children before their parents. Undo runs through them backwards, so it creates each
 *     directory before its children
 * @param rejection why the contents could not be read, if the read failed
 */
public record DirectoryCapture(List<Stored> nodes, Optional<UndoRejection> rejection) {
    public static final DirectoryCapture UNREAD = new DirectoryCapture(List.of(), Optional.of(UndoRejection.UNREAD));

    public DirectoryCapture {
        nodes = List.copyOf(nodes);
    }

    /** Reads the directory's contents. Blocks. If the read fails, the delete can proceed but cannot be undone. */
    public static DirectoryCapture read(KeyAccess keys, Key key, ReadBounds bounds) {
        TreePath directory = V2Names.path(key);
        try {
            return new DirectoryCapture(
                    DirectoryTree.of(keys.subtree(directory, bounds, _ -> {}), directory).reversed().stream()
                            .map(KeyNode::stored)
                            .toList(),
                    Optional.empty());
        } catch (TooLargeException _) {
            return new DirectoryCapture(List.of(), Optional.of(UndoRejection.TOO_LARGE));
        } catch (EtcdException _) {
            return UNREAD;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return UNREAD;
        }
    }
}
