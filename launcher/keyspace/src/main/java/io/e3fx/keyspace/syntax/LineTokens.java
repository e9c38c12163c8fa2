package io.e3fx.keyspace.syntax;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Tokenizes the line-oriented formats: YAML, and {@code name=value} settings as in INI and properties files. Stateless.
 */
final class LineTokens {

    private static final Pattern NUMBER = Pattern.compile(
            "[-+]?+(?:0[xo][\\p{XDigit}_]++|(?:\\d[\\d_]*+(?:\\.\\d*+)?+|\\.\\d++)(?:[eE][-+]?+\\d++)?+)");
    private static final int MAX_NUMBER_CHARS = 40;

    private LineTokens() {}

    static List<Token> yaml(String text) {
        Tokens tokens = new Tokens(text);
        int depth = 0;
        while (tokens.hasMore()) {
            int start = tokens.position();
            tokens.skipWhitespace();
            int indent = tokens.position() - start;
            falseIndent(tokens);
            yamlName(tokens);
            depth = values(tokens, depth, ':');
            if (endsInBlockMark(text, tokens.position())) {
                block(tokens, text, indent);
            }
            tokens.skipTo(tokens.endOfLine() + 1);
        }
        return tokens.found();
    }

    private static void falseIndent(Tokens tokens) {
        int end = tokens.position();
        while (end < tokens.length() && Character.getType(tokens.charAt(end)) == Character.SPACE_SEPARATOR) {
            end++;
        }
        tokens.take(end, Token.Kind.CONTROL);
    }

    private static void yamlName(Tokens tokens) {
        while (tokens.lookingAt("- ")) {
            tokens.take(tokens.position() + 1, Token.Kind.SIGN);
            tokens.skipWhitespace();
        }
        if (tokens.lookingAt("---") || tokens.lookingAt("...")) {
            tokens.take(tokens.position() + 3, Token.Kind.SIGN);
        }
        int colon = endOfName(tokens, tokens.endOfLine());
        if (colon > tokens.position()) {
            tokens.take(colon, Token.Kind.NAME);
            tokens.take(colon + 1, Token.Kind.SIGN);
        }
    }

    /** Returns the offset of the colon after the name at the current position, or 0 if there is none. */
    private static int endOfName(Tokens tokens, int limit) {
        int end = tokens.position();
        if (end < limit && (tokens.current() == '"' || tokens.current() == '\'')) {
            end = tokens.endOfQuoted(tokens.current(), limit);
        }
        while (end < limit) {
            char c = tokens.charAt(end);
            boolean isLast = end + 1 >= limit || Character.isWhitespace(tokens.charAt(end + 1));
            if (c == ':' && isLast) {
                return end;
            }
            if ("{}[],\"'#".indexOf(c) >= 0) {
                return 0;
            }
            end++;
        }
        return 0;
    }

    /**
     * Tokenizes the rest of the line. A quoted string may continue on later lines.
     *
     * @param openBrackets the number of brackets that earlier lines have left open
     * @param separator what follows a name inside brackets
     * @return the number of brackets that are open after the line
     */
    private static int values(Tokens tokens, int openBrackets, char separator) {
        int depth = openBrackets;
        while (tokens.hasMore() && tokens.position() < tokens.endOfLine()) {
            char c = tokens.current();
            if (isBlank(c)) {
                tokens.skip(1);
            } else if (startsComment(tokens, tokens.position())) {
                tokens.take(tokens.endOfLine(), Token.Kind.COMMENT);
            } else if (c == '"' || c == '\'') {
                tokens.take(tokens.endOfQuoted(c, tokens.length()), Token.Kind.STRING);
            } else if (c == '{' || c == '[' || (depth > 0 && ("}],".indexOf(c) >= 0 || c == separator))) {
                depth += c == '{' || c == '[' ? 1 : 0;
                depth -= c == '}' || c == ']' ? 1 : 0;
                tokens.take(tokens.position() + 1, Token.Kind.SIGN);
            } else {
                plain(tokens, depth > 0, separator);
            }
        }
        return depth;
    }

    private static boolean startsComment(Tokens tokens, int at) {
        return tokens.charAt(at) == '#' && (at == 0 || isBlank(tokens.charAt(at - 1)));
    }

    /** Consumes an anchor, a tag or unquoted text. That gets a colour only if all of it is a name, a number or a keyword. */
    private static void plain(Tokens tokens, boolean isInBrackets, char separator) {
        int limit = tokens.endOfLine();
        boolean isProperty = tokens.current() == '&' || tokens.current() == '!';
        int end = tokens.position() + 1;
        for (int at = end; at < limit && !startsComment(tokens, at); at++) {
            char c = tokens.charAt(at);
            if (isInBrackets && c == separator && (at + 1 == limit || isBlank(tokens.charAt(at + 1)))) {
                tokens.take(end, Token.Kind.NAME);
                return;
            }
            if ((isProperty && isBlank(c)) || (isInBrackets && "{}[],".indexOf(c) >= 0)) {
                break;
            }
            end = isBlank(c) ? end : at + 1;
        }
        String word = end - tokens.position() > MAX_NUMBER_CHARS ? "" : tokens.upTo(end);
        if (Tokens.WORDS.contains(word)) {
            tokens.take(end, Token.Kind.WORD);
        } else if (NUMBER.matcher(word).matches()) {
            tokens.take(end, Token.Kind.NUMBER);
        } else {
            tokens.skipTo(end);
        }
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t' || c == '\r' || c == '\n';
    }

    private static boolean endsInBlockMark(String text, int end) {
        int last = end - 1;
        while (last >= 0 && (isBlank(text.charAt(last)) || "+-".indexOf(text.charAt(last)) >= 0)) {
            last--;
        }
        return last > 0 && (text.charAt(last) == '|' || text.charAt(last) == '>') && isBlank(text.charAt(last - 1));
    }

    /** Tokenizes a block scalar: the lines that are indented more than its parent. */
    private static void block(Tokens tokens, String text, int indent) {
        tokens.skipTo(tokens.endOfLine() + 1);
        while (tokens.hasMore()) {
            int start = tokens.position();
            int end = tokens.endOfLine();
            int first = start;
            while (first < end && isBlank(text.charAt(first))) {
                first++;
            }
            if (first < end && first - start <= indent) {
                // This line is not part of the block. Rewind to the end of the previous line, where the caller
                // continues.
                tokens.rewindTo(start == 0 ? 0 : start - 1);
                return;
            }
            tokens.take(end, Token.Kind.STRING);
            tokens.skip(1);
        }
    }

    static List<Token> settings(String text) {
        Tokens tokens = new Tokens(text);
        int depth = 0;
        while (tokens.hasMore()) {
            tokens.skipWhitespace();
            if (tokens.lookingAt("#") || tokens.lookingAt(";") || tokens.lookingAt("!")) {
                tokens.take(tokens.endOfLine(), Token.Kind.COMMENT);
            } else if (depth == 0 && tokens.lookingAt("[")) {
                tokens.take(tokens.endOfLine(), Token.Kind.NAME);
            } else if (tokens.findInLine('=') < tokens.endOfLine()) {
                // A value of another dialect may have left a bracket open.
                depth = 0;
                tokens.take(tokens.findInLine('='), Token.Kind.NAME);
                tokens.take(tokens.position() + 1, Token.Kind.SIGN);
            }
            depth = values(tokens, depth, '=');
            tokens.skip(1);
        }
        return tokens.found();
    }
}
