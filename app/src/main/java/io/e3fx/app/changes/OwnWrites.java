package io.e3fx.app.changes;

import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The newest changes that were made through this window, by their index, so that nobody else is blamed for them: undoing
 * and doing again are among them, which are no entries of the journal. Thread-safe.
 */
final class OwnWrites {

    /** As many as one copy or removal may write; a draft is told of a change long before so many more have followed. */
    static final int MOST = 10_000;

    private record Written(Key key, TaskLabel.Activity activity) {}

    private final int most;
    private final Map<Long, Written> newest = new LinkedHashMap<>();

    OwnWrites() {
        this(MOST);
    }

    OwnWrites(int most) {
        this.most = most;
    }

    /** Takes in what a member has answered to a write. */
    void note(Event event, TaskLabel.Activity activity) {
        note(event.node().modRevision(), new Written(event.node().key(), activity));
    }

    /** Takes in that all that was changed at this revision of the v3 API was changed here. */
    void noteAll(long revision, TaskLabel.Activity activity) {
        note(revision, new Written(Key.ROOT, activity));
    }

    private synchronized void note(long index, Written written) {
        newest.put(index, written);
        if (newest.size() > most) {
            newest.remove(newest.keySet().iterator().next());
        }
    }

    /** What was done when this change of the key, or of a directory above it, was made here; absent if it was not. */
    synchronized Optional<TaskLabel.Activity> activity(Key key, long modRevision) {
        return Optional.ofNullable(newest.get(modRevision))
                .filter(written -> key.isAtOrBelow(written.key()))
                .map(Written::activity);
    }
}
