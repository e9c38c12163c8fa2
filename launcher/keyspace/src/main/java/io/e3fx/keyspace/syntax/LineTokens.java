package io.e3fx.keyspace.syntax;

import java.util.List;

/**
 * Tokenizes the line-oriented formats: YAML, and {@code name=value} settings as in INI and properties files. Stateless.
 */
final class LineTokens {

    private LineTokens() {}

    static List<Token> yaml(String text) {
        Tokens tokens = new Tokens(text);
        while (tokens.hasMore()) {
            int start = tokens.position();
            tokens.skipWhitespace();
            int indent = tokens.position() - start;
            falseIndent(tokens);
            yamlLine(tokens);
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

    private static void yamlLine(Tokens tokens) {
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
        values(tokens);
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

    /** Tokenizes the rest of the line. A quoted string may continue on later lines. */
    private static void values(Tokens tokens) {
        int limit = tokens.endOfLine();
        boolean isAtStart = true;
        while (tokens.hasMore() && tokens.position() < limit) {
            char c = tokens.current();
            boolean isAfterBlank = tokens.position() == 0 || isBlank(tokens.charAt(tokens.position() - 1));
            if (c == '#' && isAfterBlank) {
                tokens.take(limit, Token.Kind.COMMENT);
            } else if ((c == '"' || c == '\'') && (isAtStart || isAfterSign(tokens))) {
                tokens.take(tokens.endOfQuoted(c, tokens.length()), Token.Kind.STRING);
                limit = tokens.endOfLine();
            } else if ("{}[],".indexOf(c) >= 0) {
                tokens.take(tokens.position() + 1, Token.Kind.SIGN);
            } else if (isBlank(c)) {
                tokens.skip(1);
                continue;
            } else if (isAfterBlank || isAfterSign(tokens)) {
                tokens.takeScalar(limit);
            } else {
                tokens.skip(1);
            }
            isAtStart = false;
        }
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t' || c == '\r' || c == '\n';
    }

    private static boolean isAfterSign(Tokens tokens) {
        int before = tokens.position() - 1;
        while (before >= 0 && isBlank(tokens.charAt(before))) {
            before--;
        }
        return before < 0 || "{[,:=-".indexOf(tokens.charAt(before)) >= 0;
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
        while (tokens.hasMore()) {
            tokens.skipWhitespace();
            if (tokens.lookingAt("#") || tokens.lookingAt(";") || tokens.lookingAt("!")) {
                tokens.take(tokens.endOfLine(), Token.Kind.COMMENT);
            } else if (tokens.lookingAt("[")) {
                tokens.take(tokens.endOfLine(), Token.Kind.NAME);
            } else if (tokens.findInLine('=') < tokens.endOfLine()) {
                tokens.take(tokens.findInLine('='), Token.Kind.NAME);
                tokens.take(tokens.position() + 1, Token.Kind.SIGN);
            }
            values(tokens);
            tokens.skip(1);
        }
        return tokens.found();
    }
}
