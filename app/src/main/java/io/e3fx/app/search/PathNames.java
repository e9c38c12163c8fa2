package io.e3fx.app.search;

import io.e3fx.app.keys.Children;
import io.e3fx.app.keys.KeyTree;
import io.e3fx.app.keys.TreeEntry;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The names in a cluster that begin as a person types them. Immutable. */
final class PathNames {

    /** Who wants to see more of them types on. */
    static final int MOST = 50;

    private final KeyTree known;
    private final KeyAccess keys;
    private final ClusterAccess connection;

    /**
     * Names of a cluster.
     *
     * @param known directories that need not be asked for
     */
    PathNames(KeyTree known, KeyAccess keys, ClusterAccess connection) {
        this.known = known;
        this.keys = keys;
        this.connection = connection;
    }

    /** Whole names, {@link #MOST} at most; those of directories end with what separates names. Waits for the answer. */
    List<String> beginning(String typed) {
        String start = typed.strip();
        String separator = String.valueOf(connection.separator());
        List<String> names = names(start);
        return names.isEmpty() && !start.startsWith(separator) ? names(separator + start) : names;
    }

    private List<String> names(String start) {
        char separator = connection.separator();
        int last = start.lastIndexOf(separator) + 1;
        Key directory = connection.path(start.substring(0, last));
        Found found = new Found(start.toLowerCase(Locale.ROOT), separator);
        try {
            Optional<Children> children = known.directory(directory).map(KeyTree.Directory::children);
            if (children.isPresent()) {
                for (int place = 0; place < children.get().size(); place++) {
                    TreeEntry entry = children.get().get(place);
                    found.add(entry.key(), entry.isDirectory());
                }
            } else {
                var _ = keys.list(directory, found);
            }
        } catch (EnoughException _) {
            // Nobody wants to see more.
        }
        return found.names.stream().sorted().toList();
    }

    private static final class EnoughException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        EnoughException() {
            super("enough names", null, false, false);
        }
    }

    private static final class Found implements Listing {
        private final String start;
        private final char separator;
        private final List<String> names = new ArrayList<>();

        Found(String start, char separator) {
            this.start = start;
            this.separator = separator;
        }

        void add(Key key, boolean isDirectory) {
            String name = key.toString();
            String lower = key.bytes().text().toLowerCase(Locale.ROOT);
            if (name.startsWith(start) || lower.startsWith(start) || lower.startsWith(separator + start)) {
                names.add(isDirectory ? name + separator : name);
                if (names.size() == MOST) {
                    throw new EnoughException();
                }
            }
        }

        @Override
        public void begin() {
            names.clear();
        }

        @Override
        public void child(KeyNode child) {
            add(child.key(), child.isDirectory());
        }

        @Override
        public boolean wantsValues() {
            return false;
        }

        @Override
        public void received(long bytes) {}
    }
}
