package io.e3fx.launcher.client.http;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One request, not yet addressed to a member. Immutable.
 *
 * @param method the HTTP method
 * @param path the path, not yet percent-encoded
 * @param query parameters of the URL, sent in the order of their names
 * @param body what is sent along; absent: nothing
 */
public record Request(Method method, String path, SortedMap<String, String> query, Optional<Body> body) {

    /** A key that does not exist. */
    static final String NO_KEY = "/_e3fx";

    /** The paths of the JSON gateway that change nothing, although they take a POST. */
    private static final Set<String> GATEWAY_READS = Set.of(
            "/v3/kv/range",
            "/v3/watch",
            "/v3/lease/keepalive",
            "/v3/lease/timetolive",
            "/v3/lease/leases",
            "/v3/cluster/member/list",
            "/v3/maintenance/status",
            "/v3/auth/authenticate");

    /** The methods that the APIs know. */
    public enum Method {
        GET,
        HEAD,
        PUT,
        POST,
        DELETE;

        /** Whether the request may be sent again although it may have been carried out. */
        boolean isRead() {
            return switch (this) {
                case GET, HEAD -> true;
                case PUT, POST, DELETE -> false;
            };
        }
    }

    /** A body of one of the two kinds that the API takes. */
    sealed interface Body {

        /** The text that goes out. */
        String text();

        String contentType();

        /** Whether the text survives being sent. */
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

    /** Makes a request without parameters and body. */
    public static Request of(Method method, String path) {
        return new Request(method, path, new TreeMap<>(), Optional.empty());
    }

    /** Reads what is there. */
    public static Request get(String path) {
        return of(Method.GET, path);
    }

    /** Makes a request for a key of the v2 API, written in any way. */
    public static Request ofKey(Method method, String key) {
        return of(method, "/v2/keys" + UrlKeyPath.clean(key));
    }

    /**
     * Makes a request for a directory. It keeps the slash at the end: a role for {@code /app/*} lets its users list and watch
     * {@code /app/}, but not {@code /app}, though it is the same directory.
     */
    public static Request ofDirectory(Method method, String key) {
        String clean = UrlKeyPath.clean(key);
        boolean hasSlash = clean.length() > 1 && key.endsWith("/");
        return of(method, "/v2/keys" + clean + (hasSlash ? "/" : ""));
    }

    /**
     * A question that a member answers only with a majority behind it, and in a few bytes: for a key that does not exist.
     *
     * @param directory a directory that the user may read
     */
    public static Request confirmation(String directory) {
        return ofKey(Method.GET, directory + NO_KEY).query("quorum", "true");
    }

    /** Whether the answer is as new as the cluster. */
    boolean isQuorumRead() {
        return method == Method.GET && "true".equals(query.get("quorum"));
    }

    /** Whether it may be sent again although it may have been carried out. */
    public boolean isRead() {
        return method.isRead() || GATEWAY_READS.contains(path);
    }

    /** With one more parameter of the URL. */
    public Request query(String name, String value) {
        SortedMap<String, String> more = new TreeMap<>(query);
        more.put(name, value);
        return new Request(method, path, more, body);
    }

    /** With one more parameter of the form. */
    public Request form(String name, String value) {
        SortedMap<String, String> more = parameters();
        more.put(name, value);
        return new Request(method, path, query, Optional.of(new Body.Form(more)));
    }

    /** With a form, even if nothing stands in it. */
    public Request withForm() {
        return new Request(method, path, query, Optional.of(new Body.Form(parameters())));
    }

    /** With a document. */
    public Request json(String document) {
        return new Request(method, path, query, Optional.of(new Body.Json(document)));
    }

    /** Path and query as they stand in the request line. */
    public String target() {
        return query.isEmpty() ? UrlKeyPath.encode(path) : UrlKeyPath.encode(path) + "?" + encode(query);
    }

    /** Whether all texts in it survive being sent. */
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
}
