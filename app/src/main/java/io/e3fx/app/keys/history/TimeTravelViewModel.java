package io.e3fx.app.keys.history;

import io.e3fx.app.keys.tree.ChangeMarks;
import io.e3fx.app.page.CoverageTexts;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.session.KeySource;
import io.e3fx.app.session.history.KeyChange;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * Switches the Keys page between revisions, and marks the keys that have changed since the displayed revision. Confined
 * to the FX thread.
 */
final class TimeTravelViewModel {

    /**
     * What the revision bar shows.
     *
     * @param revision the requested revision; 0 outside of time travel
     * @param isShown whether the page displays that revision
     * @param changes says what changed at that revision, once it is displayed
     */
    record State(
            long revision,
            long oldest,
            long newest,
            boolean isShown,
            String message,
            boolean canSearch,
            String changes) {
        boolean hasNewer() {
            return revision > 0 && revision < newest;
        }

        boolean isCompacted() {
            return revision > 0 && revision < oldest;
        }
    }

    /** The delay before a revision is read, so that dragging the slider or holding a key reads only the last one. */
    private static final Duration DEBOUNCE = Duration.ofMillis(250);

    /** How often to check for a compaction, which no watch event reports. */
    private static final Duration COMPACTION_POLL = Duration.ofSeconds(5);

    private final Page page;
    private final Texts texts;
    private final ShownCluster cluster;
    private final Consumer<ChangeMarks> showMarks;
    private final PastRevisions revisions;
    private final Latest checking;
    private final Latest marking;
    private final ShownRevisionChanges changesAt;
    private final ReadOnlyObjectWrapper<State> state =
            new ReadOnlyObjectWrapper<>(new State(0, 1, 1, false, "", false, ""));
    private RevisionHistory log;
    private Optional<ChangeMarks> marks = Optional.empty();
    private long revision;
    private long oldest = 1;
    private long newest = 1;
    private String notice = "";

    /** Whether the watch omits changes, so that the log ends at an earlier revision than the newest. */
    private boolean isNarrowed;

    /** The direction of a {@link #step} that is waiting for older history to load; 0 if there is none. */
    private int pendingStep;

    TimeTravelViewModel(Page page, Consumer<ChangeMarks> showMarks) {
        this.showMarks = showMarks;
        this.page = page;
        this.cluster = page.cluster();
        texts = page.context().texts();
        revisions = cluster.session().pastRevisions().orElseThrow();

        checking = new Latest(page.context().background());
        marking = new Latest(page.context().background());
        changesAt = new ShownRevisionChanges(page, revisions, () -> publish(notice));
        log = new RevisionHistory(page, this::logUpdated);
        page.scope().add(cluster.sourceProperty().subscribe((_, _) -> sourceChanged()));
        page.scope().add(this::stop);
        cluster.onWatchUpdates(this::accept);
    }

    ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /**
     * Opens a revision, or the nearest available one. Zero means the newest revision, and a negative number is an
     * offset from the newest.
     */
    void open(long wanted, Runnable opened) {
        open(wanted, Duration.ZERO, opened);
    }

    void openTyped(String typed) {
        PastRevisions.parse(typed)
                .ifPresentOrElse(wanted -> open(wanted, () -> {}), () -> publish(texts.get("revision.number.tooltip")));
    }

    void moveTo(long wanted) {
        revision = Math.max(1, wanted);
        open(revision, DEBOUNCE, () -> {});
        publish("");
    }

    /**
     * Steps through the history of the selected path.
     *
     * @param direction 1 to show the revision of the path's next change, or -1 to show the revision just before its
     *     previous change
     */
    void step(int direction) {
        TreePath path =
                cluster.keys().selectedProperty().get().orElse(cluster.keys().top());
        LongStream changes =
                log.changes().stream().filter(change -> change.affects(path)).mapToLong(KeyChange::revision);
        OptionalLong found = direction > 0
                ? changes.filter(change -> change > revision).min()
                : changes.map(change -> change - 1)
                        .filter(before -> before < revision && before >= oldest)
                        .max();
        boolean isKnown = log.hasChangesAfter(revision);
        pendingStep = 0;
        if (isKnown && found.isPresent()) {
            moveTo(found.getAsLong());
        } else if (!isKnown && path.isRoot()) {
            moveTo(revision + direction);
        } else if ((direction < 0 || !isKnown) && log.hasOlder()) {
            pendingStep = direction;
            log.extendIfCheap(oldest, newest);
            publish("");
        } else {
            publish(texts.get(direction < 0 ? "travel.noEarlier" : "travel.noLater", path));
        }
    }

    void searchFurther() {
        if (log.hasChangesAfter(revision)) {
            log.extend();
        } else {
            // Load the history from the newest revision back to the requested one. Load 1% more, because the cluster
            // keeps adding revisions.
            log.extend(Math.ceilDiv((newest - revision + 1) * 101, 100));
        }
        publish("");
    }

