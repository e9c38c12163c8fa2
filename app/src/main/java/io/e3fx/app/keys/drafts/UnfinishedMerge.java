package io.e3fx.app.keys.drafts;

import io.e3fx.app.ui.diff.MergeProgress;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyRow;

/**
 * A merge that was started but not yet applied. Immutable.
 *
 * @param theirs the server's version when the merge began
 */
public record UnfinishedMerge(KeyRow theirs, MergeProgress progress) {

    int characters() {
        return theirs.value().map(Bytes::size).orElse(0) + progress.text().length();
    }
}
