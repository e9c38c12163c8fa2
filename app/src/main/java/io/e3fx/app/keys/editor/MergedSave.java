package io.e3fx.app.keys.editor;

import io.e3fx.app.ui.diff.Merge;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import java.util.Optional;

/**
 * One attempt to save a merge that the user has reviewed.
 *
 * @param repeats how often this save has merged again
 */
record MergedSave(Bytes sent, int repeats) {
    static final int MAX_REPEATS = 5;

    /** Whether the write definitely lost to another one, and the user has typed nothing since. */
    boolean canRepeat(EditState.Editing after) {
        boolean hasLost =
                after.note() instanceof EditState.Note.Conflict || after.note() instanceof EditState.Note.Renewed;
        return hasLost && repeats < MAX_REPEATS && after.draft().equals(sent);
    }

    /** Adds the changes since {@code base}; empty if the user must merge them. Slow for large values. */
    Optional<Bytes> mergedWith(KeyRow base, KeyNode theirs) {
        if (!EditorPages.canMerge(base, sent, theirs)) {
            return Optional.empty();
        }
        return Merge.ofDisjointFields(
                        base.value().orElse(Bytes.EMPTY).text(),
                        sent.text(),
                        theirs.value().orElse(Bytes.EMPTY).text())
                .map(Bytes::of);
    }
}
