package io.e3fx.keyspace.destination;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Scan;
import io.e3fx.keyspace.task.ReadProgress;
import io.e3fx.keyspace.task.TaskFailure.Blocked;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Merges sorted puts with the keys of a v3 destination, one batch at a time. Used once, by one thread. */
final class TargetJoin implements Scan.Sink<KeyEntry> {
    private static final int MAX_BATCH_BYTES = 8 << 20;

    /** Fewer keys are always looked up singly, so that the cost does not depend on the keys between them. */
    private static final int MIN_RANGE_KEYS = 256;

    /** The range of a batch is scanned if it has at most this many keys for each put. */
    private static final int MAX_SCANNED_PER_PUT = 2;

    private final BulkReads<?> bulk;
    private final WantedPuts wanted;
    private final Consumer<PlanItem<KeyEntry>> sink;
    private final Consumer<ReadProgress> progress;
    private final Deque<PlanItem<KeyEntry>> batch = new ArrayDeque<>();
    private final Set<KeyRange> blocking = new LinkedHashSet<>();
    private List<KeyRange> unreadable = List.of();
    private int doneCount;

    TargetJoin(
            BulkReads<?> bulk, WantedPuts wanted, Consumer<PlanItem<KeyEntry>> sink, Consumer<ReadProgress> progress) {
        this.bulk = bulk;
        this.wanted = wanted;
        this.sink = sink;
        this.progress = progress;
    }

    /** Passes all puts to the sink, and returns the unreadable ranges that contain a target. Blocks. */
    List<KeyRange> run() throws EtcdException, InterruptedException {
        report();
        unreadable = bulk.keys().revisions().orElseThrow().unreadable();
        while (wanted.items().hasNext()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            long bytes = 0;
            while (bytes < MAX_BATCH_BYTES && wanted.items().hasNext()) {
                batch.add(wanted.items().next());
                bytes += PlanItemCodec.heapBytes(batch.getLast());
            }
            readBatch();
            while (!batch.isEmpty()) {
                emit(batch.remove());
            }
            report();
        }
        return List.copyOf(blocking);
    }

    /** Most plans write to a new directory. Counting shows that in one round trip, and loads no value. */
    private void readBatch() throws EtcdException, InterruptedException {
        if (batch.size() >= MIN_RANGE_KEYS) {
            KeyRange range = new KeyRange(
                    batch.getFirst().target().bytes(),
                    KeyRange.of(batch.getLast().target()).end());
            long count = bulk.keys().count(List.of(range)).count().keys();
            if (count == 0) {
                return;
            }
            if (count <= (long) MAX_SCANNED_PER_PUT * batch.size()) {
                var _ = bulk.keys().scan(new Scan(range, true, Bytes.EMPTY), this);
                return;
            }
        }
        KeyLookup lookup = new KeyLookup(bulk);
        List<Key> targets = batch.stream().map(PlanItem::target).distinct().toList();
        lookup.read(targets.size() > 1 ? lookup.withoutEmpty(targets, KeyRange::of) : targets, this);
    }

    @Override
    public void entry(KeyEntry existing) {
        while (!batch.isEmpty() && batch.getFirst().target().compareTo(existing.key()) <= 0) {
            PlanItem<KeyEntry> item = batch.remove();
            emit(item.target().equals(existing.key()) ? item.takenBy(existing) : item);
        }
    }

    @Override
    public boolean wantsTtl(KeyEntry existing) {
        return false;
    }

    @Override
    public void pageEnded(Scan.Page page) {
        report();
    }

    private void emit(PlanItem<KeyEntry> item) {
        doneCount++;
        for (KeyRange range : unreadable) {
            if (range.contains(item.target())) {
                blocking.add(range);
                sink.accept(item.blocked(Blocked.Reason.UNREADABLE));
                return;
            }
        }
        sink.accept(item);
    }

    private void report() {
        progress.accept(new ReadProgress(ReadProgress.Stage.CHECKING, doneCount, wanted.count()));
    }
}
