package io.e3fx.app.ui.text;

import static io.e3fx.keyspace.syntax.Format.JSON;
import static io.e3fx.keyspace.syntax.Format.PLAIN;
import static io.e3fx.keyspace.syntax.Format.SETTINGS;
import static io.e3fx.keyspace.syntax.Format.XML;
import static io.e3fx.keyspace.syntax.Format.YAML;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.keyspace.syntax.Format;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** In the cases, ‸ is the cursor and « the other end of a selection. Each runs with LF and with CRLF. */
class TextEditsTest {

    @Test
    void enterIndentsYaml() {
        enter(YAML, "db:‸\n  host: a\n", "db:\n  ‸\n  host: a\n");
        enter(
                YAML,
                "a:\n  b: 1\nc:\n  d: 1\ndb:‸\n     host: a\n",
                "a:\n  b: 1\nc:\n  d: 1\ndb:\n     ‸\n     host: a\n");
        enter(YAML, "a: 1\ndb: &db # main‸", "a: 1\ndb: &db # main\n  ‸");
        enter(YAML, "a: 1\n\"a b\":‸", "a: 1\n\"a b\":\n  ‸");
        enter(YAML, "a:\n  b: 1‸", "a:\n  b: 1\n  ‸");
        enter(YAML, "a:\n  - name: x‸", "a:\n  - name: x\n    ‸");
        enter(YAML, "a:\n  - name:‸", "a:\n  - name:\n      ‸");
        enter(YAML, "a:\n  - http://x:80‸", "a:\n  - http://x:80\n  ‸");
        enter(YAML, "a:\n  -‸", "a:\n  -\n    ‸");
        enter(YAML, "hosts:‸\n- a\n", "hosts:\n‸\n- a\n");
        enter(YAML, "a: 1\n# note:‸", "a: 1\n# note:\n‸");
        enter(YAML, "a: 1\nb: 2 # note:‸", "a: 1\nb: 2 # note:\n‸");
        enter(YAML, "a: 1\nb: [‸", "a: 1\nb: [\n  ‸");
        enter(YAML, "a: 1\n‸db:", "a: 1\n\n‸db:");
    }

    @Test
    void enterOnlyKeepsTheIndentationInABlockScalar() {
        enter(YAML, "a: 1\nrun: |-‸", "a: 1\nrun: |-\n  ‸");
        enter(YAML, "run: |\n  if x:‸", "run: |\n  if x:\n  ‸");
        enter(YAML, "run: >\n  a\n\n    f() {‸", "run: >\n  a\n\n    f() {\n    ‸");
        enter(YAML, "- |\n  - a: b‸", "- |\n  - a: b\n  ‸");
        enter(YAML, "- run: |\n    x\n  env:‸", "- run: |\n    x\n  env:\n    ‸");
    }

    @Test
    void enterIndentsAfterABracket() {
        enter(JSON, "{\n\t\"a\": [‸\n}", "{\n\t\"a\": [\n\t\t‸\n}");
        enter(JSON, "{\n  \"a\": {‸}\n}", "{\n  \"a\": {\n    ‸\n  }\n}");
        enter(JSON, "{\n  \"a\":‸\n}", "{\n  \"a\":\n    ‸\n}");
        enter(JSON, "{\n  \"a\": \"{\",‸\n}", "{\n  \"a\": \"{\",\n  ‸\n}");
        enter(PLAIN, "\n{‸", "\n{\n  ‸");
        enter(PLAIN, "\nserver:‸", "\nserver:\n  ‸");
        enter(PLAIN, "\nDear all:‸", "\nDear all:\n‸");
        enter(SETTINGS, "\nhost:‸", "\nhost:\n‸");
    }

    @Test
    void closingBracketOnABlankLineMovesBack() {
        close(JSON, "{\n  \"a\": {\n    \"b\": \"{\"\n    ‸", "{\n  \"a\": {\n    \"b\": \"{\"\n  }‸");
        close(JSON, "{\n  \"a\": {\n    \"b\": 1\n  ‸", "{\n  \"a\": {\n    \"b\": 1\n  }‸");
        close(JSON, "{\n  \"a\": [\n  ]\n  ‸\n", "{\n  \"a\": [\n  ]\n}‸\n");
        close(JSON, "{\n  1‸", "{\n  1}‸");
        close(YAML, "a: |\n  {\n    ‸", "a: |\n  {\n    }‸");
    }

