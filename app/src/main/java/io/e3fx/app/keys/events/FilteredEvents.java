package io.e3fx.app.keys.events;

import io.e3fx.app.keys.events.EventsViewModel.Past;
import io.e3fx.app.session.history.PastKeys;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.app.session.history.RevisionChanges;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyHistory;
import io.e3fx.client.tree.Watch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The events that match one filter. They have their own buffer and their own history reads, so that other keys' events
 * do not push them out. Confined to the FX thread.
 */
final class FilteredEvents {

    /** Avoids a read for each digit of a revision. */
    private static final Duration DEBOUNCE = Duration.ofMillis(400);

    private final EventFilter filter;
    private final Watch watch;
    private final EventRing matches;

    /** The events of other revisions whose key has the number in its name. They must not push out the revision's own. */
    private final EventRing named;

    private final Latest reading;
    private final Runnable updated;
    private Optional<Past> past = Optional.empty();
    private long maxRevisions;
    private boolean isCut;

    FilteredEvents(EventFilter filter, Watch watch, Background background, Runnable updated) {
        this.filter = filter;
        this.watch = watch;
        this.updated = updated;
        matches = new EventRing(watch);
        named = new EventRing(watch);
        reading = new Latest(background);
    }

    EventFilter filter() {
        return filter;
    }

    boolean add(ObservedEvent seen) {
        if (filter.matches(seen.event())) {
            return matches.add(seen);
        }
        return filter instanceof EventFilter.Revision(long number)
                && new EventFilter.Path(Long.toString(number)).matches(seen.event())
                && named.add(seen);
    }

    void addAll(EventRing known) {
        known.newestFirst().reversed().forEach(this::add);
    }

    /** The matches, newest first. For a number, the events of that revision precede those of the names that contain it. */
    List<ObservedEvent> newestFirst() {
        return Stream.concat(matches.newestFirst().stream(), named.newestFirst().stream())
                .toList();
    }

    /** Whether there are more matches than the list holds. */
    boolean isTruncated() {
        return isCut || matches.isTruncated() || named.isTruncated();
    }

    /** The outcome of this filter's own read; empty if it has only filtered the events that were known. */
    Optional<Past> past() {
        return past;
    }

    void readRevision(PastRevisions revisions, long revision, RevisionChanges.Effort effort) {
        past = Optional.of(new Past.Reading());
        reading.request(
                effort == RevisionChanges.Effort.CHEAP ? DEBOUNCE : Duration.ZERO,
                () -> revisions.changesAt(watch.key(), revision, effort),
                changes -> {
                    if (changes instanceof RevisionChanges.Found found) {
                        matches.addPast(found.first().reversed());
                    }
                    finish(new Past.OfRevision(revision, changes));
                },
                this::fail);
    }

    /** Searches the history for the path, further back with each call, and at least over {@code minRevisions}. */
    void searchFurther(PastKeys history, long minRevisions) {
        long revisions = Math.max(minRevisions, KeyHistory.nextMaxRevisions(maxRevisions));
        past = Optional.of(new Past.Reading());
        reading.request(
                () -> history.changes(watch, revisions, filter::matches),
                found -> {
                    maxRevisions = revisions;
                    isCut = found.isTruncated();
                    matches.addPast(found.changes());
                    finish(new Past.Read(found.coverage()));
                },
                this::fail);
    }

    private void fail(EtcdException failure) {
        finish(new Past.Failed(failure));
    }

    private void finish(Past outcome) {
        past = Optional.of(outcome);
        updated.run();
    }

    /** Cancels the read in progress, if there is one. */
    void cancel() {
        reading.cancel();
        past = past.filter(known -> !(known instanceof Past.Reading));
    }

    /** Stops vouching for a path's history, because the watch has missed changes since it was read. */
    void noteGap() {
        past = past.filter(known -> !(known instanceof Past.Read));
    }
}
