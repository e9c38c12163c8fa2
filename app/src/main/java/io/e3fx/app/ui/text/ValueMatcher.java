package io.e3fx.app.ui.text;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.stream.IntStream;

/**
 * Finds a pattern in a value, both as it is written and with the escapes of its JSON strings decoded. Matches are in
 * order and do not overlap. Of two that would, the decoded one is reported, unless the written one covers it and splits no
 * escape. A literal query also ignores the whitespace between JSON tokens. Not thread-safe.
 */
public final class ValueMatcher {
    private final Optional<DecodedJson> json;
    private final Optional<SpacedQuery> spaced;
    private final JsonPositions positions;
    private final Cursor written;
    private final Cursor decoded;
    private Cursor current;

    ValueMatcher(String value, Function<String, Matcher> matchers, Optional<SpacedQuery> spaced) {
        this.spaced = spaced;
        positions = new JsonPositions(value);
        json = DecodedJson.of(value);
        written = new Cursor(value, matchers.apply(value), offset -> offset);
        decoded = json.map(it -> new Cursor(it.text(), matchers.apply(it.text()), it::sourceOffset))
                .orElse(written);
        current = written;
        if (json.isPresent()) {
            decoded.advance();
        }
    }

    /** Moves to the next match, which may be empty. Returns false if there is none. */
    public boolean find() {
        current.advance();
        while (json.isPresent() && written.overlaps(decoded)) {
            boolean covers = written.start() <= decoded.start() && decoded.end() <= written.end();
            (covers && !json.get().splitsEscape(written.start(), written.end()) ? decoded : written).advance();
        }
        current = !decoded.hasMatch || (written.hasMatch && written.end() <= decoded.start()) ? written : decoded;
        return current.hasMatch;
    }

    /** The offset of the match in the value as it is written. */
    public int start() {
        return current.start();
    }

    /** The offset after the match in the value as it is written. */
    public int end() {
        return current.end();
    }

    /** The text that contains the match: the value, or its decoded form. */
    public String matchedText() {
        return current.text;
    }

    /** The offset of the match in {@link #matchedText}. */
    public int startInMatchedText() {
        return current.matcher.start();
    }

    /** The offset after the match in {@link #matchedText}. */
    public int endInMatchedText() {
        return current.matcher.end();
    }

    /**
     * Returns the text to write in place of the match. It is escaped if the match was decoded. Call this method at most
     * once per match.
     *
     * @param template as for {@link Matcher#appendReplacement(StringBuilder, String)}
     * @return empty if replacing the match could corrupt JSON, such as the {@code n} of an escaped newline
     */
    public Optional<String> replacement(String template) {
        String text = current.expand(template);
        if (json.isEmpty()) {
            return Optional.of(text);
        }
        if (json.get().splitsEscape(start(), end())) {
            return Optional.empty();
        }
        return current.equals(written) ? Optional.of(text) : json.get().escaped(text, start(), end(), positions);
    }

    /** Like {@link #replacement}, and also escapes the text if the match is inside a JSON string and spells no escape. */
    public Optional<String> literalReplacement(String template) {
        boolean needsEscapes = current.equals(written)
                && !written.matcher.group().contains("\\")
                && IntStream.rangeClosed(start(), end()).allMatch(positions::isInString);
        return replacement(template).map(text -> needsEscapes ? DecodedJson.withRequiredEscapes(text) : text);
    }

    /** Like {@link #replacement}, but never escapes the text. */
    public String unescapedReplacement(String template) {
        return current.expand(template);
    }

    /** Whether the match neither starts nor ends inside a word or a number. */
    public boolean isWholeWord() {
        // The letter of an escaped line break is not part of a word.
        boolean followsEscape = json.filter(it -> start() > 0 && it.splitsEscape(start() - 1, start() - 1))
                .isPresent();
        int start = startInMatchedText();
        int end = endInMatchedText();
        boolean isPartOfNumber = isDotInNumber(start - 1) || isDotInNumber(end);
        return (followsEscape || !isInsideWord(start)) && !isInsideWord(end) && !isPartOfNumber;
    }

    /** A number goes on across a dot, as in an address, a version or a fraction. */
    private boolean isDotInNumber(int at) {
        String text = matchedText();
        if (at < 1 || at + 1 >= text.length() || text.charAt(at) != '.') {
            return false;
        }
        return Character.isDigit(text.charAt(at - 1)) && Character.isDigit(text.charAt(at + 1));
    }

    private boolean isInsideWord(int at) {
        String text = matchedText();
        return at > 0 && at < text.length() && isOfWord(text.codePointBefore(at)) && isOfWord(text.codePointAt(at));
    }

    /** Chinese has no spaces between its words. */
    private static boolean isOfWord(int c) {
        return c == '_' || (Character.isLetterOrDigit(c) && !Character.isIdeographic(c));
    }

    /** The next match in one form of the value. */
    private final class Cursor {
        private final String text;
        private final Matcher matcher;
        private final IntUnaryOperator toWritten;
        private boolean hasMatch;
        private int appendedTo;

        Cursor(String text, Matcher matcher, IntUnaryOperator toWritten) {
            this.text = text;
            this.matcher = matcher;
            this.toWritten = toWritten;
        }

        void advance() {
            hasMatch = matcher.find();
            while (hasMatch && spaced.isPresent() && !spaced.get().accepts(matcher, this::isBetweenTokens)) {
                hasMatch = matcher.find(matcher.start() + 1);
            }
        }

        private boolean isBetweenTokens(int offset) {
            return positions.isBetweenTokens(toWritten.applyAsInt(offset));
        }

        int start() {
            return toWritten.applyAsInt(matcher.start());
        }

        int end() {
            return toWritten.applyAsInt(matcher.end());
        }

        boolean overlaps(Cursor other) {
            return hasMatch && other.hasMatch && start() < other.end() && other.start() < end();
        }

        String expand(String template) {
            if (spaced.isPresent()) {
                // A literal query has no groups to refer to, and rejecting a candidate resets the append position.
                return "".replaceFirst("", template);
            }
            StringBuilder out = new StringBuilder();
            matcher.appendReplacement(out, template);
            String expanded = out.substring(matcher.start() - appendedTo);
            appendedTo = matcher.end();
            return expanded;
        }
    }
}
