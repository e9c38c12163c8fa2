package io.e3fx.app.keys.events;

import io.e3fx.app.keys.events.EventsViewModel.Past;
import io.e3fx.app.keys.events.EventsViewModel.State;
import io.e3fx.app.page.CoverageTexts;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.RevisionTexts;
import io.e3fx.app.session.history.RevisionChanges;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.Watch;
import java.util.Optional;

/** The texts above the list of events: what it covers, what it lacks, and how to get that. */
record EventNotes(Page page) {

    String title(State state) {
        if (state.filter() instanceof EventFilter.Revision(long number)) {
            boolean hasNames = !state.events().isEmpty()
                    && state.events().getLast().event().revision() != number;
            String revision = page.text("events.place.revision", number);
            return hasNames ? page.text("events.place.withNames", revision, Long.toString(number)) : revision;
        }
        String key = state.watch().scope() == Watch.Scope.KEY ? "events.place.key" : "events.place.directory";
        return page.text(key, state.watch().key().toString());
    }

    /** Says what the list lacks. A gap within it matters more than its limit. */
    String note(State state) {
        if (state.past() instanceof Past.Read(var coverage) && coverage.isCompacted()) {
            long compacted = coverage.firstRevision() - 1;
            boolean listsEarlierEvents = !state.events().isEmpty()
                    && state.events().getLast().event().revision() < compacted;
            if (listsEarlierEvents) {
                return page.text("events.gap", Texts.number(compacted));
            }
        }
        if (state.past() instanceof Past.Skipped || state.past() instanceof Past.OfRevision) {
            return pastNote(state);
        }
        if (state.isTruncated()) {
            return page.text("events.cut", EventRing.MAX_EVENTS);
        }
        return state.isFilterPartial() ? page.text("events.filtered.latest") : pastNote(state);
    }

    /** Returns the label of the button that reads more of the history, if that can add to the list. */
    Optional<String> action(State state) {
        Optional<String> read = Optional.of(page.text("events.skipped.read"));
        return switch (state.past()) {
            case Past.Read _ when state.isTruncated() -> Optional.empty();
            case Past.Read _ when state.isFilterPartial() -> Optional.of(page.text("past.further"));
            case Past.Read(var coverage) when coverage.isExhaustive() -> Optional.empty();
            case Past.Read(var coverage) ->
                Optional.of(CoverageTexts.action(coverage, page.context().texts()));
            case Past.Skipped(boolean isOngoing) -> read.filter(_ -> !isOngoing);
            case Past.OfRevision(long _, RevisionChanges changes) -> read.filter(_ -> mayHaveMore(changes));
            case Past.Failed _ -> read.filter(_ -> !(state.filter() instanceof EventFilter.None));
            case Past.Unavailable _, Past.Reading _ -> Optional.empty();
        };
    }

    private static boolean mayHaveMore(RevisionChanges changes) {
        return changes.isSkipped() || (changes instanceof RevisionChanges.Found found && !found.isConfirmed());
    }

    private String pastNote(State state) {
        return switch (state.past()) {
            case Past.Unavailable(var since) -> page.text("events.since", Texts.time(since));
            case Past.Skipped(var isOngoing) -> page.text(isOngoing ? "events.narrowed" : "events.skipped");
            case Past.Reading _ -> page.text("past.reading");
            case Past.Read(var coverage) ->
                CoverageTexts.message(coverage, page.context().texts());
            case Past.OfRevision(long revision, RevisionChanges changes) ->
                revisionNote(revision, changes, countOf(revision, state));
            case Past.Failed(var problem) -> page.describe(problem);
        };
    }

    /** The list also has the events of the names that contain the number. */
    private static int countOf(long revision, State state) {
        return (int) state.events().stream()
                .filter(seen -> seen.event().revision() == revision)
                .count();
    }

    private String revisionNote(long revision, RevisionChanges changes, int listed) {
        Texts texts = page.context().texts();
        if (changes instanceof RevisionChanges.Future && listed > 0) {
            // The watch has reported the revision since.
            return listed < EventRing.MAX_EVENTS ? "" : page.text("events.cut", EventRing.MAX_EVENTS);
        }
        if (changes instanceof RevisionChanges.Found found && listed > 0) {
            if (found.count() > listed) {
                return texts.join(
                        RevisionTexts.describe(revision, page.cluster().keys().top(), found, texts),
                        page.text("events.listed", listed));
            }
            return found.isConfirmed() ? "" : page.text("past.unconfirmed");
        }
        return RevisionTexts.describe(revision, page.cluster().keys().top(), changes, texts);
    }
}
