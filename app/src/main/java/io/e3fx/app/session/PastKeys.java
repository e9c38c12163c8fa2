package io.e3fx.app.session;

import io.e3fx.launcher.client.Action;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyHistory;
import io.e3fx.launcher.client.KeyHistory.Coverage;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Watch;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The history of keys in the cluster's newest {@code maxRevisions}. Each method blocks until it has read them or is
 * interrupted. Thread-safe.
 */
public final class PastKeys {

    /** The newest changes that are kept; nobody reads a longer list. */
    private static final SubtreeReader.Bounds KEPT = new SubtreeReader.Bounds(10_000, 16L << 20);

    /** The changes, or why there are none. Immutable. */
    public sealed interface Result {
        /**
         * It was read.
         *
         * @param changes newest first
         * @param coverage the revisions that were searched
         * @param isCut whether older changes are left out: there were too many
         */
        record Found(List<Event> changes, Coverage coverage, boolean isCut) implements Result {
            public Found {
                changes = List.copyOf(changes);
            }
        }

        /** It could not be read. */
        record Failed(Problem problem) implements Result {}
    }

    private final KeyAccess keys;
    private final KeyHistory history;

    /** Creates it. */
    public PastKeys(KeyAccess keys, KeyHistory history) {
        this.keys = keys;
        this.history = history;
    }

    /** The versions of a key, newest first, without the values before. The last is the one that the searched revisions begin with. */
    public Result versions(Key key, long maxRevisions) throws InterruptedException {
        Newest<Long> newest = new Newest<>();
        try {
            Coverage coverage = history.past(key, Watch.Scope.KEY, maxRevisions, event -> {
                if (newest.isEmpty()) {
                    event.prevNode().map(PastKeys::version).ifPresent(first -> newest.add(index(first), first));
                }
                newest.add(index(event), new Event(event.action(), event.node(), Optional.empty()));
            });
            if (newest.isEmpty()) {
                // The key has not changed in the searched revisions.
                switch (keys.read(key)) {
                    case ReadResult.Found(KeyNode now, long _)
                    when !now.isDirectory() -> newest.add(now.modifiedIndex(), version(now));
                    case ReadResult.Failed(Problem problem) -> {
                        return new Result.Failed(problem);
                    }
                    case ReadResult.Found _, ReadResult.Missing _ -> {}
                }
            }
            return newest.found(coverage);
        } catch (EtcdException failure) {
            return new Result.Failed(Problem.of(failure));
        }
    }

    /** All changes of a key or directory, each with the value before it. */
    public Result changes(Watch place, long maxRevisions) throws InterruptedException {
        Newest<Map.Entry<Long, Key>> newest = new Newest<>();
        try {
            return newest.found(history.past(
                    place.key(),
                    place.scope(),
                    maxRevisions,
                    event -> newest.add(Map.entry(index(event), event.node().key()), event)));
        } catch (EtcdException failure) {
            return new Result.Failed(Problem.of(failure));
        }
    }

    /** The last removal of each key at or below a path that does not exist now, with the value before it. */
    public Result deleted(Key path, long maxRevisions) throws InterruptedException {
        Newest<Key> newest = new Newest<>();
        try {
            return newest.found(history.past(path, Watch.Scope.SUBTREE, maxRevisions, event -> {
                newest.remove(event.node().key());
                if (event.action().isRemoval() && event.prevNode().isPresent()) {
                    newest.add(event.node().key(), event);
                }
            }));
        } catch (EtcdException failure) {
            return new Result.Failed(Problem.of(failure));
        }
    }

    private static Event version(KeyNode node) {
        boolean isNew = node.createdIndex() == node.modifiedIndex();
        return new Event(isNew ? Action.CREATE : Action.SET, node, Optional.empty());
    }

    private static long index(Event event) {
        return event.node().modifiedIndex();
    }

    /** The newest changes, within bounds. Confined to one thread. */
    private static final class Newest<K> {
        private final Map<K, Event> changes = new LinkedHashMap<>();
        private long bytes;
        private boolean isCut;

        boolean isEmpty() {
            return changes.isEmpty();
        }

        void add(K name, Event event) {
            changes.put(name, event);
            bytes += size(event);
            while (changes.size() > KEPT.maxNodes() || (bytes > KEPT.maxValueBytes() && changes.size() > 1)) {
                remove(changes.keySet().iterator().next());
                isCut = true;
            }
        }

        void remove(K name) {
            Event removed = changes.remove(name);
            if (removed != null) {
                bytes -= size(removed);
            }
        }

        Result found(Coverage coverage) {
            return new Result.Found(List.copyOf(changes.values()).reversed(), coverage, isCut);
        }

        private static long size(Event event) {
            return Subtree.valueBytes(event.node())
                    + event.prevNode().map(Subtree::valueBytes).orElse(0L);
        }
    }
}
