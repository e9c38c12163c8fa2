package io.e3fx.keyspace.formats;

/** A decoded name and value, with their ranges in a text. The value's range includes its quotes. Immutable. */
public record Assignment(String name, int start, int nameEnd, String value, int from, int to) {

    Assignment movedBy(int offset) {
        return new Assignment(name, start + offset, nameEnd + offset, value, from + offset, to + offset);
    }
}
