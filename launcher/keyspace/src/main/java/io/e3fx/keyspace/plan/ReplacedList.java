package io.e3fx.keyspace.plan;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.destination.Destination;
import io.e3fx.keyspace.task.MutationTask;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;

/**
 * A list that a plan replaces as a whole. Immutable.
 *
 * @param modRevision that of the newest key that the preview has seen in it
 * @param keptKeys those that the preview has seen in it, and that the file has too
 * @param addedKeys those that only the file has
 * @param directoryDeletes remove the v2 directories in it that the file lacks, once they are empty
 */
public record ReplacedList(
        Bytes prefix, long modRevision, List<Key> keptKeys, List<Key> addedKeys, List<Write> directoryDeletes) {
    public ReplacedList {
        keptKeys = List.copyOf(keptKeys);
        addedKeys = List.copyOf(addedKeys);
        directoryDeletes = List.copyOf(directoryDeletes);
    }

    /**
     * Returns a key that was written after the preview, and would become a field of another item. Returns the list's
     * prefix if a key was deleted that the new list needs. Blocks.
     *
     * @throws CancellationException if the task was stopped or cancelled
     */
    Optional<Key> findChange(Destination destination, MutationTask task) throws EtcdException, InterruptedException {
        KeyValues keys = destination.bulk().keys();
        List<Key> newer = new ArrayList<>();
        Set<Key> missing = new HashSet<>(keptKeys);
        var _ = keys.scan(Scan.keysOnly(prefix, Bytes.EMPTY), new Scan.Sink<>() {
            @Override
            public void entry(KeyEntry entry) {
                missing.remove(entry.key());
                if (newer.isEmpty() && entry.modRevision() > modRevision) {
                    newer.add(entry.key());
                }
            }

            @Override
            public void pageEnded(Scan.Page page) {
                task.checkRunning();
            }
        });
        if (!newer.isEmpty()) {
            return Optional.of(newer.getFirst());
        }
        List<Key> unlisted = Stream.concat(keptKeys.stream(), addedKeys.stream())
                .filter(key -> destination.isUnlisted(prefix, key))
                .toList();
        for (Key key : unlisted) {
            task.checkRunning();
            Optional<KeyEntry> entry = keys.get(key);
            if (entry.isEmpty()) {
                continue;
            }
            if (entry.get().modRevision() > modRevision) {
                return Optional.of(key);
            }
            missing.remove(key);
        }
        return missing.isEmpty() ? Optional.empty() : Optional.of(new Key(prefix));
    }
}
