package io.e3fx.app.operations;

import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyRange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What a person wants moved or copied, and where to. Immutable.
 *
 * @param kind whether the originals go
 * @param routes from where to where
 */
public record Transfer(Kind kind, List<Route> routes) {

    /** Whether the originals go. */
    public enum Kind {
        MOVE,
        COPY,
        /** Deleted keys are created again. */
        RESTORE,
        /** A copy from another cluster, API or file: its paths and lease IDs mean nothing here. */
        TAKE_OVER,
        /** A copy from a snapshot: a key keeps its lease if that exists here, and otherwise gets a new one. */
        FROM_SNAPSHOT;

        /** The kind of a copy from one connection to another, or of their comparison. */
        public static Kind ofCopy(KeyspaceSession from, KeyspaceSession to) {
            if (from.isSnapshot() || to.isSnapshot()) {
                return FROM_SNAPSHOT;
            }
            return from.hasSameKeys(to) ? COPY : TAKE_OVER;
        }
    }

    /** One key or directory with all below it, and what it shall be called then. */
    public record Route(Key source, Key target) {

        /** Where a key goes that is at or below the source. */
        Key place(Key key) {
            return key.moved(source, target);
        }

        /** Whether a key at or below the target may be the copy of a key in these ranges of the source. */
        public boolean mayComeFrom(Key key, List<KeyRange> ranges) {
            Key origin = key.moved(/* source= */ target, /* target= */ source);
            // These mappings give several source keys the same target.
            boolean isAmbiguous = source.isRoot() != target.isRoot() || source.separator() != target.separator();
            return ranges.stream().anyMatch(range -> isAmbiguous || range.contains(origin));
        }
    }

    /** Why a transfer is impossible. */
    public enum Fault {
        /** The root can be neither moved nor replaced. */
        ROOT,
        /** It is there already. */
        SAME_PLACE,
        /** A directory can not go into itself. */
        INTO_ITSELF,
        /** Two would have the same name. */
        SAME_NAME
    }

    public Transfer {
        routes = List.copyOf(routes);
    }

    /**
     * Everything into a directory, under the names that it has; what lies in another of the sources goes with that.
     *
     * @param separator what separates the names there
     */
    public static Transfer into(Kind kind, List<Key> sources, Key directory, char separator) {
        return new Transfer(
                kind,
                outermost(sources).stream()
                        .map(source -> new Route(source, source.in(directory, separator)))
                        .toList());
    }

    /** One key or directory, to be called that. */
    public static Transfer to(Kind kind, Key source, Key target) {
        return new Transfer(kind, List.of(new Route(source, target)));
    }

    /** Without those that lie in another one. */
    public static List<Key> outermost(List<Key> paths) {
        List<Key> kept = new ArrayList<>();
        for (Key path : paths.stream().distinct().sorted().toList()) {
            if (kept.stream().noneMatch(above -> path.isAtOrBelow(above))) {
                kept.add(path);
            }
        }
        return kept;
    }

    /** Why this is impossible. A key that is not a directory can go below its own name. */
    public Optional<Fault> fault(Predicate<Key> isDirectory) {
        Set<Key> targets = new HashSet<>();
        for (Route route : routes) {
            if (route.source().isRoot() || route.target().isRoot()) {
                return Optional.of(Fault.ROOT);
            }
            boolean isOneStore = kind != Kind.TAKE_OVER && kind != Kind.FROM_SNAPSHOT;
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

    /** What it is about, in one path. */
    public String subject() {
        return routes.size() == 1
                ? routes.getFirst().source() + " \u2192 " + routes.getFirst().target()
                : routes.getFirst().source()
                        + ", \u2026 \u2192 "
                        + routes.getFirst().target().parent();
    }
}
