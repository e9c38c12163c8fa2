package io.e3fx.app.ui.value;

import io.e3fx.app.ui.text.Spans;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.app.ui.text.TimedPattern.Case;
import io.e3fx.app.ui.text.TimedPattern.Kind;
import io.e3fx.app.ui.text.ValueMatcher;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.PatternSyntaxException;

/**
 * A search within one text. A regular expression can backtrack catastrophically, so each search is aborted at a
 * deadline or when its thread is interrupted. Immutable.
 *
 * @param query literal text or a regular expression, depending on {@code kind}
 */
record TextSearch(String query, Case caseRule, Kind kind) {

    /** The search stops after this many matches. The displayed count indicates when the limit is reached. */
    static final int MAX_MATCHES = 10_000;

    /**
     * Replacing all matches is aborted once the result exceeds this length, because it would be too large for a value.
     */
    static final int MAX_RESULT_CHARS = 8_000_000;

    sealed interface Result {
        /**
         * The matches.
         *
         * @param isTruncated whether there may be more
         */
        record Found(Spans matches, boolean isTruncated) implements Result {}

        /**
         * The whole text after replacing all matches, or the replacement for a single match.
         *
         * @param skippedCount the number of matches that were left as they are, because replacing them could corrupt JSON
         */
        record Replaced(String text, int count, int skippedCount) implements Result {}

        /** The regular expression or replacement is invalid. The message comes from its parser. */
        record InvalidPattern(String message) implements Result {}

        /** The search timed out, or its result would be too large. */
        record LimitExceeded() implements Result {}
    }

    /** Finds all non-empty matches. */
    Result find(String text) {
        return guarded(text, matcher -> {
            Spans.Builder matches = new Spans.Builder(64);
            while (matcher.find()) {
                if (matches.count() == MAX_MATCHES) {
                    return new Result.Found(matches.build(), true);
                }
                matches.add(matcher.start(), matcher.end(), 0);
            }
            return new Result.Found(matches.build(), false);
        });
    }

    /** Like {@link #find(String)}, and adds those other matches that overlap none of the query's. */
    Result find(String text, Spans others) {
        Result result = find(text);
        return result instanceof Result.Found found
                ? new Result.Found(found.matches().with(others), found.isTruncated())
                : result;
    }

    /**
     * Returns the replacement text for the match between {@code from} and {@code to}. Returns
     * {@link Result.LimitExceeded} if the query no longer matches exactly there.
     */
    Result replacement(String text, int from, int to, String by) {
        return guarded(text, matcher -> {
            while (matcher.find() && matcher.start() <= from) {
                if (matcher.start() == from && matcher.end() == to) {
                    return matcher.replacement(replacement(by))
                            .map(replaced -> new Result.Replaced(replaced, 1, 0))
                            .orElseGet(() -> new Result.Replaced(text.substring(from, to), 0, 1));
                }
            }
            return new Result.LimitExceeded();
        });
    }

    /** Returns the text with all matches replaced. */
    Result replaceAll(String text, String by) {
        return replaceAll(text, _ -> true, matcher -> matcher.replacement(replacement(by)));
    }

    /** Like {@link #replaceAll(String, String)}, but the new text means itself inside a JSON string. */
    Result replaceLiterally(String text, String by, Predicate<ValueMatcher> counts) {
        return replaceAll(text, counts, matcher -> matcher.literalReplacement(replacement(by)));
    }

    private Result replaceAll(
            String text, Predicate<ValueMatcher> counts, Function<ValueMatcher, Optional<String>> replace) {
        return guarded(text, matcher -> {
            StringBuilder out = new StringBuilder(text.length());
            int count = 0;
            int skippedCount = 0;
            int copiedTo = 0;
            while (matcher.find()) {
                if (matcher.end() == matcher.start() || !counts.test(matcher)) {
                    continue;
                }
                Optional<String> replaced = replace.apply(matcher);
                if (replaced.isEmpty()) {
                    skippedCount++;
                    continue;
                }
                out.append(text, copiedTo, matcher.start()).append(replaced.get());
                copiedTo = matcher.end();
                count++;
                if (out.length() > MAX_RESULT_CHARS) {
                    return new Result.LimitExceeded();
                }
            }
            return new Result.Replaced(out.append(text, copiedTo, text.length()).toString(), count, skippedCount);
        });
    }

    private String replacement(String by) {
        return kind == Kind.EXPRESSION ? by : Matcher.quoteReplacement(by);
    }

    private Result guarded(String text, Function<ValueMatcher, Result> work) {
        if (query.isEmpty()) {
            return new Result.Found(Spans.none(), false);
        }
        try {
            return TimedPattern.of(query, caseRule, kind)
                    .withValueMatcher(text, work)
                    .orElseGet(Result.LimitExceeded::new);
        } catch (PatternSyntaxException invalid) {
            return new Result.InvalidPattern(invalid.getDescription());
        } catch (IllegalArgumentException | IndexOutOfBoundsException invalid) {
            return new Result.InvalidPattern(String.valueOf(invalid.getMessage()));
        }
    }
}
