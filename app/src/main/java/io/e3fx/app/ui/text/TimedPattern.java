package io.e3fx.app.ui.text;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A literal or regular expression search pattern. To guard against catastrophic backtracking, matching a text is
 * aborted after a timeout or when the thread is interrupted. Immutable.
 */
public final class TimedPattern {

    /** The time limit for matching one text. Well-behaved expressions take milliseconds per megabyte. */
    public static final Duration TIMEOUT = Duration.ofSeconds(2);

    public enum Case {
        EXACT,
        IGNORED
    }

    /** Whether the query is literal text or a regular expression. */
    public enum Kind {
        WORDS,
        EXPRESSION
    }

    private final Pattern pattern;
    private final Optional<SpacedQuery> spaced;

    /**
     * The text that {@code mayMatch} looks for: the query in lower case. It is empty, and so matches everything, if the
     * query is a regular expression or is not ASCII.
     */
    private final String literal;

    private TimedPattern(Pattern pattern, Optional<SpacedQuery> spaced, String literal) {
        this.spaced = spaced;
        this.literal = literal;
        this.pattern = pattern;
    }

    /**
     * Compiles the query. In a regular expression, {@code ^} and {@code $} match at line boundaries.
     *
     * @throws PatternSyntaxException if the regular expression is invalid
     */
    public static TimedPattern of(String query, Case caseRule, Kind kind) {
        int flags = Pattern.MULTILINE
                | (kind == Kind.WORDS ? Pattern.LITERAL : 0)
                | (caseRule == Case.IGNORED ? Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE : 0);
        boolean isPlain = kind == Kind.WORDS && query.chars().allMatch(c -> c <= Byte.MAX_VALUE);
        return new TimedPattern(
                Pattern.compile(query, flags),
                kind == Kind.WORDS ? SpacedQuery.of(query, flags) : Optional.empty(),
                isPlain ? query.toLowerCase(Locale.ROOT) : "");
    }

    /**
     * A quick check to run before matching: false means that the text cannot match, and true means that it might. For
     * short texts, this is far faster than a matcher.
     */
    public boolean mayMatch(String text) {
        return text.toLowerCase(Locale.ROOT).contains(literal);
    }

    /**
     * Calls {@code work} with a matcher for the text and returns its result. Returns empty if matching timed out, was
     * interrupted or overflowed the stack.
     */
    public <T> Optional<T> withMatcher(String text, Function<? super Matcher, T> work) {
        return timed(pattern, matchers -> work.apply(matchers.apply(text)));
    }

    /** Like {@link #withMatcher}, for a value. Everything that searches values uses this method. */
    public <T> Optional<T> withValueMatcher(String value, Function<? super ValueMatcher, T> work) {
        // Only objects and arrays have a layout. A value such as 12:30 merely consists of JSON's tokens.
        Optional<SpacedQuery> query = spaced.filter(_ -> value.indexOf('{') >= 0 || value.indexOf('[') >= 0);
        return timed(
                query.map(SpacedQuery::pattern).orElse(pattern),
                matchers -> work.apply(new ValueMatcher(value, matchers, query)));
    }

    private static <T> Optional<T> timed(Pattern pattern, Function<Function<String, Matcher>, T> work) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        try {
            return Optional.of(work.apply(text -> pattern.matcher(new DeadlineText(text, end))));
        } catch (TooLongException | StackOverflowError _) {
            return Optional.empty();
        }
    }

    private static final class TooLongException extends RuntimeException {}

    /**
     * Wraps the searched text so that a match can be aborted. As the matcher reads characters, this class throws once
     * the deadline has passed or the thread is interrupted.
     */
    private static final class DeadlineText implements CharSequence {
        private static final int READS_PER_CHECK = 4_096;

        private final String text;
        private final long endNanos;
        private int reads;

        DeadlineText(String text, long endNanos) {
            this.text = text;
            this.endNanos = endNanos;
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public char charAt(int index) {
            if (++reads % READS_PER_CHECK == 0
                    && (System.nanoTime() > endNanos || Thread.currentThread().isInterrupted())) {
                throw new TooLongException();
            }
            return text.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
