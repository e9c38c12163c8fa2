package io.e3fx.app.ui.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MarksTest {

    @Test
    void marksChangedAndRemovedLinesAndFollowsEdits() {
        Marks marks = new Marks(Marks.changes("a\nb\nc\nd\n", "a\nB\nc\n"), Marks.error("a\nB\nc\n", 2, 9));
        assertThat(ranges(marks.changes())).containsExactly(List.of(2, 4, Marks.CHANGED), List.of(6, 7, Marks.REMOVED));
        Marks edited = marks.after(new Edit(3, "", "xy"));
        assertThat(ranges(edited.changes()))
                .containsExactly(List.of(2, 6, Marks.CHANGED), List.of(8, 9, Marks.REMOVED));
        assertThat(edited.errors().from(0)).isEqualTo(7);
    }

    @Test
    void matchesBracketsUpToTheLimit() {
        assertThat(pair("[[]]", 4)).containsExactly(3, 0);
        assertThat(pair("[[]", 0)).isEmpty();
        assertThat(pair("[" + ",".repeat(Brackets.MAX_TOKENS - 1) + "]", 0)).containsExactly(0, Brackets.MAX_TOKENS);
        assertThat(pair("[" + ",".repeat(Brackets.MAX_TOKENS) + "]", 0)).isEmpty();
    }

    private static List<Integer> pair(String text, int caret) {
        Spans.Builder tokens = new Spans.Builder(text.length());
        IntStream.range(0, text.length()).forEach(at -> tokens.add(at, at + 1, 0));
        return Brackets.at(text, tokens.build(), caret);
    }

    private static List<List<Integer>> ranges(Spans spans) {
        return IntStream.range(0, spans.count())
                .mapToObj(number -> List.of(spans.from(number), spans.to(number), spans.kind(number)))
                .toList();
    }
}
