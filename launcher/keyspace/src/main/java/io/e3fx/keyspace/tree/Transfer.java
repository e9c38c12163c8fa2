package io.e3fx.keyspace.tree;

import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.plan.Plan.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** A request to move or copy keys, as routes from sources to targets. Immutable. */
public record Transfer(Kind kind, List<Route> routes) {

    /** A source key or subtree, and its new path. */
    public record Route(TreePath source, TreePath target) {

        /**
         * Maps a target key back to its source key, and returns whether that source key may lie in one of the ranges.
         * The given key must be at or below this route's target.
         */
        public boolean mayComeFrom(TreePath key, List<KeyRange> ranges) {
            TreePath origin = key.moved(/* source= */ target, /* target= */ source);
            // Several source keys can map to the same target key if one end of the route is the root, or if the
            // separators differ. In that case any range may contain the source.
            boolean isAmbiguous = source.isRoot() != target.isRoot() || source.separator() != target.separator();
            return ranges.stream().anyMatch(range -> isAmbiguous || range.contains(origin.key()));
        }
    }

    /** Why a transfer is impossible. */
    public enum Fault {
        /** The root can be neither moved nor replaced. */
        ROOT,
        /** The source and the target are the same. */
        SAME_PLACE,
        /** A directory cannot be moved or copied into itself. */
        INTO_ITSELF,
        /** Two sources would have the same target. */
        SAME_NAME
    }

    public Transfer {
        routes = List.copyOf(routes);
    }

    /**
     * Returns a transfer of the sources into a directory, keeping their names. A source nested in another moves with
     * its ancestor.
     *
     * @param separator the destination's separator
     */
    public static Transfer into(Kind kind, List<TreePath> sources, TreePath directory, char separator) {
        return new Transfer(
                kind,
                outermost(sources).stream()
                        .map(source -> new Route(source, source.movedInto(directory, separator)))
                        .toList());
    }

    /** Like {@link #into}, but the sources keep their paths below their {@link #commonAncestor}. */
    public static Transfer keepingPaths(Kind kind, List<TreePath> sources, TreePath directory, char separator) {
        List<TreePath> tops = outermost(sources);
        TreePath ancestor = commonAncestor(tops);
        return new Transfer(
                kind,
                tops.stream()
                        .map(source -> new Route(source, rebased(source, ancestor, directory, separator)))
                        .toList());
    }

    /** Returns the path with the same names in a tree that has the given separator. */
    public static TreePath samePath(TreePath path, char separator) {
        return rebased(path, TreePath.ROOT, TreePath.ROOT, separator);
    }

    private static TreePath rebased(TreePath path, TreePath ancestor, TreePath directory, char separator) {
        List<TreePath> steps = new ArrayList<>();
        for (TreePath step = path.asPlainPath(); !step.equals(ancestor); step = step.parent()) {
            steps.add(step);
        }
        TreePath target = directory;
        for (TreePath step : steps.reversed()) {
            target = step.movedInto(target, separator);
        }
        return target;
    }

    /** Returns the innermost directory above all the paths, of which there must be at least one. */
    public static TreePath commonAncestor(List<TreePath> paths) {
        TreePath ancestor = paths.getFirst().asPlainPath().parent();
        for (TreePath path : paths) {
            while (!path.asPlainPath().parent().isAtOrBelow(ancestor)) {
                ancestor = ancestor.parent();
            }
        }
        return ancestor;
    }

    /** Returns a transfer of one key or directory to the given path. */
    public static Transfer to(Kind kind, TreePath source, TreePath target) {
        return new Transfer(kind, List.of(new Route(source, target)));
    }

    /** Returns the paths that are not nested in another of the given paths. */
    public static List<TreePath> outermost(List<TreePath> paths) {
        Set<TreePath> all = new HashSet<>(paths);
        return paths.stream()
                .distinct()
                .filter(path -> !isBelowAny(path, all))
                .sorted()
                .toList();
    }

    static boolean isBelowAny(TreePath path, Set<TreePath> directories) {
        TreePath above = path;
        while (!above.isRoot()) {
            above = above.parent();
            if (directories.contains(above)) {
                return true;
            }
        }
        return false;
    }

    List<TreePath> sources() {
        return routes.stream().map(Route::source).toList();
    }

    /**
     * Returns why the transfer is impossible; empty if it is possible. A key may move below its own name ({@code /a} to
     * {@code /a/b}), but a directory may not.
     */
    public Optional<Fault> validate(Predicate<TreePath> isDirectory) {
        Set<TreePath> targets = new HashSet<>();
        boolean isOneStore = kind == Kind.MOVE || kind == Kind.COPY;
        for (Route route : routes) {
            boolean movesOrReplacesRoot =
                    route.source().isRoot() ? isOneStore : route.target().isRoot();
            if (movesOrReplacesRoot) {
                return Optional.of(Fault.ROOT);
            }
            if (isOneStore && route.source().bytes().equals(route.target().bytes())) {
                return Optional.of(Fault.SAME_PLACE);
            }
            if (isOneStore && route.target().isAtOrBelow(route.source()) && isDirectory.test(route.source())) {
                return Optional.of(Fault.INTO_ITSELF);
            }
            if (!targets.add(route.target())) {
                return Optional.of(Fault.SAME_NAME);
            }
        }
        return Optional.empty();
    }
}
