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
    record Line(int first, int last, String prompt, String source, List<Write> writes) {}

    /** Bounds the work, because each error may have read to the end of the text. */
    private static final int MAX_SYNTAX_ERRORS = 20;

    /** A comment, or the fence that a chat puts around code. */
    private static final Pattern COMMENT = Pattern.compile("[ \\t]*(#[^\\n]*|```\\w*[ \\r]*)(\\n|\\z)");

    /** What etcdctl prints for a put, or a sentence such as "Run these:" or "Here's the data". */
    private static final Pattern PROSE =
            Pattern.compile("(OK|[\\p{Lu}\\p{Lo}][\\p{L}\\d ,\uff0c]*+[.:!?\u3002\uff1a\uff01\uff1f]"
                    + "|\\p{Lu}[\\p{L} ,:]*(?<! )'\\p{Ll}[^\\n]*)[ \\r]*(\\n|\\z)");

    private static final Pattern PROMPT = Pattern.compile("[ \\t]*+(?:" + Prompts.PROMPT + ")");
    private static final Pattern ANY_LINE = Pattern.compile("[^\\n]*+\\n?");

    private final ShellWords shell;
    final ScriptReader reader = new ScriptReader();
    private int number = 1;
    private int syntaxErrors;

    /** Whether the text is a transcript, in which a line without a prompt is output. */
    private boolean hasPrompts;

    private ScriptLines(String text) {
        shell = ShellWords.exact(text, OperatingSystem.current());
        hasPrompts = text.lines()
                .filter(line -> line.contains("etcdctl"))
                .limit(1)
                .anyMatch(line -> PROMPT.matcher(line).lookingAt());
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
        String prompt = shell.peek(PROMPT).strip();
        List<Write> writes;
        if (shell.skip(COMMENT)) {
            // The number sign before a command may be root's prompt, so the user may expect that put.
            String comment = shell.since(start).strip();
            if (comment.startsWith("#!")) {
                reader.setOptions(comment);
            }
            boolean mayBePut = Prompts.HASH.matcher(comment).lookingAt() && comment.matches(".* (put|set) .*");
            writes = mayBePut ? Write.mentioned(comment, Reason.COMMENT) : List.of();
        } else if (prompt.isEmpty() && shell.skip(hasPrompts ? ANY_LINE : PROSE)) {
            writes = Write.mentioned(shell.since(start), hasPrompts ? Reason.OUTPUT : Reason.DATA);
            if (!writes.isEmpty()) {
                reader.unfollow(number);
            }
        } else {
            writes = code(start);
        }
        String source = shell.since(start);
        hasPrompts |= !prompt.isEmpty() && source.contains("etcdctl");
        Line line = new Line(number, number + countBreaks(source.stripTrailing()), prompt, source, writes);
        number += countBreaks(source);
        return line;
    }

    /** After unreadable syntax, such as an apostrophe in prose, reading continues on the next line. */
    private List<Write> code(int start) {
        try {
            return reader.line(shell, number);
        } catch (UnsupportedSyntaxException _) {
            shell.returnTo(start);
            shell.skip(++syntaxErrors > MAX_SYNTAX_ERRORS ? ShellWords.REST : ANY_LINE);
            reader.noteSyntaxError(number, shell.since(start));
            return Write.mentioned(shell.since(start), Reason.SYNTAX);
        }
    }

    private static int countBreaks(String source) {
        return (int) source.chars().filter(c -> c == '\n').count();
    }
}
