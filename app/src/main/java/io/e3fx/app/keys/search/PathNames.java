package io.e3fx.app.keys.search;

import io.e3fx.app.keys.tree.Children;
import io.e3fx.app.keys.tree.KeyTree;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.DirectoryNode;
import io.e3fx.client.kv.KeyAccess;
import io.e3fx.client.kv.KeyNode;
import io.e3fx.client.kv.Listing;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Completes typed paths with the names of a cluster's keys. Immutable. */
public final class PathNames {

    /** The maximum number of completions. The user can narrow them down by typing more. */
    static final int MAX_NAMES = 50;

    /** The most entries that {@link #matching} reads from a directory that is not loaded. */
    static final int MAX_LISTED = 2_000;

    /** The most loaded entries that {@link #matching} scans. */
    private static final int MAX_SCANNED = 200_000;

    private final KeyTree known;
    private final KeyAccess keys;
    private final ConnectionSettings connection;

    /**
     * Creates a completer.
     *
     * @param known the loaded directories, which need no request
     */
    public PathNames(KeyTree known, KeyAccess keys, ConnectionSettings connection) {
        this.known = known;
        this.keys = keys;
        this.connection = connection;
    }

    /**
     * Returns at most {@link #MAX_NAMES} full paths that start with the text. Directories end with the separator. Blocks.
     */
    List<String> startingWith(String typed) {
        return startingWith(typed, Integer.MAX_VALUE);
    }

    /** Whether the text has a separator, and so is a path rather than a word. */
    public boolean isPath(String typed) {
        return typed.indexOf(connection.separator()) >= 0;
    }

    /**
     * Returns at most {@link #MAX_NAMES} names: path completions first, then bookmarks and loaded keys that contain the
     * text. Queries the cluster only if the text is a path. Blocks.
     */
    public List<String> matching(String typed, Key top, List<Key> bookmarks) {
        String wanted = typed.strip().toLowerCase(Locale.ROOT);
        Predicate<Key> matches = key -> key.toString().toLowerCase(Locale.ROOT).contains(wanted);
        Set<String> names = new LinkedHashSet<>(isPath(typed) ? startingWith(typed, MAX_LISTED) : List.of());
        bookmarks.stream()
                .filter(matches)
                .forEach(key -> names.add(name(
                        key, known.entry(key).filter(TreeEntry::isDirectory).isPresent())));
        Deque<Key> directories = new ArrayDeque<>(List.of(top));
        int scanned = 0;
        while (!directories.isEmpty()) {
            Optional<Children> children = known.directory(directories.remove()).map(KeyTree.Directory::children);
            int size = children.map(Children::size).orElse(0);
            for (int i = 0; i < size && names.size() < MAX_NAMES && scanned < MAX_SCANNED; i++, scanned++) {
                TreeEntry entry = children.orElseThrow().get(i);
                if (entry.isDirectory()) {
                    directories.add(entry.key());
                }
                if (matches.test(entry.key())) {
                    names.add(name(entry.key(), entry.isDirectory()));
                }
            }
        }
        return names.stream().limit(MAX_NAMES).toList();
    }

    private String name(Key key, boolean isDirectory) {
        return isDirectory ? key.toString() + connection.separator() : key.toString();
    }

    private List<String> startingWith(String typed, int maxListed) {
        String start = typed.strip();
        String separator = String.valueOf(connection.separator());
        List<String> names = names(start, maxListed);
        return names.isEmpty() && !start.startsWith(separator) ? names(separator + start, maxListed) : names;
    }

    private List<String> names(String start, int maxListed) {
        char separator = connection.separator();
        int last = start.lastIndexOf(separator) + 1;
        Key directory = connection.path(start.substring(0, last));
        Found found = new Found(start.toLowerCase(Locale.ROOT), separator, maxListed);
        try {
            Optional<Children> children = known.directory(directory).map(KeyTree.Directory::children);
            if (children.isPresent()) {
                for (int index = 0; index < children.get().size(); index++) {
                    TreeEntry entry = children.get().get(index);
                    found.add(entry.key(), entry.isDirectory());
                }
            } else {
                var _ = keys.list(directory, found);
            }
        } catch (StopReadingException _) {
            // The listing was stopped at the limit.
        } catch (EtcdException _) {
            // Completion is best effort, so offer the names that have arrived so far.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return found.names.stream().sorted().toList();
    }

    private static final class StopReadingException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        StopReadingException() {
            super("enough names", null, false, false);
        }
    }

    private static final class Found implements Listing {
        private final String start;
        private final char separator;
        private final List<String> names = new ArrayList<>();

        private int remaining;

        Found(String start, char separator, int maxListed) {
            this.remaining = maxListed;
            this.start = start;
            this.separator = separator;
        }

        void add(Key key, boolean isDirectory) {
            String name = key.toString();
            String lower = key.bytes().text().toLowerCase(Locale.ROOT);
            if (name.startsWith(start) || lower.startsWith(start) || lower.startsWith(separator + start)) {
                names.add(isDirectory ? name + separator : name);
                if (names.size() == MAX_NAMES) {
                    throw new StopReadingException();
                }
            }
        }

        @Override
        public void begin() {
            names.clear();
        }

        @Override
        public void child(KeyNode child) {
            add(child.key(), child instanceof DirectoryNode);
            if (--remaining == 0) {
                throw new StopReadingException();
            }
        }

        @Override
        public boolean wantsValues() {
            return false;
        }

        @Override
        public void received(long bytes) {}
    }
}
