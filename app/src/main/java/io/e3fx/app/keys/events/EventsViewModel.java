package io.e3fx.app.keys.events;

import io.e3fx.app.page.Link;
import io.e3fx.app.session.history.PastKeys;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.app.session.history.RevisionChanges;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyHistory;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Watch;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/**
 * The events of a key or subtree. Live events come from the app's shared watch; earlier ones come from the cluster's
 * history, if it has one. Confined to the FX thread.
 */
public final class EventsViewModel {

    /** The progress of reading the events that occurred before the watch started. Immutable. */
    public sealed interface Past {
        /** The API provides no history. The list is complete from {@code seenSince} on. */
        record Unavailable(Instant seenSince) implements Past {}

        /** The watch is or was narrowed, so the list lacks changes. The history is read only on request. */
        record Skipped(boolean isOngoing) implements Past {}

        record Reading() implements Past {}

        /** The history of these revisions has been read. */
        record Read(KeyHistory.Coverage coverage) implements Past {}

        /** The changes of the revision that the filter names have been looked up. */
        record OfRevision(long revision, RevisionChanges changes) implements Past {}

        record Failed(EtcdException failure) implements Past {}
    }

    /**
     * The displayed events. Immutable.
     *
     * @param watch the key or subtree that they belong to
     * @param events newest first
     * @param isTruncated whether older events were dropped because there were too many
     * @param isFilterPartial whether the filter has seen only the latest events, because older ones were dropped before
     */
    public record State(
            Watch watch,
            List<ObservedEvent> events,
            boolean isTruncated,
            Past past,
            EventFilter filter,
            boolean isFilterPartial) {}

    private final Optional<PastKeys> history;
    private final Optional<PastRevisions> pastRevisions;
    private final TreePath top;
    private final Background background;
    private final InstantSource clock;
    private final Latest reading;
    private final BooleanProperty visible = new SimpleBooleanProperty(false);
    private final BooleanProperty paused = new SimpleBooleanProperty(false);
    private final StringProperty filter = new SimpleStringProperty("");
    private final EventRing all;
    private final ReadOnlyObjectWrapper<State> state;
    private Watch watch;
    private EventRing listed;
    private Optional<FilteredEvents> filtered = Optional.empty();
    private Past past;
    private Instant seenSince;
    private boolean isPastWanted = true;
    private boolean isNarrowed;

    /**
     * The number of revisions to search. Initially it equals the capacity of the event list. That is enough to fill the
     * list if all keys are watched, because each revision has at least one event.
     */
    private long maxRevisions = EventRing.MAX_EVENTS;

