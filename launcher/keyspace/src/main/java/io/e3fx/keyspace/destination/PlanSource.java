package io.e3fx.keyspace.destination;

import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import java.util.stream.Stream;

/** The entries at and below {@code top}, which a plan writes to {@code target}. Immutable. */
public record PlanSource(Subtree subtree, TreePath top, TreePath target) {
    /** Creates the plan item for an entry whose target has not been read yet. */
    public <S extends KeyNode> PlanItem<S> item(S entry) {
        return new PlanItem<>(entry, entry.key().moved(top, target), PlanItem.TargetState.FREE);
    }

    public Stream<PlanItem<KeyEntry>> puts() {
        return subtree.keys().stream().map(this::item);
    }
}
