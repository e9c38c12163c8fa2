package io.e3fx.app.ui.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowsTest {

    @Test
    void showsTrailingSpacesOnlyInOneLine() {
        assertThat(firstRow("a b  ")).containsExactly("a b", "··");
        assertThat(firstRow("a \n")).containsExactly("a", "·");
        assertThat(firstRow("a\t")).containsExactly("a", "\t");
        assertThat(firstRow(" ")).containsExactly("·");
        assertThat(firstRow("a \nb ")).containsExactly("a ");
        assertThat(firstRow("\n")).isEmpty();
        assertThat(firstRow("")).isEmpty();
    }

    private static List<String> firstRow(String text) {
        return RowContent.of(Rows.of(text, 80), 0, Spans.none(), List.of(), 0, 80).runs().stream()
                .map(RowContent.Run::text)
                .toList();
    }

    private static List<String> shown(String text, int columns) {
        Rows rows = Rows.of(text, columns);
        List<String> shown = new ArrayList<>();
        for (int row = 0; row < rows.count(); row++) {
            shown.add(text.substring(rows.start(row), rows.end(row)));
        }
        return shown;
    }

    @Test
    void wrapsAsciiLikeOtherNarrowText() {
        Random random = new Random(1);
        String alphabet = "aaaaaaaaaaaa   \t\r\n\n";
        for (int round = 0; round < 5_000; round++) {
            String text = random.ints(60, 0, alphabet.length())
                    .mapToObj(at -> alphabet.substring(at, at + 1))
                    .collect(Collectors.joining());
            int columns = random.nextInt(Columns.TAB, 12);

            assertThat(measures(Rows.of(text, columns)))
                    .as(text)
                    .isEqualTo(measures(Rows.of(text.replace('a', '\u00e4'), columns)));
        }
    }

    private static List<Integer> measures(Rows rows) {
        return IntStream.concat(IntStream.range(0, rows.count()).map(rows::start), IntStream.of(rows.widest()))
                .boxed()
                .toList();
    }

    @Test
    void splitsLinesAtLfAndCrLf() {
        assertThat(shown("a\nb\r\nc\rd\n", 80)).containsExactly("a", "b", "c\rd", "");
        assertThat(shown("", 80)).containsExactly("");
        assertThat(shown("\r\n\n\r", 80)).containsExactly("", "", "\r");
    }

    @Test
    void wrapsAfterWhitespaceOrAtRowWidth() {
        assertThat(shown("aaaa bbbb cccc", 10)).containsExactly("aaaa bbbb ", "cccc");
        assertThat(shown("abcdefghij", 4)).containsExactly("abcd", "efgh", "ij");
        assertThat(shown("abcd\r\ne", 4)).containsExactly("abcd", "e");
    }

    @Test
    void measuresWideCharactersAndTabsWithoutSplittingSurrogatePairs() {
        assertThat(shown("\u4e2d\u6587\u5b57", 4)).containsExactly("\u4e2d\u6587", "\u5b57");
        assertThat(shown("a\tb", 4)).containsExactly("a\t", "b");
        assertThat(shown("\ud83d\ude00\ud83d\ude00", 3)).allMatch(row -> row.length() == 2);
        assertThat(shown("ae\u0301e\u0301", 3)).containsExactly("ae\u0301e\u0301");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "one two three\nfour\r\n\nfive", "no end of this line at all"})
    void rowsContainEveryCharacterOnce(String text) {
        Rows rows = Rows.of(text, 6);
        assertThat(rows.start(0)).isZero();
        for (int row = 0; row < rows.count(); row++) {
            int next = row + 1 < rows.count() ? rows.start(row + 1) : text.length();
            assertThat(text.substring(rows.end(row), next)).isIn("", "\n", "\r\n");
            for (int place = rows.start(row); place < next; place++) {
                assertThat(rows.rowAt(place)).isEqualTo(row);
            }
        }
        assertThat(rows.rowAt(text.length())).isEqualTo(rows.count() - 1);
    }

    @Test
    void findsLineByNumber() {
        String text = "a long first line\r\nb\nc";
        assertThat(Rows.of(text, 5).lineCount()).isEqualTo(3);
        assertThat(CursorMovement.offsetOf(text, 0, 99)).isEqualTo(17);
        assertThat(CursorMovement.offsetOf(text, 1, 0)).isEqualTo(19);
        assertThat(CursorMovement.offsetOf(text, 9, 0)).isEqualTo(21);
    }

    @Test
    void splitsVeryLongLineEvenIfWrappingIsOff() {
        assertThat(Rows.of("x".repeat(5_000), Integer.MAX_VALUE).count()).isEqualTo(3);
    }
}
