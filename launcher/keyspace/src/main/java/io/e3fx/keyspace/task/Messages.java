package io.e3fx.keyspace.task;

/** Supplies the calling program's localized messages. */
@FunctionalInterface
public interface Messages {
    /** Returns the named text with its placeholders filled in. */
    String get(String name, Object... arguments);
}
