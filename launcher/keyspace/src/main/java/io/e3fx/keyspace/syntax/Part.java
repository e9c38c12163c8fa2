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
        /** A number, a boolean, a date or JSON's null, which every parser reads as it is spelled. */
        OTHER_SCALAR,
        /** A scalar that some version of YAML reads as something else: {@code 012345} as 5349, {@code no} as false. */
        CONVERTED_SCALAR,
        ANCHOR,
        ALIAS,
        TAG,
        ENTITY,
        /** An XML comment, processing instruction or DTD. */
        REMARK
    }

    /**
     * Whether a parser reads the other part in the place of this one as it is spelled. A string must stay a string,
     * and only a setting that already has a spelling such as {@code yes} or {@code 0644} may get another.
     */
    public boolean mayBecome(Part other) {
        return switch (other.kind) {
            case CONVERTED_SCALAR -> kind == other.kind && text.isEmpty() == other.text.isEmpty();
            case STRING, OTHER_SCALAR ->
                kind == other.kind || kind == Kind.OTHER_SCALAR || kind == Kind.CONVERTED_SCALAR;
            case DOCUMENT, MAPPING, SEQUENCE, ELEMENT, END, ATTRIBUTE, ANCHOR, ALIAS, TAG, ENTITY, REMARK ->
                kind == other.kind;
        };
    }

    Part(Kind kind) {
        this(kind, "");
    }
}
