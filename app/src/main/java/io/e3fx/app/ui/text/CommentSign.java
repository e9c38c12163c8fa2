package io.e3fx.app.ui.text;

import io.e3fx.keyspace.syntax.Format;
import java.util.List;
import java.util.Locale;

/**
 * What turns a line into a comment. Immutable.
 *
 * @param close empty if the comment ends with its line
 */
public record CommentSign(String open, String close) {

    private static final CommentSign HASH = new CommentSign("#", "");
    private static final CommentSign SEMICOLON = new CommentSign(";", "");
    private static final CommentSign SLASHES = new CommentSign("//", "");
    private static final CommentSign XML = new CommentSign("<!--", "-->");

    /**
     * Returns the signs of a text, the one for new comments first. JSON and plain text have one only if they already use
     * it, because nothing else shows that their readers accept it.
     *
     * @param name the key's name, for its extension
     * @param stored the text before it was edited
     */
    public static List<CommentSign> of(Format format, String name, String text, String stored) {
        String extension = name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        return switch (format) {
            case YAML -> List.of(HASH);
            case XML -> List.of(XML);
            case SETTINGS -> {
                boolean isIni = extension.equals("ini") || (SEMICOLON.startsLineOf(text) && !HASH.startsLineOf(text));
                yield isIni ? List.of(SEMICOLON, HASH) : List.of(HASH, SEMICOLON);
            }
            case JSON, PLAIN -> {
                if (extension.equals("jsonc") || extension.equals("json5")) {
                    yield List.of(SLASHES);
                }
                List<CommentSign> used = usedIn(text);
                yield used.isEmpty() ? usedIn(stored) : used;
            }
        };
    }

    private boolean startsLineOf(String text) {
        return text.startsWith(open) || text.contains("\n" + open);
    }

    /** Returns the sign of the first comment outside double quotes. It must follow whitespace, unlike that of a URL. */
    private static List<CommentSign> usedIn(String text) {
        boolean isQuoted = false;
        int at = 0;
        while (at < text.length()) {
            char c = text.charAt(at);
            if (c == '"' || c == '\n') {
                isQuoted = c == '"' && !isQuoted;
            } else if (!isQuoted
                    && (c == '#' || c == '/')
                    && (at == 0 || Character.isWhitespace(text.charAt(at - 1)))) {
                if (c == '#') {
                    return List.of(HASH);
                }
                if (text.startsWith("//", at) || text.startsWith("/*", at)) {
                    return List.of(SLASHES);
                }
            }
            at += isQuoted && c == '\\' ? 2 : 1;
        }
        return List.of();
    }
}
