package io.e3fx.app.keys.events;

import io.e3fx.app.page.MarkedKeys;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;

/**
 * Reports the watched paths that changed while the watch had a gap, as after an outage with a compaction. To recognize
 * a deletion, it counts each path's keys once and keeps that count current from the events. Confined to the FX thread.
 */
final class MissedChanges implements AutoCloseable {

    /** A path that has changed, or of which that could not be determined. */
    record Missed(TreePath path, boolean isCertain) {}

    /** The changes of one path since a revision. */
    private static final class Tally {
        final List<KeyRange> ranges;
        final long start;
        long lastChange;
        long addedKeys;
        OptionalLong keysAtStart = OptionalLong.empty();

        /** False if the watch has not covered the path all the time. */
        boolean isComplete;

        Tally(TreePath path, long start, boolean isComplete) {
            ranges = GapCheck.ranges(path);
            this.start = start;
            this.isComplete = isComplete;
            lastChange = start;
        }

        GapCheck.Before before() {
            boolean isKnown = isComplete && keysAtStart.isPresent();
            return new GapCheck.Before(
                    lastChange, isKnown ? OptionalLong.of(keysAtStart.getAsLong() + addedKeys) : OptionalLong.empty());
        }
    }

    /** A gap that ended at a revision, and the tallies that replace the current ones if it is real. */
    private record Gap(long end, Map<TreePath, GapCheck.Before> before, Map<TreePath, Tally> after) {}

    private final MarkedKeys marked;
    private final TreePath top;
    private final Optional<Revisions> revisions;

    private final Subscription marks;
    private final Map<TreePath, Tally> tallies = new HashMap<>();
    private final ReadOnlyObjectWrapper<List<Missed>> missed = new ReadOnlyObjectWrapper<>(List.of());
    private final Deque<Callable<Runnable>> reads = new ArrayDeque<>();
    private final Latest reading;
    private Optional<Gap> gap = Optional.empty();
    private long position;
    private boolean isNarrowed;
    private boolean wasInterrupted;

    /**
     * Creates an empty model.
     *
     * @param top the directory that the watch covers
     * @param revisions absent for v2, where the effect of a gap cannot be determined
     */
    MissedChanges(MarkedKeys marked, TreePath top, Optional<Revisions> revisions, Background background) {
        this.marked = marked;
        this.top = top;
        this.revisions = revisions;
        reading = new Latest(background);
        marks = marked.pathsProperty().subscribe((_, _) -> followMarks());
    }

    /** The paths that the user has not seen yet, the certain ones first. */
    ReadOnlyObjectProperty<List<Missed>> missedProperty() {
        return missed.getReadOnlyProperty();
    }

    void markAllSeen() {
        missed.set(List.of());
    }

    void accept(List<WatchUpdate> updates) {
        for (WatchUpdate update : updates) {
            switch (update) {
                case WatchUpdate.Changed(Event event) -> changed(event);
                case WatchUpdate.Reload(long revision) -> skippedTo(revision);
                case WatchUpdate.Stale _ -> wasInterrupted = true;
                case WatchUpdate.CatchingUp _ -> {}
                case WatchUpdate.Live live -> live(live.etcdIndex());
                case WatchUpdate.Narrowed narrowed -> narrowed(narrowed);
            }
        }
    }

    private void live(long revision) {
        if (isNarrowed && !wasInterrupted) {
            // A narrowed watch covers the watched paths, so the return to the full watch skips nothing of them.
            gap = Optional.empty();
        }
        isNarrowed = false;
        resumed(revision);
        tallies.values().removeIf(tally -> !tally.isComplete);
        followMarks();
    }

    private void narrowed(WatchUpdate.Narrowed update) {
        isNarrowed = true;
        resumed(update.etcdIndex());
        tallies.forEach(
                (path, tally) -> tally.isComplete &= path.ranges().stream().noneMatch(update.dropped()::contains));
        followMarks();
    }

