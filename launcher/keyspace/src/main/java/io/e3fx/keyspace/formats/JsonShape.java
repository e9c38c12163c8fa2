package io.e3fx.keyspace.formats;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * The kind of a JSON document, detected from its whole structure.
 *
 * <p>e3fx's nested and flat exports contain only objects and strings. The other kinds also contain an array, a number
 * or a boolean, which sets them apart. The exception is an empty response of the JSON gateway, which is recognized by
 * its header fields.
 */
enum JsonShape {
    /** A JSON object whose field names are etcd keys. */
    KEYS,
    /** A v3 range response, as etcdctl and the JSON gateway print it. */
    ETCDCTL,
    V2_RESPONSE,
    CONSUL,
    /** A scalar, or an array that matches none of the other shapes. */
    OTHER;

    private static final int MAX_DEPTH = 3;

    /** Detection stops at this many distinct paths, because only a {@link #KEYS} document has so many. */
    private static final int MAX_PATHS = 1_000;

    private static final Pattern ETCDCTL_PATH = Pattern.compile("(/header|/kvs/\\*)?:object|/kvs:array"
            + "|/(count|more|header/(cluster_id|member_id|revision|raft_term)"
            + "|kvs/\\*/(key|value|lease|version|create_revision|mod_revision)):(string|literal)");

    private static final Pattern V2_PATH = Pattern.compile(":object|/action:string|/(node|prevNode)(:object|/.*)");

    private static final Set<String> GATEWAY_HEADER =
            Set.of("/header/cluster_id:string", "/header/member_id:string", "/header/revision:string");

    /** Detects the shape of a document, which must be valid JSON. */
    static JsonShape of(JsonParser in) {
        Set<String> paths = new HashSet<>();
        in.nextToken();
        collect(in, "", 0, paths);
        if (paths.stream().allMatch(ETCDCTL_PATH.asMatchPredicate())
                && (paths.contains("/kvs:array")
                        || paths.contains("/header/revision:literal")
                        || paths.containsAll(GATEWAY_HEADER))) {
            return ETCDCTL;
        }
        if (paths.stream().allMatch(V2_PATH.asMatchPredicate())
                && paths.contains("/action:string")
                && (paths.contains("/node/dir:literal") || paths.contains("/node/modifiedIndex:literal"))) {
            return V2_RESPONSE;
        }
        if (paths.containsAll(Set.of(":array", "/*/key:string", "/*/flags:literal"))) {
            return CONSUL;
        }
        return paths.contains(":object") ? KEYS : OTHER;
    }

    /**
     * Adds a {@code PATH:TYPE} string, such as {@code /kvs:array}, to {@code paths} for the current value and for each
     * of its descendants.
     */
    private static void collect(JsonParser in, String path, int depth, Set<String> paths) {
        JsonToken token = in.currentToken();
        paths.add(path
                + switch (token) {
                    case START_OBJECT -> ":object";
                    case START_ARRAY -> ":array";
                    case VALUE_STRING -> ":string";
                    default -> ":literal";
                });
        if (!token.isStructStart() || depth == MAX_DEPTH) {
            in.skipChildren();
            return;
        }
        while (paths.size() < MAX_PATHS && !in.nextValue().isStructEnd()) {
            collect(in, path + '/' + (token == JsonToken.START_ARRAY ? "*" : in.currentName()), depth + 1, paths);
        }
    }
}
