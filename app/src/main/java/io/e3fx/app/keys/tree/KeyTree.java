package io.e3fx.app.keys.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The loaded directories, kept up to date by events. An unloaded directory is known only as an entry of its parent.
 * Hidden v2 entries (names beginning with an underscore) appear in no listing, so once discovered they are retained
 * until they are reported missing. Immutable: every change returns a new tree.
 *
 * <p>A listing is shown as it arrives, but {@code directory} returns only complete ones.
 */
public final class KeyTree {

    /**
     * One loaded directory.
     *
     * @param etcdIndex the revision of its listing; only later changes are applied to it
     * @param children its known entries
     * @param isComplete false if only the first pages of its listing have arrived
     */
    public record Directory(long etcdIndex, Children children, boolean isComplete) {

        private Directory with(Children next) {
            return new Directory(etcdIndex, next, isComplete);
        }
    }

    /**
     * The result of applying events.
     *
     * @param tree the new tree
     * @param directories the loaded directories whose children changed
     * @param keys the keys in them that were added or updated
     *
     */
    record Step(KeyTree tree, Set<TreePath> directories, Set<TreePath> keys) {}

    /** The parts of an event that the tree uses. */
    record Change(TreeEntry entry, boolean isRemoval, long revision) {

        TreePath key() {
            return entry.key();
        }
    }

    private final TreePMap<TreePath, Directory> directories;

    private final Optional<Bytes> hiddenPrefix;

    private KeyTree(TreePMap<TreePath, Directory> directories, Optional<Bytes> hiddenPrefix) {
        this.hiddenPrefix = hiddenPrefix;
        this.directories = directories;
    }

    /** Returns an empty tree. Listings omit the names that begin with {@code hiddenPrefix}, if it is present. */
    public static KeyTree empty(Optional<Bytes> hiddenPrefix) {
        return new KeyTree(TreePMap.empty(), hiddenPrefix);
    }

    Placement placement() {
        return hiddenPrefix.isPresent() ? Placement.V2 : Placement.V3;
    }

    /** Whether the path's row is a directory. If its parent is not loaded, whether it is loaded itself. */
    boolean isDirectory(TreePath path) {
        if (path.isRoot() || listed(path.parent()).isEmpty()) {
            return !path.isOwnKey() && listed(path).isPresent();
        }
        return hasDirectoryRow(path);
    }

    private boolean stillExists(TreePath directory) {
        if (listed(directory.parent()).isPresent()) {
            return hasDirectoryRow(directory);
        }
        return hasRowsBelow(directory);
    }

    /** Whether the directory has a row other than its own key. */
    boolean hasRowsBelow(TreePath directory) {
        return listed(directory)
                .filter(rows -> !rows.children().minus(directory.asOwnKey()).isEmpty())
                .isPresent();
    }

    private boolean hasDirectoryRow(TreePath path) {
        return entry(path).filter(TreeEntry::isDirectory).isPresent();
    }

    /** Whether listings omit this key. */
    public boolean isHidden(TreePath key) {
        return hiddenPrefix.isPresent() && key.name().startsWith(hiddenPrefix.get());
    }

    /** The directory, if all of it was loaded. */
    public Optional<Directory> directory(TreePath key) {
        return listed(key).filter(Directory::isComplete);
    }

    /** The directory, even if only a part of it was loaded. */
    public Optional<Directory> listed(TreePath key) {
        return Optional.ofNullable(directories.get(key));
    }

    /** The paths of all fully or partly loaded directories, sorted. */
    public Set<TreePath> loadedDirectories() {
        return directories.keySet();
    }

    /** Looks up the entry in its parent; absent for the root or if the parent is not loaded. */
    public Optional<TreeEntry> entry(TreePath key) {
        return listed(key.parent()).flatMap(parent -> parent.children().find(key));
    }

    /** Returns those of the given keys that may still exist, sorted by path. */
    List<TreePath> present(Collection<TreePath> keys) {
        return keys.stream().filter(this::mayExist).sorted().toList();
    }

    /** Whether the key is in the tree, or its directory is only partly loaded. */
    boolean mayExist(TreePath key) {
        return key.isRoot()
                || listed(key.parent())
                        .filter(parent ->
                                !parent.isComplete() || parent.children().indexOf(key) >= 0)
                        .isPresent();
    }

    /** Returns the entries that expired before the given time but are still in the tree, up to the given limit. */
    List<TreeEntry> expired(long beforeMillis, int limit) {
        List<TreeEntry> expired = new ArrayList<>();
        for (Directory directory : directories.values()) {
            directory.children().forEachExpired(beforeMillis, entry -> {
                if (expired.size() < limit) {
                    expired.add(entry);
                }
            });
        }
        return expired;
    }

    /** Returns the directory's hidden v2 entries that have been discovered so far. */
    List<TreeEntry> hidden(TreePath directory) {
        return listed(directory)
                .flatMap(loaded -> hiddenPrefix.map(prefix -> loaded.children().startingWith(directory, prefix)))
                .orElse(List.of());
    }

