package io.e3fx.app.format;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import java.util.List;
import java.util.Optional;

/** How two values differ. Every place that shows a change uses this description. It never reveals a Secret. Immutable. */
public sealed interface ValueChange {

    /** The most fields or lines that a change lists. The others are only counted. */
    int MAX_PARTS = 20;

    /** The bytes are equal. */
    record Identical() implements ValueChange {}

    /** The bytes differ, but the data does not. */
    enum SameData implements ValueChange {
        /** Fields are in another order. */
        ORDER,
        /** The whitespace or the escapes of JSON differ. */
        SPACING,
        LINE_ENDINGS,
        /** In a format that has comments, they or the layout differ. */
        COMMENTS,
        /** In a format that has comments, the order of the settings differs, and perhaps comments or the layout. */
        ORDER_OR_COMMENTS
    }

    /**
     * Settings, or the fields of a Kubernetes object, differ.
     *
     * @param parts the first fields, with timestamps and revisions last, because they change with every write
     * @param layout a difference in layout that a formatted diff does not show
     */
    record Fields(List<Part> parts, int count, Optional<SameData> layout) implements ValueChange {}

    /** Lines of text differ. The place of a part is its line number. */
    record Lines(List<Part> parts, int count) implements ValueChange {}

    /** The values are binary or encrypted, or differ only in bytes that their decoded form omits. */
    record Binary(int beforeBytes, int afterBytes) implements ValueChange {}

    /**
     * Two texts also differ after the end of their excerpts.
     *
     * @param count the number of further changes; 0 if none was told apart from the first
     */
    record Rest(int count) {}

    /** One field or line, with excerpts of its values. One of them is absent if the part was added or removed. */
    record Part(String place, Optional<String> before, Optional<String> after, Optional<Rest> rest) {
        static Part of(String place, Optional<String> before, Optional<String> after) {
            return new Part(
                    place,
                    before.map(text -> Excerpts.around(text, after.orElse(""))),
                    after.map(text -> Excerpts.around(text, before.orElse(""))),
                    before.flatMap(old -> after.flatMap(now -> Excerpts.rest(old, now))));
        }

        /** Drops the text that both excerpts share, if together they are longer than this. A place takes half of it. */
        public Part shortenedTo(int maxChars) {
            if (before.isEmpty() || after.isEmpty()) {
                return this;
            }
            String old = before.get();
            String now = after.get();
            if (old.length() + now.length() <= (place.isEmpty() ? maxChars : maxChars / 2)) {
                return this;
            }
            String oldWords = Excerpts.changedWords(old, now);
            String newWords = Excerpts.changedWords(now, old);
            boolean losesOneValue = oldWords.equals("\u2026") || newWords.equals("\u2026");
            return losesOneValue ? this : new Part(place, Optional.of(oldWords), Optional.of(newWords), rest);
        }
    }

    /** Whether a field of this name is one that programs update with every write, such as a timestamp. */
    static boolean isBookkeeping(String name) {
        return ValueComparison.isBookkeeping(name);
    }

    /** Whether the values of a key differ only in the order of their settings, comments or layout. May be slow. */
    static boolean isOnlyLayout(Key key, Bytes before, Bytes after) {
        if (before.equals(after) || ByteKind.of(before) != ByteKind.TEXT || ByteKind.of(after) != ByteKind.TEXT) {
            return false;
        }
        return ValueComparison.haveSameSettings(key, before.text(), after.text());
    }

    /** Compares two values of a key, whose extension may tell their format. May be slow. */
    static ValueChange between(Key key, Bytes before, Bytes after) {
        return ValueComparison.compare(key, before, after);
    }
}
