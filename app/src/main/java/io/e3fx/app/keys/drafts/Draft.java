package io.e3fx.app.keys.drafts;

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
 */
public record Draft(KeyRow base, Bytes text, Optional<UnfinishedMerge> merge) {

    private static final int BYTES_PER_CHARACTER = 2;

    public Draft(KeyRow base, Bytes text) {
        this(base, text, Optional.empty());
    }

    Draft withoutMerge() {
        return new Draft(base, text);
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
