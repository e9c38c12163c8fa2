package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.editor.EditState;
import io.e3fx.app.keys.search.ModelSearch;
import io.e3fx.app.keys.tree.Children;
import io.e3fx.app.keys.tree.KeyTree;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.keys.tree.TreeLine;
import io.e3fx.app.keys.tree.TreeRow;
import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares everything that a tab shows with the {@link StoredKeys}. */
record KeysJudgement(ModelTab tab, StoredKeys stored, KeysSetup setup) {
    /** Describes the first thing that is untrue or still loading. It begins with the part of the tab, and a colon. */
    Optional<String> firstFault() {
        ConnectionStatus status = tab.cluster.statusProperty().get();
        if (status.state() != ConnectionStatus.State.LIVE && !tab.isNarrowed()) {
            return Optional.of("status: " + status);
        }
        return tab.lines().stream()
                .flatMap(line -> lineFault(line).stream())
                .findFirst()
                .or(this::editorFault)
                .or(() -> tab.shownTable().flatMap(this::tableFault))
                .or(this::searchFault);
    }

    /** Even a narrowed watch covers the open key, so its row must be right without a further poll. */
    Optional<String> openRowFault() {
        Optional<TreeEntry> row =
                tab.keys.shownProperty().get().flatMap(tab.keys.treeProperty().get()::entry);
        return row.filter(key -> !key.isDirectory())
                .filter(key -> !stored.keyRow(name(key.key())).matches(".* @" + key.modRevision() + "( TTL)?"))
                .filter(_ -> tab.isNarrowed() && !tab.cluster.source().isPast())
                .map(key -> "open row: " + key + ", but the keys are " + stored.versions());
    }

    private String keyRow(TreeEntry listed) {
        TreeEntry row = tab.keys.previews().complete(listed);
        // A lease of the past may have ended.
        boolean hasTtl = tab.cluster.source().isPast()
                ? row.lease() != 0
                : !row.ttlText(
                                tab.cluster.context().clock().instant(),
                                tab.cluster.context().texts())
                        .isEmpty();
        return "%s=%s %d B @%d%s"
                .formatted(
                        name(row.key()), row.valuePreview(), row.valueBytes(), row.modRevision(), hasTtl ? " TTL" : "");
    }

    private Optional<String> lineFault(TreeLine line) {
        if (line.row() instanceof TreeRow.Loading || line.row() instanceof TreeRow.Unreadable) {
            return Optional.of("tree placeholder: " + line.row());
        }
        if (line.state() == TreeLine.State.LEAF) {
            return Optional.empty();
        }
        Optional<String> rows = line.state() == TreeLine.State.OPEN ? rowsFault("tree", line.key()) : Optional.empty();
        return rows.or(() -> countFault(line.key()));
    }

    private Optional<String> rowsFault(String part, TreePath directory) {
        Children shown = tab.keys
                .treeProperty()
                .get()
                .listed(directory)
                .map(KeyTree.Directory::children)
                .orElse(Children.none());
        return differ(part + " rows: " + directory, rows(shown), stored.rows(name(directory)));
    }

    /** Only visible rows have a value, and are known to be markers. The others get both from the judge. */
    private SortedSet<String> rows(Children shown) {
        Set<TreePath> visible = Stream.concat(
                        tab.lines().stream().map(TreeLine::key),
                        tab.tableRows().stream().map(TreeEntry::key))
                .collect(Collectors.toSet());
        SortedSet<String> rows = new TreeSet<>();
        shown.forEach(row -> {
            String name = name(row.key());
            if (row.isDirectory()) {
                rows.add(name + "/");
            } else if (visible.contains(row.key())) {
                rows.add(keyRow(row));
            } else {
                rows.add(stored.keyRow(name));
            }
        });
        return rows;
    }

    private Optional<String> countFault(TreePath directory) {
        Optional<KeyCount> shown = tab.keys.counts().of(TreeEntry.directory(directory, 0));
        int count = stored.count(name(directory));
        // A listed directory does not count the marker that stands for it.
        int least = stored.isMarker(name(directory)) ? count - 1 : count;
        boolean isRight = shown.filter(known -> switch (known.precision()) {
                    case EXACT -> known.keys() >= least && known.keys() <= count;
                    case AT_LEAST -> known.keys() <= count;
                    case OUTDATED -> tab.isNarrowed();
                })
                .isPresent();
        return isRight ? Optional.empty() : Optional.of("count: " + directory + " shows " + shown + ", not " + count);
    }

