package io.e3fx.keyspace.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Revisions;
import io.e3fx.keyspace.task.KeyWrite;
import io.e3fx.keyspace.tree.TreePlanner.Doubt;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Finds what can be taken back of a change whose history has been compacted. The keys that it has created are known by their
 * create revision. The others need a snapshot. Single use, and confined to one thread.
 */
final class CompactedChange {

    /** A key as it is now. The hash stands for its value. */
    private record Current(long modRevision, long createRevision, long version, Bytes valueHash) {}

    private final NavigableMap<Key, KeyWrite> first = new TreeMap<>();
    private final Map<Key, KeyWrite> last = new HashMap<>();
    private final Map<Key, Current> current = new HashMap<>();
    private final Map<Key, Doubt> doubts = new HashMap<>();

    /** For each hash, how many more put keys have that value now than deleted keys have it in the snapshot. */
    private final Map<Bytes, Integer> surplus = new HashMap<>();

    /** A move has as many puts as deletes. */
    private final boolean mayBeMove;

    private int restoredCount;

    /** Takes all writes of the change, with their revisions. */
    CompactedChange(List<KeyWrite> writes) {
        mayBeMove = 2 * writes.stream().filter(KeyWrite::isDelete).count() == writes.size();
        writes.stream()
                .sorted(Comparator.comparingLong(CompactedChange::revision))
                .forEach(write -> {
                    first.putIfAbsent(write.key(), write);
                    last.put(write.key(), write);
                });
    }

    /**
     * Reads the keys, and passes on those that the change has created and that still exist. Blocks.
     *
     * @throws EtcdException {@code NOT_FOUND} if a key is older than its write, so that this is another history
     */
    void readCreated(Revisions keys, Consumer<KeyEntry> created) throws EtcdException, InterruptedException {
        keys.readEach(
                List.copyOf(first.keySet()),
                (key, found) -> found.ifPresent(entry -> {
                    current.put(
                            key,
                            new Current(entry.modRevision(), entry.createRevision(), entry.version(), hash(entry)));
                    if (wasCreated(key)) {
                        created.accept(entry);
                    }
                }));
        for (KeyWrite write : last.values()) {
            Current now = current.get(write.key());
            if (now != null && now.modRevision() < revision(write)) {
                throw new ClientException(EtcdException.Reason.NOT_FOUND, "the keys do not match the change");
            }
            boolean isAsLeft =
                    now == null ? write.isDelete() : !write.isDelete() && now.modRevision() == revision(write);
            if (!isAsLeft) {
                doubts.put(write.key(), Doubt.WRITTEN_SINCE);
            }
            if (now != null && !write.isDelete()) {
                surplus.merge(now.valueHash(), 1, Integer::sum);
            }
        }
    }

    private boolean wasCreated(Key key) {
        KeyWrite write = firstWrite(key);
        Current now = current.get(key);
        boolean isSameLife = now != null && now.createRevision() == revision(write);
        return !write.isDelete() && (isSameLife || write.version().orElse(0) == 1);
    }

    /** Passes on the old value of each overwritten or deleted key, or else a placeholder that names it. Blocks. */
    void readOld(Optional<Revisions> snapshot, Consumer<KeyEntry> restored, Consumer<KeyEntry> lost)
            throws EtcdException, InterruptedException {
        List<Key> replaced =
                first.keySet().stream().filter(key -> !wasCreated(key)).toList();
        Set<Key> found = new HashSet<>();
        if (snapshot.isPresent()) {
            snapshot.get()
                    .readEach(
                            replaced,
                            (key, old) -> old.ifPresent(entry -> {
                                found.add(key);
                                noteOld(entry);
                                restored.accept(entry);
                            }));
        }
        restoredCount = found.size();
        for (Key key : replaced) {
            if (!found.contains(key)) {
                doubts.put(key, firstWrite(key).isDelete() ? Doubt.DELETED_AND_LOST : Doubt.OVERWRITTEN_AND_LOST);
                lost.accept(new KeyEntry(key, Optional.of(Bytes.EMPTY), Optional.empty(), Optional.empty(), 0, 0));
            } else if (mayBeOnlyCopy(key)) {
                doubts.putIfAbsent(key, Doubt.ONLY_COPY);
            }
        }
    }

    /** The versions show whether a put has replaced the snapshot's value, or a later one. A delete has no version. */
    private void noteOld(KeyEntry old) {
        KeyWrite write = firstWrite(old.key());
        if (write.isDelete()) {
            surplus.merge(hash(old), -1, Integer::sum);
            return;
        }
        Current now = current.get(old.key());
        boolean isCurrent = now != null && now.modRevision() == revision(write);
        boolean isOtherLife = now != null && now.createRevision() != old.createRevision();
        long version =
                now != null && isCurrent ? now.version() : write.version().orElse(0);
        if (isOtherLife || version != old.version() + 1) {
            doubts.putIfAbsent(old.key(), Doubt.OUTDATED_IN_SNAPSHOT);
        }
    }

    int restoredCount() {
        return restoredCount;
    }

    Optional<Doubt> doubt(Key key) {
        return Optional.ofNullable(doubts.get(key));
    }

    /** Whether a created key may be the only copy of a deleted one, as after a rename. */
    boolean mayHaveOnlyCopies() {
        return doubts.containsValue(Doubt.DELETED_AND_LOST)
                || current.keySet().stream().filter(this::wasCreated).anyMatch(this::mayBeOnlyCopy);
    }

    /** A move may have moved a newer value than the snapshot has. */
    private boolean mayBeOnlyCopy(Key key) {
        Current now = current.get(key);
        return mayBeMove && now != null && surplus.getOrDefault(now.valueHash(), 0) > 0;
    }

    private KeyWrite firstWrite(Key key) {
        return Optional.ofNullable(first.get(key)).orElseThrow();
    }

    private static Bytes hash(KeyEntry entry) {
        try {
            return Bytes.of(MessageDigest.getInstance("SHA-256")
                    .digest(entry.value().orElse(Bytes.EMPTY).toArray()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static long revision(KeyWrite write) {
        return write.revision().orElseThrow();
    }
}
