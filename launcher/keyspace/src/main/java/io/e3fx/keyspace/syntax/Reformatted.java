package io.e3fx.keyspace.syntax;

/** The result of reformatting a value. Immutable. */
public sealed interface Reformatted {

    /** The reformatted text, which has the same content. */
    record Done(String text) implements Reformatted {}

    /** The value has a syntax error and was not reformatted. */
    record Broken(FormatCheck.Invalid error) implements Reformatted {}

    /** The value was not reformatted, for the given reason. */
    record Rejected(FormatCheck.Reason reason) implements Reformatted {}
}
