package io.e3fx.app.keys.search;

import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.JsonEscapes;
import io.e3fx.app.format.Setting;
import io.e3fx.app.format.SettingQuery;
import io.e3fx.app.format.SyntaxErrors;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.kubernetes.Decryption;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The criteria of a cluster search, all of which must match. Immutable.
 *
 * @param pattern the pattern for names or values; absent to match any
 * @param setting matches values in addition to the pattern
 * @param glob matches names in addition to the pattern, which takes a star literally
 * @param path matches the names of all keys below it, in addition to the pattern
 * @param place whether names, values or both are searched
 * @param separator the path separator in keys
 * @param filter additional criteria
 * @param encryption opens the values that Kubernetes has encrypted
 */
record Query(
        Optional<TimedPattern> pattern,
        Optional<SettingQuery> setting,
        Optional<Glob> glob,
        Optional<TypedPath> path,
        Place place,
        char separator,
        Filter filter,
        EncryptionKeys encryption) {

    /**
     * A path that was typed together with a filter. Its directory cannot stand for the keys below it, because a filter
     * applies to keys. Immutable.
     *
     * @param isAnchored whether a name must start with it. Otherwise, the pattern may match any part of the name
     */
    record TypedPath(Bytes text, boolean isAnchored) {}

    /** The parts of a key that the pattern is matched against. */
    enum Place {
        NAMES,
        NAMES_AND_VALUES,
        VALUES
    }

    /**
     * Criteria other than the pattern. Immutable.
     *
     * @param maxTtl the maximum remaining TTL; absent to include keys without a TTL
     * @param minBytes the minimum value size; 0 also matches directories
     * @param changedAfter matches only keys modified after this revision; 0 matches all
     * @param wantsSyntaxError matches only values that have one
     */
    record Filter(Optional<Duration> maxTtl, long minBytes, long changedAfter, boolean wantsSyntaxError) {
        /** Matches everything. */
        static final Filter NONE = new Filter(Optional.empty(), 0, 0, /* wantsSyntaxError= */ false);
    }

    /** Matching the pattern against a name or value timed out. */
    static final class TooSlowException extends RuntimeException {
        private final transient TreePath key;

        TooSlowException(TreePath key) {
            super(key.toString(), null, false, false);
            this.key = key;
        }

        TreePath key() {
            return key;
        }
    }

    /**
     * Whether the search must read values. A search with a TTL filter must, because it needs the leases, and keys-only
     * ranges omit them since etcd 3.7.
     */
    boolean wantsValues() {
        boolean filtersValues = wantsTtl() || filter.minBytes() > 0 || filter.wantsSyntaxError();
        return filtersValues || (pattern.isPresent() && place != Place.NAMES);
    }

    /** Returns this query with a glob or a path that may start at any segment of a name. */
    Query unanchored() {
        return new Query(
                pattern,
                setting,
                glob.map(old -> new Glob(old.text(), separator, old.caseRule(), /* isAnchored= */ false)),
                path.map(old -> new TypedPath(old.text(), /* isAnchored= */ false)),
                place,
                separator,
                filter,
                encryption);
    }

    Query decryptingWith(EncryptionKeys keys) {
        return new Query(pattern, setting, glob, path, place, separator, filter, keys);
    }

    /** Returns the prefix of every key that can match; empty if any key can. */
    Bytes prefix() {
        if (place != Place.NAMES) {
            return Bytes.EMPTY;
        }
        return anchoredPath().orElseGet(() -> Bytes.of(glob.map(Glob::prefix).orElse("")));
    }

    private Optional<Bytes> anchoredPath() {
        return path.filter(TypedPath::isAnchored).map(TypedPath::text);
    }

    /** Whether the pattern should be matched against the node's value, but that is encrypted and cannot be opened. */
    boolean cannotRead(KeyNode node) {
        return pattern.isPresent()
                && place != Place.NAMES
                && node.value()
                        .filter(value -> encryption.open(node.path().key(), value) instanceof Decryption.Failed)
                        .isPresent();
    }

    /** Whether TTLs have to be read. */
    boolean wantsTtl() {
        return filter.maxTtl().isPresent();
    }

    /**
     * Returns a hit if the node matches.
     *
     * @throws TooSlowException if matching times out
     */
    Optional<Hit> hit(KeyNode node) {
        boolean matchesTtl = filter.maxTtl().isEmpty()
                || node.ttl()
                        .filter(left -> left.compareTo(filter.maxTtl().get()) <= 0)
                        .isPresent();
        return matchesTtl ? hitIgnoringTtl(node) : Optional.empty();
    }

    /** Returns a hit if the node matches, ignoring the TTL criterion. */
    Optional<Hit> hitIgnoringTtl(KeyNode node) {
        if (node.modRevision() <= filter.changedAfter() && filter.changedAfter() > 0) {
            return Optional.empty();
        }
        boolean isLarge = filter.minBytes() == 0
                || node.value()
                        .filter(value -> value.size() >= filter.minBytes())
                        .isPresent();
        if (!isLarge) {
            return Optional.empty();
        }
        Optional<Hit> hit = hitByText(node);
        if (hit.isEmpty() || !filter.wantsSyntaxError()) {
            return hit;
        }
        boolean isInValue = !hit.get().match().equals(Hit.Match.NONE);
        return syntaxError(node).map(error -> isInValue ? hit.get() : error.in(node));
    }

    private static Optional<Excerpt> syntaxError(KeyNode node) {
        return node.value()
                .filter(value -> ByteKind.of(value) == ByteKind.TEXT)
                .map(Bytes::text)
                .flatMap(text -> SyntaxErrors.of(name(node), text).map(error -> Excerpt.of(text, error)));
    }

    private static String name(KeyNode node) {
        return node.path().bytes().text();
    }

    private Optional<Hit> hitByText(KeyNode node) {
        if (pattern.isEmpty() || (place != Place.VALUES && isInName(node))) {
            return Optional.of(Hit.of(node, wantsValues() ? preview(node) : ""));
        }
        if (place == Place.NAMES || node.value().isEmpty()) {
            return Optional.empty();
        }
        ByteKind kind = ByteKind.of(node.value().get());
        String stored = readable(node, kind);
        String shown = JsonEscapes.readable(stored);
        Optional<Excerpt> found = find(node, shown);
        if (found.isEmpty() && !shown.equals(stored)) {
            // The query may spell out an escape.
            found = find(node, stored);
        }
        return found.or(() -> findSetting(node, kind, shown)).map(excerpt -> excerpt.in(node));
    }

    private Optional<Excerpt> findSetting(KeyNode node, ByteKind kind, String text) {
        if (setting.isEmpty()) {
            return Optional.empty();
        }
        SettingQuery wanted = setting.get();
        List<Setting> found = switch (kind) {
            case TEXT, OTHER, GZIP -> wanted.find(name(node), text);
            // An object is shown as YAML, whatever its name.
            case KUBERNETES, KUBERNETES_JSON -> wanted.find("", text);
            case ENCRYPTED -> wanted.find("", text.substring(text.indexOf('\n') + 1));
            case PROTOBUF -> List.of();
        };
        return found.stream().findFirst().map(first -> Excerpt.of(first, wanted.hasValue()));
    }

    private Optional<Excerpt> find(KeyNode node, String text) {
        return pattern.orElseThrow()
                .withValueMatcher(
                        text,
                        matcher -> matcher.find()
                                ? Optional.of(Excerpt.of(
                                        matcher.matchedText(),
                                        matcher.startInMatchedText(),
                                        matcher.endInMatchedText()))
                                : Optional.<Excerpt>empty())
                .orElseThrow(() -> new TooSlowException(node.path()));
    }

    /**
     * Whether the pattern matches the node's full path. Only a match that ends in the last segment counts; otherwise
     * every key below a matching directory would match too.
     */
    private boolean isInName(KeyNode node) {
        if (anchoredPath().filter(node.path().bytes()::startsWith).isPresent()) {
            return true;
        }
        String name = name(node);
        if (glob.isPresent() && glob.get().matches(name, node instanceof DirectoryNode)) {
            return true;
        }
        return isInName(node, name)
                || (node instanceof DirectoryNode
                        && isInName(node, node.path().prefix().text()));
    }

    private boolean isInName(KeyNode node, String name) {
        if (!pattern.orElseThrow().mayMatch(name)) {
            return false;
        }
        boolean mayEndAnywhere = path.isPresent() && anchoredPath().isEmpty();
        int last = mayEndAnywhere ? 0 : name.lastIndexOf(separator, name.length() - 2) + 1;
        return pattern.get()
                .withMatcher(name, matcher -> {
                    while (matcher.find()) {
                        if (matcher.end() > last) {
                            return true;
                        }
                    }
                    return false;
                })
                .orElseThrow(() -> new TooSlowException(node.path()));
    }

    private String preview(KeyNode node) {
        Bytes value = node.value().orElse(Bytes.EMPTY);
        return ByteKind.of(value) == ByteKind.GZIP
                ? TreeEntry.valuePreview(JsonEscapes.readable(readable(node, ByteKind.GZIP)))
                : TreeEntry.valuePreview(value);
    }

    /** Returns the text to search: the value, decoded as it is for display. */
    private String readable(KeyNode node, ByteKind kind) {
        Bytes value = node.value().orElse(Bytes.EMPTY);
        return switch (kind) {
            case TEXT, OTHER -> value.text();
            case ENCRYPTED ->
                ByteKind.summary(value).orElseThrow()
                        + (encryption.open(node.path().key(), value) instanceof Decryption.Plain(Bytes plain)
                                ? "\n" + ByteKind.readable(plain, node.modRevision())
                                : "");
            // Search the raw text too, because decoding without a schema is a guess and may hide text.
            case PROTOBUF -> ByteKind.readable(value) + value.text();
            case GZIP, KUBERNETES, KUBERNETES_JSON -> ByteKind.readable(value, node.modRevision());
        };
    }
}
