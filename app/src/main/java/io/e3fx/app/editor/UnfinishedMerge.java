package io.e3fx.app.editor;

import io.e3fx.app.compare.MergeProgress;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.KeyNode;

/**
 * A merge that was started but not yet applied. Immutable.
 *
 * @param theirs the server's version when the merge began
 */
record UnfinishedMerge(KeyNode theirs, MergeProgress progress) {

    int characters() {
        return theirs.value().map(Bytes::size).orElse(0) + progress.text().length();
    }
}
