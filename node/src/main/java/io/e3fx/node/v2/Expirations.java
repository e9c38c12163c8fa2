package io.e3fx.node.v2;

import java.util.Collection;
import java.util.List;
import org.pcollections.TreePSet;

/**
 * An index of the nodes that have a TTL. Immutable.
 *
 * @param keys the expiring keys, earliest expiration first
 * @param bytes the memory used by these entries
 */
public record Expirations(TreePSet<ExpiringKey> keys, long bytes) {
    static final Expirations NONE = new Expirations(TreePSet.empty(), 0);

    static Expirations of(Collection<ExpiringKey> keys) {
        return NONE.with(TreePSet.from(keys), keys);
    }

    Expirations plus(ExpiringKey more) {
        return with(keys.plus(more), List.of(more));
    }

    Expirations minus(ExpiringKey gone) {
        return without(keys.minus(gone), List.of(gone));
    }

    Expirations minusAll(Collection<ExpiringKey> gone) {
        return without(keys.minusAll(gone), gone);
    }

    private Expirations with(TreePSet<ExpiringKey> next, Collection<ExpiringKey> more) {
        check(next.size() - keys.size(), more);
        return new Expirations(next, bytes + bytesOf(more));
    }

    private Expirations without(TreePSet<ExpiringKey> next, Collection<ExpiringKey> gone) {
        check(keys.size() - next.size(), gone);
        return new Expirations(next, bytes - bytesOf(gone));
    }

    /** Checks that no added entry was a duplicate and no removed entry was missing. */
    private static void check(int changed, Collection<ExpiringKey> expected) {
        if (changed != expected.size()) {
            throw new IllegalStateException("the expirations do not match the tree: keys="
                    + expected.stream().map(ExpiringKey::key).toList());
        }
    }

    private static long bytesOf(Collection<ExpiringKey> some) {
        return some.stream().mapToLong(KeyFootprint::of).sum();
    }
}
