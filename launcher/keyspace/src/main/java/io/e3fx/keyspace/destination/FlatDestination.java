package io.e3fx.keyspace.destination;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.task.ReadProgress;
import io.e3fx.keyspace.task.TaskFailure.Blocked;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** A v3 keyspace, in which {@code /a} and {@code /a/b} are unrelated keys. */
public record FlatDestination(KeyValues keys, BulkReads<?> bulk) implements Destination {

    /** Reads only the target keys, so the cost does not depend on how many other keys share their prefixes. */
    @Override
    public Targets read(List<PlanSource> sources, Consumer<ReadProgress> progress)
            throws EtcdException, InterruptedException {
        List<PlanItem<KeyEntry>> wanted =
                sources.stream().flatMap(PlanSource::puts).toList();
        List<Key> targets = wanted.stream().map(PlanItem::target).toList();
        IntConsumer checked =
                count -> progress.accept(new ReadProgress(ReadProgress.Stage.CHECKING, count, targets.size()));
        checked.accept(0);
        KeyLookup lookup = new KeyLookup(bulk);
        // Most plans write to a new directory. Counting shows that in one round trip, whatever the number of keys.
        List<Key> mayExist = targets.size() > 1 ? lookup.withoutEmpty(targets, KeyRange::of) : targets;
        int freeCount = targets.size() - mayExist.size();
        checked.accept(freeCount);
        Map<Key, KeyEntry> existing = lookup.read(mayExist, count -> checked.accept(freeCount + count));
        List<KeyRange> unreadable = revisions().unreadable().stream()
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
        return Math.toIntExact(revisions().count(delete));
    }

    private Revisions revisions() {
        return bulk.keys().revisions().orElseThrow();
    }
}
