package io.e3fx.app.session.members;

import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyRow;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The last put that a watch has delivered. A restored cluster may pass its old revision before the app reconnects, and
 * then only its history shows the rollback. Confined to the watch's thread.
 *
 * <p>v2 and a compacted history cannot show that put. A restore then goes unnoticed once the revision has caught up, so
 * the app reloads its keys after every total outage.
 */
final class LastPut {
    private @Nullable KeyEntry entry;

    void record(Event event) {
        if (!(event.node() instanceof KeyRow row)) {
            return;
        }
        if (!event.isDelete()) {
            entry = row.entry();
        } else if (entry != null && entry.key().equals(row.entry().key()) && entry.modRevision() == event.revision()) {
            // One transaction has put and deleted the key, so no revision has it.
            entry = null;
        }
    }

    /** Returns the revision of the put if the history has something else there. Blocks. */
    OptionalLong lostRevision(Revisions history) throws EtcdException, InterruptedException {
        KeyEntry put = entry;
        if (put == null) {
            return OptionalLong.empty();
        }
        try {
            Optional<KeyEntry> found = history.at(put.modRevision()).get(put.key());
            if (found.isEmpty() || !isSame(put, found.get())) {
                return OptionalLong.of(put.modRevision());
            }
        } catch (EtcdException failure) {
            if (!failure.is(Reason.COMPACTED) && !failure.is(Reason.PERMISSION_DENIED)) {
                throw failure;
            }
        }
        return OptionalLong.empty();
    }

    private static boolean isSame(KeyEntry put, KeyEntry found) {
        boolean hasSameValue = put.value().isEmpty() || put.value().equals(found.value());
        return hasSameValue && put.modRevision() == found.modRevision();
    }
}
