package io.e3fx.app.paste;

/** Thrown when only a shell could tell what a command line means. The message is the offending part. */
public final class UnsupportedSyntaxException extends Exception {

    public UnsupportedSyntaxException(String part) {
        super(part);
    }
}
