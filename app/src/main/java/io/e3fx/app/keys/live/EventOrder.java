package io.e3fx.app.keys.live;

import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Orders reads and watch events by revision. A response shows the keys as of its revision, but it can arrive after the
 * events of later changes. So each read is {@linkplain #begin registered} before it is sent. Confined to one thread.
 */
final class EventOrder {
    /** This many events are kept for reads that begin later, because a lagging v2 member may lack them. */
    private static final int MAX_RECENT = 1000;

    private static final long MAX_RECENT_BYTES = 4 << 20;

    /** Of the events with the same slot, only the last one matters. */
    private record Slot(TreePath path, boolean isDirectory, boolean isDelete, boolean isUpdate) {}

    /** An event, with its place in the order of arrival. */
    private record Change(Slot slot, Event event, long number) {
        long bytes() {
            return event.node().valueBytes()
                    + event.prevNode().map(KeyNode::valueBytes).orElse(0L);
        }
    }

    private final Deque<Change> recent = new ArrayDeque<>();
    private final Set<Read> reads = new HashSet<>();
    private long recentBytes;
    private long eventCount;
    /** All changes after this revision are in {@link #recent}. */
    private long forgottenRevision;

    /** Records the next event of the watch. */
    void add(Event event) {
        Change change = change(event);
        recent.add(change);
        recentBytes += change.bytes();
        while (recent.size() > MAX_RECENT || recentBytes > MAX_RECENT_BYTES) {
            Change oldest = recent.remove();
            recentBytes -= oldest.bytes();
            forgottenRevision = Math.max(forgottenRevision, oldest.event().revision());
        }
        reads.forEach(read -> read.add(change));
    }

    /** Records a change that has no event, for the reads of only its key. A listing may have to omit that key. */
    void addSilent(Event event) {
        Change change = change(event);
        reads.stream().filter(read -> read.scope.isOwnKey()).forEach(read -> read.add(change));
    }

    private Change change(Event event) {
        KeyNode node = event.node();
        eventCount++;
        return new Change(
                new Slot(node.path(), !(node instanceof KeyRow), event.isDelete(), event.isUpdate()),
                event,
                eventCount);
    }

    /** Records that the changes up to this revision may have had no event. */
    void skipTo(long revision) {
        forgetRecent();
        forgottenRevision = revision;
    }

    /** Forgets the recent events, because the watch does not report everything that follows them. */
    void forgetRecent() {
        recent.clear();
        recentBytes = 0;
    }

    /** Registers a read of a path and everything below it, which collects this many changes. The caller must end it. */
    Read begin(TreePath scope, int maxChanges) {
        Read read = new Read(scope, maxChanges);
        recent.forEach(read::add);
        reads.add(read);
        return read;
    }

    /** A read in flight, and the changes that its response may lack. */
    final class Read {
        private final TreePath scope;
        private final int maxChanges;
        private final long oldestUsable = forgottenRevision;
        private final long eventsBefore = eventCount;
        private final SequencedMap<Slot, Change> changes = new LinkedHashMap<>();
        private boolean isFull;

        private Read(TreePath scope, int maxChanges) {
            this.scope = scope;
            this.maxChanges = maxChanges;
        }

        private void add(Change change) {
            Slot slot = change.slot();
            boolean isInside =
                    slot.path().isAtOrBelow(scope) || slot.path().bytes().equals(scope.bytes());
            // v2 deletes a directory and its contents in one event.
            boolean isAround = slot.isDirectory() && slot.isDelete() && scope.isAtOrBelow(slot.path());
            if (isFull || !(isInside || isAround)) {
                return;
            }
            Change known = changes.get(slot);
            // A silent change can arrive after a newer event.
            if (known == null || known.event().revision() <= change.event().revision()) {
                changes.putLast(slot, change);
            }
            isFull = changes.size() >= maxChanges;
        }

        /** The changes that a response of this revision lacks, oldest first. For 0, those since the read began. */
        List<Event> after(long revision) {
            return changes.values().stream()
                    .filter(change ->
                            revision > 0 ? change.event().revision() > revision : change.number() > eventsBefore)
                    .map(Change::event)
                    .toList();
        }

        /** Whether a response of this revision may lack changes whose events are not known. */
        boolean isBehind(long revision) {
            return isFull || (revision > 0 && revision < oldestUsable);
        }

        /** Stops collecting changes. */
        void end() {
            reads.remove(this);
        }
    }
}
