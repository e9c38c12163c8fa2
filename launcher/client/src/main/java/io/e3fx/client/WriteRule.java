package io.e3fx.client;

/** Decides whether a connection allows writes. Checked before every write, in both APIs. */
@FunctionalInterface
public interface WriteRule {

    WriteRule ALLOWED = () -> true;

    boolean allowsWrites();
}
