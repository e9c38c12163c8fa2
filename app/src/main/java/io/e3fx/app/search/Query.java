package io.e3fx.app.search;

import io.e3fx.app.formats.ByteKind;
import io.e3fx.app.keys.TreeEntry;
import io.e3fx.app.text.TimedPattern;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.regex.Matcher;

/**
 * What is looked for in a cluster: all of it must hold. Immutable.
 *
 * @param words what a name or value has; absent: any
 * @param place where the words are looked for
 * @param separator what separates the names in keys
 * @param filter what else holds
 */
record Query(Optional<TimedPattern> words, Place place, char separator, Filter filter) {

    /** Where words are looked for. */
    enum Place {
        NAMES_AND_VALUES,
        NAMES,
        VALUES
    }

    /**
     * What holds for a key besides its words. Immutable.
     *
     * @param mostLeft how long it has left at most; absent: it may stay for ever
     * @param leastBytes how large its value is at least; 0 also for directories
     * @param changedAfter it was changed later than at this index; 0: whenever
     */
    record Filter(Optional<Duration> mostLeft, long leastBytes, long changedAfter) {
        /** Holds for all. */
        static final Filter NONE = new Filter(Optional.empty(), 0, 0);
    }

    /** The words took too long on a name or value. */
    static final class TooSlowException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Key key;

        TooSlowException(Key key) {
            super(key.toString(), null, false, false);
            this.key = key;
        }

        Key key() {
            return key;
        }
    }

    /** So much of a value stands before the words in it, when its line is long. */
    private static final int CHARACTERS_BEFORE = 30;

    /** Whether values have to be read. Since etcd 3.7, a listing without them also lacks the leases. */
    boolean wantsValues() {
        return wantsTime() || filter.leastBytes() > 0 || (words.isPresent() && place != Place.NAMES);
    }

    /** Whether it has to be known how long keys have left. */
    boolean wantsTime() {
        return filter.mostLeft().isPresent();
    }

    /**
     * The key or directory as something that was found; absent when it is not looked for.
     *
     * @throws TooSlowException when an expression does not end in time
     */
    Optional<Hit> hit(KeyNode node) {
        boolean isInTime = filter.mostLeft().isEmpty()
                || node.ttl()
                        .filter(left -> left.compareTo(filter.mostLeft().get()) <= 0)
                        .isPresent();
        return isInTime ? hitAtAnyTime(node) : Optional.empty();
    }

    /** The same, however long the key has left. */
    Optional<Hit> hitAtAnyTime(KeyNode node) {
        if (node.modRevision() <= filter.changedAfter() && filter.changedAfter() > 0) {
            return Optional.empty();
        }
        boolean isLarge = filter.leastBytes() == 0
                || node.value()
                        .filter(value -> value.size() >= filter.leastBytes())
                        .isPresent();
        if (!isLarge) {
            return Optional.empty();
        }
        if (words.isEmpty() || (place != Place.VALUES && isInName(node))) {
            return Optional.of(Hit.of(node, glance(node)));
        }
        if (place == Place.NAMES || node.value().isEmpty()) {
            return Optional.empty();
        }
        String value = readable(node);
        OptionalInt start = on(node, value, Query::start);
        return start.isPresent() ? Optional.of(Hit.of(node, excerpt(value, start.getAsInt()))) : Optional.empty();
    }

    /** Words with a separator are looked for in the whole name, so they must end in its last part: what is below is not meant. */
    private boolean isInName(KeyNode node) {
        String name = node.key().bytes().text();
        int last = name.lastIndexOf(separator, name.length() - 2) + 1;
        return on(node, name, matcher -> {
                    while (matcher.find()) {
                        if (matcher.end() > last) {
                            return OptionalInt.of(matcher.start());
                        }
                    }
                    return OptionalInt.empty();
                })
                .isPresent();
    }

    private OptionalInt on(KeyNode node, String text, Function<Matcher, OptionalInt> work) {
        return words.orElseThrow().on(text, work).orElseThrow(() -> new TooSlowException(node.key()));
    }

    private static OptionalInt start(Matcher matcher) {
        return matcher.find() ? OptionalInt.of(matcher.start()) : OptionalInt.empty();
    }

    private static String glance(KeyNode node) {
        Bytes value = node.value().orElse(Bytes.EMPTY);
        return ByteKind.of(value) == ByteKind.GZIP ? TreeEntry.glance(readable(node)) : TreeEntry.glance(value);
    }

    /** Its value as the window shows it, if that is a text. */
    private static String readable(KeyNode node) {
        Bytes value = node.value().orElse(Bytes.EMPTY);
        return switch (ByteKind.of(value)) {
            case TEXT, OTHER -> value.text();
            case ENCRYPTED -> ByteKind.summary(value).orElseThrow();
            // Decoding is a guess, and may hide text that the bytes contain.
            case PROTOBUF -> ByteKind.readable(value) + value.text();
            case GZIP, KUBERNETES, KUBERNETES_JSON -> ByteKind.readable(value, node.modRevision());
        };
    }

    private static String excerpt(String value, int start) {
        int line = value.lastIndexOf('\n', start - 1) + 1;
        int from = start - line > CHARACTERS_BEFORE ? start - CHARACTERS_BEFORE : line;
        return (from > 0 ? "\u2026 " : "") + TreeEntry.glance(value.substring(from));
    }
}
