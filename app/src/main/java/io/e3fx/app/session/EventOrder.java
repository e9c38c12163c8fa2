package io.e3fx.app.session;

import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;

/**
 * Orders reads and watch events by revision. A response shows the keys as of its revision, but it can arrive after the
 * events of later changes. So each read is {@linkplain #begin registered} before it is sent. Its reader shows the response,
 * and then applies the later changes again. Confined to one thread.
 *
 * @param <T> what the reader needs of an event
 */
public final class EventOrder<T> {
    /** The pause before a read is repeated because its member lags. */
    public static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    /** Of the events with the same slot, only the last one matters. */
    private record Slot(TreePath path, boolean isDirectory, boolean isDelete, boolean isUpdate) {}

    private record Change<T>(Slot slot, long revision, T content) {}

    private final int maxRecent;
    private final Function<Event, T> content;
    private final Deque<Change<T>> recent = new ArrayDeque<>();
    private final Set<Read> reads = new HashSet<>();
    /** All changes after this revision are in {@link #recent}. */
    private long forgottenRevision;

    private long newestRevision;

    /**
     * Creates an order without events.
     *
     * @param maxRecent how many events to keep for reads that begin later, because a lagging v2 member may lack them
     */
    public EventOrder(int maxRecent, Function<Event, T> content) {
        this.maxRecent = maxRecent;
        this.content = content;
    }

    /** Records the next event of the watch, and returns its content. */
    public T add(Event event) {
        KeyNode node = event.node();
        Slot slot = new Slot(node.path(), !(node instanceof KeyRow), event.isDelete(), event.isUpdate());
        Change<T> change = new Change<>(slot, event.revision(), content.apply(event));
        newestRevision = Math.max(newestRevision, event.revision());
        recent.add(change);
        if (recent.size() > maxRecent) {
            forgottenRevision = Math.max(forgottenRevision, recent.remove().revision());
        }
        reads.forEach(read -> read.add(change));
        return change.content();
    }

    /** Records that the changes up to this revision may have had no event. */
    public void skipTo(long revision) {
        recent.clear();
        forgottenRevision = revision;
        newestRevision = revision;
        reads.forEach(read -> read.hasGap = true);
    }

    /** Forgets the recent events, because the watch does not report everything that follows them. */
    public void forgetRecent() {
        recent.clear();
    }

    /** Registers a read of a path and everything below it. The caller must end it. */
    public Read begin(TreePath path) {
        Read read = new Read(path.asPlainPath());
        recent.forEach(read::add);
        reads.add(read);
        return read;
    }

    /** Like {@link #begin}, for a read of only the key or directory itself. */
    public Read beginSingle(TreePath path) {
        Read read = new Read(path.asOwnKey());
        recent.forEach(read::add);
        reads.add(read);
        return read;
    }

    /** A read in flight, and the changes that its response may lack. */
    public final class Read {
        private final TreePath path;
        private final long oldestUsable = forgottenRevision;
        private final long startRevision = newestRevision;
        private final SequencedMap<Slot, Change<T>> changes = new LinkedHashMap<>();
        private boolean hasGap;

        private Read(TreePath path) {
            this.path = path;
        }

        private void add(Change<T> change) {
            Slot slot = change.slot();
            boolean isInside =
                    slot.path().isAtOrBelow(path) || slot.path().bytes().equals(path.bytes());
            // v2 deletes a directory and its contents in one event.
            boolean isAround = slot.isDirectory() && slot.isDelete() && path.isAtOrBelow(slot.path());
            if (isInside || isAround) {
                changes.putLast(slot, change);
            }
        }

        /** The changes that a response of this revision lacks, oldest first. For an unknown revision, pass 0. */
        public List<T> after(long revision) {
            return changes.values().stream()
                    .filter(change -> change.revision() > revision)
                    .map(Change::content)
                    .toList();
        }

        /** The changes that have arrived since the read began. */
        public List<T> sinceStart() {
            return after(startRevision);
        }

        public int size() {
            return changes.size();
        }

        /** Whether the watch has skipped changes during the read, so that its response must be discarded. */
        public boolean hasGap() {
            return hasGap;
        }

        /** Whether a response of this revision may lack changes whose events are no longer known. */
        public boolean isBehind(long revision) {
            return revision > 0 && revision < oldestUsable;
        }

        /** Stops collecting changes. */
        public void end() {
            reads.remove(this);
        }
    }
}
