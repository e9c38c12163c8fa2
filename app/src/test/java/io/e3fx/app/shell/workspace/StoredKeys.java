package io.e3fx.app.shell.workspace;

import io.e3fx.json.JsonObject;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The judge of {@link KeysModel}: what a tab must show of a sorted map. It uses no code of the product's tree.
 *
 * @param values the keys that the user may read
 * @param v2Directories the directories that v2 stores
 */
record StoredKeys(
        SortedMap<String, String> values, Map<String, Version> versions, Set<String> v2Directories, String separator) {
    record Version(String value, long modRevision, boolean hasTtl) {
        /** The cells of the key's row: its value, size, revision and TTL. */
        String cells() {
            return "%s %d B @%d%s".formatted(value, value.length(), modRevision, hasTtl ? " TTL" : "");
        }
    }

    static StoredKeys ofV3(SortedMap<String, Version> versions, String separator) {
        SortedMap<String, String> values = new TreeMap<>();
        versions.forEach((key, version) -> values.put(key, version.value()));
        return new StoredKeys(values, versions, Set.of(), separator);
    }

    /** Converts v2's response to a recursive read of the root. */
    static StoredKeys ofV2(JsonObject root) {
        StoredKeys keys = new StoredKeys(new TreeMap<>(), new TreeMap<>(), new TreeSet<>(), "/");
        keys.addChildren(root);
        return keys;
    }

    private void addChildren(JsonObject directory) {
        for (JsonObject node : directory.objects("nodes")) {
            if (node.isTrue("dir")) {
                v2Directories.add(node.text("key"));
                addChildren(node);
            } else {
                values.put(node.text("key"), node.text("value"));
                versions.put(
                        node.text("key"),
                        new Version(
                                node.text("value"),
                                node.number("modifiedIndex"),
                                node.fields().containsKey("expiration")));
            }
        }
    }

    SortedMap<String, String> below(String directory) {
        return values.subMap(directory + separator, directory + separator + "\uffff");
    }

    boolean isMarker(String key) {
        return KeysSetup.MARKER.equals(values.get(key));
    }

    boolean isDirectory(String name) {
        return name.isEmpty()
                || v2Directories.contains(name)
                || isMarker(name)
                || !below(name).isEmpty();
    }

    /** The names of all keys and directories below a directory. */
    SortedSet<String> names(String directory) {
        SortedSet<String> names = new TreeSet<>();
        for (String name :
                Stream.concat(values.keySet().stream(), v2Directories.stream()).toList()) {
            for (String above = name; above.startsWith(directory + separator); above = parent(above)) {
                names.add(above);
            }
        }
        return names;
    }

    private String parent(String name) {
        return name.substring(0, name.lastIndexOf(separator));
    }

    /** A directory's rows: {@code name/} for a directory, and {@code name=cells} for a key. Its own key is one of them. */
    SortedSet<String> rows(String directory) {
        SortedSet<String> rows = new TreeSet<>();
        for (String name : names(directory)) {
            if (parent(name).equals(directory)) {
                rows.add(isDirectory(name) ? name + "/" : keyRow(name));
            }
        }
        addKey(rows, directory);
        return rows;
    }

    SortedSet<String> rowsOfAllLevels(String directory) {
        SortedSet<String> rows = new TreeSet<>();
        below(directory).keySet().forEach(key -> addKey(rows, key));
        addKey(rows, directory);
        return rows;
    }

    private void addKey(Set<String> rows, String key) {
        if (values.containsKey(key) && !isMarker(key)) {
            rows.add(keyRow(key));
        }
    }

    String keyRow(String key) {
        return key + "=" + (versions.containsKey(key) ? versions.get(key).cells() : "");
    }

    int count(String directory) {
        return below(directory).size() + (values.containsKey(directory) ? 1 : 0);
    }

    /** The names that a search finds, with a slash after those of directories. A marker is found as its directory. */
    SortedSet<String> matches(String directory, String text, boolean isInValues) {
        SortedSet<String> matches = new TreeSet<>();
        for (String name : names(directory)) {
            boolean isInName = text.startsWith(separator)
                    ? name.startsWith(text)
                    : name.substring(name.lastIndexOf(separator) + 1).contains(text);
            boolean isKey = values.containsKey(name) && !isMarker(name);
            if (isKey && (isInValues ? values.get(name).contains(text) : isInName)) {
                matches.add(name);
            }
            if (isInName && !isInValues && isDirectory(name)) {
                matches.add(name + "/");
            }
        }
        return matches;
    }
}
