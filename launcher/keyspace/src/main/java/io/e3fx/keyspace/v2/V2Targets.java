package io.e3fx.keyspace.v2;

import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.DirectoryTree;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.keyspace.destination.Destination.Puts;
import io.e3fx.keyspace.destination.Destination.Step;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.destination.PlanSource;
import io.e3fx.keyspace.destination.Targets;
import io.e3fx.keyspace.destination.tree.TreeSource;
import io.e3fx.keyspace.task.TaskFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The targets of a plan whose source or destination is a v2 store. Such a store has real directories, which may be
 * empty or have a TTL.
 *
 * @param cleared the keys that the user has taken out of the plan
 * @param writesDirectories whether the directories are written; false for a v3 destination, where a directory is only a prefix
 *     and cannot have a TTL
 */
public record V2Targets(
        List<TreeSource> sources,
        List<PlanItem<KeyEntry>> puts,
        List<PlanItem<KeyEntry>> cleared,
        List<KeyRange> unreadable,
        List<PlanItem<DirectoryNode>> directories,
        boolean writesDirectories)
        implements Targets {
    /**
     * Returns the targets with the sources' v2 directories added. This is needed only for a v3 destination; the targets
     * of a v2 destination already include the directories.
     */
    public static Targets adapt(Targets targets, List<PlanSource> wanted) {
        if (targets instanceof V2Targets) {
            return targets;
        }
        List<TreeSource> sources = TreeSource.of(wanted);
        List<PlanItem<DirectoryNode>> stored = sources.stream()
                .flatMap(source -> DirectoryTree.storedDirectories(source.subtree())
                        .map(directory -> new PlanItem<>(
                                directory, source.targetOf(directory).key(), TargetState.FREE)))
                .toList();
        return stored.isEmpty()
                ? targets
                : new V2Targets(sources, targets.puts(), List.of(), targets.unreadable(), stored, false);
    }

    @Override
    public Targets with(List<PlanItem<KeyEntry>> others) {
        return new V2Targets(sources, others, cleared, unreadable, directories, writesDirectories);
    }

    @Override
    public Targets leaving(List<PlanItem<KeyEntry>> keys) {
        return new V2Targets(sources, puts, keys, unreadable, directories, writesDirectories);
    }

    @Override
    public Targets only(List<PlanItem<KeyEntry>> selected) {
        Set<Key> above = ancestors(paths(selected, TreeSource::targetOf));
        return new V2Targets(
                sources, selected, cleared, unreadable, PlanItem.writable(directories, above), writesDirectories);
    }

    @Override
    public List<Step> otherSteps(Puts puts, Consumer<TaskFailure> skip) {
        if (writesDirectories) {
            return writes(puts, skip);
        }
        directories.stream()
                .filter(item -> item.source().expires())
                .map(item -> puts.ttl().apply(item.source()).isPresent()
                        ? DirectoryWrites.ttlUnsupported(
                                item.target(), sources.getFirst().target().separator())
                        : new TaskFailure.Expired(item.source().key()))
                .forEach(skip);
        return List.of();
    }

    private List<Step> writes(Puts puts, Consumer<TaskFailure> skip) {
        Predicate<PlanItem<?>> isPossible = item -> item.targetState() == TargetState.MERGED
                || (item.targetState() == TargetState.FREE
                        && puts.ttl().apply(item.source()).isPresent());
        List<PlanItem<DirectoryNode>> possible =
                directories.stream().filter(isPossible).toList();
        List<PlanItem<DirectoryNode>> skipped =
                directories.stream().filter(isPossible.negate()).toList();
        Set<Key> kept = sourceAncestors(
                Stream.concat(puts.skipped().stream(), cleared.stream()).toList(), skipped.stream());
        Predicate<PlanItem<DirectoryNode>> hasNoSkippedContents =
                item -> !kept.contains(item.source().key());
        // Report a skipped directory only if nothing inside it is already reported as skipped.
        skipped.stream()
                .filter(hasNoSkippedContents)
                .forEach(item -> item.blocker()
                        .ifPresentOrElse(
                                skip,
                                () -> skip.accept(
                                        new TaskFailure.Expired(item.source().key()))));
        // Find the directories that something is written into. A directory whose contents are all skipped is not
        // created.
        Set<Key> needed = sourceAncestors(puts.sent(), possible.stream().filter(hasNoSkippedContents));
        List<Step> steps = new ArrayList<>();
        for (PlanItem<DirectoryNode> item : possible) {
            List<Write> writes = new ArrayList<>();
            if (item.targetState() == TargetState.FREE
                    && (hasNoSkippedContents.test(item)
                            || needed.contains(item.source().key()))) {
                writes.add(new DirectoryWrite.Create(
                        item.target(), puts.ttl().apply(item.source()).orElseThrow()));
            }
            if (puts.isMove() && hasNoSkippedContents.test(item)) {
                writes.add(new DirectoryWrite.Delete(item.source().key()));
            }
            if (!writes.isEmpty()) {
                steps.add(new Step(item, new Mutation.Group(writes)));
            }
        }
        return steps;
    }

    private Set<Key> sourceAncestors(List<PlanItem<KeyEntry>> keys, Stream<PlanItem<DirectoryNode>> others) {
        return ancestors(Stream.concat(
                paths(keys, (_, row) -> row.path()),
                others.map(item -> item.source().path())));
    }

    /**
     * Returns the tree paths of the items by looking them up in the sources. A path cannot be derived from the key
     * alone. It also depends on the separator, and on whether the tree lists the key inside a directory of the same
     * name.
     */
    private Stream<TreePath> paths(List<PlanItem<KeyEntry>> items, BiFunction<TreeSource, KeyRow, TreePath> path) {
        Set<Key> keys = items.stream().map(item -> item.source().key()).collect(Collectors.toSet());
        return sources.stream()
                .flatMap(source -> source.subtree().keys().stream()
                        .filter(row -> keys.contains(row.entry().key()))
                        .map(row -> path.apply(source, row)));
    }

    private static Set<Key> ancestors(Stream<TreePath> paths) {
        return paths.flatMap(path -> path.ancestors().stream())
                .map(TreePath::key)
                .collect(Collectors.toSet());
    }
}
