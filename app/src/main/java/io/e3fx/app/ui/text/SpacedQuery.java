package io.e3fx.app.ui.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A literal query that matches JSON in any layout. A query may start inside a string, so only the value can tell which
 * whitespace is data: the pattern finds candidates, and {@link #accepts} decides. Immutable.
 *
 * <p>A query that is a single punctuation mark, or has too many gaps, is matched literally. A regular expression never
 * ignores spacing.
 *
 * @param pattern has a group for each place where whitespace may differ
 * @param gaps the whitespace that was typed for each group
 */
record SpacedQuery(Pattern pattern, List<String> gaps) {
    /** A longer query matches exactly, because matching needs stack space for each group. */
    private static final int MAX_GAPS = 300;

    private static final Pattern TOKEN = Pattern.compile("[{}\\[\\]:,]|[^{}\\[\\]:,\\s]++");

    /** Returns empty if the query has no punctuation of JSON, or only a single mark and whitespace. */
    static Optional<SpacedQuery> of(String query, int flags) {
        if (query.strip().length() < 2 || query.chars().noneMatch(JsonPositions::isPunctuation)) {
            return Optional.empty();
        }
        StringBuilder regex = new StringBuilder();
        List<String> gaps = new ArrayList<>();
        Matcher token = TOKEN.matcher(query);
        int end = 0;
        while (token.find()) {
            String gap = query.substring(end, token.start());
            if (token.start() > 0) {
                regex.append(end == 0 ? edge(gap) : "(\\s*+)");
                gaps.add(gap);
            }
            regex.append(Pattern.quote(token.group()));
            end = token.end();
        }
        if (end < query.length()) {
            gaps.add(query.substring(end));
            regex.append(edge(gaps.getLast()));
        }
        if (gaps.size() > MAX_GAPS) {
            return Optional.empty();
        }
        return Optional.of(
                new SpacedQuery(Pattern.compile(regex.toString(), flags & ~Pattern.LITERAL), List.copyOf(gaps)));
    }

    /** At its ends, a match takes no more whitespace than was typed, so that replacing it does not join lines. */
    private static String edge(String gap) {
        return "(" + gap + "|)";
    }

    /** Whether the candidate differs from the query only between tokens. */
    boolean accepts(Matcher candidate, IntPredicate isBetweenTokens) {
        for (int group = 1; group <= gaps.size(); group++) {
            if (gaps.get(group - 1).equals(candidate.group(group))) {
                continue;
            }
            if (!isBetweenTokens.test(candidate.start(group)) || !isBetweenTokens.test(candidate.end(group))) {
                return false;
            }
        }
        return true;
    }
}
