package io.e3fx.client.http;

import io.e3fx.text.GoFormat;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An HTTP request without endpoint or credentials, which can be displayed, stored and resent. Immutable.
 *
 * @param path the path, not yet percent-encoded
 * @param query the query parameters, sent in name order
 */
public record Request(Method method, String path, SortedMap<String, String> query, Optional<Body> body) {

    /** The name of the key that a quorum check reads. The key is not expected to exist. */
    static final String NO_KEY = "/_e3fx";

    /** The JSON gateway's read-only paths. They must be listed because the gateway uses POST even for reads. */
    private static final Set<String> GATEWAY_READS = Set.of(
            "/v3/kv/range",
            "/v3/watch",
            "/v3/lease/timetolive",
            "/v3/lease/leases",
            "/v3/cluster/member/list",
            "/v3/maintenance/status",
            "/v3/auth/status",
            "/v3/auth/user/get",
            "/v3/auth/user/list",
            "/v3/auth/role/get",
            "/v3/auth/role/list",
            "/v3/auth/authenticate");

    /**
     * The character that decoding substitutes for invalid UTF-8. It indicates an error only if the request did not
     * already contain this character.
     */
    private static final char REPLACEMENT = '\uFFFD';

    private static final String ENCODED = "%EF%BF%BD";

    /** The body of a v3 quorum check, which reads one key without its value. */
    private static final Pattern CONFIRMATION = Pattern.compile("\\{\"key\":\"[^\"]*\",\"keys_only\":true}");

    public Request {
        query = Collections.unmodifiableSortedMap(new TreeMap<>(query));
        if (!path.startsWith("/")) {
            throw new IllegalArgumentException("the path must start with a slash: " + path);
        }
    }

    public enum Method {
        GET,
        HEAD,
        PUT,
        POST,
        DELETE;

        private static Method parse(String name) {
            try {
                return valueOf(name);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("unsupported HTTP method: " + name, e);
            }
        }

        /**
         * Whether this HTTP method changes nothing, so that a request is safe to retry even if it was already executed.
         */
        boolean isRead() {
            return switch (this) {
                case GET, HEAD -> true;
                case PUT, POST, DELETE -> false;
            };
        }
    }

    /** A form or JSON request body. */
    public sealed interface Body {

        String text();

        String contentType();

        /** Whether the text can be encoded as UTF-8 without loss. */
        boolean isEncodable();

        /** Parameters, sent in the order of their names. */
        record Form(SortedMap<String, String> parameters) implements Body {
            @Override
            public String text() {
                return encode(parameters);
            }

            @Override
            public String contentType() {
                return "application/x-www-form-urlencoded";
            }

            @Override
            public boolean isEncodable() {
                return parameters.values().stream().allMatch(UrlKeyPath::isEncodable);
            }
        }

        /** A whole JSON document. */
        record Json(String text) implements Body {
            @Override
            public String contentType() {
                return "application/json";
            }

            @Override
            public boolean isEncodable() {
                return UrlKeyPath.isEncodable(text);
            }
        }
    }

    /** Creates a request without parameters or a body. */
    public static Request of(Method method, String path) {
        return new Request(method, path, new TreeMap<>(), Optional.empty());
    }

    public static Request get(String path) {
        return of(Method.GET, path);
    }

    /** Creates a request for a v2 key, normalizing its path. */
    public static Request ofKey(Method method, String key) {
        return of(method, "/v2/keys" + GoFormat.cleanPath(key));
    }

    /**
     * Creates a request for a directory. A trailing slash is preserved, because a v2 permission on {@code /app/*}
     * allows listing and watching {@code /app/}, but not {@code /app}.
     */
    public static Request ofDirectory(Method method, String key) {
        return of(method, "/v2/keys" + GoFormat.canonicalPath(key));
    }

    /**
     * Creates a quorum check: a linearizable read of a nonexistent key, which keeps the response small.
     *
     * @param directory a directory that the user may read
     */
    public static Request quorumCheck(String directory) {
        return ofKey(Method.GET, directory + NO_KEY).query("quorum", "true");
    }

    /**
     * Parses a request from its wire form.
     *
     * @param target the percent-encoded path and query
     * @param body treated as JSON if it starts with a brace, otherwise as a form
     * @throws IllegalArgumentException if the request is not valid UTF-8 or the method is unsupported
     */
    public static Request parse(String method, String target, Optional<String> body) {
        int mark = target.indexOf('?');
        String path = decode(mark < 0 ? target : target.substring(0, mark), false);
        SortedMap<String, String> query = mark < 0 ? new TreeMap<>() : decodeParameters(target.substring(mark + 1));
        Optional<Body> content = body.map(text ->
                text.stripLeading().startsWith("{") ? new Body.Json(text) : new Body.Form(decodeParameters(text)));
        return new Request(Method.parse(method.toUpperCase(Locale.ROOT)), path, query, content);
    }

    /**
     * Whether this is a quorum check: a read that is sent only to verify that the member has a quorum and to get its
     * indexes.
     */
    public boolean isQuorumCheck() {
        return path.endsWith(NO_KEY)
                || (body.isPresent()
                        && body.get() instanceof Body.Json json
                        && CONFIRMATION.matcher(json.text()).matches());
    }

    /** Whether this is a linearizable v2 read. */
    boolean isQuorumRead() {
        return method == Method.GET && "true".equals(query.get("quorum"));
    }

    /** Whether the request changes nothing, so that it is safe to retry even if it was already executed. */
    public boolean isRead() {
        return method.isRead() || GATEWAY_READS.contains(path);
    }

    public Request query(String name, String value) {
        SortedMap<String, String> more = new TreeMap<>(query);
        more.put(name, value);
        return new Request(method, path, more, body);
    }

    public Request form(String name, String value) {
        SortedMap<String, String> more = parameters();
        more.put(name, value);
        return new Request(method, path, query, Optional.of(new Body.Form(more)));
    }

    /** Returns a copy with a form body, which may be empty. */
    public Request withForm() {
        return new Request(method, path, query, Optional.of(new Body.Form(parameters())));
    }

    public Request json(String document) {
        return new Request(method, path, query, Optional.of(new Body.Json(document)));
    }

    /** Returns the encoded path and query for the request line. */
    public String target() {
        return query.isEmpty() ? UrlKeyPath.encode(path) : UrlKeyPath.encode(path) + "?" + encode(query);
    }

    /** Returns the segments of the path, without empty ones and with {@code .} and {@code ..} resolved. */
    public List<String> segments() {
        String clean = GoFormat.cleanPath(path).substring(1);
        return clean.isEmpty() ? List.of() : List.of(clean.split("/", -1));
    }

    /** Returns the encoded body. */
    public Optional<String> bodyText() {
        return body.map(Body::text);
    }

    /** Whether the path, query and body can be encoded as UTF-8 without loss. */
    boolean isEncodable() {
        return UrlKeyPath.isEncodable(path)
                && query.values().stream().allMatch(UrlKeyPath::isEncodable)
                && body.stream().allMatch(Body::isEncodable);
    }

    private SortedMap<String, String> parameters() {
        return body.isPresent() && body.get() instanceof Body.Form form
                ? new TreeMap<>(form.parameters())
                : new TreeMap<>();
    }

    private static String encode(Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .map(p -> UrlKeyPath.encodeParameter(p.getKey()) + "=" + UrlKeyPath.encodeParameter(p.getValue()))
                .collect(Collectors.joining("&"));
    }

    /** Parses a query or form. For a duplicate name the first value wins, as on the server. */
    private static SortedMap<String, String> decodeParameters(String text) {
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