    /**
     * Starts collecting all events.
     *
     * @param top the directory that the shared watch covers
     * @param history absent if the API has no history
     * @param pastRevisions likewise
     */
    public EventsViewModel(
            TreePath top,
            Optional<PastKeys> history,
            Optional<PastRevisions> pastRevisions,
            Background background,
            InstantSource clock) {
        this.top = top;
        this.pastRevisions = pastRevisions;
        this.background = background;
        this.history = history;
        this.clock = clock;
        reading = new Latest(background);
        watch = Watch.subtree(top);
        all = new EventRing(watch);
        listed = new EventRing(watch);
        seenSince = clock.instant();
        past = new Past.Unavailable(seenSince);
        state = new ReadOnlyObjectWrapper<>(new State(watch, List.of(), false, past, new EventFilter.None(), false));
        filter.subscribe((_, typed) -> applyFilter(EventFilter.parse(typed)));
        paused.subscribe(_ -> show());
        visible.subscribe(_ -> refresh());
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /** Whether the list is frozen. Events that arrive in the meantime are shown on resume. */
    public BooleanProperty pausedProperty() {
        return paused;
    }

    /** Whether the view is visible. While it is hidden, the history is not read and the event list is not built. */
    public BooleanProperty visibleProperty() {
        return visible;
    }

    /** The filter as typed. A path narrows the followed key or subtree, whereas a revision covers all keys. */
    public StringProperty filterProperty() {
        return filter;
    }

    private void applyFilter(EventFilter next) {
        filtered.ifPresent(FilteredEvents::cancel);
        filtered = Optional.empty();
        if (!(next instanceof EventFilter.None)) {
            Watch scope = next instanceof EventFilter.Revision ? Watch.subtree(top) : watch;
            FilteredEvents events = new FilteredEvents(next, scope, background, this::publish);
            events.addAll(all);
            events.addAll(listed);
            filtered = Optional.of(events);
        }
        refresh();
        // A paused list changes too, or the filter would seem to do nothing.
        publish();
    }

    /**
     * Returns the link to the revision before an event. It selects the key, or the directory of all keys that the
     * revision is known to have changed, so that a restore takes a transaction back whole.
     */
    public Link.TimeTravel before(ObservedEvent seen, Function<ObservedEvent, TreePath> rowOf) {
        Event event = seen.event();
        TreePath key = rowOf.apply(seen);
        TreePath common = Stream.of(
                        all.newestFirst(), listed.newestFirst(), state.get().events())
                .flatMap(List::stream)
                .filter(other -> other.event().revision() == event.revision())
                .map(rowOf)
                .reduce(key, TreePath::commonPath);
        boolean isMissingBefore = event.isCreate() && common.equals(key);
        return new Link.TimeTravel(isMissingBefore ? key.parent() : common, event.revision() - 1);
    }

    /** Lists all events of this key or subtree. */
    public void follow(Watch next) {
        watch = next;
        listed = new EventRing(next);
        all.newestFirst().reversed().forEach(listed::add);
        past = new Past.Unavailable(all.isTruncated() ? oldestSeen() : seenSince);
        maxRevisions = EventRing.MAX_EVENTS;
        isPastWanted = true;
        filter.set("");
        paused.set(false);
        refresh();
    }

    /** Reads the history again, over more revisions. For a revision, reads it whatever that costs. */
    public void searchFurther() {
        if (filtered.isPresent()) {
            searchFurther(filtered.get());
            return;
        }
        maxRevisions = past instanceof Past.Skipped ? EventRing.MAX_EVENTS : KeyHistory.nextMaxRevisions(maxRevisions);
        isPastWanted = true;
        paused.set(false);
        refresh();
    }

    private void searchFurther(FilteredEvents events) {
        if (events.filter() instanceof EventFilter.Revision(long number)) {
            pastRevisions.ifPresent(store -> events.readRevision(store, number, RevisionChanges.Effort.ANY));
        } else {
            history.ifPresent(keys -> events.searchFurther(keys, KeyHistory.nextMaxRevisions(maxRevisions)));
        }
        paused.set(false);
        show();
    }

    /** Applies watch updates. */
    public void accept(List<WatchUpdate> updates) {
        Instant now = clock.instant();
        boolean isChanged = false;
        for (WatchUpdate update : updates) {
            if (update instanceof WatchUpdate.Reload || update instanceof WatchUpdate.Narrowed) {
                filtered.ifPresent(FilteredEvents::noteGap);
            }
            switch (update) {
                case WatchUpdate.Changed(Event event) -> isChanged |= add(event, now);
                case WatchUpdate.Narrowed _ -> {
                    isChanged |= !isNarrowed;
                    isNarrowed = true;
                }
                case WatchUpdate.Reload _
                when isNarrowed -> {
                    isNarrowed = false;
                    skipHistory();
                    isChanged = true;
                }
                case WatchUpdate.Reload _ -> {
                    // Reload the history, but only to the default depth. A deeper search is slow, so the user must ask
                    // for it again.
                    maxRevisions = EventRing.MAX_EVENTS;
                    seenSince = now;
                    past = new Past.Unavailable(now);
                    isPastWanted = true;
                    isChanged = true;
                }
                case WatchUpdate.Live _
                when past instanceof Past.Failed -> {
                    maxRevisions = EventRing.MAX_EVENTS;
                    isPastWanted = true;
                    isChanged = true;
                }
                case WatchUpdate.CatchingUp _, WatchUpdate.Live _, WatchUpdate.Stale _ -> {}
            }
        }
        if (isChanged) {
            refresh();
        }
    }

    /** Leaves a gap in the list, because reading it would fetch the traffic that the watch has avoided. */
    private void skipHistory() {
        reading.cancel();
        isPastWanted = false;
        past = new Past.Skipped(isNarrowed);
    }

    /** Cancels any history read in progress. */
    public void close() {
        filtered.ifPresent(FilteredEvents::cancel);
        reading.cancel();
    }

    private boolean add(Event event, Instant now) {

        ObservedEvent seen = new ObservedEvent(event, Optional.of(now));
        all.add(seen);
        boolean isListed = listed.add(seen);
        return filtered.map(events -> events.add(seen)).orElse(isListed);
    }

    private Instant oldestSeen() {
        return all.oldest().flatMap(ObservedEvent::seenAt).orElse(seenSince);
    }

    /**
     * Starts or cancels the history read, and updates the list. The read can take long, so it runs only while the view
     * is visible.
     */
    private void refresh() {
        if (isNarrowed) {
            skipHistory();
        }
        if (!visible.get() && past instanceof Past.Reading) {
            reading.cancel();
            isPastWanted = true;
        }
        if (visible.get() && isPastWanted && history.isPresent()) {
            isPastWanted = false;
            past = new Past.Reading();
            PastKeys keys = history.get();
            Watch wanted = watch;
            long revisions = maxRevisions;
            reading.request(() -> keys.changes(wanted, revisions), this::applyHistory, failure -> {
                past = new Past.Failed(failure);
                show();
            });
        }
        filtered.ifPresent(this::refresh);
        show();
    }

    private void refresh(FilteredEvents events) {
        if (!visible.get()) {
            events.cancel();
        } else if (events.filter() instanceof EventFilter.Revision(long number)
                && events.past().isEmpty()) {
            pastRevisions.ifPresent(store -> events.readRevision(store, number, RevisionChanges.Effort.CHEAP));
        }
    }

    private void applyHistory(PastKeys.Changes found) {
        listed.addPast(found.changes());
        filtered.ifPresent(events -> events.addAll(listed));
        past = new Past.Read(found.coverage());
        show();
    }

    private void show() {
        if (!paused.get()) {
            publish();
        }
    }

    private void publish() {
        if (!visible.get()) {
            return;
        }
        if (filtered.isEmpty()) {
            state.set(
                    new State(watch, listed.newestFirst(), listed.isTruncated(), past, new EventFilter.None(), false));
            return;
        }
        FilteredEvents events = filtered.get();
        EventRing source = events.filter() instanceof EventFilter.Revision ? all : listed;
        boolean isPartial = events.past().isEmpty() && source.isTruncated();
        state.set(new State(
                watch,
                events.newestFirst(),
                events.isTruncated(),
                events.past().orElse(past),
                events.filter(),
                isPartial));
    }
}
