package io.e3fx.app.keys.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePVector;

/**
 * The loaded directories, kept up to date by events. An unloaded directory is known only as an entry of its parent.
 * Hidden v2 entries (names beginning with an underscore) appear in no listing, so once discovered they are retained
 * until they are reported missing. Immutable: every change returns a new tree.
 *
 * <p>A listing is shown as it arrives, but {@code directory} returns only complete ones.
 */
public final class KeyTree {

    /**
     * The number of recent events that are retained. A listing from a lagging member may lack these changes, so they
     * are replayed onto it.
     */
    static final int REMEMBERED_EVENTS = 1000;

    /**
     * One loaded directory.
     *
     * @param etcdIndex the index of the last change that it reflects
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
     * @param evicted the changes that are no longer retained for replay, oldest first
     */
    record Step(KeyTree tree, Set<TreePath> directories, Set<TreePath> keys, List<Change> evicted) {}

    /** The parts of an event that the tree uses. */
    record Change(TreeEntry entry, boolean isRemoval, long revision) {
        static Change of(Event event) {
            return new Change(TreeEntry.of(event.storedNode()), event.isDelete(), event.revision());
        }

        TreePath key() {
            return entry.key();
        }

        /**
         * Returns whether this change should replace the row, which normally requires a newer revision. However, one
         * transaction can create both {@code a} and {@code a/b}, so a directory also replaces a key of the same
         * revision.
         */
        boolean supersedes(TreeEntry row) {
            boolean becomesDirectory = !isRemoval && entry.isDirectory() && !row.isDirectory();
            return row.modRevision() < revision || (row.modRevision() == revision && becomesDirectory);
        }
    }

    private final TreePMap<TreePath, Directory> directories;

    private final PVector<Change> recent;
    private final Optional<Bytes> hiddenPrefix;

    private KeyTree(TreePMap<TreePath, Directory> directories, PVector<Change> recent, Optional<Bytes> hiddenPrefix) {
        this.hiddenPrefix = hiddenPrefix;
        this.directories = directories;

        this.recent = recent;
    }

