package io.e3fx.app.keys;

import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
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
 * The directories that have been loaded, kept up to date by events. A directory that was not loaded is known as an
 * entry of its parent alone. Hidden entries of v2 (names beginning with an underscore) are in no listing: they are kept once
 * they are known, until something tells that they are gone. Immutable: every change makes a new tree.
 */
public final class KeyTree {

    /** So many events are remembered, to bring a directory up to date that was read from a member a bit behind. */
    static final int REMEMBERED_EVENTS = 1000;

    /**
     * One loaded directory.
     *
     * @param etcdIndex the index of the last change that is in here
     * @param children what is in it, as far as it is known
     */
    public record Directory(long etcdIndex, Children children) {}

    /**
     * What a change made of the tree.
     *
     * @param tree the new tree
     * @param directories the loaded directories whose list of children is another now
     * @param keys the keys in them that were added or got another value
     */
    public record Step(KeyTree tree, Set<Key> directories, Set<Key> keys) {}

    /** What the tree needs of an event. */
    private record Change(TreeEntry entry, boolean isRemoval) {
        static Change of(Event event) {
            return new Change(TreeEntry.of(event.node()), event.action().isRemoval());
        }

        Key key() {
            return entry.key();
        }

        long modRevision() {
            return entry.modRevision();
        }
    }

    private final TreePMap<Key, Directory> directories;
    private final int keyCount;
    private final PVector<Change> recent;
    private final boolean hasHiddenKeys;

    private KeyTree(TreePMap<Key, Directory> directories, int keyCount, PVector<Change> recent, boolean hasHiddenKeys) {
        this.hasHiddenKeys = hasHiddenKeys;
        this.directories = directories;
        this.keyCount = keyCount;
        this.recent = recent;
    }

    /** A tree of which nothing is loaded. */
    public static KeyTree empty() {
        return empty(true);
    }

    /** The same for a keyspace that may or may not hide names that begin with an underscore. */
    static KeyTree empty(boolean hasHiddenKeys) {
        return new KeyTree(TreePMap.empty(), 0, TreePVector.empty(), hasHiddenKeys);
    }

    /** Whether listings omit this key. */
    boolean isHidden(Key key) {
        return hasHiddenKeys && key.isHidden();
    }

    /** The directory, if it was loaded. */
    public Optional<Directory> directory(Key key) {
        return Optional.ofNullable(directories.get(key));
    }

    /** The paths of all loaded directories, sorted. */
    public Set<Key> loadedDirectories() {
        return directories.keySet();
    }

    /** The entry as its loaded parent shows it; absent for the root and for what was not loaded. */
    public Optional<TreeEntry> entry(Key key) {
        return directory(key.parent()).flatMap(parent -> parent.children().find(key));
    }

    /** Those of the keys and directories that are there, sorted by path; the root always is. */
    List<Key> present(Collection<Key> keys) {
        List<Key> present = new ArrayList<>(keys.size());
        Key parent = Key.ROOT;
        Children children = childrenOf(parent);
        for (Key key : keys.stream().sorted().toList()) {
            if (!key.parent().equals(parent)) {
                parent = key.parent();
                children = childrenOf(parent);
            }
            if (key.isRoot() || children.indexOf(key) >= 0) {
                present.add(key);
            }
        }
        return present;
    }

    private Children childrenOf(Key directory) {
        return directory(directory).map(Directory::children).orElse(Children.none());
    }

    /** How many keys, directories not counted, the loaded directories show. */
    public int keyCount() {
        return keyCount;
    }

    /** The keys and directories whose time ran out before then and that are still here; so many at most. */
    List<TreeEntry> expired(long beforeMillis, int most) {
        List<TreeEntry> expired = new ArrayList<>();
        for (Directory directory : directories.values()) {
            directory.children().forEachExpired(beforeMillis, entry -> {
                if (expired.size() < most) {
                    expired.add(entry);
                }
            });
        }
        return expired;
    }

    /** The hidden entries that are known in the directory. */
    List<TreeEntry> hidden(Key directory) {
        return directory(directory)
                .filter(_ -> hasHiddenKeys)
                .map(loaded -> loaded.children().hidden(directory))
                .orElse(List.of());
    }

    /** The tree after a directory was read, with what has happened to it since then. */
    public KeyTree loaded(Key key, Children listing, long etcdIndex) {
        Draft draft = new Draft(directories, keyCount);
        Children children = listing;
        for (TreeEntry hidden : hidden(key)) {
            children = children.plus(hidden);
        }
        draft.put(key, new Directory(etcdIndex, children));
        for (Change change : recent) {
            draft.apply(key, change);
        }
        draft.dropLost(key);
        return draft.tree(recent);
    }

    /**
     * The tree after one entry was read alone.
     *
     * @param etcdIndex the index at which it was so; what events have told since then counts more
     */
    public KeyTree reread(TreeEntry entry, long etcdIndex) {
        Key parent = entry.key().parent();
        Directory directory = directories.get(parent);
        if (directory == null || isOvertaken(entry.key(), etcdIndex)) {
            return this;
        }
        Draft draft = new Draft(directories, keyCount);
        draft.put(
                parent,
                new Directory(directory.etcdIndex(), directory.children().plus(entry)));
        if (!entry.isDirectory()) {
            draft.forget(entry.key());
        }
        return draft.tree(recent);
    }

