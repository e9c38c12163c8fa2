package io.e3fx.node.api.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.text.GoFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The target of a request.
 *
 * @param authority the host and port of an absolute target such as {@code http://host/path}; otherwise empty
 * @param path the decoded path, one character per byte, because keys may contain any bytes
 * @param query the raw query, without the question mark
 * @param hasQuery whether there was a question mark
 */
public record RequestTarget(String authority, String path, String query, boolean hasQuery) {
    private static final Pattern SCHEME = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]*:");
    private static final char REPLACEMENT = '\ufffd';

    /**
     * Parses a target such as {@code /a%20b?c=d}, {@code http://host/a} or {@code *}. Returns empty for any other form,
     * for an invalid percent escape in the path, and for unescaped invalid UTF-8, whose original bytes Jetty has
     * discarded.
     */
    public static Optional<RequestTarget> parse(String target) {
        if (target.indexOf(REPLACEMENT) >= 0) {
            return Optional.empty();
        }
        int mark = target.indexOf('?');
        String beforeQuery = mark < 0 ? target : target.substring(0, mark);
        String query = mark < 0 ? "" : target.substring(mark + 1);
        if (beforeQuery.startsWith("/") || target.equals("*")) {
            return of("", beforeQuery, query, mark >= 0);
        }
        Matcher scheme = SCHEME.matcher(beforeQuery);
        if (!scheme.lookingAt()) {
            return Optional.empty();
        }
        String rest = beforeQuery.substring(scheme.end());
        if (!rest.startsWith("//")) {
            return of("", rest.startsWith("/") ? rest : "", query, mark >= 0);
        }
        int slash = rest.indexOf('/', 2);
        int end = slash < 0 ? rest.length() : slash;
        return of(rest.substring(2, end), rest.substring(end), query, mark >= 0);
    }

    private static Optional<RequestTarget> of(String authority, String path, String query, boolean hasQuery) {
        String host = authority.substring(authority.lastIndexOf('@') + 1);
        return decoded(path).map(decoded -> new RequestTarget(host, decoded, query, hasQuery));
    }

    private static Optional<String> decoded(String path) {
        byte[] source = path.getBytes(UTF_8);
        if (path.indexOf('%') < 0) {
            return Optional.of(new String(source, ISO_8859_1));
        }
        byte[] target = new byte[source.length];
        int length = 0;
        for (int at = 0; at < source.length; at++) {
            int octet = source[at];
            if (octet == '%') {
                octet = PercentEncoding.decode(source, at, source.length);
                if (octet < 0) {
                    return Optional.empty();
                }
                at += 2;
            }
            target[length++] = (byte) octet;
        }
        return Optional.of(new String(target, 0, length, ISO_8859_1));
    }

    /** The query as bytes, which {@link RequestParameters} reads. */
    public byte[] queryBytes() {
        return query.getBytes(UTF_8);
    }

    /** The parameters of the query; empty if it is malformed. */
    public Optional<RequestParameters> parameters() {
        try {
            return Optional.of(RequestParameters.parse(new byte[0], queryBytes()));
        } catch (RequestParameters.MalformedException _) {
            return Optional.empty();
        }
    }

    /** Returns the bytes of the path after a prefix such as {@code /v2/keys}. */
    public byte[] bytesAfter(String prefix) {
        return path.substring(prefix.length()).getBytes(ISO_8859_1);
    }

    /**
     * Normalizes empty, {@code .} and {@code ..} segments, keeping a trailing slash (recorded cases path-double-slash,
     * path-dots).
     */
    public String cleanPath() {
        if (!path.contains("//") && !path.contains("/.")) {
            return path.startsWith("/") ? path : "/" + path;
        }
        return GoFormat.canonicalPath(path);
    }

    /** Returns the redirect location for a non-canonical path: the escaped canonical path and the original query. */
    public String cleanLocation() {
        String location = PercentEncoding.encodePath(cleanPath());
        return hasQuery && !query.isEmpty() ? location + "?" + query : location;
    }
}
