package io.e3fx.keyspace.v2;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.DirectoryTree;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.client.v2.ErrorCode;
import io.e3fx.client.v2.V2Names;
import io.e3fx.keyspace.destination.Destination;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.destination.Targets;
import io.e3fx.keyspace.destination.WantedPuts;
import io.e3fx.keyspace.destination.tree.TreeSource;
import io.e3fx.keyspace.task.MutationTask;
import io.e3fx.keyspace.task.ReadProgress;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskFailure.Blocked;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A v2 keyspace, in which a name is either a key or a directory, and directories are created and removed explicitly.
 */
public record V2Destination(KeyAccess keys) implements Destination {
    /**
     * Limits how much is read to count a directory's entries, because v2 can count them only by listing them. Allows
     * 100,000 entries plus the directory itself.
     */
    public static final ReadBounds COUNTED = new ReadBounds(100_001, 256L << 20);

    @Override
    public Targets read(WantedPuts wanted, Consumer<PlanItem<KeyEntry>> sink, Consumer<ReadProgress> progress)
            throws EtcdException, InterruptedException {
        List<TreeSource> sources = TreeSource.of(wanted.trees());
        List<Routed<KeyEntry>> puts =
                sources.stream().flatMap(V2Destination::puts).toList();
        List<Routed<DirectoryNode>> directories =
                sources.stream().flatMap(V2Destination::directories).toList();
        Map<TreePath, KeyNode> existing = existing(
                sources, targets(Stream.concat(puts.stream(), directories.stream())), targets(directories.stream()));
        puts.stream()
                .map(item -> planItem(item, existing))
                .sorted(Comparator.comparing(PlanItem::target))
                .forEachOrdered(sink);
        return new V2Targets(
                sources,
                List.of(),
                List.of(),
                List.of(),
                directories.stream().map(item -> planItem(item, existing)).toList(),
                true);
    }

    private record Routed<S extends Stored>(S source, TreePath target) {}

    private static Stream<Routed<KeyEntry>> puts(TreeSource source) {
        return source.subtree().keys().stream()
                .filter(row -> !KeyEntry.isMarker(row))
                .map(row -> new Routed<>(row.entry(), source.targetOf(row)));
    }

    /**
     * Returns the v2 directories to create at the destination: one for each prefix of the source, and one for each
     * placeholder key that marks a directory. Omits the root, which always exists.
     */
    private static Stream<Routed<DirectoryNode>> directories(TreeSource source) {
        return DirectoryTree.of(source.subtree(), source.top()).stream()
                .map(node -> KeyEntry.isMarker(node) && !node.path().isOwnKey() ? new DirectoryNode(node.path()) : node)
                .filter(DirectoryNode.class::isInstance)
                .map(DirectoryNode.class::cast)
                .map(directory -> new Routed<>(directory, source.targetOf(directory)))
                .filter(item -> !item.target().isRoot());
    }

    private static Set<TreePath> targets(Stream<? extends Routed<?>> items) {
        return items.map(Routed::target).collect(Collectors.toSet());
    }

    /**
     * Reads what already exists at the target paths. Also returns any key that is where a target needs a parent
     * directory.
     */
    private Map<TreePath, KeyNode> existing(List<TreeSource> sources, Set<TreePath> targets, Set<TreePath> directories)
            throws EtcdException, InterruptedException {
        Deque<TreePath> unread = new ArrayDeque<>(sources.stream()
                .map(TreeSource::target)
                .filter(V2Names::isValid)
                .toList());
        // A listing omits hidden names, so each of them needs its own read.
        Map<TreePath, List<TreePath>> hiddenByParent = targets.stream()
                .filter(target -> V2Names.isValid(target) && !target.isOwnKey() && V2Names.isHidden(target))
                .collect(Collectors.groupingBy(TreePath::parent));
        Map<TreePath, KeyNode> existing = new HashMap<>();
        while (!unread.isEmpty()) {
            TargetListing inside = new TargetListing(targets);
            Optional<KeyNode> node = list(unread.pop(), inside);
            node.ifPresent(found -> existing.put(found.path(), found));
            if (node.orElse(null) instanceof DirectoryNode directory) {
                unread.addAll(hiddenByParent.getOrDefault(directory.path(), List.of()));
            }
            for (KeyNode child : inside.children) {
                existing.put(child.path(), child);
                if (child instanceof DirectoryNode && directories.contains(child.path())) {
                    unread.push(child.path());
                }
            }
        }
        return existing;
    }

