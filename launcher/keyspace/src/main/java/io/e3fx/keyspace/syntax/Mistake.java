package io.e3fx.keyspace.syntax;

/** A syntax error that can be described in the user's language. */
public sealed interface Mistake permits JsonMistake, YamlMistake, Mistake.RepeatedKey {

    record RepeatedKey(String name, int firstLine) implements Mistake {}
}
