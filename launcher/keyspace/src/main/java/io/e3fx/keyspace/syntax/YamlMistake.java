package io.e3fx.keyspace.syntax;

/** A character that looks like YAML's syntax, but that a parser reads as text. */
public enum YamlMistake implements Mistake {
    /** A no-break or full-width space, as in text from a web page. */
    FALSE_INDENT,
    /** The colon of a Chinese input method. */
    WIDE_COLON
}
