package io.e3fx.app.ui.value;

import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.text.Spans;
import io.e3fx.app.ui.text.TextBuffer;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.app.ui.value.TextSearch.Result;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.util.Subscription;

/**
 * Find and replace in the displayed text. Searches run in the background, and stale results are dropped. Confined to
 * the FX thread.
 */
final class FindViewModel implements AutoCloseable {

    /** The debounce delay before a search starts. */
    private static final Duration DEBOUNCE = Duration.ofMillis(80);

    /**
     * The state of a search. Immutable.
     *
     * @param matches the matching ranges
     * @param current the index of the selected match, or -1 for none
     * @param isTruncated whether there may be more matches
     * @param failure the failure, if the search failed
     */
    record Findings(Spans matches, int current, boolean isTruncated, Optional<Result> failure, boolean isRunning) {
        static final Findings NONE = new Findings(Spans.none(), -1, false, Optional.empty(), false);
    }

    private enum Step {
        NONE,
        FIRST,
        /** Like {@link #FIRST}, but waits while the text is empty, and is dropped if the user moves the cursor first. */
        REVEAL,
        NEXT,
        PREVIOUS
    }

    private final TextBuffer buffer;
    private final Latest searching;
    private final Latest replacing;
    private final StringProperty query = new SimpleStringProperty("");
    private final StringProperty replacement = new SimpleStringProperty("");
    private final BooleanProperty matchesCase = new SimpleBooleanProperty();
    private final BooleanProperty isRegex = new SimpleBooleanProperty();
    private final ReadOnlyObjectWrapper<Findings> findings = new ReadOnlyObjectWrapper<>(Findings.NONE);
    private final ReadOnlyIntegerWrapper skippedCount = new ReadOnlyIntegerWrapper();
    private final Subscription subscription;

    /** Finds what a search of the cluster matched besides the query's text. Replace is not offered while it applies. */
    private Function<String, Spans> others = _ -> Spans.none();

    private String searched = "";
    private Step pendingStep = Step.NONE;
    private int origin;
    private boolean isOpen;

    FindViewModel(ValueContext context, TextBuffer buffer) {
        this.buffer = buffer;
        searching = new Latest(context.background());
        replacing = new Latest(context.background());
        query.subscribe((_, _) -> queryChanged());
        matchesCase.subscribe((_, _) -> queryChanged());
        isRegex.subscribe((_, _) -> queryChanged());
        subscription = buffer.stateProperty().subscribe((before, now) -> changed(before, now));
    }

    StringProperty queryProperty() {
        return query;
    }

    StringProperty replacementProperty() {
        return replacement;
    }

    BooleanProperty matchesCaseProperty() {
        return matchesCase;
    }

    /** Whether the query is a regular expression. */
    BooleanProperty regexProperty() {
        return isRegex;
    }

    ReadOnlyObjectProperty<Findings> findingsProperty() {
        return findings.getReadOnlyProperty();
    }

    /** The number of matches that the last replacement left as they are, because it could have corrupted JSON. */
    ReadOnlyIntegerProperty skippedCountProperty() {
        return skippedCount.getReadOnlyProperty();
    }

    /** Starts searching from the cursor. A short single-line selection becomes the query. */
    void open() {
        others = _ -> Spans.none();
        isOpen = true;
        TextBuffer.State now = buffer.stateProperty().get();
        origin = now.from();
        String selected = now.to() - now.from() > 200 ? "" : now.selectedText();
        if (!selected.isEmpty() && selected.indexOf('\n') < 0) {
            query.set(selected);
        }
        search(Step.FIRST, Duration.ZERO);
    }

    /** Selects the first match of this search. The text may still be empty while its value is being decoded. */
    void reveal(TextSearch wanted, Function<String, Spans> otherMatches) {
        end();
        query.set(wanted.query());
        matchesCase.set(wanted.caseRule() == TimedPattern.Case.EXACT);
        isRegex.set(wanted.kind() == TimedPattern.Kind.EXPRESSION);
        others = otherMatches;
        isOpen = true;
        search(Step.REVEAL, Duration.ZERO);
    }

    /** Stops searching and clears the highlights. */
    void end() {
        others = _ -> Spans.none();
        isOpen = false;
        searching.cancel();
        replacing.cancel();
        findings.set(Findings.NONE);
        skippedCount.set(0);
    }

    /** Moves to the next match, wrapping around. */
    void next() {
        step(Step.NEXT);
    }

    /** Moves to the previous match, wrapping around. */
    void previous() {
        step(Step.PREVIOUS);
    }