    /**
     * Adds a directory's listing.
     *
     * @param later the changes that may be newer than the listing, oldest first
     */
    KeyTree loaded(TreePath key, Directory listing, List<Change> later) {
        Draft draft = new Draft(key::equals);
        Children children = listing.children();
        for (TreeEntry hidden : hidden(key)) {
            children = children.plus(hidden);
        }
        draft.put(key, listing.with(children));
        later.forEach(draft::apply);
        draft.dropLost(key);
        return draft.finish().tree();
    }

    /**
     * Sets rows that were read individually, unless their directory's listing is newer. A name that is no longer a directory
     * is unloaded.
     *
     * @param rows what was found at each path
     * @param later the changes after that revision, oldest first
     */
    Step reread(Map<TreePath, Optional<TreeEntry>> rows, long revision, List<Change> later) {
        Set<TreePath> parents = rows.keySet().stream().map(TreePath::parent).collect(Collectors.toSet());
        Draft draft = new Draft(parents::contains);
        rows.forEach((path, row) -> draft.set(path, row, revision));
        later.forEach(draft::apply);
        return draft.finish();
    }

    /** Applies the changes in order to the loaded directories, except those whose listing already includes the change. */
    Step apply(List<Change> changes) {
        Draft draft = new Draft(_ -> true);
        changes.forEach(draft::apply);
        return draft.finish();
    }

    /** A mutable working copy of the tree. Confined to one method call. */
    private final class Draft {
        /** Selects the directories to which changes are applied. */
        private final Predicate<TreePath> scope;

        private final Set<TreePath> touched = new HashSet<>();
        private final Set<TreePath> keys = new HashSet<>();
        /** The loaded directories that may no longer exist. */
        private final Set<TreePath> removed = new HashSet<>();

        private TreePMap<TreePath, Directory> next = directories;

        Draft(Predicate<TreePath> scope) {
            this.scope = scope;
        }

        Step finish() {
            KeyTree before = new KeyTree(next, hiddenPrefix);
            removed.stream().filter(path -> !before.stillExists(path)).forEach(this::forget);
            return new Step(touched.isEmpty() ? KeyTree.this : new KeyTree(next, hiddenPrefix), touched, keys);
        }

        void put(TreePath path, Directory directory) {
            next = next.plus(path, directory);
            touched.add(path);
        }

        void set(TreePath path, Optional<TreeEntry> row, long revision) {
            Directory parent = path.isRoot() ? null : next.get(path.parent());
            if (parent != null
                    && parent.etcdIndex() <= revision
                    && !parent.children().find(path).equals(row)) {
                Children children = parent.children();
                put(path.parent(), parent.with(row.map(children::plus).orElseGet(() -> children.minus(path))));
            }
            if (row.filter(TreeEntry::isDirectory).isEmpty() && next.containsKey(path)) {
                removed.add(path);
            }
        }

        void apply(Change change) {
            TreePath key = change.key();
            key.ancestors().forEach(above -> place(above, change));
            if (change.isRemoval() && change.entry().isDirectory()) {
                Stream.concat(Stream.of(key), below(key).stream()).forEach(path -> empty(path, change.revision()));
            } else if (next.containsKey(key)) {
                place(key, change);
                // The key may have been the directory's marker.
                if (next.containsKey(key.parent())) {
                    removed.add(key);
                }
            }
        }

        private void place(TreePath path, Change change) {
            Directory directory = olderThan(change.revision(), path);
            if (directory == null) {
                return;
            }
            Children rows = placement().apply(path, directory.children(), change);
            if (!rows.equals(directory.children())) {
                put(path, directory.with(rows));
                if (!change.isRemoval()) {
                    keys.add(
                            path.equals(change.key())
                                    ? path.asOwnKey()
                                    : change.key().ancestorDirectlyBelow(path));
                }
            }
        }

        /** v2 deletes a directory and its contents in one event. A later change may create it again. */
        private void empty(TreePath path, long revision) {
            Directory directory = olderThan(revision, path);
            if (directory != null) {
                put(path, directory.with(Children.none()));
                removed.add(path);
            }
        }

        private @Nullable Directory olderThan(long revision, TreePath path) {
            Directory directory = next.get(path);
            return directory != null && directory.etcdIndex() < revision && scope.test(path) ? directory : null;
        }

        /** Unloads the subdirectories that are missing from the directory's new listing. */
        void dropLost(TreePath key) {
            if (Objects.requireNonNull(next.get(key)).isComplete()) {
                below(key).stream()
                        .filter(path -> path.parent().equals(key) && !isHidden(path))
                        .forEach(removed::add);
            }
        }

        /** Unloads the directory and its descendants. */
        private void forget(TreePath key) {
            next = next.minusAll(below(key)).minus(key);
            touched.add(key);
        }

        /** The loaded directories below this one. */
        private Set<TreePath> below(TreePath key) {
            return next.tailMap(TreePath.of(key.prefix(), key.separator()), true).keySet().stream()
                    .takeWhile(path -> path.bytes().startsWith(key.prefix()))
                    .filter(path -> !path.equals(key))
                    .collect(Collectors.toSet());
        }
    }
}
