package io.e3fx.client.http;

import io.e3fx.client.http.Request.Body;
import io.e3fx.text.GoFormat;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A request without endpoint or credentials, which can be displayed, stored and resent. Immutable.
 *
 * @param method GET, HEAD, PUT, POST or DELETE
 * @param path the path, not percent-encoded, such as {@code /v2/keys/a b}
 */
public record RawRequest(String method, String path, SortedMap<String, String> query, Optional<Body> body) {

    /**
     * The character that decoding substitutes for invalid UTF-8. It indicates an error only if the request did not
     * already contain this character.
     */
    private static final char REPLACEMENT = '\uFFFD';

    private static final String ENCODED = "%EF%BF%BD";

    /** The body of a v3 quorum check, which reads one key without its value. */
    private static final Pattern CONFIRMATION = Pattern.compile("\\{\"key\":\"[^\"]*\",\"keys_only\":true}");

    public RawRequest {
        boolean isKnown =
                Arrays.stream(Request.Method.values()).anyMatch(m -> m.name().equals(method));
        if (!isKnown) {
            throw new IllegalArgumentException("unsupported HTTP method: " + method);
        }
        query = Collections.unmodifiableSortedMap(new TreeMap<>(query));
        if (!path.startsWith("/")) {
            throw new IllegalArgumentException("the path must start with a slash: " + path);
        }
    }

    /** A request without parameters. */
    public static RawRequest of(String method, String path) {
        return new RawRequest(method, path, new TreeMap<>(), Optional.empty());
    }

    /** Creates a request for a v2 key, normalizing its path. */
    public static RawRequest ofKey(String method, String key) {
        return of(method, "/v2/keys" + GoFormat.cleanPath(key));
    }

    /**
     * Parses a request from its wire form.
     *
     * @param target the percent-encoded path and query
     * @param body treated as JSON if it starts with a brace, otherwise as a form
     * @throws IllegalArgumentException if the request is not valid UTF-8 or the method is unsupported
     */
    public static RawRequest parse(String method, String target, Optional<String> body) {
        int mark = target.indexOf('?');
        String path = decode(mark < 0 ? target : target.substring(0, mark), false);
        SortedMap<String, String> query = mark < 0 ? new TreeMap<>() : parameters(target.substring(mark + 1));
        Optional<Body> content = body.map(
                text -> text.stripLeading().startsWith("{") ? new Body.Json(text) : new Body.Form(parameters(text)));
        return new RawRequest(method.toUpperCase(Locale.ROOT), path, query, content);
    }

    public RawRequest query(String name, String value) {
        SortedMap<String, String> more = new TreeMap<>(query);
        more.put(name, value);
        return new RawRequest(method, path, more, body);
    }

    public RawRequest form(String name, String value) {
        SortedMap<String, String> more = new TreeMap<>();
        if (body.isPresent() && body.get() instanceof Body.Form form) {
            more.putAll(form.parameters());
        }
        more.put(name, value);
        return new RawRequest(method, path, query, Optional.of(new Body.Form(more)));
    }

    /** Returns the segments of the path, without empty ones and with {@code .} and {@code ..} resolved. */
    public List<String> segments() {
        String clean = GoFormat.cleanPath(path).substring(1);
        return clean.isEmpty() ? List.of() : List.of(clean.split("/", -1));
    }

    public boolean isRead() {
        return request().isRead();
    }

    /**
     * Whether this is a quorum check: a read that is sent only to verify that the member has a quorum and to get its
     * indexes.
     */
    public boolean isQuorumCheck() {
        return path.endsWith(Request.NO_KEY)
                || (body.isPresent()
                        && body.get() instanceof Body.Json json
                        && CONFIRMATION.matcher(json.text()).matches());
    }

    /** Returns the encoded path and query for the request line. */
    public String target() {
        return request().target();
    }

    /** Returns the encoded body. */
    public Optional<String> bodyText() {
        return body.map(Body::text);
    }

    public Request request() {
        return new Request(Request.Method.valueOf(method), path, query, body);
    }

    /** Parses a query or form. For a duplicate name the first value wins, as on the server. */
    private static SortedMap<String, String> parameters(String text) {
        SortedMap<String, String> parameters = new TreeMap<>();
        for (String part : text.split("&", -1)) {
            int equals = part.indexOf('=');
            String name = decode(equals < 0 ? part : part.substring(0, equals), true);
            if (!part.isEmpty()) {
                parameters.putIfAbsent(name, equals < 0 ? "" : decode(part.substring(equals + 1), true));
            }
        }
        return parameters;
    }

    private static String decode(String text, boolean isForm) {
        String decoded = URLDecoder.decode(isForm ? text : text.replace("+", "%2B"), StandardCharsets.UTF_8);
        boolean wasInInput =
                text.indexOf(REPLACEMENT) >= 0 || text.toUpperCase(Locale.ROOT).contains(ENCODED);
        if (decoded.indexOf(REPLACEMENT) >= 0 && !wasInInput) {
            throw new IllegalArgumentException("not valid UTF-8: " + text);
        }
        return decoded;
    }
}
