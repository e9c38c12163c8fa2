package io.e3fx.client.transport;

/** Thrown for a URL whose IPv6 address is not in brackets. */
public final class MissingBracketsException extends IllegalArgumentException {
    MissingBracketsException(String url) {
        super("an IPv6 address needs brackets, as in [::1]:2379: " + url);
    }
}
