package io.e3fx.keyspace.tree;

import io.e3fx.client.Key;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.DirectoryTree;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.tree.TreeSource;
import io.e3fx.keyspace.plan.Plan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Converts between plans and the rows of a tree, where a directory stands for a prefix. Stateless. */
public final class PlanRows {
    public record Row(TreePath target, PlanItem<?> item) {}

    private PlanRows() {}

    /** Returns the rows of a transfer's preview. Each directory comes before its contents. */
    public static List<Row> of(Plan plan) {
        Map<Key, PlanItem<?>> keys = new HashMap<>();
        Map<Key, PlanItem<?>> directories = new HashMap<>();
        // Use two maps, because a directory and a key of the same name have equal Keys.
        plan.targets()
                .items()
                .forEach(item -> (item.source() instanceof DirectoryNode ? directories : keys)
                        .put(item.source().key(), item));
        List<Row> rows = new ArrayList<>();
        for (TreeSource source : TreeSource.of(plan.sources())) {
            for (KeyNode node : DirectoryTree.of(source.subtree(), source.top())) {
                Key key = node.path().key();
                TreePath target = source.targetOf(node);
                PlanItem<?> item = switch (node) {
                    case DirectoryNode directory ->
                        directories.getOrDefault(
                                key, new PlanItem<>(directory, target.key(), PlanItem.TargetState.FREE));
                    // A key's item may be in the map of directories, because a copy to v2 turns a placeholder key
                    // (KeyEntry.MARKER) into a directory.
                    case KeyRow row ->
                        row.path().isOwnKey() || keys.containsKey(key) ? keys.get(key) : directories.get(key);
                };
                if (item != null) {
                    rows.add(new Row(target, item));
                }
            }
        }
        return rows;
    }

    /**
     * Returns a plan that deletes the rows. Directories are deleted recursively. A key is deleted only if it has not
     * changed since it was shown.
     *
     * @param revision the v3 revision of the preview. A key that was written to one of the directories after this
     *     revision is not deleted, and is reported as a failure.
     */
    public static Plan deleting(List<KeyNode> rows, OptionalLong revision) {
        return Plan.deleting(rows.stream()
                .<Write>map(row -> row instanceof DirectoryNode
                        ? row.path().deleteAll(revision)
                        : new Write.Delete(row.path().key(), Guard.modRevision(row.modRevision())))
                .toList());
    }
}
