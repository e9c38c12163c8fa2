package io.e3fx.keyspace.destination.tree;

import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanSource;
import java.util.List;
import java.util.stream.Stream;

/**
 * The source of a plan that writes a subtree. The entries at and below {@code top} go to the corresponding paths at and
 * below {@code target}. Immutable.
 */
public record TreeSource(Subtree subtree, TreePath top, TreePath target) implements PlanSource {
    /** Returns plan sources as the trees that they are, for previews and the v2 API. */
    public static List<TreeSource> of(List<PlanSource> sources) {
        return sources.stream().map(TreeSource.class::cast).toList();
    }

    public TreePath targetOf(KeyNode node) {
        return node.path().moved(top, target);
    }

    @Override
    public Stream<PlanItem<KeyEntry>> puts() {
        return subtree.keys().stream()
                .map(row -> new PlanItem<>(row.entry(), targetOf(row).key(), PlanItem.TargetState.FREE));
    }

    @Override
    public boolean hasPrefixes() {
        return subtree.prefixCount(top) > 0;
    }
}
