package io.e3fx.app.ui.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IndentationTest {

    @Test
    void followsTheStyleOfTheText() {
        assertThat(Indentation.of("a:", true).unit()).isEqualTo("  ");
        assertThat(Indentation.of("{\n\t\"a\": 1\n}", true).unit()).isEqualTo("\t");
        assertThat(Indentation.of("host\tport\n", true).unit()).isEqualTo("\t");
        assertThat(Indentation.of("a:\n    - b: 1\n      c: 2\n    - b: 3\n      c: 4\n", false)
                        .unit())
                .isEqualTo("    ");
    }

    @Test
    void neverAddsATabWhereNoneIsAllowed() {
        assertThat(Indentation.of("a: \"\t\"\n", false).unit()).isEqualTo("  ");
        assertThat(Indentation.before("  \tb", 4, false)).isEqualTo("  ");
        assertThat(Indentation.before("  \tb", 4, true)).isEqualTo("  \t");
    }

    @Test
    void skipsByteOrderMarkEmptyLinesAndTheLineAfterTheSelection() {
        Indentation indentation = new Indentation("\t");
        TextBuffer.State before = new TextBuffer.State("\uFEFFa\r\n\r\nb\r\nc", 0, 9);
        TextBuffer.State after = indentation.shift(before, true);
        assertThat(after).isEqualTo(new TextBuffer.State("\uFEFF\ta\r\n\r\n\tb\r\nc", 0, 11));
        assertThat(indentation.shift(after, false)).isEqualTo(before);
    }
}
