package io.e3fx.app.cluster.auth;

import io.e3fx.app.cluster.auth.AccountSelection.Line;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.Permission.Access;
import io.e3fx.client.auth.Permission.Keys;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.tree.TreePath;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the access that permissions give to a typed path, whether or not its keys exist. Immutable.
 *
 * @param key the key that the path names; empty if it names only a directory
 * @param below the keys in the directory that the path names
 * @param hasDirectories whether directories are entries. A permission for exactly one of them can list its contents, or
 *     make them expire.
 */
record PathFilter(Optional<KeyRange> key, KeyRange below, boolean hasDirectories) {

    /** How much of the path is accessible. */
    private enum Reach {
        ALL,
        /** All keys below the path, but not the key that has its name. */
        BELOW,
        KEY,
        PART,
        /** Only the entry of a directory that contains the path. */
        PARENT,
        NONE
    }

    /** Returns empty unless the text is quoted, or contains a slash or the connection's separator. */
    static Optional<PathFilter> of(String typed, ConnectionSettings access) {
        // Users write a directory as /pay/*, and so does v2.
        String text = typed.strip().replaceFirst("/\\*$", "/");
        boolean isPath = text.contains("/") || text.indexOf(access.separator()) >= 0 || text.startsWith("\"");
        Bytes literal = Bytes.parse(text);
        if (!isPath || literal.isEmpty()) {
            return Optional.empty();
        }
        boolean hasDirectories = access.has(Trait.DIRECTORIES);
        Bytes name = literal;
        if (access.has(Trait.TEXT_PATHS)) {
            Bytes normal = access.path(text).bytes();
            name = normal.isEmpty() || text.endsWith("/") ? normal.concat(Bytes.of("/")) : normal;
        }
        int last = name.size() - 1;
        if (name.has(last, TreePath.SLASH) || name.has(last, access.separator())) {
            return Optional.of(new PathFilter(Optional.empty(), KeyRange.withPrefix(name), hasDirectories));
        }
        TreePath path = TreePath.of(name, access.separator());
        return Optional.of(new PathFilter(Optional.of(KeyRange.of(path.key())), path.range(), hasDirectories));
    }

    /** Whether the line gives any access to the path. */
    boolean matches(Line line) {
        return reach(List.of(line), Access.READ) != Reach.NONE || reach(List.of(line), Access.WRITE) != Reach.NONE;
    }

    /** Describes the access that the lines give together. */
    String describe(List<Line> lines, Texts texts) {
        Reach read = reach(lines, Access.READ);
        Reach write = reach(lines, Access.WRITE);
        if (read == write) {
            return describe(Access.READ_WRITE, read, texts);
        }
        if (write == Reach.NONE) {
            return describe(Access.READ, read, texts);
        }
        String writes = describe(Access.WRITE, write, texts);
        return read == Reach.NONE ? writes : describe(Access.READ, read, texts) + "; " + writes;
    }

    private static String describe(Access access, Reach reach, Texts texts) {
        return texts.get("accounts.reach." + reach, texts.get("accounts.may." + access));
    }

    private Reach reach(List<Line> lines, Access wanted) {
        if (lines.stream().anyMatch(Line::isRoot)) {
            return Reach.ALL;
        }
        List<Keys> granted = lines.stream()
                .flatMap(line -> line.permission().stream())
                .filter(one -> one.access() == wanted || one.access() == Access.READ_WRITE)
                .map(Permission::keys)
                .toList();
        List<KeyRange> ranges = granted.stream()
                .map(Keys::range)
                .sorted(Comparator.comparing(KeyRange::from))
                .toList();
        boolean hasKey = key.filter(one -> covers(ranges, one)).isPresent();
        if (covers(ranges, below)) {
            return hasKey || key.isEmpty() ? Reach.ALL : Reach.BELOW;
        }
        if (ranges.stream().anyMatch(below::overlaps)) {
            return Reach.PART;
        }
        if (hasKey) {
            return Reach.KEY;
        }
        return hasDirectories && granted.stream().anyMatch(this::isParent) ? Reach.PARENT : Reach.NONE;
    }

    private boolean isParent(Keys keys) {
        return keys instanceof Keys.Key(Bytes name)
                && name.has(0, TreePath.SLASH)
                && below.from()
                        .startsWith(ConnectionSettings.v2Path(TreePath.of(name, TreePath.SLASH))
                                .prefix());
    }

    /** Whether the ranges, sorted by their start, leave no gap in the wanted one. */
    private static boolean covers(List<KeyRange> ranges, KeyRange wanted) {
        Bytes next = wanted.from();
        for (KeyRange range : ranges) {
            if (range.from().compareTo(next) > 0) {
                return false;
            }
            if (range.end().isEmpty()) {
                return true;
            }
            if (range.end().compareTo(next) > 0) {
                next = range.end();
            }
            if (!wanted.end().isEmpty() && next.compareTo(wanted.end()) >= 0) {
                return true;
            }
        }
        return false;
    }
}