    /** The tree after something turned out not to be there any more, as of this index. */
    public KeyTree missing(Key key, long etcdIndex) {
        if (isOvertaken(key, etcdIndex)) {
            return this;
        }
        Draft draft = new Draft(directories, keyCount);
        draft.forget(key);
        Directory parent = draft.directories.get(key.parent());
        if (parent != null && !key.isRoot()) {
            draft.put(
                    key.parent(),
                    new Directory(parent.etcdIndex(), parent.children().minus(key)));
        }
        return draft.tree(recent);
    }

    /** The tree as it is, but without memory of events: after a gap they no longer are all there were. */
    public KeyTree afterGap() {
        return new KeyTree(directories, keyCount, TreePVector.empty(), hasHiddenKeys);
    }

    /** The tree after the event; an event that is already in a directory changes nothing there. */
    public Step apply(Event event) {
        return apply(List.of(event));
    }

    /** The tree after all the events, in their order. */
    public Step apply(List<Event> events) {
        Draft draft = new Draft(directories, keyCount);
        PVector<Change> remembered = recent;
        Set<Key> touched = new HashSet<>();
        Set<Key> keys = new HashSet<>();
        for (Event event : events) {
            Change change = Change.of(event);
            remembered = remembered.plus(change);
            if (remembered.size() > REMEMBERED_EVENTS) {
                remembered = remembered.minus(0);
            }
            boolean isNews = false;
            for (Key above : change.key().ancestors()) {
                if (draft.apply(above, change)) {
                    touched.add(above);
                    isNews = true;
                }
            }
            draft.dropStale(change);
            if (isNews && !change.isRemoval()) {
                keys.add(change.key());
            }
        }
        return new Step(draft.tree(remembered), touched, keys);
    }

    /** Whether an event that came after the index has told something else about the key or what is below it. */
    private boolean isOvertaken(Key key, long etcdIndex) {
        return recent.stream()
                .anyMatch(change -> change.modRevision() > etcdIndex
                        && (change.key().isAtOrBelow(key) || (change.isRemoval() && key.isAtOrBelow(change.key()))));
    }

    /** A tree that is being changed. Confined to one method. */
    private final class Draft {
        private TreePMap<Key, Directory> directories;
        private int keyCount;

        Draft(TreePMap<Key, Directory> directories, int keyCount) {
            this.directories = directories;
            this.keyCount = keyCount;
        }

        KeyTree tree(PVector<Change> recent) {
            return new KeyTree(directories, keyCount, recent, hasHiddenKeys);
        }

        void put(Key path, Directory directory) {
            Directory before = directories.get(path);
            keyCount += directory.children().keyCount();
            keyCount -= before == null ? 0 : before.children().keyCount();
            directories = directories.plus(path, directory);
        }

        /** Changes a directory by what the event means to its children; false if it means nothing to them. */
        boolean apply(Key path, Change change) {
            Directory directory = directories.get(path);
            Key key = change.key();
            boolean isBelow = !key.equals(path) && key.isAtOrBelow(path);
            if (directory == null || change.modRevision() < directory.etcdIndex() || !isBelow) {
                return false;
            }
            Key child = key.childOf(path);
            boolean isDeeper = !child.equals(key);
            Children children = directory.children();
            Optional<TreeEntry> present = children.find(child);
            boolean isNewer = present.map(entry -> entry.modRevision() < change.modRevision())
                    .orElse(true);
            boolean isThereAlready = isDeeper && present.isPresent();
            boolean isGoneAlready = change.isRemoval() && (isDeeper || present.isEmpty());
            if (isThereAlready || isGoneAlready || !isNewer) {
                return false;
            }
            Children next;
            if (change.isRemoval()) {
                next = children.minus(child);
            } else if (!isDeeper) {
                next = children.plus(change.entry());
            } else {
                next = children.plus(TreeEntry.directory(child, change.modRevision()));
            }
            put(path, new Directory(change.modRevision(), next));
            return true;
        }

        /** Forgets loaded directories that the event removed or replaced by a key. */
        void dropStale(Change change) {
            boolean directoryIsGone = change.isRemoval() || !change.entry().isDirectory();
            Directory loaded = directories.get(change.key());
            if (directoryIsGone && loaded != null && loaded.etcdIndex() < change.modRevision()) {
                forget(change.key());
            }
        }

        /** Forgets loaded directories below the one that was just read which it does not show any more. */
        void dropLost(Key key) {
            Directory directory = directories.get(key);
            if (directory == null) {
                return;
            }
            for (Key path : List.copyOf(below(key))) {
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

        /** Forgets the directory and all below it. */
        void forget(Key key) {
            List<Key> lost = new ArrayList<>(below(key));
            lost.add(key);
            for (Key path : lost) {
                Directory directory = directories.get(path);
                if (directory != null) {
                    keyCount -= directory.children().keyCount();
                    directories = directories.minus(path);
                }
            }
        }

        /** The loaded directories below this one. */
        private Set<Key> below(Key key) {
            return directories.tailMap(Key.of(key.prefix(), key.separator()), true).keySet().stream()
                    .takeWhile(path -> path.bytes().startsWith(key.prefix()))
                    .filter(path -> !path.equals(key))
                    .collect(Collectors.toSet());
        }
    }
}
