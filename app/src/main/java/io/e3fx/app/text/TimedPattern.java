package io.e3fx.app.text;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Words or a regular expression to look for in texts. An expression may need longer than the universe lasts: work on each text
 * ends at its deadline or when its thread is interrupted. Immutable.
 */
public final class TimedPattern {

    /** A person has given up by then; honest expressions need milliseconds for a megabyte. */
    public static final Duration LONGEST = Duration.ofSeconds(2);

    /** Whether great and small letters differ. */
    public enum Case {
        EXACT,
        IGNORED
    }

    /** What the query is. */
    public enum Kind {
        WORDS,
        EXPRESSION
    }

    private final Pattern pattern;

    private TimedPattern(Pattern pattern) {
        this.pattern = pattern;
    }

    /**
     * What is looked for; in an expression {@code ^} and {@code $} stand for the ends of lines.
     *
     * @throws PatternSyntaxException when the expression can't be read
     */
    public static TimedPattern of(String query, Case caseRule, Kind kind) {
        int flags = Pattern.MULTILINE
                | (kind == Kind.WORDS ? Pattern.LITERAL : 0)
                | (caseRule == Case.IGNORED ? Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE : 0);
        return new TimedPattern(Pattern.compile(query, flags));
    }

    /** Does this with a matcher of the text; absent when that took too long. */
    public <T> Optional<T> on(String text, Function<? super Matcher, T> work) {
        long end = System.nanoTime() + LONGEST.toNanos();
        try {
            return Optional.of(work.apply(pattern.matcher(new Watched(text, end))));
        } catch (TooLongException | StackOverflowError _) {
            return Optional.empty();
        }
    }

    private static final class TooLongException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** A text that looks at the clock while it is read. */
    private static final class Watched implements CharSequence {
        private static final int LOOK_EVERY = 4_096;

        private final String text;
        private final long endNanos;
        private int reads;

        Watched(String text, long endNanos) {
            this.text = text;
            this.endNanos = endNanos;
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public char charAt(int index) {
            if (++reads % LOOK_EVERY == 0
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