    private void open(long wanted, Duration delay, Runnable opened) {
        pendingStep = 0;
        readRange(
                delay,
                () -> {
                    long asked = wanted > 0 ? wanted : Math.max(1, newest + wanted);
                    revision = Math.clamp(asked, oldest, newest);
                    notice = asked == revision
                            ? ""
                            : texts.get(asked < oldest ? "travel.compacted" : "travel.future", asked, revision);
                    if (revision != shownRevision()) {
                        cluster.readFrom(new KeySource.Past(revision, revisions.keysAt(revision)));
                    }
                    poll();
                    opened.run();
                },
                failure -> {
                    page.warn(failure);
                    revision = shownRevision();
                    poll();
                });
    }

    private void poll() {
        publish(notice);
        if (revision > 0) {
            readRange(COMPACTION_POLL, this::poll, _ -> poll());
        }
    }

    private void readRange(Duration delay, Runnable done, Consumer<EtcdException> failed) {
        long known = oldest;
        checking.request(
                delay,
                () -> revisions.available(known),
                range -> {
                    oldest = range.oldest();
                    newest = range.newest();
                    done.run();
                },
                failed);
    }

    private long shownRevision() {
        return cluster.source() instanceof KeySource.Past past ? past.revision() : 0;
    }

    private void sourceChanged() {
        if (cluster.source().isPast()) {
            mark();
        } else {
            stop();
            showMarks(Optional.empty());
        }
    }

    private void stop() {
        revision = 0;
        checking.cancel();
        marking.cancel();
        changesAt.cancel();
        resetLog();
    }

    private void resetLog() {
        log.cancel();
        log = new RevisionHistory(page, this::logUpdated);
    }

    private void logUpdated() {
        mark();
        if (pendingStep != 0) {
            step(pendingStep);
        }
    }

    private void mark() {
        marking.cancel();
        long since = shownRevision();
        if (log.hasChangesAfter(since)) {
            List<KeyChange> known = List.copyOf(log.changes());
            marking.run(
                    () -> {
                        ChangeMarks built = new ChangeMarks(since);
                        known.forEach(built::accept);
                        return built;
                    },
                    built -> {
                        log.changes().listIterator(known.size()).forEachRemaining(built::accept);
                        showMarks(Optional.of(built));
                    });
        } else if (newest - since <= RevisionHistory.MAX_CHEAP_REVISIONS) {
            log.extendIfCheap(oldest, newest);
        }
        showMarks(Optional.empty());
    }

    private void accept(List<WatchUpdate> updates) {
        for (WatchUpdate update : updates) {
            isNarrowed =
                    update instanceof WatchUpdate.Narrowed || (isNarrowed && !(update instanceof WatchUpdate.Reload));
            if (revision == 0 || isNarrowed) {
                continue;
            }
            if (update instanceof WatchUpdate.Reload || log.changes().size() > 2 * RevisionHistory.MAX_CHANGES) {
                resetLog();
                mark();
            } else if (update instanceof WatchUpdate.Changed(Event event)) {
                KeyChange change = KeyChange.of(event);
                newest = Math.max(newest, change.revision());
                if (log.append(change)) {
                    marks.ifPresent(shown -> shown.accept(change));
                }
            }
        }
        if (revision != 0) {
            showMarks(marks);
        }
    }

    private void showMarks(Optional<ChangeMarks> next) {
        marks = next;
        showMarks.accept(next.orElseGet(() -> new ChangeMarks(0)));
        publish(notice);
    }

    private void publish(String newNotice) {
        notice = newNotice;
        boolean isShown = revision > 0 && revision == shownRevision();
        boolean canSearch = isShown
                && revision >= oldest
                && !log.isReading()
                && (pendingStep != 0 || !log.hasChangesAfter(revision));
        String message = revision < oldest
                ? texts.get("travel.compacted", revision, oldest)
                : texts.join(
                        notice,
                        isNarrowed ? texts.get("travel.narrowed") : "",
                        canSearch ? whyUnknown() : summary(isShown));
        changesAt.update(isShown ? revision : 0, oldest, log);
        state.set(new State(revision, oldest, newest, isShown, message, canSearch, changesAt.text()));
    }

    private String whyUnknown() {

        return texts.join(
                texts.get(log.hasChangesAfter(revision) ? "travel.notFound" : "travel.unmarked"),
                log.failure()
                        .map(failure -> failure instanceof TooLargeException tooLarge
                                ? texts.get("travel.tooMany", tooLarge.count())
                                : page.describe(failure))
                        .or(() -> log.coverage()
                                .filter(read -> read.firstRevision() <= read.lastRevision())
                                .map(read -> CoverageTexts.message(read, texts)))
                        .orElse(""));
    }

    private String summary(boolean isShown) {
        if (!isShown || marks.isEmpty() || log.isReading()) {
            return texts.get("past.reading");
        }
        ChangeMarks.Tally all = marks.get().of(cluster.keys().top(), true);
        return texts.join(
                revision == newest ? texts.get("travel.hint") : all.describe(texts),
                log.coverage().orElseThrow().isConfirmed() ? "" : texts.get("past.unconfirmed"));
    }
}
