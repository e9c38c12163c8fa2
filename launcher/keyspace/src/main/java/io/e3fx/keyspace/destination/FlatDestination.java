package io.e3fx.keyspace.destination;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.task.TaskFailure.Blocked;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;

/** A v3 keyspace, in which {@code /a} and {@code /a/b} are unrelated keys. */
public record FlatDestination(KeyValues keys, Revisions revisions) implements Destination {
    /** The number of keys read in one transaction. It is the most that etcd's default {@code --max-txn-ops} allows. */
    private static final int BATCH_KEYS = 128;

    /** Limits the total size of the values that a plan overwrites, because the plan keeps them in memory. */
    private static final long MAX_EXISTING_BYTES = 256L << 20;

    /** Reads only the target keys, so the cost does not depend on how many other keys share their prefixes. */
    @Override
    public Targets read(List<PlanSource> sources) throws EtcdException, InterruptedException {
        List<PlanItem<KeyEntry>> wanted =
                sources.stream().flatMap(PlanSource::puts).toList();
        List<Key> targets = wanted.stream().map(PlanItem::target).toList();
        Map<Key, KeyEntry> existing = new HashMap<>();
        long bytes = 0;
        for (int from = 0; from < targets.size(); from += BATCH_KEYS) {
            for (KeyEntry node : keys.readAll(targets.subList(from, Math.min(targets.size(), from + BATCH_KEYS)))) {
                existing.put(node.key(), node);
                bytes += node.valueBytes();
            }
            if (bytes > MAX_EXISTING_BYTES) {
                throw new TooLargeException(existing.size());
            }
        }
        List<KeyRange> unreadable = revisions.unreadable().stream()
                .filter(range -> targets.stream().anyMatch(range::contains))
                .toList();
        List<PlanItem<KeyEntry>> puts = wanted.stream()
                .map(item -> unreadable.stream().anyMatch(range -> range.contains(item.target()))
                        ? item.blocked(Blocked.Reason.UNREADABLE)
                        : Optional.ofNullable(existing.get(item.target()))
                                .map(item::takenBy)
                                .orElse(item))
                .toList();
        return new Targets.Flat(puts, unreadable);
    }

    @Override
    public int count(Write.DeletePrefix delete, IntConsumer progress) throws EtcdException, InterruptedException {
        return Math.toIntExact(revisions.count(delete));
    }
}
