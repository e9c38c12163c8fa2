package io.e3fx.app.ui.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.keyspace.syntax.Format;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FoldingTest {

    private static final String TEXT = "a:\n  b:\n    c: 1\n\n  d: 2\n\nhosts:\n- x\n- y: 1\n  z: 2";

    private final TextBuffer buffer = new TextBuffer();
    private final Folding folding = new Folding(buffer);
    private final TextEdits edits = new TextEdits(buffer);

    @Test
    void foldsByIndentationAndKeepsInnerFolds() {
        buffer.show(TEXT);
        folding.foldAll();
        assertThat(shown()).isEqualTo("a:…||hosts:…");
        folding.unfold();
        assertThat(shown()).isEqualTo("a:|  b:…||  d: 2||hosts:…");
        folding.toggle(TEXT.indexOf("hosts"));
        assertThat(shown()).endsWith("hosts:|- x|- y: 1…");
        assertThat(folding.toggle(TEXT.indexOf("- x"))).isFalse();
    }

    @Test
    void foldAllLeavesASingleRootOpen() {
        buffer.show("{\r\n  \"a\": [\r\n    1\r\n  ]\r\n}");
        folding.foldAll();
        assertThat(shown()).isEqualTo("{|  \"a\": […|  ]|}");
    }

    @Test
    void foldMovesTheCursorOutAndGoingThereOpensIt() {
        buffer.show(TEXT);
        moveTo(TEXT.indexOf("c:"));
        folding.fold();
        folding.fold();
        assertThat(shown()).startsWith("a:…||hosts");
        assertThat(buffer.stateProperty().get().caret()).isEqualTo(2);
        buffer.select(0, TEXT.length());
        assertThat(shown()).startsWith("a:…||hosts");
        moveTo(TEXT.indexOf("d:"));
        assertThat(shown()).startsWith("a:|  b:…||  d: 2");
    }

    @Test
    void typingInTheHeaderKeepsTheFoldAndEnterOpensIt() {
        buffer.show(TEXT);
        folding.foldAll();
        buffer.type("x");
        assertThat(shown()).isEqualTo("xa:…||hosts:…");
        moveTo(3);
        edits.newLine(Format.YAML);
        assertThat(shown()).isEqualTo("xa:|  |  b:…||  d: 2||hosts:…");
    }

    @Test
    void foldsReturnWithTheirTextAndSurviveAChangeElsewhere() {
        buffer.show(TEXT);
        folding.foldAll();
        TextBuffer.Place place = buffer.place();
        buffer.show(TEXT);
        assertThat(shown()).doesNotContain("…");
        buffer.show(TEXT.replace("z: 2", "z: 3"), place);
        assertThat(shown()).isEqualTo("a:…||hosts:|- x|- y: 1|  z: 3");
    }

    private void moveTo(int offset) {
        buffer.select(offset, offset);
    }

    private String shown() {
        Rows rows = Rows.of(buffer.text(), 80, buffer.folds());
        return IntStream.range(0, rows.count())
                .mapToObj(row -> buffer.text().substring(rows.start(row), rows.end(row))
                        + (rows.hidesLinesAfter(row) ? "…" : ""))
                .collect(Collectors.joining("|"));
    }
}
