package io.e3fx.keyspace.v2;

import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.DirectoryNode;
import io.e3fx.client.kv.KeyAccess;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyNode;
import io.e3fx.client.kv.Listing;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Subtree;
import io.e3fx.client.kv.Write;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.client.v2.ErrorCode;
import io.e3fx.client.v2.V2Names;
import io.e3fx.keyspace.destination.Destination;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.destination.PlanSource;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskFailure.Blocked;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A v2 keyspace, in which a name is either a key or a directory, and directories are created and removed explicitly. */
public record V2Destination(KeyAccess keys) implements Destination {
    /**
     * The limits for counting a directory, which in v2 requires listing it: 100,000 entries plus the directory itself.
     */
    public static final Subtree.Bounds COUNTED = new Subtree.Bounds(100_001, 256L << 20);

    @Override
    public Targets read(List<PlanSource> sources) throws EtcdException, InterruptedException {
        List<PlanItem<KeyEntry>> puts = sources.stream()
                .flatMap(PlanSource::puts)
                .filter(item -> !DirectoryNode.isMarker(item.source()))
                .toList();
        List<PlanItem<KeyNode>> directories =
                sources.stream().flatMap(V2Destination::directories).toList();
        Map<Key, KeyNode> existing = existing(
                sources, targets(Stream.concat(puts.stream(), directories.stream())), targets(directories.stream()));
        return new Targets(
                puts.stream().map(item -> placed(item, existing)).toList(),
                directories.stream().map(item -> placed(item, existing)).toList(),
                List.of());
    }

    /**
     * Returns a v2 directory for each prefix and directory marker of the source. Omits the root, which always exists.
     */
    private static Stream<PlanItem<KeyNode>> directories(PlanSource source) {
        return DirectoryTree.of(source.subtree(), source.top()).stream()
                .map(node -> DirectoryNode.isMarker(node) && !node.key().isOwn() ? new DirectoryNode(node.key()) : node)
                .filter(DirectoryNode.class::isInstance)
                .map(source::item)
                .filter(item -> !item.target().isRoot());
    }

    private static Set<Key> targets(Stream<? extends PlanItem<?>> items) {
        return items.map(PlanItem::target).collect(Collectors.toSet());
    }

    /** Reads the existing targets, and any keys that occupy the path of a target's ancestor. */
    private Map<Key, KeyNode> existing(List<PlanSource> sources, Set<Key> targets, Set<Key> directories)
            throws EtcdException, InterruptedException {
        Deque<Key> unread = new ArrayDeque<>(sources.stream()
                .map(PlanSource::target)
                .filter(V2Names::isValid)
                .toList());
        Map<Key, KeyNode> existing = new HashMap<>();
        while (!unread.isEmpty()) {
            Wanted inside = new Wanted(targets);
            list(unread.pop(), inside).ifPresent(found -> existing.put(found.key(), found));
            for (KeyNode child : inside.children) {
                existing.put(child.key(), child);
                if (child instanceof DirectoryNode && directories.contains(child.key())) {
                    unread.push(child.key());
                }
            }
        }
        return existing;
    }

    /** Returns the node at the path. If an ancestor of the path is a key rather than a directory, returns that key. */
    private Optional<KeyNode> list(Key path, Listing listing) throws EtcdException, InterruptedException {
        try {
            return keys.list(path, listing).node();
        } catch (RejectedException rejected) {
            EtcdError error = rejected.error();
            Key above = Key.of(error.cause().orElse(""));
            // Other rejections are reported when the target is written.
            return error.is(ErrorCode.NOT_A_DIRECTORY) && path.ancestors().contains(above)
                    ? list(above, Listing.NONE)
                    : Optional.empty();
        }
    }

