package io.e3fx.app.paste;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The etcdctl and curl commands in pasted text. The text may have prompts, comments, wrappers such as {@code sudo},
 * {@code ssh} and {@code kubectl exec}, and variables that it assigns itself. Immutable.
 *
 * @param atEnd what a bare {@code etcdctl} after the last line would be
 * @param others the start of each statement that is neither such a command nor an assignment
 */
public record PastedScript(List<PastedCommand> commands, PastedCommand atEnd, List<String> others) {

    /** The maximum length of the text. It leaves space for the largest value that a member accepts. */
    public static final int MAX_LENGTH = 4 << 20;

    private static final Pattern COMMAND_MARKER = Pattern.compile(
            "etcdctl(\\.exe)?['\"]?\\s+[^\\s,]|ETCDCTL_\\w+ *=|^\\s*--\\w|[^\\s,] +\\S*etcdctl|\\b(ssh|exec|rsh) +[^\\s,]");

    /** Whether the text is meant for a shell, rather than being a list of addresses. */
    public static boolean isCommand(String text) {
        return COMMAND_MARKER.matcher(text).find();
    }

    public static PastedScript parse(String text) throws UnsupportedSyntaxException {
        if (text.length() > MAX_LENGTH || text.contains(Word.MARK)) {
            throw new UnsupportedSyntaxException(text.length() > MAX_LENGTH ? "\u2026" : "\\0");
        }
        PastedScript script = CommandFinder.read(text, false);
        // A number sign before a command is root's prompt if the text would otherwise say nothing.
        boolean isEmpty = script.commands().isEmpty()
                && script.atEnd().connectionOptions().isEmpty();
        return isEmpty && text.contains("# ") ? CommandFinder.read(text, true) : script;
    }
}
