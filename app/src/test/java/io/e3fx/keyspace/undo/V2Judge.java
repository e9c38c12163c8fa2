package io.e3fx.keyspace.undo;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The second client of {@link V2Model}, and its judge. A tree maps each path to a value or to {@link #DIRECTORY}. */
final class V2Judge {
    static final String DIRECTORY = "<dir>";

    private static final Pattern NODE = Pattern.compile("\"key\":\"([^\"]+)\",(?:\"value\":\"([^\"]*)\"|\"dir\":true)");

    /** Sends a request as curl would, and returns the body of the response. */
    @FunctionalInterface
    interface Http {
        String send(String method, String target, String form) throws Exception;
    }

    private final Http http;
    private final SortedSet<String> hiddenKeys = new TreeSet<>();

    V2Judge(Http http) {
        this.http = http;
    }

    void write(String path, String value) throws Exception {
        http.send("PUT", "/v2/keys" + path, value.equals(DIRECTORY) ? "dir=true" : "value=" + value);
        if (path.contains("/_")) {
            hiddenKeys.add(path);
        }
    }

    void delete(String path) throws Exception {
        http.send("DELETE", "/v2/keys" + path + "?recursive=true", "");
    }

    /** Returns what the member has, including the hidden keys. */
    SortedMap<String, String> read() throws Exception {
        StringBuilder responses = new StringBuilder(http.send("GET", "/v2/keys/?recursive=true", ""));
        for (String hidden : hiddenKeys) {
            responses.append(http.send("GET", "/v2/keys" + hidden, ""));
        }
        SortedMap<String, String> tree = new TreeMap<>();
        NODE.matcher(responses)
                .results()
                .forEach(node -> tree.put(node.group(1), node.group(2) == null ? DIRECTORY : node.group(2)));
        return tree;
    }

    /** Returns the listed part of a tree at and below {@code source}, as it would be at {@code target}. */
    static SortedMap<String, String> moved(Map<String, String> tree, String source, String target) {
        SortedMap<String, String> moved = new TreeMap<>();
        tree.forEach((path, value) -> {
            if (isAtOrBelow(path, source) && !path.contains("/_")) {
                moved.put(target + path.substring(source.length()), value);
            }
        });
        return moved;
    }

    /** Returns the kind of each row of a comparison. A key that blocks others is named by their rows, and has none. */
    static SortedMap<String, String> differences(Map<String, String> wanted, Map<String, String> tree, String target) {
        SortedMap<String, String> rows = new TreeMap<>();
        moved(tree, target, target).forEach((path, value) -> {
            if (!value.equals(DIRECTORY)) {
                rows.put(path, "ONLY_IN_TARGET");
            }
        });
        wanted.forEach((path, value) -> {
            if (!value.equals(DIRECTORY)) {
                ancestors(path).forEach(rows::remove);
                rows.put(path, kind(path, value, tree));
            }
        });
        return rows;
    }

    private static String kind(String path, String value, Map<String, String> tree) {
        if (isBelowKey(path, tree) || DIRECTORY.equals(tree.get(path))) {
            return "BLOCKED";
        }
        if (!tree.containsKey(path)) {
            return "NEW";
        }
        return value.equals(tree.get(path)) ? "SAME" : "CHANGED";
    }

    /** Returns the wanted directories at or below a key that blocks none of the rows. */
    static List<String> blockedWithoutRow(Map<String, String> wanted, Map<String, String> tree, Set<String> rows) {
        return tree.keySet().stream()
                .filter(key -> !tree.get(key).equals(DIRECTORY))
                .filter(key -> rows.stream().noneMatch(row -> isAtOrBelow(row, key)))
                .flatMap(key -> wanted.keySet().stream().filter(path -> isAtOrBelow(path, key)))
                .toList();
    }

    /** Returns the tree with this node and its parents. */
    static SortedMap<String, String> with(Map<String, String> tree, String path, String value) {
        SortedMap<String, String> more = new TreeMap<>(tree);
        ancestors(path).forEach(directory -> more.put(directory, DIRECTORY));
        more.put(path, value);
        return more;
    }

    static boolean isFree(String path, Map<String, String> tree) {
        return !tree.containsKey(path) && !isBelowKey(path, tree);
    }

    private static boolean isBelowKey(String path, Map<String, String> tree) {
        return ancestors(path).stream()
                .anyMatch(above -> !tree.getOrDefault(above, DIRECTORY).equals(DIRECTORY));
    }

    static boolean isAtOrBelow(String path, String top) {
        return (path + "/").startsWith(top + "/");
    }

    private static List<String> ancestors(String path) {
        List<String> ancestors = new ArrayList<>();
        for (int end = path.indexOf('/', 1); end > 0; end = path.indexOf('/', end + 1)) {
            ancestors.add(path.substring(0, end));
        }
        return ancestors;
    }
}