    /** Replaces the selected match and moves to the next one. */
    void replace() {
        Findings now = findings.get();
        if (now.isRunning() || now.current() < 0) {
            step(Step.NEXT);
            return;
        }
        int from = now.matches().from(now.current());
        int to = now.matches().to(now.current());
        String text = buffer.text();
        TextSearch search = search();
        String by = replacement.get();
        replacing.run(() -> search.replacement(text, from, to, by), result -> {
            if (result instanceof Result.Replaced done && text.equals(buffer.text())) {
                if (done.count() > 0) {
                    buffer.replace(from, to, done.text());
                }
                skippedCount.set(done.skippedCount());
                search(Step.NEXT, Duration.ZERO);
            } else {
                publish(result);
            }
        });
    }

    /** Replaces all matches as one undoable edit. */
    void replaceAll() {
        String text = buffer.text();
        TextSearch search = search();
        String by = replacement.get();
        replacing.run(() -> search.replaceAll(text, by), result -> {
            if (result instanceof Result.Replaced done && text.equals(buffer.text())) {
                buffer.change(done.text());
                skippedCount.set(done.skippedCount());
            } else {
                publish(result);
            }
        });
    }

    @Override
    public void close() {
        end();
        subscription.unsubscribe();
    }

    private TextSearch search() {
        return new TextSearch(
                query.get(),
                matchesCase.get() ? TimedPattern.Case.EXACT : TimedPattern.Case.IGNORED,
                isRegex.get() ? TimedPattern.Kind.EXPRESSION : TimedPattern.Kind.WORDS);
    }

    private void queryChanged() {
        others = _ -> Spans.none();
        skippedCount.set(0);
        if (isOpen) {
            search(Step.FIRST, DEBOUNCE);
        }
    }

    private void changed(TextBuffer.State before, TextBuffer.State now) {
        if (pendingStep == Step.REVEAL && !before.text().isEmpty()) {
            pendingStep = Step.NONE;
        }
        if (isOpen && !before.text().equals(now.text())) {
            skippedCount.set(0);
            search(pendingStep == Step.REVEAL ? Step.REVEAL : Step.NONE, DEBOUNCE);
        }
    }

    private void search(Step step, Duration delay) {
        pendingStep = step;
        String text = buffer.text();
        TextSearch search = search();
        Function<String, Spans> more = others;
        Findings now = findings.get();
        findings.set(new Findings(now.matches(), -1, now.isTruncated(), Optional.empty(), true));
        searching.request(
                delay,
                () -> search.find(text, more.apply(text)),
                result -> {
                    searched = text;
                    publish(result);
                },
                _ -> publish(new Result.LimitExceeded()));
    }

    private void publish(Result result) {
        switch (result) {
            case Result.Found found -> {
                findings.set(new Findings(found.matches(), -1, found.isTruncated(), Optional.empty(), false));
                selectMatch(pendingStep);
            }
            case Result.Replaced _ -> {}
            case Result.InvalidPattern _, Result.LimitExceeded _ ->
                findings.set(new Findings(Spans.none(), -1, false, Optional.of(result), false));
        }
    }

    private void step(Step step) {
        if (findings.get().isRunning()) {
            pendingStep = step;
        } else if (!searched.equals(buffer.text()) || !isOpen) {
            isOpen = true;
            search(step, Duration.ZERO);
        } else {
            selectMatch(step);
        }
    }

    private void selectMatch(Step step) {
        if (step == Step.REVEAL && buffer.text().isEmpty()) {
            return;
        }
        pendingStep = Step.NONE;
        Spans matches = findings.get().matches();
        TextBuffer.State now = buffer.stateProperty().get();
        int count = matches.count();
        if (count == 0 || step == Step.NONE) {
            return;
        }
        int number = switch (step) {
            case NONE, FIRST -> matches.firstEndingAfter(origin);
            case REVEAL -> 0;
            case NEXT -> firstFrom(matches, now.to());
            case PREVIOUS -> firstFrom(matches, now.from()) - 1;
        };
        int current = Math.floorMod(number, count);
        buffer.select(matches.from(current), matches.to(current));
        origin = matches.from(current);
        findings.set(new Findings(matches, current, findings.get().isTruncated(), Optional.empty(), false));
    }

    /** Returns the index of the first match that starts at or after the offset. */
    private static int firstFrom(Spans matches, int offset) {
        int number = matches.firstEndingAfter(offset);
        return number < matches.count() && matches.from(number) < offset ? number + 1 : number;
    }
}
