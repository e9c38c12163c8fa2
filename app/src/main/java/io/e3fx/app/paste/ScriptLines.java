package io.e3fx.app.paste;

import io.e3fx.app.paste.Write.Reason;
import io.e3fx.os.OperatingSystem;
import java.util.List;
import java.util.regex.Pattern;

/** Numbers the lines of pasted text, and passes those that are code to a {@link ScriptReader}. Confined to one thread. */
final class ScriptLines {

    /**
     * A line with its continuations.
     *
     * @param first the number of its first line in the text, from 1
     */
    record Line(int first, int last, String source, ScriptReader.Found found) {}

    /** A comment, or the fence that a chat puts around code. */
    private static final Pattern COMMENT = Pattern.compile("[ \\t]*(#[^\\n]*|```\\w*[ \\r]*)(\\n|\\z)");

    /** A sentence such as "Here's the data", whose apostrophe would quote the following lines. */
    private static final Pattern SENTENCE = Pattern.compile("\\p{Lu}[\\p{L} ,:]*(?<! )'\\p{Ll}[^\\n]*\\n");

    /** A YAML entry with its indented lines. A capital letter, as in "Run:", rather starts an introduction to code. */
    private static final Pattern YAML_ENTRY =
            Pattern.compile("( *+)(?:(?:- +)?(?:[a-z_/][\\w./-]*+|\"[^\"\\n]*+\"):(?=\\s)[^\\n]*+"
                    + "|(?:[^\\s#][^\\n:]{0,200}:|-) +[|>][-+\\d]{0,2} *\\r?(?=\\n))"
                    + "(?:\\n(?:\\1 [^\\n]*+|\\r?(?=\\n)))*+\\n?");

    private final ShellWords shell;
    private final ScriptReader reader;
    private int number = 1;

    private ScriptLines(String text) {
        shell = ShellWords.exact(text, OperatingSystem.current());
        reader = new ScriptReader(text);
    }

    /** A CRLF inside quotes is data, unless the script's own lines end that way. The text must have no NUL. */
    static ScriptLines of(String text) {
        String script = text.replaceFirst("^\uFEFF", "");
        boolean hasCrLf = new ScriptLines(script).next().source().endsWith("\r\n");
        return new ScriptLines(hasCrLf ? script.replace("\r\n", "\n") : script);
    }

    boolean hasNext() {
        return shell.hasNext();
    }

    Line next() {
        int start = shell.position();
        ScriptReader.Found found;
        if (shell.skip(COMMENT)) {
            found = new ScriptReader.Found(commentedPuts(shell.since(start).strip()), List.of(), false);
        } else if (shell.skip(SENTENCE) || shell.skip(YAML_ENTRY)) {
            List<Write> writes = Write.mentioned(shell.since(start), Reason.DATA);
            found = new ScriptReader.Found(writes, List.of(), writes.isEmpty());
        } else {
            found = reader.line(shell);
        }
        String source = shell.since(start);
        Line line = new Line(number, number + countBreaks(source.stripTrailing()), source, found);
        number += countBreaks(source);
        return line;
    }

    /** The number sign before a command may be root's prompt, so the user may expect that put. */
    private static List<Write> commentedPuts(String comment) {
        if (!Prompts.HASH.matcher(comment).lookingAt()) {
            return List.of();
        }
        return Write.mentioned(comment, Reason.COMMENT).stream()
                .filter(Write::isPut)
                .map(put -> put.withKeys(List.of()))
                .toList();
    }

    private static int countBreaks(String source) {
        return (int) source.chars().filter(c -> c == '\n').count();
    }
}
