package io.e3fx.keyspace.task;

/** The texts of the calling program, in the user's language. */
@FunctionalInterface
public interface Messages {
    /** Returns the named text with its placeholders filled in. */
    String get(String name, Object... arguments);
}
