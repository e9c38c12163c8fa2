package io.e3fx.keyspace.tree;

import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.plan.Plan;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides whether a key has changed since the user saw it. Immutable.
 *
 * @param modRevisions the mod revisions that were shown. A key without one counts as unchanged.
 */
public record ShownRevisions(Map<Key, Long> modRevisions) {
    public static final ShownRevisions NONE = new ShownRevisions(Map.of());

    public static ShownRevisions of(Map<TreePath, Long> byPath) {
        Map<Key, Long> byKey = new HashMap<>();
        byPath.forEach((path, revision) -> byKey.put(path.key(), revision));
        return new ShownRevisions(byKey);
    }

    public boolean isModified(KeyNode current) {
        return differs(current.stored());
    }

    private boolean differs(Stored current) {
        Long shown = modRevisions.get(current.key());
        return shown != null && shown != current.modRevision();
    }

    /** Returns revisions that accept any version of these keys. */
    public ShownRevisions waiving(List<KeyNode> nodes) {
        Map<Key, Long> rest = new HashMap<>(modRevisions);
        nodes.forEach(node -> rest.remove(node.path().key()));
        return new ShownRevisions(rest);
    }

    /** Finds the {@linkplain Plan#modifiedRows modified rows} of a complete move. Other plans keep their sources. Blocks. */
    public Plan mark(Plan plan) {
        if (plan.kind() != Plan.Kind.MOVE || modRevisions.isEmpty()) {
            return plan;
        }
        List<PlanItem<KeyEntry>> puts = plan.puts();
        BitSet rows = new BitSet();
        for (int row = 0; row < puts.size(); row++) {
            PlanItem<KeyEntry> item = puts.get(row);
            rows.set(row, item.isWritable() && differs(item.source()));
        }
        return plan.withModifiedRows(rows);
    }
}