    /** Returns an empty tree. Listings omit the names that begin with {@code hiddenPrefix}, if it is present. */
    public static KeyTree empty(Optional<Bytes> hiddenPrefix) {
        return new KeyTree(TreePMap.empty(), TreePVector.empty(), hiddenPrefix);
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
     * Adds a directory's listing and replays newer events onto it.
     *
     * @param evicted the events that left the replay buffer while the listing was being read; they are replayed too
     */
    KeyTree loaded(TreePath key, Directory listing, Collection<Change> evicted) {
        Draft draft = new Draft(directories);
        Children children = listing.children();
        for (TreeEntry hidden : hidden(key)) {
            children = children.plus(hidden);
        }
        draft.put(key, listing.with(children));
        evicted.forEach(change -> draft.apply(key, change));
        for (Change change : recent) {
            draft.apply(key, change);
        }
        draft.dropLost(key);
        return draft.tree(recent);
    }

    /**
     * Updates one entry with the result of reading it individually. Does nothing if an event newer than the read has
     * affected the entry.
     *
     * @param etcdIndex the index at which the entry was read
     */
    public KeyTree reread(TreeEntry entry, long etcdIndex) {
        TreePath parent = entry.key().parent();
        Directory directory = directories.get(parent);
        if (directory == null || isSuperseded(entry.key(), etcdIndex)) {
            return this;
        }
        Draft draft = new Draft(directories);
        draft.put(parent, directory.with(directory.children().plus(entry)));
        if (!entry.isDirectory()) {
            draft.forget(entry.key());
        }
        return draft.tree(recent);
    }

    /**
     * Removes an entry because a read at the given index did not find it. Does nothing if a newer event has affected
     * the entry.
     */
    public KeyTree missing(TreePath key, long etcdIndex) {
        if (isSuperseded(key, etcdIndex)) {
            return this;
        }
        Draft draft = new Draft(directories);
        draft.forget(key);
        Directory parent = draft.directories.get(key.parent());
        if (parent != null && !key.isRoot()) {
            draft.put(key.parent(), parent.with(parent.children().minus(key)));
        }
        return draft.tree(recent);
    }

    /** The changes that are retained for replay, oldest first. */
    List<Change> recentChanges() {
        return recent;
    }

    /** Discards the recent events, which are incomplete after a gap in the watch. */
    public KeyTree afterGap() {
        return new KeyTree(directories, TreePVector.empty(), hiddenPrefix);
    }

    /** Applies the events in order to the loaded directories, except those whose listing already includes the change. */
    Step apply(List<Event> events) {
        Draft draft = new Draft(directories);
        PVector<Change> remembered = recent;
        List<Change> evicted = new ArrayList<>();
        Set<TreePath> touched = new HashSet<>();
        Set<TreePath> keys = new HashSet<>();
        for (Event event : events) {
            Change change = Change.of(event);
            remembered = remembered.plus(change);
            if (remembered.size() > REMEMBERED_EVENTS) {
                evicted.add(remembered.getFirst());
                remembered = remembered.minus(0);
            }
            boolean isApplied = false;
            for (TreePath above : change.key().ancestors()) {
                if (draft.apply(above, change)) {
                    touched.add(above);
                    isApplied = true;
                }
            }
            draft.dropStale(change);
            if (isApplied && !change.isRemoval()) {
                keys.add(change.key());
            }
        }
        return new Step(draft.tree(remembered), touched, keys, evicted);
    }

    /** Whether an event after the given index affected the key or its descendants. */
    private boolean isSuperseded(TreePath key, long etcdIndex) {
        return recent.stream()
                .anyMatch(change -> change.revision() > etcdIndex
                        && (change.key().isAtOrBelow(key) || (change.isRemoval() && key.isAtOrBelow(change.key()))));
    }

    /** A mutable working copy of the tree. Confined to one method call. */
    private final class Draft {
        private TreePMap<TreePath, Directory> directories;

        Draft(TreePMap<TreePath, Directory> directories) {
            this.directories = directories;
        }

        KeyTree tree(PVector<Change> recent) {
            return new KeyTree(directories, recent, hiddenPrefix);
        }

        void put(TreePath path, Directory directory) {
            directories = directories.plus(path, directory);
        }

        /** Applies the change to a directory's children; returns false if it does not affect them. */
        boolean apply(TreePath path, Change change) {
            Directory directory = directories.get(path);
            TreePath key = change.key();
            boolean isBelow = !key.equals(path) && key.isAtOrBelow(path);
            if (directory == null || change.revision() < directory.etcdIndex() || !isBelow) {
                return false;
            }
            TreePath child = key.ancestorDirectlyBelow(path);
            boolean isDeeper = !child.equals(key);
            Children children = directory.children();
            Optional<TreeEntry> present = children.find(child);
            boolean isNewer = present.map(change::supersedes).orElse(true);
            boolean isAlreadyPresent = isDeeper && present.isPresent();
            boolean isAlreadyRemoved = change.isRemoval() && (isDeeper || present.isEmpty());
            if (isAlreadyPresent || isAlreadyRemoved || !isNewer) {
                return false;
            }
            Children next;
            if (change.isRemoval()) {
                next = children.minus(child);
            } else if (!isDeeper) {
                next = children.plus(change.entry());
            } else {
                next = children.plus(TreeEntry.directory(child, change.revision()));
            }
            put(path, new Directory(change.revision(), next, directory.isComplete()));
            return true;
        }

        /** Unloads a directory if a newer change deleted it or replaced it with a key. */
        void dropStale(Change change) {
            boolean directoryIsGone = change.isRemoval() || !change.entry().isDirectory();
            Directory loaded = directories.get(change.key());
            if (directoryIsGone && loaded != null && loaded.etcdIndex() < change.revision()) {
                forget(change.key());
            }
        }

        /** Unloads the subdirectories that are missing from the directory's new listing. */
        void dropLost(TreePath key) {
            Directory directory = directories.get(key);
            if (directory == null || !directory.isComplete()) {
                return;
            }
            for (TreePath path : List.copyOf(below(key))) {
                boolean isChild = path.parent().equals(key);
                boolean isKnown = isHidden(path)
                        || directory
                                .children()
                                .find(path)
                                .filter(TreeEntry::isDirectory)
                                .isPresent();
                if (isChild && !isKnown) {
                    forget(path);
                }
            }
        }

        /** Unloads the directory and its descendants. */
        void forget(TreePath key) {
            directories = directories.minusAll(below(key)).minus(key);
        }

        /** The loaded directories below this one. */
        private Set<TreePath> below(TreePath key) {
            return directories.tailMap(TreePath.of(key.prefix(), key.separator()), true).keySet().stream()
                    .takeWhile(path -> path.bytes().startsWith(key.prefix()))
                    .filter(path -> !path.equals(key))
                    .collect(Collectors.toSet());
        }
    }
}
