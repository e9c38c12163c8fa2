package io.e3fx.app.v2;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.task.Messages;
import java.util.Optional;

/**
 * The message for a conflict that the v2 API reports as "key exists" or "key not found".
 *
 * @param name the bundle key
 */
public record ConflictText(String name, TreePath subject) {
    /**
     * Returns the message for a v2 "key exists" or "key not found" conflict; empty for other outcomes and for v3.
     * Blocks.
     */
    public static Optional<ConflictText> of(KeyAccess keys, Guard guard, WriteOutcome outcome) {
        if (!(outcome instanceof WriteOutcome.Conflict(Key key, var current))
                || keys.revisions().isPresent()) {
            return Optional.empty();
        }
        if (guard.equals(Guard.ABSENT)) {
            return Optional.of(new ConflictText("problem.exists", keys.locate(key)));
        }
        return current.isPresent()
                ? Optional.empty()
                : Optional.of(new ConflictText("problem.notFound", firstMissing(keys, keys.locate(key))));
    }

    /** Returns the first missing component of the path, which is what a v2 "key not found" error reports. */
    private static TreePath firstMissing(KeyAccess keys, TreePath key) {
        TreePath missing = key;
        try {
            while (!missing.parent().isRoot() && keys.getAt(missing.parent()).isEmpty()) {
                missing = missing.parent();
            }
        } catch (EtcdException _) {
            // The parent could not be read, so return the shortest path found to be missing so far.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return missing;
    }

    public String describe(Messages texts) {
        return texts.get(name, subject);
    }
}
