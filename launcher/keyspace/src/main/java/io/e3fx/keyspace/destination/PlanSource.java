package io.e3fx.keyspace.destination;

import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import java.util.stream.Stream;

/** The entries at and below {@code top}, which a plan writes to {@code target}. Immutable. */
public record PlanSource(Subtree subtree, TreePath top, TreePath target) {

    public TreePath targetOf(KeyNode node) {
        return node.path().moved(top, target);
    }

    /** Creates the plan item for an entry whose target has not been read yet. */
    public PlanItem<KeyEntry> item(KeyRow row) {
        return new PlanItem<>(row.entry(), targetOf(row).key(), PlanItem.TargetState.FREE);
    }

    public boolean hasPrefixes() {
        return subtree.prefixCount(top) > 0;
    }

    public Stream<PlanItem<KeyEntry>> puts() {
        return subtree.keys().stream().map(this::item);
    }
}
