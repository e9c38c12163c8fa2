package io.e3fx.app.session.history;

import io.e3fx.client.tree.Event;
import java.util.List;

/** What is known of the changes that one revision made. Immutable. */
public sealed interface RevisionChanges {

    /** How much a read may cost the cluster. */
    enum Effort {
        /** Reads the history only if the revision is recent, and no bulk change is near it. */
        CHEAP,
        /** The user has asked for the read, knowing that it may be expensive. */
        ANY
    }

    /**
     * The changes to the keys that the user may read.
     *
     * @param first the changes, up to a limit
     * @param groups counts all of them
     * @param isConfirmed whether the server has confirmed that there are no others
     */
    record Found(List<Event> first, List<RevisionTally.Group> groups, boolean isConfirmed) implements RevisionChanges {
        public long count() {
            return groups.stream().mapToLong(RevisionTally.Group::count).sum();
        }
    }

    /** The revision's changes are gone, although its keys may still be readable. */
    record Compacted() implements RevisionChanges {}

    record Future(long newest) implements RevisionChanges {}

    /** The history was not read, because etcd would scan this many later revisions. */
    record Distant(long laterRevisions) implements RevisionChanges {}

    /** The history was not read, because the revision raised the number of keys by this much, or lowered it. */
    record Bulk(long addedKeys) implements RevisionChanges {}

    /** The history was not read, because etcd would also have to scan another revision's bulk change. */
    record NearBulk() implements RevisionChanges {}

    /** Whether {@link Effort#ANY} would find out more. */
    default boolean isSkipped() {
        return switch (this) {
            case Distant _, Bulk _, NearBulk _ -> true;
            case Found _, Compacted _, Future _ -> false;
        };
    }
}