    /** Returns the node at the path. If an ancestor of the path is a key rather than a directory, returns that key. */
    private Optional<KeyNode> list(TreePath path, Listing listing) throws EtcdException, InterruptedException {
        try {
            return keys.list(path, listing).node();
        } catch (RejectedException rejected) {
            EtcdError error = rejected.error();
            TreePath above = TreePath.of(error.cause().orElse(""));
            // If an ancestor is a key, return that key. Ignore any other error here, because writing the target will
            // report it.
            return ErrorCode.of(error) == ErrorCode.NOT_A_DIRECTORY
                            && path.ancestors().contains(above)
                    ? list(above, Listing.NONE)
                    : Optional.empty();
        }
    }

    private static <S extends Stored> PlanItem<S> planItem(Routed<S> routed, Map<TreePath, KeyNode> existing) {
        TreePath target = routed.target();
        PlanItem<S> item = new PlanItem<>(routed.source(), target.key(), TargetState.FREE);
        if (!V2Names.isValid(target)) {
            return item.blocked(Blocked.Reason.NAME);
        }
        if (target.isOwnKey()) {
            return item.blocked(Blocked.Reason.DIRECTORY);
        }
        if (item.source().value().filter(value -> !value.isText()).isPresent()) {
            return item.blocked(Blocked.Reason.BINARY);
        }
        for (TreePath ancestor : target.ancestors()) {
            KeyNode above = existing.get(ancestor);
            if (above instanceof KeyRow) {
                return item.blocked(Blocked.Reason.KEY, ancestor.key());
            }
        }
        KeyNode current = existing.get(target);
        if (current == null) {
            return item;
        }
        boolean isKey = item.source() instanceof KeyEntry;
        if (current instanceof KeyRow row) {
            return isKey ? item.takenBy(row.entry()) : item.blocked(Blocked.Reason.KEY);
        }
        return isKey
                ? item.blocked(Blocked.Reason.DIRECTORY)
                : new PlanItem<>(item.source(), item.target(), TargetState.MERGED);
    }

    @Override
    public boolean isUnlisted(Bytes prefix, Key key) {
        return HiddenKeys.isUnlisted(TreePath.ofPrefix(prefix), V2Names.path(key));
    }

    @Override
    public void apply(MutationTask task, List<Mutation.Group> groups, Consumer<Mutation.Step> onNotApplied) {
        task.apply(groups, new RefusedDirectories(keys, task, groups, onNotApplied));
    }

    /** Tolerates a directory that has been created, has been deleted or has expired after planning. */
    @Override
    public Optional<TaskFailure> failure(Mutation.Step failed, Optional<Stored> wanted) {
        return DirectoryWrite.alreadyExists(failed.write(), failed.outcome())
                        || DirectoryWrites.isAlreadyDeleted(failed)
                ? Optional.empty()
                : DirectoryWrites.failure(failed).or(() -> Destination.super.failure(failed, wanted));
    }

    /**
     * Collects those children of a directory that the plan would write to. The other children are dropped, because the
     * directory may be very large.
     */
    private static final class TargetListing implements Listing {
        private final Set<TreePath> targets;
        private final List<KeyNode> children = new ArrayList<>();

        TargetListing(Set<TreePath> targets) {
            this.targets = targets;
        }

        @Override
        public void begin() {
            children.clear();
        }

        @Override
        public void child(KeyNode child) {
            if (targets.contains(child.path())) {
                children.add(child);
            }
        }
    }
}
