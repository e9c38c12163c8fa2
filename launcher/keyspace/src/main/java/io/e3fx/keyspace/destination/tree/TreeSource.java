package io.e3fx.keyspace.destination.tree;

import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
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
    /**
     * Converts plan sources to trees, which previews and the v2 API need. If a source is a flat list of keys, its keys
     * are split into paths at slashes.
     */
    public static List<TreeSource> of(List<PlanSource> sources) {
        return sources.stream()
                .map(source -> source instanceof TreeSource tree ? tree : split((Flat) source))
                .toList();
    }

    private static TreeSource split(Flat source) {
        List<KeyRow> rows = source.entries().stream()
                .map(entry -> KeyRow.of(entry, TreePath.SLASH))
                .toList();
        return new TreeSource(Subtree.of(rows), TreePath.ROOT, TreePath.ROOT);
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
