package io.e3fx.app.keys.drafts;

import io.e3fx.app.session.connection.Origin;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.util.Optional;

/**
 * An unsaved edit of a value. Immutable.
 *
 * @param base the key as it was read when editing began
 * @param text the edited value
 * @param merge the unfinished merge with a concurrent change, if any
 * @param origin the connection in which it was typed; set when it is stored
 */
public record Draft(KeyRow base, Bytes text, Optional<UnfinishedMerge> merge, Origin origin) {

    private static final int BYTES_PER_CHARACTER = 2;

    /** A connection has at most one draft of a key. */
    public record Id(Origin origin, TreePath key) {}

    public Draft(KeyRow base, Bytes text, Optional<UnfinishedMerge> merge) {
        this(base, text, merge, Origin.NONE);
    }

    Draft withoutMerge() {
        return new Draft(base, text, Optional.empty(), origin);
    }

    public Draft with(Origin other) {
        return new Draft(base, text, merge, other);
    }

    public Draft at(TreePath path) {
        return new Draft(new KeyRow(path, base.entry()), text, merge, origin);
    }

    public Id id() {
        return new Id(origin, key());
    }

    public TreePath key() {
        return base.path();
    }

    /** The approximate size in memory. */
    public long bytes() {
        return (long) BYTES_PER_CHARACTER
                * (key().bytes().size()
                        + base.value().map(Bytes::size).orElse(0)
                        + text.size()
                        + merge.map(UnfinishedMerge::characters).orElse(0));
    }
}
