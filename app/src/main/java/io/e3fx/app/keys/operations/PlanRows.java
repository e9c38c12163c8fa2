package io.e3fx.app.keys.operations;

import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.DirectoryTree;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.plan.Plan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Converts between plans and the rows of a tree, where a directory stands for a prefix. Stateless. */
public final class PlanRows {
    private PlanRows() {}

    /** Returns the rows of a transfer's preview. Each directory comes before its contents. */
    public static List<PlanItem<?>> of(Plan plan) {
        Map<TreePath, PlanItem<?>> planned = new HashMap<>();
        plan.targets().items().forEach(item -> planned.put(item.source().key(), item));
        return plan.sources().stream()
                .flatMap(source -> DirectoryTree.of(source.subtree(), source.top()).stream()
                        .filter(node -> node instanceof DirectoryNode || planned.containsKey(node.key()))
                        .<PlanItem<?>>map(node -> planned.getOrDefault(node.key(), source.item(node))))
                .toList();
    }

    /**
     * Returns a plan that deletes directories recursively, and keys only if unchanged since they were shown.
     *
     * @param revision the previewed v3 revision; keys that were written to a directory after it are kept and reported
     */
    public static Plan deleting(List<KeyNode> rows, OptionalLong revision) {
        return Plan.deleting(rows.stream()
                .<Write>map(row -> row instanceof DirectoryNode
                        ? new Write.DeletePrefix(row.key(), revision)
                        : new Write.Delete(row.key(), Guard.modRevision(row.modRevision())))
                .toList());
    }
}
