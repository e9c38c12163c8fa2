package io.e3fx.app.session.history;

import io.e3fx.client.EtcdException;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.KeyHistory;
import io.e3fx.client.kv.KeyHistory.Coverage;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Markers;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Watch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Reads the history of keys. Each read searches only the cluster's newest revisions, as many as its
 * {@code maxRevisions} argument allows. Methods block and are cancelled by interruption. Thread-safe.
 */
public final class PastKeys {

    /** Limits a result to the newest changes; a longer list would be impractical to read. */
    private static final ReadBounds BOUNDS = new ReadBounds(10_000, 16L << 20);

    /** How many deleted keys are listed; each takes about 200 bytes plus its name. */
    public static final int MAX_DELETED_KEYS = 250_000;

    /** The maximum total size of the key names in a list of deleted keys. */
    public static final int MAX_DELETED_KEY_MIB = 32;

    private static final int PROGRESS_CHANGES = 1_000;

    /**
     * The deletions that were found. Immutable.
     *
     * @param deletions newest first
     * @param coverage the revisions that were searched
     * @param isTruncated whether a limit was reached, so that the oldest deletions are incomplete or missing
     */
    public record Deletions(List<Deletion> deletions, Coverage coverage, boolean isTruncated) {
        public Deletions {
            deletions = List.copyOf(deletions);
        }
    }

    /**
     * The changes that were found. Immutable.
     *
     * @param changes newest first
     * @param coverage the revisions that were searched
     * @param isTruncated whether older changes were omitted because of a limit
     */
    public record Changes(List<Event> changes, Coverage coverage, boolean isTruncated) {
        public Changes {
            changes = List.copyOf(changes);
        }
    }

    /**
     * The complete list of changes in the searched revisions.
     *
     * @param changes the changes; those of each key are ordered oldest first
     * @param valueBytes the total size of the values that were read
     */
    public record Log(List<KeyChange> changes, Coverage coverage, long valueBytes) {}

    private final KeyAccess keys;
    private final KeyHistory history;

    public PastKeys(KeyAccess keys, KeyHistory history) {
        this.keys = keys;
        this.history = history;
    }

    /**
     * Returns a copy that reports its progress. The reading thread periodically calls {@code progress} with the number
     * of changes read so far.
     */
    public PastKeys withProgress(LongConsumer progress) {
        AtomicLong count = new AtomicLong();
        return new PastKeys(
                keys,
                (key, below, maxRevisions, sink) -> history.readChanges(key, below, maxRevisions, event -> {
                    sink.accept(event);
                    if (count.incrementAndGet() % PROGRESS_CHANGES == 0) {
                        progress.accept(count.get());
                    }
                }));
    }

    /**
     * Returns the versions of a key, newest first, as events without previous values. The list ends with the version
     * that the key had when the searched range of revisions began.
     */
    public Changes versions(TreePath key, long maxRevisions) throws EtcdException, InterruptedException {
        Newest newest = new Newest();
        Coverage coverage = read(Watch.key(key), maxRevisions, event -> {
            if (newest.changes.isEmpty()) {
                event.prevNode().map(PastKeys::version).ifPresent(newest::add);
            }
            newest.add(event.withNodes(event.node(), Optional.empty()));
        });
        if (newest.changes.isEmpty()) {
            // The key has not changed in the searched revisions, so report only its current version.
            keys.getAt(key).filter(now -> now.value().isPresent()).ifPresent(now -> newest.add(version(now)));
        }
        return newest.toChanges(coverage);
    }

    /** Returns all changes to a key or directory, without previous values. */
    public Changes changes(Watch watch, long maxRevisions) throws EtcdException, InterruptedException {
        return changes(watch, maxRevisions, _ -> true);
    }

    /** Returns only the wanted changes, so that the others do not count towards the limit. */
    public Changes changes(Watch watch, long maxRevisions, Predicate<Event> isWanted)
            throws EtcdException, InterruptedException {
        Newest newest = new Newest();
        Coverage coverage = new PastKeys(keys, history.withoutPreviousValues()).read(watch, maxRevisions, event -> {
            if (isWanted.test(event)) {
                newest.add(event);
            }
        });
        return newest.toChanges(coverage);
    }

    /**
     * Returns the deleted keys at or below a path, grouped by the deletion that last removed them. Omits keys that
     * exist again.
     */
    public Deletions deleted(TreePath path, long maxRevisions) throws EtcdException, InterruptedException {
        DeletionCollector collector = new DeletionCollector(MAX_DELETED_KEYS, (long) MAX_DELETED_KEY_MIB << 20);

        Coverage coverage = read(Watch.subtree(path), maxRevisions, collector::accept);
        return new Deletions(collector.deletions(), coverage, collector.isTruncated());
    }

    /**
     * Returns all changes at or below a path. Throws {@link TooLargeException} as soon as there are more than
     * {@code maxChanges}.
     */
    public Log log(TreePath path, long maxRevisions, int maxChanges) throws EtcdException, InterruptedException {
        List<KeyChange> changes = new ArrayList<>();
        AtomicLong valueBytes = new AtomicLong();
        try {
            Coverage coverage = read(Watch.subtree(path), maxRevisions, event -> {
                if (changes.size() == maxChanges) {
                    throw new CancellationException();
                }
                changes.add(KeyChange.of(event));
                valueBytes.addAndGet(Newest.size(event));
            });
            changes.removeIf(change -> change.revision() > coverage.lastRevision());
            return new Log(changes, coverage, valueBytes.get());
        } catch (CancellationException _) {
            throw new TooLargeException(changes.size());
        }
    }

    private Coverage read(Watch watch, long maxRevisions, Consumer<Event> sink)
            throws EtcdException, InterruptedException {
        return history.readChanges(
                watch.key().key(),
                watch.below(),
                maxRevisions,
                change -> sink.accept(Markers.event(keys.locate(change.node().key()), change)));
    }

    private static Event version(KeyNode node) {
        boolean isNew = node.createRevision() == node.modRevision();
        return isNew ? Event.create(node) : Event.put(node, Optional.empty());
    }

    /** Collects the newest changes, up to the limits in {@code BOUNDS}. Confined to one thread. */
    private static final class Newest {
        private final Deque<Event> changes = new ArrayDeque<>();
        private long bytes;
        private boolean isTruncated;

        void add(Event event) {
            changes.add(event);
            bytes += size(event);
            while (changes.size() > BOUNDS.maxNodes() || (bytes > BOUNDS.maxValueBytes() && changes.size() > 1)) {
                bytes -= size(changes.remove());
                isTruncated = true;
            }
        }

        Changes toChanges(Coverage coverage) {
            return new Changes(List.copyOf(changes).reversed(), coverage, isTruncated);
        }

        private static long size(Event event) {
            return event.node().valueBytes()
                    + event.prevNode().map(KeyNode::valueBytes).orElse(0L);
        }
    }
}
