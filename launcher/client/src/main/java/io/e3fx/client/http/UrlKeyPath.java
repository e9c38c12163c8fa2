package io.e3fx.client.http;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Converts keys to URL paths. */
final class UrlKeyPath {

    private UrlKeyPath() {}

    /** Percent-encodes all characters except slashes and the unreserved characters of RFC 3986. */
    static String encode(String path) {
        // Turns each unpaired surrogate into a question mark, because URLEncoder may drop one at the end.
        String text = new String(path.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
        // Unlike a form, a path escapes spaces and asterisks, and keeps tildes and slashes.
        return encodeParameter(text)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~")
                .replace("%2F", "/");
    }

    /** Encodes the name or value of a query or form parameter. */
    static String encodeParameter(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** Whether the text can be encoded as UTF-8 without loss, meaning that it has no unpaired surrogate. */
    static boolean isEncodable(String text) {
        return StandardCharsets.UTF_8.newEncoder().canEncode(text);
    }
}