    private static <S extends KeyNode> PlanItem<S> placed(PlanItem<S> item, Map<Key, KeyNode> existing) {
        Key target = item.target();
        if (!V2Names.isValid(target)) {
            return item.blocked(Blocked.Reason.NAME);
        }
        if (target.isOwn()) {
            return item.blocked(Blocked.Reason.DIRECTORY);
        }
        if (item.source().value().filter(value -> !value.isText()).isPresent()) {
            return item.blocked(Blocked.Reason.BINARY);
        }
        for (Key ancestor : target.ancestors()) {
            KeyNode above = existing.get(ancestor);
            if (above != null && above instanceof KeyEntry) {
                return item.blocked(Blocked.Reason.KEY, ancestor);
            }
        }
        KeyNode current = existing.get(target);
        if (current == null) {
            return item;
        }
        boolean isKey = item.source() instanceof KeyEntry;
        return switch (current) {
            case KeyEntry entry -> isKey ? item.takenBy(entry) : item.blocked(Blocked.Reason.KEY);
            case DirectoryNode _ ->
                isKey
                        ? item.blocked(Blocked.Reason.DIRECTORY)
                        : new PlanItem<>(item.source(), target, TargetState.MERGED);
        };
    }

    @Override
    public int count(Key path, IntConsumer progress) throws EtcdException, InterruptedException {
        return Subtree.read(keys, path, COUNTED, progress).keys().size();
    }

    @Override
    public List<Step> directorySteps(List<PlanItem<KeyNode>> directories, Puts puts, Consumer<TaskFailure> skip) {
        Predicate<PlanItem<?>> isPossible = item -> item.place() == TargetState.MERGED
                || (item.place() == TargetState.FREE
                        && puts.ttl().apply(item.source()).isPresent());
        List<PlanItem<KeyNode>> possible =
                directories.stream().filter(isPossible).toList();
        List<PlanItem<KeyNode>> skipped =
                directories.stream().filter(isPossible.negate()).toList();
        Set<Key> kept = ancestors(Stream.concat(puts.skipped().stream(), skipped.stream()));
        Predicate<PlanItem<?>> isWhole = item -> !kept.contains(item.source().key());
        // Report a skipped directory only if none of its contents are reported.
        skipped.stream()
                .filter(isWhole)
                .forEach(item -> item.blocker()
                        .ifPresentOrElse(
                                skip,
                                () -> skip.accept(
                                        new TaskFailure.Expired(item.source().key()))));
        // A directory is not created if all of its contents are skipped.
        Set<Key> needed =
                ancestors(Stream.concat(puts.sent().stream(), possible.stream()).filter(isWhole));
        List<Step> steps = new ArrayList<>();
        for (PlanItem<KeyNode> item : possible) {
            List<Write> writes = new ArrayList<>();
            if (item.place() == TargetState.FREE
                    && (isWhole.test(item) || needed.contains(item.source().key()))) {
                writes.add(new DirectoryWrite.Create(
                        item.target(), puts.ttl().apply(item.source()).orElseThrow()));
            }
            if (puts.isMove() && isWhole.test(item)) {
                writes.add(new DirectoryWrite.Delete(item.source().key()));
            }
            if (!writes.isEmpty()) {
                steps.add(new Step(item, new Mutation.Group(writes)));
            }
        }
        return steps;
    }

    private static Set<Key> ancestors(Stream<? extends PlanItem<?>> items) {
        return items.flatMap(item -> item.source().key().ancestors().stream()).collect(Collectors.toSet());
    }

    /** Tolerates a directory that already exists, because another client may have created it after planning. */
    @Override
    public Optional<TaskFailure> failure(Mutation.Step failed, Optional<KeyNode> wanted) {
        return DirectoryWrite.isAlreadyThere(failed.write(), failed.outcome())
                ? Optional.empty()
                : Optional.of(NodeWrites.failure(failed, wanted));
    }

    /** Collects only the children that are targets of the plan, because the directory may be very large. */
    private static final class Wanted implements Listing {
        private final Set<Key> targets;
        private final List<KeyNode> children = new ArrayList<>();

        Wanted(Set<Key> targets) {
            this.targets = targets;
        }

        @Override
        public void begin() {
            children.clear();
        }

        @Override
        public void child(KeyNode child) {
            if (targets.contains(child.key())) {
                children.add(child);
            }
        }

        @Override
        public void received(long bytes) {}
    }
}
