package io.e3fx.app.ui.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.text.Spans;
import io.e3fx.app.ui.text.TextBuffer;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.client.transport.Scheduler;
import org.junit.jupiter.api.Test;

class FindViewModelTest {

    private final TextBuffer buffer = new TextBuffer();
    private final FindViewModel model = new FindViewModel(
            new ValueContext(
                    Texts.load(),
                    new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Runnable::run)),
                    new ValueChoices()),
            buffer);

    private String where() {
        FindViewModel.Findings now = model.findingsProperty().get();
        return (now.current() + 1) + " of " + now.matches().count();
    }

    private int caret() {
        return buffer.stateProperty().get().caret();
    }

    @Test
    void stepsThroughMatchesStartingAtCursor() {
        buffer.show("one two one two one");
        buffer.select(5, 5);
        model.open();
        model.queryProperty().set("one");
        assertThat(where()).isEqualTo("2 of 3");
        assertThat(buffer.stateProperty().get().selectedText()).isEqualTo("one");
        model.next();
        assertThat(where()).isEqualTo("3 of 3");
        model.next();
        assertThat(where()).isEqualTo("1 of 3");
        model.previous();
        assertThat(where()).isEqualTo("3 of 3");
        model.previous();
        assertThat(where()).isEqualTo("2 of 3");
    }

    @Test
    void revealWaitsForTheTextAndMovesTheCursorOnce() {
        model.reveal(new TextSearch("B+", TimedPattern.Case.EXACT, TimedPattern.Kind.EXPRESSION), _ -> Spans.none());
        buffer.show("b BB B");
        assertThat(where()).isEqualTo("1 of 2");
        assertThat(caret()).isEqualTo(4);

        buffer.show("");
        buffer.show("a B");
        assertThat(caret()).isZero();
    }

    @Test
    void revealedMatchesBesidesTheTextAreNeverReplaced() {
        buffer.show("x a y a");
        Spans others =
                new Spans.Builder(3).add(0, 1, 0).add(2, 4, 0).add(4, 5, 0).build();
        model.reveal(new TextSearch("a", TimedPattern.Case.EXACT, TimedPattern.Kind.WORDS), _ -> others);
        assertThat(where()).isEqualTo("1 of 4");
        model.next();
        assertThat(buffer.stateProperty().get().selectedText()).isEqualTo("a");

        model.open();
        model.replaceAll();

        assertThat(buffer.text()).isEqualTo("x  y ");
    }

    @Test
    void usesSelectionAsQuery() {
        buffer.show("ab xy ab");
        buffer.select(0, 2);
        model.open();
        assertThat(model.queryProperty().get()).isEqualTo("ab");
        assertThat(where()).isEqualTo("1 of 2");
    }

    @Test
    void searchesAgainAfterEditWithoutMovingCursor() {
        buffer.show("a b");
        model.open();
        model.queryProperty().set("a");
        buffer.replace(3, 3, " a");
        assertThat(model.findingsProperty().get().matches().count()).isEqualTo(2);
        assertThat(caret()).isEqualTo(5);
    }

    @Test
    void reportsMatchesInsideEscapesThatWereNotReplaced() {
        buffer.show("\"\\n n \\n\"");
        model.open();
        model.queryProperty().set("n");
        model.replacementProperty().set("x");
        model.replace();
        assertThat(model.skippedCountProperty().get()).isOne();
        assertThat(where()).isEqualTo("2 of 3");
        model.replaceAll();
        assertThat(buffer.text()).isEqualTo("\"\\n x \\n\"");
        assertThat(model.skippedCountProperty().get()).isEqualTo(2);
        model.queryProperty().set("x");
        assertThat(model.skippedCountProperty().get()).isZero();
    }

    @Test
    void replacesMatchesOneByOne() {
        buffer.show("a-a-a");
        model.open();
        model.queryProperty().set("a");
        model.replacementProperty().set("aa");
        model.replace();
        assertThat(buffer.text()).isEqualTo("aa-a-a");
        assertThat(caret()).isEqualTo(4);
        model.replace();
        assertThat(buffer.text()).isEqualTo("aa-aa-a");
        buffer.undo();
        assertThat(buffer.text()).isEqualTo("aa-a-a");
    }

    @Test
    void replacesAllMatchesInOneEdit() {
        buffer.show("a-a-a");
        model.open();
        model.queryProperty().set("a");
        model.replacementProperty().set("b");
        model.replaceAll();
        assertThat(buffer.text()).isEqualTo("b-b-b");
        buffer.undo();
        assertThat(buffer.text()).isEqualTo("a-a-a");
    }

    @Test
    void closingClearsHighlightsAndFindNextRestartsSearch() {
        buffer.show("a a");
        model.open();
        model.queryProperty().set("a");
        model.end();
        assertThat(model.findingsProperty().get().matches().count()).isZero();
        model.next();
        assertThat(where()).isEqualTo("2 of 2");
    }

    @Test
    void reportsInvalidExpression() {
        buffer.show("a");
        model.open();
        model.regexProperty().set(true);
        model.queryProperty().set("[");
        assertThat(model.findingsProperty().get().failure()).containsInstanceOf(TextSearch.Result.InvalidPattern.class);
        model.queryProperty().set("[a]");
        assertThat(model.findingsProperty().get().failure()).isEmpty();
    }
}
