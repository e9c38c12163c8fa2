package io.e3fx.app.keys.search;

import io.e3fx.app.format.SettingQuery;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The contents of the search form. Immutable.
 *
 * @param directory the root of the subtree to search
 * @param text the query text; empty to match any key
 */
record SearchInput(
        TreePath directory,
        String text,
        TimedPattern.Case caseRule,
        TimedPattern.Kind kind,
        Query.Place place,
        Choices choices) {

    /** The additional filters. Immutable. */
    record Choices(Lifetime lifetime, Size size, Change change, boolean wantsSyntaxError) {
        static final Choices ANY = new Choices(Lifetime.ANY, Size.ANY, Change.ANY, /* wantsSyntaxError= */ false);
    }

    /** The maximum remaining TTL. */
    enum Lifetime {
        ANY(Optional.empty()),
        LIMITED(Optional.of(ChronoUnit.FOREVER.getDuration())),
        MINUTE(Optional.of(Duration.ofMinutes(1))),
        HOUR(Optional.of(Duration.ofHours(1))),
        DAY(Optional.of(Duration.ofDays(1)));

        private final Optional<Duration> maxTtl;

        Lifetime(Optional<Duration> maxTtl) {
            this.maxTtl = maxTtl;
        }
    }

    /** The minimum value size. */
    enum Size {
        ANY(0),
        KIB_1(1 << 10),
        KIB_10(10 << 10),
        KIB_100(100 << 10),
        MIB_1(1 << 20);

        private final long minBytes;

        Size(long minBytes) {
            this.minBytes = minBytes;
        }
    }

    /** A filter on when a key was last modified. */
    enum Change {
        ANY,
        /** Matches keys that were modified since the cluster's page was opened. */
        SINCE_OPENED
    }

    /** Whether there is nothing to search for. */
    boolean isEmpty() {
        return text.isEmpty() && !hasFilter();
    }

    /** Whether the text is looked for in values. */
    boolean searchesValues() {
        return place != Query.Place.NAMES && !text.isEmpty();
    }

    SearchInput inNames() {
        return new SearchInput(directory, text, caseRule, kind, Query.Place.NAMES, choices);
    }

    /** Whether the text starts with the separator or a quote, and so must match from the start of a key. */
    boolean isAbsolute(char separator) {
        return text.indexOf(separator) == 0 || text.startsWith("\"");
    }

    /** Whether the text has a wildcard. In a quoted path, a star is literal. */
    private boolean isGlob() {
        return kind == TimedPattern.Kind.WORDS && text.contains("*") && !text.startsWith("\"");
    }

    private boolean isPath(char separator) {
        if (kind != TimedPattern.Kind.WORDS || isGlob()) {
            return false;
        }
        return text.indexOf(separator) >= 0 || isAbsolute(separator);
    }

    /** Returns the setting that the text names, which is searched in addition to the text. */
    Optional<SettingQuery> setting() {
        return kind == TimedPattern.Kind.WORDS
                ? SettingQuery.parse(text, caseRule == TimedPattern.Case.IGNORED)
                : Optional.empty();
    }

    private boolean hasFilter() {
        return !choices.equals(Choices.ANY);
    }

    /** Whether nothing but a key's name decides whether it matches. */
    boolean isOnlyByName() {
        return place == Query.Place.NAMES && !hasFilter();
    }

    private Optional<Query.TypedPath> filteredPath(char separator) {
        if (!isPath(separator) || !hasFilter()) {
            return Optional.empty();
        }
        return Optional.of(new Query.TypedPath(Bytes.parse(text), isAbsolute(separator)));
    }

    /**
     * Returns the key prefix to look up, if the search needs nothing more than a prefix lookup. That requires the
     * search text to be a path inside the searched directory, and no option to need a scan.
     */
    Optional<Bytes> prefix(char separator) {
        if (!isPath(separator) || !isOnlyByName()) {
            return Optional.empty();
        }
        Bytes typed = Bytes.parse(text);
        return Optional.of(directory.prefix().startsWith(typed) ? directory.prefix() : typed)
                .filter(start -> start.startsWith(directory.prefix()));
    }

    /**
     * Builds the query.
     *
     * @param separator the path separator in keys
     * @param openedRevision the latest revision when the page was opened
     * @throws java.util.regex.PatternSyntaxException if the regular expression is invalid
     */
    Query query(char separator, long openedRevision) {
        return new Query(
                text.isEmpty() ? Optional.empty() : Optional.of(TimedPattern.of(text, caseRule, kind)),
                setting(),
                isGlob() ? Optional.of(new Glob(text, separator, caseRule, isAbsolute(separator))) : Optional.empty(),
                filteredPath(separator),
                place,
                separator,
                new Query.Filter(
                        choices.lifetime().maxTtl,
                        choices.size().minBytes,
                        choices.change() == Change.ANY ? 0 : openedRevision,
                        choices.wantsSyntaxError()),
                EncryptionKeys.NONE);
    }
}
