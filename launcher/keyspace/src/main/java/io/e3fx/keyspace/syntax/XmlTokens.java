package io.e3fx.keyspace.syntax;

import java.util.List;

/** Tokenizes XML. Stateless. */
final class XmlTokens {

    private static final int MAX_ENTITY_LENGTH = 32;

    private XmlTokens() {}

    static List<Token> of(String text) {
        Tokens tokens = new Tokens(text);
        while (tokens.hasMore()) {
            if (tokens.current() == '&') {
                entity(tokens);
            } else if (tokens.current() == '<') {
                markup(tokens);
            } else {
                tokens.skip(1);
            }
        }
        return tokens.found();
    }

    /** Tokenizes an entity. The lookahead is limited, so a stray ampersand cannot cause a scan of the whole text. */
    private static void entity(Tokens tokens) {
        int end = tokens.position();
        int limit = Math.min(tokens.length(), end + MAX_ENTITY_LENGTH);
        while (end < limit && tokens.charAt(end) != ';') {
            end++;
        }
        if (end < limit) {
            tokens.take(end + 1, Token.Kind.NUMBER);
        } else {
            tokens.skip(1);
        }
    }

    private static void markup(Tokens tokens) {
        if (tokens.lookingAt("<!--")) {
            tokens.take(tokens.find("-->") + 3, Token.Kind.COMMENT);
        } else if (tokens.lookingAt("<![CDATA[")) {
            tokens.take(tokens.find("]]>") + 3, Token.Kind.STRING);
        } else if (tokens.lookingAt("<?")) {
            tokens.take(tokens.find("?>") + 2, Token.Kind.WORD);
        } else if (tokens.lookingAt("<!")) {
            tokens.take(tokens.find(">") + 1, Token.Kind.WORD);
        } else {
            tokens.take(tokens.position() + (tokens.lookingAt("</") ? 2 : 1), Token.Kind.SIGN);
            tokens.take(endOfName(tokens), Token.Kind.NAME);
            attributes(tokens);
        }
    }

    private static void attributes(Tokens tokens) {
        while (tokens.hasMore() && tokens.current() != '<') {
            char c = tokens.current();
            if (c == '>') {
                tokens.take(tokens.position() + 1, Token.Kind.SIGN);
                return;
            }
            if (c == '"' || c == '\'') {
                int start = tokens.position();
                tokens.skip(1);
                int end = tokens.find(String.valueOf(c)) + 1;
                tokens.found().add(new Token(start, Math.min(end, tokens.length()), Token.Kind.STRING));
                tokens.skipTo(end);
            } else if (c == '/' || c == '=') {
                tokens.take(tokens.position() + 1, Token.Kind.SIGN);
            } else if (Character.isWhitespace(c)) {
                tokens.skip(1);
            } else {
                int end = endOfName(tokens);
                tokens.take(Math.max(end, tokens.position() + 1), Token.Kind.WORD);
            }
        }
    }

    private static int endOfName(Tokens tokens) {
        int end = tokens.position();
        while (end < tokens.length() && " \t\r\n/>=<\"'".indexOf(tokens.charAt(end)) < 0) {
            end++;
        }
        return end;
    }
}
