package io.e3fx.app.editor;

import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.util.Optional;

/**
 * An unsaved edit of a value. Immutable.
 *
 * @param base the key as it was read when editing began
 * @param text the edited value
 * @param merge the unfinished merge with a concurrent change, if any
 */
record Draft(KeyNode base, Bytes text, Optional<UnfinishedMerge> merge) {

    private static final int BYTES_PER_CHARACTER = 2;

    Draft(KeyNode base, Bytes text) {
        this(base, text, Optional.empty());
    }

    Draft withoutMerge() {
        return new Draft(base, text);
    }

    Key key() {
        return base.key();
    }

    /** The approximate size in memory. */
    long bytes() {
        return (long) BYTES_PER_CHARACTER
                * (key().bytes().size()
                        + base.value().map(Bytes::size).orElse(0)
                        + text.size()
                        + merge.map(UnfinishedMerge::characters).orElse(0));
    }
}
