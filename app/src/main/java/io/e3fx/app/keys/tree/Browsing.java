package io.e3fx.app.keys.tree;

import static java.util.function.Predicate.not;

import io.e3fx.client.tree.TreePath;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * How the user has left the tree and the tables of one cluster. Immutable.
 *
 * @param fields the settings that are columns, by directory, the most recently changed last
 * @param only the directory to which the user has limited the tree
 */
public record Browsing(List<TreePath> expanded, Map<TreePath, List<String>> fields, Optional<TreePath> only) {

    public static final Browsing NONE = new Browsing(List.of(), Map.of(), Optional.empty());

    /** Each restored directory costs a listing when the cluster is opened. */
    static final int MAX_EXPANDED = 50;

    public static final int MAX_DIRECTORIES = 100;

    /** More columns would not be readable. */
    public static final int MAX_FIELDS = 6;

    public Browsing {
        expanded = expanded.stream().limit(MAX_EXPANDED).toList();
        SequencedMap<TreePath, List<String>> kept = new LinkedHashMap<>();
        fields.forEach((directory, names) ->
                kept.put(directory, names.stream().distinct().limit(MAX_FIELDS).toList()));
        kept.values().removeIf(List::isEmpty);
        while (kept.size() > MAX_DIRECTORIES) {
            kept.pollFirstEntry();
        }
        fields = Collections.unmodifiableMap(kept);
    }

    public Browsing withExpanded(List<TreePath> directories) {
        return new Browsing(directories, fields, only);
    }

    public Browsing withOnly(Optional<TreePath> directory) {
        return new Browsing(expanded, fields, directory);
    }

    /** Returns the part that a page with this top directory can show. */
    public Browsing within(TreePath top) {
        Map<TreePath, List<String>> own = new LinkedHashMap<>(fields);
        own.keySet().removeIf(directory -> !directory.isAtOrBelow(top));
        return new Browsing(
                expanded.stream().filter(path -> path.isAtOrBelow(top)).toList(),
                own,
                only.filter(path -> path.isAtOrBelow(top)));
    }

    /** Applies one page's change to this stored state, and keeps what another page of the cluster has stored. */
    public Browsing changed(Browsing before, Browsing now) {
        Stream<TreePath> others = expanded.stream().filter(path -> !before.expanded.contains(path));
        SequencedMap<TreePath, List<String>> columns = new LinkedHashMap<>(fields);
        before.fields.keySet().stream().filter(not(now.fields::containsKey)).forEach(columns::remove);
        now.fields.forEach((directory, names) -> {
            if (!names.equals(before.fields.get(directory))) {
                columns.putLast(directory, names);
            }
        });
        return new Browsing(
                Stream.concat(now.expanded.stream(), others).distinct().toList(),
                columns,
                now.only.equals(before.only) ? only : now.only);
    }

    Browsing withFields(TreePath directory, List<String> names) {
        SequencedMap<TreePath, List<String>> next = new LinkedHashMap<>(fields);
        next.putLast(directory, names);
        return new Browsing(expanded, next, only);
    }
}