    private void changed(Event event) {
        position = Math.max(position, event.revision());
        // A change from before the end of the gap shows that the watch replays it after all.
        gap = gap.filter(open -> event.revision() > open.end());
        if (!tallies.isEmpty() && revisions.isPresent()) {
            count(event, tallies);
            gap.ifPresent(open -> count(event, open.after()));
        }
    }

    private static void count(Event event, Map<TreePath, Tally> tallies) {
        Key key = event.node().path().key();
        for (Tally tally : tallies.values()) {
            if (event.revision() > tally.start && tally.ranges.stream().anyMatch(range -> range.contains(key))) {
                tally.lastChange = Math.max(tally.lastChange, event.revision());
                tally.addedKeys += event.isDelete() ? -1 : event.isUpdate() ? 0 : 1;
            }
        }
    }

    private void skippedTo(long revision) {
        // The position of a narrowed watch is only an estimate.
        if (revision > position || isNarrowed) {
            Map<TreePath, GapCheck.Before> before = new HashMap<>();
            Map<TreePath, Tally> after = new HashMap<>();
            tallies.forEach((path, tally) -> {
                before.put(path, tally.before());
                after.put(path, new Tally(path, revision, true));
            });
            gap.ifPresent(earlier -> before.putAll(earlier.before()));
            gap = Optional.of(new Gap(revision, before, after));
        }
        position = Math.max(position, revision);
    }

    private void resumed(long revision) {
        position = Math.max(position, revision);
        wasInterrupted = false;
        gap.ifPresent(ended -> {
            Optional<GapCheck> check = check(ended.end());
            ended.after().forEach((path, tally) -> {
                if (tallies.replace(path, tally) != null) {
                    read(path, tally, check, Optional.ofNullable(ended.before().get(path)));
                }
            });
        });
        gap = Optional.empty();
    }

    private void followMarks() {
        List<TreePath> paths = marked.pathsProperty().get();
        tallies.keySet().retainAll(paths);
        for (TreePath path : paths) {
            if (position > 0 && path.isAtOrBelow(top) && !tallies.containsKey(path)) {
                Tally tally = new Tally(path, position, !isNarrowed);
                tallies.put(path, tally);
                if (tally.isComplete) {
                    read(path, tally, check(position), Optional.empty());
                }
            }
        }
    }

    private Optional<GapCheck> check(long revision) {
        return revisions.map(store -> new GapCheck(store.at(revision)));
    }

    /** Counts the keys of a new tally and, after a gap, compares them with what was there before. */
    private void read(TreePath path, Tally tally, Optional<GapCheck> check, Optional<GapCheck.Before> before) {
        if (check.isEmpty()) {
            before.ifPresent(_ -> report(path, GapCheck.Result.UNKNOWN));
            return;
        }
        reads.add(() -> {
            OptionalLong keys = check.get().count(path);
            GapCheck.Result result =
                    before.isPresent() ? check.get().compare(path, before.get(), keys) : GapCheck.Result.UNCHANGED;
            return () -> {
                tally.keysAtStart = keys;
                report(path, result);
            };
        });
        if (reads.size() == 1) {
            readNext();
        }
    }

    /** Reads one path at a time, to limit the load on the cluster. */
    private void readNext() {
        reading.run(reads.getFirst(), apply -> {
            reads.removeFirst();
            apply.run();
            if (!reads.isEmpty()) {
                readNext();
            }
        });
    }

    private void report(TreePath path, GapCheck.Result result) {
        if (result == GapCheck.Result.UNCHANGED || !tallies.containsKey(path)) {
            return;
        }
        List<Missed> all = new ArrayList<>(missed.get());
        all.remove(new Missed(path, false));
        if (!all.contains(new Missed(path, true))) {
            boolean isCertain = result == GapCheck.Result.CHANGED;
            all.add(isCertain ? 0 : all.size(), new Missed(path, isCertain));
        }
        missed.set(List.copyOf(all));
    }

    @Override
    public void close() {
        marks.unsubscribe();
        reading.cancel();
    }
}
