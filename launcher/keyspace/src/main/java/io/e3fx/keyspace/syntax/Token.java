package io.e3fx.keyspace.syntax;

/**
 * A range of a value for syntax highlighting. Immutable.
 *
 * @param from the start offset, inclusive
 * @param to the end offset, exclusive
 */
public record Token(int from, int to, Kind kind) {

    public enum Kind {
        NAME,
        STRING,
        NUMBER,
        WORD,
        SIGN,
        COMMENT,
        /** Characters that do not do what they seem to. */
        CONTROL
    }
}