    private Optional<String> editorFault() {
        EditState state = tab.cluster.editor().stateProperty().get();
        if (state.path().isEmpty()) {
            return Optional.empty();
        }
        TreePath path = state.path().get();
        String name = name(path);
        boolean isKey = stored.values().containsKey(name);
        // Without a row, a key does not give way to a directory of its name.
        boolean hasRow = tab.keys.treeProperty().get().directory(path.parent()).isPresent() && !path.isOwnKey();
        boolean mustBeDirectory = stored.isMarker(name) || (hasRow && stored.isDirectory(name));
        boolean isRight = switch (state) {
            case EditState.Viewing(KeyRow key, var _) -> !mustBeDirectory && isStored(key);
            case EditState.Editing editing ->
                editing.latest()
                        .filter(node -> node.value().isPresent())
                        .map(this::isStored)
                        .orElse(!isKey || stored.isMarker(name));
            case EditState.Viewing _ when path.isOwnKey() -> stored.isMarker(name);
            case EditState.Viewing _ -> stored.isDirectory(name) || name.equals(setup.top());
            case EditState.Gone _ -> !isKey && !mustBeDirectory;
            case EditState.Unreadable _ -> !setup.mayRead(name) && !stored.isDirectory(name);
            default -> false;
        };
        return isRight
                ? Optional.empty()
                : Optional.of("editor " + state.getClass().getSimpleName() + ": " + state + ", but the keys are "
                        + stored.versions());
    }

    private boolean isStored(KeyNode key) {
        StoredKeys.Version version = stored.versions().get(name(key.path()));
        return version != null
                && version.modRevision() == key.modRevision()
                && key.value().equals(Optional.of(Bytes.of(version.value())));
    }

    private Optional<String> tableFault(TreePath directory) {
        if (directory.isOwnKey()) {
            return Optional.empty();
        }
        Optional<TreeRow> status = tab.table.loadStatus().filter(row -> !(row instanceof TreeRow.Nothing));
        if (status.isPresent()) {
            return Optional.of("table placeholder: " + status.get());
        }
        if (!tab.table.hasAllLevels()) {
            return rowsFault("table", directory);
        }
        if (tab.table.isFrozen()) {
            return Optional.empty();
        }
        SortedSet<String> shown = rows(tab.table.listed());
        return differ("all levels: " + directory, shown, stored.rowsOfAllLevels(name(directory)))
                .or(() -> tab.tableRows().stream()
                        .filter(row -> !hasRightPath(row.key(), directory))
                        .map(row -> "all levels path: " + row.key() + ", but the keys are " + stored.values())
                        .findFirst());
    }

    /** The plain path of a key that is also a directory would open or delete that directory. */
    private boolean hasRightPath(TreePath row, TreePath directory) {
        return row.isOwnKey() == (stored.isDirectory(name(row)) || name(row).equals(name(directory)));
    }

    private Optional<String> searchFault() {
        ModelSearch search = tab.search;
        SortedSet<String> shown = new TreeSet<>();
        search.hits().forEach(hit -> shown.add(name(hit.key()) + (hit.isDirectory() ? "/" : "")));
        SortedSet<String> matches = stored.matches(setup.top(), search.text(), search.isInValues());
        if (setup.isV2() && search.text().startsWith("/")) {
            // v2 completes only the last segment of a path.
            matches.removeIf(name ->
                    name.replaceFirst("/$", "").indexOf('/', search.text().length()) >= 0);
            shown.removeIf(name ->
                    name.replaceFirst("/$", "").indexOf('/', search.text().length()) >= 0);
        }
        return switch (search.claim()) {
            case NONE, MAY_BE_OUTDATED -> Optional.empty();
            case RUNNING -> Optional.of("search running: " + search.text());
            case ALL_MATCHES -> differ("search hits: " + search.text(), shown, matches);
            // A search that has left out matches must list enough of them to read.
            case FIRST_MATCHES ->
                shown.size() >= Math.min(matches.size(), 10)
                        ? Optional.empty()
                        : Optional.of("search cut off: " + shown.size() + " of " + matches.size());
        };
    }

    private static Optional<String> differ(String part, Set<String> shown, Set<String> stored) {
        List<String> extra =
                shown.stream().filter(row -> !stored.contains(row)).limit(9).toList();
        List<String> missing =
                stored.stream().filter(row -> !shown.contains(row)).limit(9).toList();
        return shown.equals(stored)
                ? Optional.empty()
                : Optional.of(part + " shows " + extra + " and lacks " + missing);
    }

    private static String name(TreePath path) {
        return path.bytes().text();
    }
}