    @Test
    void commentsAndUncomments() {
        comment(YAML, "a:\n«  b:\n\n    c: 1\n‸d: 1", "a:\n«  # b:\n\n  #   c: 1\n‸d: 1");
        comment(YAML, "«# a\nb‸", "«# # a\n# b‸");
        comment(XML, "<a>\n  <b/>‸\n</a>", "<a>\n  <!-- <b/>‸ -->\n</a>");
        comment(SETTINGS, "a=‸1\n", "# a=‸1\n");
        comment(SETTINGS, "; note\n‸a=1", "; note\n; ‸a=1");
        comment(JSON, "{\n  \"a\": 1‸ // one\n}", "{\n  // \"a\": 1‸ // one\n}");
        check(edits -> edits.toggleComment(signs(YAML, "")), "  #‸a\n", "  ‸a\n");
    }

    @Test
    void jsonAndPlainTextHaveOnlyTheSignsThatTheyUse() {
        assertThat(signs(JSON, "{\"a\": \"\\\" // #\", \"b\": \"http://x\"}")).isEmpty();
        assertThat(signs(PLAIN, "http://x#y")).isEmpty();
        assertThat(signs(PLAIN, "server {\n  # a\n}"))
                .extracting(CommentSign::open)
                .containsExactly("#");
        assertThat(CommentSign.of(JSON, "a", "{}", "{} // a"))
                .extracting(CommentSign::open)
                .containsExactly("//");
        assertThat(CommentSign.of(SETTINGS, "php.ini", "a=1", "").getFirst().open())
                .isEqualTo(";");
    }

    @Test
    void duplicatesAndDeletesLines() {
        check(TextEdits::duplicateLines, "a\nb‸c", "a\nbc\nb‸c");
        check(TextEdits::duplicateLines, "«a\nb\n‸c", "a\nb\n«a\nb\n‸c");
        check(TextEdits::duplicateLines, "\uFEFFa‸\n", "\uFEFFa\na‸\n");
        check(TextEdits::deleteLines, "a‸b\ncd\n", "c‸d\n");
        check(TextEdits::deleteLines, "ab\nc‸d", "a‸b");
        check(TextEdits::deleteLines, "\uFEFFa‸\nb", "\uFEFFb‸");
    }

    @Test
    void movesLines() {
        check(edits -> edits.moveLines(true), "a‸\nb", "b\na‸");
        check(edits -> edits.moveLines(true), "«a\n‸b", "b\n«a‸");
        check(edits -> edits.moveLines(true), "«a\n‸b\nc", "b\n«a\n‸c");
        check(edits -> edits.moveLines(true), "a\nb‸\n", "a\nb‸\n");
        check(edits -> edits.moveLines(false), "a\n«b\nc\n‸d", "«b\nc\n‸a\nd");
        check(edits -> edits.moveLines(false), "a\nb‸", "b‸\na");
        check(edits -> edits.moveLines(false), "a‸\nb", "a‸\nb");
    }

    private static List<CommentSign> signs(Format format, String text) {
        return CommentSign.of(format, "", text, "");
    }

    private static void enter(Format format, String before, String after) {
        check(edits -> edits.newLine(format), before, after);
    }

    private static void close(Format format, String before, String after) {
        check(edits -> edits.type("}", () -> format), before, after);
    }

    private static void comment(Format format, String before, String after) {
        Consumer<TextEdits> toggle = edits -> edits.toggleComment(signs(format, before));
        check(toggle, before, after);
        check(toggle, after, before);
    }

    private static void check(Consumer<TextEdits> command, String before, String after) {
        for (String lineEnd : List.of("\n", "\r\n")) {
            TextBuffer.State start = parse(before.replace("\n", lineEnd));
            TextBuffer buffer = new TextBuffer();
            buffer.show(start.text());
            buffer.select(start.anchor(), start.caret());
            command.accept(new TextEdits(buffer));
            assertThat(buffer.stateProperty().get()).as(before).isEqualTo(parse(after.replace("\n", lineEnd)));
            buffer.undo();
            assertThat(buffer.text()).as("one undo step").isEqualTo(start.text());
        }
    }

    private static TextBuffer.State parse(String marked) {
        int caret = marked.replace("«", "").indexOf('‸');
        int anchor = marked.replace("‸", "").indexOf('«');
        return new TextBuffer.State(marked.replaceAll("[«‸]", ""), anchor < 0 ? caret : anchor, caret);
    }
}
