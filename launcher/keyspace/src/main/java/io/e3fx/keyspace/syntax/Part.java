package io.e3fx.keyspace.syntax;

/**
 * One thing that a parser reports of a value, in the order of the text. Immutable.
 *
 * @param text without quotes, and with its escapes decoded; empty for a kind that has none
 */
public record Part(Kind kind, String text) {

    public enum Kind {
        DOCUMENT,
        MAPPING,
        SEQUENCE,
        ELEMENT,
        /** The end of a mapping, a sequence or an element. */
        END,
        ATTRIBUTE,
        /** A string, a field's name, or the text between two pieces of markup, which may be empty. */
        STRING,
        /** A number, a boolean, null, or a scalar that some version of YAML reads as one of those or as a date. */
        OTHER_SCALAR,
        ANCHOR,
        ALIAS,
        TAG,
        ENTITY,
        /** An XML comment, processing instruction or DTD. */
        REMARK
    }

    Part(Kind kind) {
        this(kind, "");
    }
}
