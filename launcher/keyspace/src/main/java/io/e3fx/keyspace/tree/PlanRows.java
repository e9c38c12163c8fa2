package io.e3fx.keyspace.tree;

import io.e3fx.client.Key;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.DirectoryTree;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.tree.TreeSource;
import io.e3fx.keyspace.disk.LazyList;
import io.e3fx.keyspace.plan.Plan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Converts between plans and the rows of a tree, where a directory stands for a prefix. Stateless. */
public final class PlanRows {
    /** A key with its index among the puts of the plan, or a directory. */
    public record Row(TreePath target, PlanItem<?> item, OptionalInt putIndex) {}

    private PlanRows() {}

    /**
     * Returns the rows of a transfer's preview. A plan with trees also lists each directory, before its contents. This
     * method blocks, and so does reading a row.
     */
    public static List<Row> of(Plan plan, char separator) {
        List<PlanItem<KeyEntry>> puts = plan.puts();
        if (plan.sources().isEmpty()) {
            return new LazyList<>(puts.size(), i -> {
                PlanItem<KeyEntry> item = puts.get(i);
                return new Row(TreePath.of(item.target().bytes(), separator), item, OptionalInt.of(i));
            });
        }
        // Use two maps, because a directory and a key of the same name have equal Keys.
        Map<Key, Integer> keys = new HashMap<>();
        Map<Key, PlanItem<?>> directories = new HashMap<>();
        for (int i = 0; i < puts.size(); i++) {
            keys.put(puts.get(i).source().key(), i);
        }
        plan.targets()
                .directories()
                .forEach(item -> directories.put(item.source().key(), item));
        List<Supplier<Row>> rows = new ArrayList<>();
        for (TreeSource source : TreeSource.of(plan.sources())) {
            for (KeyNode node : DirectoryTree.of(source.subtree(), source.top())) {
                TreePath target = source.targetOf(node);
                if (target.isRoot()) {
                    continue;
                }
                Integer index = keys.get(node.path().key());
                PlanItem<?> stored = directories.get(node.path().key());
                if (node instanceof KeyRow && index != null) {
                    rows.add(() -> new Row(target, puts.get(index), OptionalInt.of(index)));
                } else if (stored != null && !node.path().isOwnKey()) {
                    // The node may be a key, because a copy to v2 turns a placeholder key into a directory.
                    rows.add(() -> new Row(target, stored, OptionalInt.empty()));
                } else if (node instanceof DirectoryNode directory) {
                    PlanItem<?> implied = new PlanItem<>(directory, target.key(), PlanItem.TargetState.FREE);
                    rows.add(() -> new Row(target, implied, OptionalInt.empty()));
                }
            }
        }
        return new LazyList<>(rows.size(), i -> rows.get(i).get());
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
