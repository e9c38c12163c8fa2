package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * The kind of a JSON file, detected from its whole structure.
 *
 * <p>e3fx's nested and flat exports are one indented object that contains only objects, strings and the lists that
 * {@link ExportLists} allows. The other kinds contain an array of entries,
 * a number or a boolean, or have an object per line, which sets them apart. The JSON gateway
 * quotes numbers, so its response without keys and a single one of its entries are recognized by their fields.
 */
enum JsonShape {
    /** A JSON object whose field names are etcd keys. */
    KEYS,
    /** A range response with only the fields that e3fx exports. */
    EXPORT,
    /** One or more v3 range responses, as etcdctl and the JSON gateway print them. */
    RANGE,
    /** An export of DBX, a database client. */
    DBX,
    /** Objects with a key and a value, in an array or one after another. */
    ENTRIES,
    V2_RESPONSE,
    /** A scalar, or an array that matches none of the other shapes. */
    OTHER;

    static final String DBX_FORMAT = "dbx-etcd-bundle";

    private static final int MAX_DEPTH = 3;

    /** Detection stops at this many distinct paths, because only a {@link #KEYS} document has so many. */
    private static final int MAX_PATHS = 1_000;

    /** Longer field names are truncated, because no shape depends on them. */
    private static final int MAX_NAME_LENGTH = 100;

    private static final Set<String> EXPORT_PATHS = Set.of(
            ":object", "/kvs:array", "/kvs/*:object", "/kvs/*/key:string", "/kvs/*/value:string", "/count:literal");

    private static final Pattern RANGE_PATH = Pattern.compile("(/header|/kvs/\\*)?:object|/kvs:(array|null)|/kvs/\\*/.*"
            + "|/(count|more|header(/(cluster_id|member_id|revision|raft_term))?):null"
            + "|/(count|more|header/(cluster_id|member_id|revision|raft_term)):(string|literal)");

    private static final Pattern ENTRY_PATH = Pattern.compile(
            "(?i):object|/(key|value|(key_)?encoding|ttl|lease|version|create_revision|mod_revision):\\w+");

    private static final Pattern V2_PATH = Pattern.compile(":object|/action:string|/(node|prevNode)(:object|/.*)");

    private static final Set<String> GATEWAY_HEADER =
            Set.of("/header/cluster_id:string", "/header/member_id:string", "/header/revision:string");

    /** The structure of a file. Confined to one thread. */
    static final class Outline {

        /** A {@code PATH:TYPE} string, such as {@code /kvs:array}, for each value, in order. */
        private final Set<String> paths = new LinkedHashSet<>();

        private int rootCount;
        private boolean isOneLine;
        private boolean isDbx;

        /** The value of a top-level field {@code key}. */
        private String key = "";

        void read(JsonParser in) {
            while (paths.size() < MAX_PATHS && in.nextToken() != null) {
                int line = JsonReader.line(in);
                collect(in, "", 0);
                isOneLine = JsonReader.line(in) == line;
                rootCount++;
            }
        }

        JsonShape shape() {
            if (isDbx && paths.contains("/entries:array") && hasOnlyObjects()) {
                return DBX;
            }
            if (paths.equals(EXPORT_PATHS)) {
                return EXPORT;
            }
            if (isRange()) {
                return RANGE;
            }
            if (allMatch(V2_PATH)
                    && paths.contains("/action:string")
                    && (paths.contains("/node/dir:literal") || paths.contains("/node/modifiedIndex:literal"))) {
                return V2_RESPONSE;
            }
            if (paths.equals(Set.of(":array")) || has("/\\*/key:\\w+") || isEntrySequence()) {
                return ENTRIES;
            }
            return hasOnlyObjects() ? KEYS : OTHER;
        }

        private boolean isRange() {
            return allMatch(RANGE_PATH)
                    && (has("/kvs/\\*/key:\\w+")
                            || (paths.contains("/kvs:array") && !has("/kvs/\\*:\\w+"))
                            || paths.contains("/header/revision:literal")
                            || paths.containsAll(GATEWAY_HEADER));
        }

        private boolean isEntrySequence() {
            return has("/key:\\w+")
                    && (rootCount > 1
                            || has("/mod_revision:literal")
                            || isGatewayEntry()
                            || (isKeyAPath() && has("/value:\\w+") && allMatch(ENTRY_PATH)));
        }

        /** Otherwise a single object is a configuration with two settings. An export has several lines. */
        private boolean isKeyAPath() {
            return Base64Evidence.isEncodedPath(Bytes.of(key)) || (isOneLine && key.startsWith("/"));
        }

        /** An export of keys with these names would be sorted, and so not start with {@code key}. */
        private boolean isGatewayEntry() {
            return paths.stream()
                    .limit(3)
                    .toList()
                    .equals(List.of(":object", "/key:string", "/create_revision:string"));
        }

        private boolean hasOnlyObjects() {
            return paths.contains(":object") && !has(":(array|string|literal|null)");
        }

        private boolean allMatch(Pattern pattern) {
            return paths.stream().allMatch(pattern.asMatchPredicate());
        }

        private boolean has(String regex) {
            return paths.stream()
                    .anyMatch(Pattern.compile(regex, Pattern.CASE_INSENSITIVE).asMatchPredicate());
        }

        private void collect(JsonParser in, String path, int depth) {
            JsonToken token = in.currentToken();
            paths.add(path
                    + switch (token) {
                        case START_OBJECT -> ":object";
                        case START_ARRAY -> ":array";
                        case VALUE_STRING -> ":string";
                        case VALUE_NULL -> ":null";
                        default -> ":literal";
                    });
            key = path.equalsIgnoreCase("/key") && token == JsonToken.VALUE_STRING ? in.getString() : key;
            isDbx |= path.equals("/format") && in.getString().equals(DBX_FORMAT);
            if (!token.isStructStart() || depth == MAX_DEPTH) {
                in.skipChildren();
                return;
            }
            while (paths.size() < MAX_PATHS && !in.nextValue().isStructEnd()) {
                collect(in, path + '/' + (token == JsonToken.START_ARRAY ? "*" : segment(in.currentName())), depth + 1);
            }
        }

        /** Keeps a field's name from being mistaken for an array item or for a nested field. */
        private static String segment(String name) {
            return name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH))
                    .replace('/', '?')
                    .replace('*', '?');
        }
    }
}
