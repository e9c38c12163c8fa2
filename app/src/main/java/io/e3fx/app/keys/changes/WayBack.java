package io.e3fx.app.keys.changes;

import io.e3fx.app.session.changes.ChangeRecord;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.keyspace.task.WrittenKeys;
import java.util.Optional;

/** What the cluster's history can do for a change that the tab cannot undo, or else why it cannot help. */
enum WayBack {
    RESTORE,
    /** The record has a revision, but lacks the keys or the revision before all of them. */
    TIME_TRAVEL,
    UNKNOWN,
    NO_CHANGED_KEY,
    V2,
    V3_SHOWN,
    V2_SHOWN,
    OTHER_CLUSTER,
    NO_REVISION;

    /** Decides for a tab that shows the cluster with this ID, and has a history if it shows v3. */
    static WayBack of(ChangeRecord change, boolean hasHistory, Optional<String> shownCluster) {
        WrittenKeys keys = change.keys();
        if (keys.lastRevision().isEmpty() && change.keyCount() == 0) {
            return change.outcome() == ChangeResult.Outcome.UNKNOWN ? UNKNOWN : NO_CHANGED_KEY;
        }
        if (change.isV2()) {
            return hasHistory ? V3_SHOWN : V2;
        }
        if (keys.lastRevision().isEmpty()) {
            return NO_REVISION;
        }
        if (!hasHistory) {
            return V2_SHOWN;
        }
        boolean areBothKnown = shownCluster.isPresent() && change.clusterId().isPresent();
        if (areBothKnown && !shownCluster.equals(change.clusterId())) {
            return OTHER_CLUSTER;
        }
        return keys.count() > 0 && keys.firstRevision().isPresent() ? RESTORE : TIME_TRAVEL;
    }
}
