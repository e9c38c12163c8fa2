package io.e3fx.app.ui.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextBufferTest {

    private final TextBuffer buffer = new TextBuffer();

    private int caret() {
        return buffer.stateProperty().get().caret();
    }

    private void type(String text) {
        text.chars().forEach(c -> buffer.type(Character.toString(c)));
    }

    @ParameterizedTest
    @CsvSource({
        "a|port 80|z, b|c|port 80|y, 9",
        "port 80 up, port 80 down, 5",
        "a|port 80|z, a|port 91|z, 7",
        "a|port 80|z, b|size 80|y, -1",
        "port 80|old, port 80|new|port 80|old, -1"
    })
    void selectionFollowsItsTextOrIsDropped(String before, String after, int expectedStart) {
        int start = before.indexOf("80");
        TextBuffer.State next =
                new TextBuffer.State(before.replace('|', '\n'), start, start + 2).following(after.replace('|', '\n'));
        assertThat(next.selectedText().isEmpty() ? -1 : next.from()).isEqualTo(expectedStart);
    }

    @ParameterizedTest
    @CsvSource({
        "[count 9], [count 10]",
        "[count 1], [count 10]",
        "[a|b], [c]",
        "x|[n 41|m 7]|y, x|[n 42|new|m 8]|y",
        "t: 1|n: [41];|u: 1, new|t: 2|n: [105];|u: 2",
        "- [a]|- b|t: 1, - c|- d|t: 2"
    })
    void selectionCoversWhatReplacedItsText(String before, String after) {
        TextBuffer.State expected = marked(after);

        assertThat(marked(before).following(expected.text()).selectedText()).isEqualTo(expected.selectedText());
    }

    /** Brackets enclose the selection, and a bar is a line feed. */
    private static TextBuffer.State marked(String text) {
        String plain = text.replaceAll("[\\[\\]]", "").replace('|', '\n');
        return new TextBuffer.State(plain, Math.max(0, text.indexOf('[')), Math.max(0, text.indexOf(']') - 1));
    }

    @Test
    void undoesConsecutiveTypingInOneStep() {
        buffer.show("ab");
        buffer.select(1, 1);
        type("xyz");
        assertThat(buffer.text()).isEqualTo("axyzb");
        buffer.undo();
        assertThat(buffer.text()).isEqualTo("ab");
        buffer.redo();
        assertThat(buffer.text()).isEqualTo("axyzb");
        buffer.undo();
        buffer.undo();
        assertThat(buffer.text()).isEqualTo("ab");
    }

    @Test
    void movingCursorStartsNewUndoStep() {
        type("ab");
        buffer.select(0, 0);
        type("c");
        buffer.undo();
        assertThat(buffer.text()).isEqualTo("ab");
    }

    @Test
    void backspacingAndTypingAreSeparateUndoSteps() {
        buffer.show("abcd");
        buffer.select(4, 4);
        buffer.delete(3);
        buffer.delete(2);
        type("x");
        assertThat(buffer.text()).isEqualTo("abx");
        buffer.undo();
        assertThat(buffer.text()).isEqualTo("ab");
        buffer.undo();
        assertThat(buffer.text()).isEqualTo("abcd");
    }

    @Test
    void typingReplacesSelection() {
        buffer.show("abcd");
        buffer.select(3, 1);
        type("x");
        assertThat(buffer.text()).isEqualTo("axd");
        buffer.undo();
        assertThat(buffer.text()).isEqualTo("abcd");
    }

    @Test
    void replacingTextIsOneMinimalEdit() {
        buffer.show("one two three");
        buffer.change("one 2 three");
        assertThat(buffer.text()).isEqualTo("one 2 three");
        assertThat(caret()).isEqualTo(5);
        buffer.undo();
        assertThat(buffer.text()).isEqualTo("one two three");
    }

    @Test
    void loadingTextClearsUndoHistory() {
        type("a");
        buffer.show("b");
        buffer.undo();
        assertThat(buffer.text()).isEqualTo("b");
    }

    @Test
    void limitsUndoHistory() {
        String half = "x".repeat((int) (UndoHistory.MAX_CHARACTERS / 4));
        for (int number = 0; number < 6; number++) {
            buffer.select(0, 0);
            buffer.replace(0, buffer.text().length(), half + number);
        }
        for (int number = 0; number < 10; number++) {
            buffer.undo();
        }
        assertThat(buffer.text()).endsWith("4").hasSize(half.length() + 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\u0000b\u0007", "a\rb\r\nc\n", "\ud800 alone", "\u202e\ufeff\u200b"})
    void typingPreservesControlAndOtherUnusualCharacters(String value) {
        buffer.show(value);
        buffer.select(1, 1);
        buffer.type("x");
        assertThat(buffer.text()).isEqualTo(value.charAt(0) + "x" + value.substring(1));
    }

    @Test
    void newLineUsesExistingLineEnding() {
        buffer.show("a\r\nb");
        assertThat(buffer.lineEnd()).isEqualTo("\r\n");
        buffer.show("a\nb");
        assertThat(buffer.lineEnd()).isEqualTo("\n");
        buffer.show("a");
        assertThat(buffer.lineEnd()).isEqualTo("\n");
    }

    @Test
    void cursorMovesByGraphemeCluster() {
        String text = "e\u0301\ud83d\udc4d\ud83c\udffd\r\nx";
        assertThat(CursorMovement.next(text, 0)).isEqualTo(2);
        assertThat(CursorMovement.next(text, 2)).isEqualTo(6);
        assertThat(CursorMovement.next(text, 6)).isEqualTo(8);
        assertThat(CursorMovement.previous(text, 8)).isEqualTo(6);
        assertThat(CursorMovement.previous(text, 6)).isEqualTo(2);
        assertThat(CursorMovement.previous(text, 2)).isZero();
        assertThat(CursorMovement.nextWord("ab, cd", 0)).isEqualTo(2);
        assertThat(CursorMovement.nextWord("ab, cd", 3)).isEqualTo(6);
        assertThat(CursorMovement.previousWord("ab, cd", 6)).isEqualTo(4);
        assertThat(CursorMovement.previousWord("ab, cd", 0)).isZero();
    }

    @Test
    void editShiftsLaterHighlightSpansAndDropsThoseItOverlaps() {
        Spans spans =
                new Spans.Builder(3).add(0, 2, 0).add(4, 6, 1).add(8, 9, 2).build();
        Spans after = spans.after(new Edit(5, "", "xy"));
        assertThat(after.count()).isEqualTo(2);
        assertThat(after.from(1)).isEqualTo(10);
        assertThat(after.kind(1)).isEqualTo(2);
        assertThat(after.firstEndingAfter(2)).isEqualTo(1);
    }
}
