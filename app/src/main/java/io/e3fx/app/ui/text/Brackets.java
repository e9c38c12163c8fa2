package io.e3fx.app.ui.text;

import java.util.List;

/** Finds matching brackets among the tokens of a text, so that those in strings and comments do not count. Stateless. */
final class Brackets {

    /** Bounds the work for each cursor movement. It covers some thousand lines. */
    static final int MAX_TOKENS = 30_000;

    private static final String BRACKETS = "{}[]";

    private Brackets() {}

    /** Returns the offsets of the bracket after or before the cursor and of its match, or nothing. */
    static List<Integer> at(String text, Spans tokens, int caret) {
        for (int offset = caret; offset >= Math.max(0, caret - 1); offset--) {
            int number = tokens.firstEndingAfter(offset);
            if (number < tokens.count() && tokens.from(number) == offset && bracket(text, tokens, number) >= 0) {
                return pair(text, tokens, number);
            }
        }
        return List.of();
    }

    private static List<Integer> pair(String text, Spans tokens, int first) {
        int own = bracket(text, tokens, first);
        int step = own % 2 == 0 ? 1 : -1;
        int depth = 0;
        for (int number = first;
                number >= 0 && number < tokens.count() && Math.abs(number - first) <= MAX_TOKENS;
                number += step) {
            int other = bracket(text, tokens, number);
            if (other == own) {
                depth++;
            } else if (other == own + step && --depth == 0) {
                return List.of(tokens.from(first), tokens.from(number));
            }
        }
        return List.of();
    }

    /** The token's index in {@link #BRACKETS}, or -1. */
    private static int bracket(String text, Spans tokens, int number) {
        int from = tokens.from(number);
        return tokens.to(number) == from + 1 && from < text.length() ? BRACKETS.indexOf(text.charAt(from)) : -1;
    }
}
