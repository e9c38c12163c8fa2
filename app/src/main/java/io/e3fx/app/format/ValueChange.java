package io.e3fx.app.format;

import io.e3fx.client.Bytes;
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
        LINE_ENDINGS
    }

    /**
     * Fields of JSON or of a Kubernetes object differ.
     *
     * @param parts the first fields, with timestamps and revisions last, because they change with every write
     * @param layout a difference in layout that a formatted diff does not show
     */
    record Fields(List<Part> parts, int count, Optional<SameData> layout) implements ValueChange {}

    /** Lines of text differ. The place of a part is its line number. */
    record Lines(List<Part> parts, int count) implements ValueChange {}

    /** The values are binary or encrypted, or differ only in bytes that their decoded form omits. */
    record Binary(int beforeBytes, int afterBytes) implements ValueChange {}

    /** One field or line, with excerpts of its values. One of them is absent if the part was added or removed. */
    record Part(String place, Optional<String> before, Optional<String> after) {
        static Part of(String place, Optional<String> before, Optional<String> after) {
            return new Part(
                    place,
                    before.map(text -> Excerpts.around(text, after.orElse(""))),
                    after.map(text -> Excerpts.around(text, before.orElse(""))));
        }
    }

    /** Whether a field of this name is one that programs update with every write, such as a timestamp. */
    static boolean isBookkeeping(String name) {
        return ValueComparison.isBookkeeping(name);
    }

    /** Compares two values. May be slow. */
    static ValueChange between(Bytes before, Bytes after) {
        return ValueComparison.compare(before, after);
    }
}
