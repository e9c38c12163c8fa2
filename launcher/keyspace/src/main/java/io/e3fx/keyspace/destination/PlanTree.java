package io.e3fx.keyspace.destination;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.KeyNode;
import io.e3fx.client.kv.Subtree;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The keys of a plan among the directories that its preview shows. Immutable.
 *
 * @param rows directories precede their contents
 */
public record PlanTree(List<PlanItem> rows) {
    public PlanTree {
        rows = List.copyOf(rows);
    }

    /** The delete for a selected row of the key tree, where a directory stands for a prefix. */
    public static Write deletion(KeyNode row, OptionalLong maxRevision) {
        return row.isDirectory()
                ? new Write.DeletePrefix(row.key(), maxRevision)
                : new Write.Delete(row.key(), Guard.modRevision(row.modRevision()));
    }

    public List<PlanItem> keys() {
        return rows.stream().filter(PlanTree::isKey).toList();
    }

    public List<PlanItem> directories() {
        return rows.stream().filter(row -> !isKey(row)).toList();
    }

    /** Replaces each key, in order. */
    public PlanTree mapKeys(UnaryOperator<PlanItem> mapper) {
        return new PlanTree(
                rows.stream().map(row -> isKey(row) ? mapper.apply(row) : row).toList());
    }

    /** Keeps the given target keys and the directories above them, unless they are blocked. */
    public PlanTree only(Set<Key> targets) {
        List<PlanItem> possible =
                rows.stream().filter(row -> row.place() != TargetState.BLOCKED).toList();
        Set<Key> above = possible.stream()
                .filter(row -> isKey(row) && targets.contains(row.target()))
                .flatMap(row -> row.target().ancestors().stream())
                .collect(Collectors.toSet());
        return new PlanTree(possible.stream()
                .filter(row -> (isKey(row) ? targets : above).contains(row.target()))
                .toList());
    }

    /** The keys of the destination that no row shows, either as a target or as the obstacle of a directory. */
    public List<KeyNode> unlisted(Subtree destination) {
        Set<Bytes> listed = rows.stream()
                .filter(row -> isKey(row) || row.place() == TargetState.BLOCKED)
                .map(row -> row.target().bytes())
                .collect(Collectors.toSet());
        return destination.nodes().stream()
                .filter(node ->
                        !node.isDirectory() && !listed.contains(node.key().bytes()))
                .toList();
    }

    private static boolean isKey(PlanItem row) {
        return !row.source().isDirectory();
    }
}
