package io.e3fx.keyspace.plan;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.LostBytes;
import io.e3fx.client.kv.Revisions;
import io.e3fx.keyspace.destination.Destination;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.destination.PlanItemCodec;
import io.e3fx.keyspace.destination.Targets;
import io.e3fx.keyspace.destination.WantedPuts;
import io.e3fx.keyspace.disk.DiskLists;
import io.e3fx.keyspace.task.ReadProgress;
import io.e3fx.keyspace.task.TaskFailure.Blocked;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Builds plans by comparing the wanted entries with the current entries of a keyspace. Never writes. Immutable.
 */
public record Planner(Destination destination, Consumer<ReadProgress> progress) {

    /**
     * Whether the failure proves that the key or prefix does not exist. "Not found" proves nothing if the name contains
     * U+FFFD. That character may have replaced invalid UTF-8, so the key may exist under its original name.
     */
    public static boolean isMissing(EtcdException failure) {
        return failure.is(EtcdException.Reason.NOT_FOUND) && !LostBytes.areIn(Bytes.of(failure.details()));
    }

    /**
     * Reads the current entries at the target keys, and plans one put per source entry. This method blocks.
     *
     * @param files receives the plan, which then owns them
     */
    public Plan plan(PlanOrigin origin, WantedPuts wanted, DiskLists files) throws EtcdException, InterruptedException {
        Optional<Revisions> revisions = destination.keys().revisions();
        PutIndex index = new PutIndex(origin, wanted.trees(), revisions.isPresent());
        Collector found = new Collector(origin, wanted.filter(), index, files.create(new PlanItemCodec()));
        Targets targets = destination.read(wanted, found::add, progress).with(Collections.unmodifiableList(found.puts));
        if (origin.kind().isRestore()) {
            index.setLiveLeases(
                    revisions.isPresent() ? revisions.get().liveLeases(found.restoredLeases) : Set.of(), found.puts);
        }
        return new Plan(
                origin.withUnreadableTargets(targets.unreadable()),
                new PlannedPuts(targets, index),
                PlannedDeletes.NONE,
                OnExisting.SKIP,
                files);
    }

    /** Stores puts that arrive sorted by target. */
    private static final class Collector {
        private final PlanOrigin origin;
        private final WantedPuts.Filter filter;
        private final PutIndex index;
        private final List<PlanItem<KeyEntry>> puts;
        private final Set<Long> restoredLeases = new HashSet<>();
        private @Nullable Key lastTarget;
        private int readCount;

        Collector(PlanOrigin origin, WantedPuts.Filter filter, PutIndex index, List<PlanItem<KeyEntry>> puts) {
            this.origin = origin;
            this.filter = filter;
            this.index = index;
            this.puts = puts;
        }

        void add(PlanItem<KeyEntry> read) {
            PlanItem<KeyEntry> item = read.targetState() == TargetState.BLOCKED ? read : decide(read);
            if (!filter.keeps(readCount++, item)) {
                return;
            }
            puts.add(item);
            index.add(item);
            if (origin.kind().isRestore() && item.isWritable() && item.source().lease() != 0) {
                restoredLeases.add(item.source().lease());
            }
        }

        private PlanItem<KeyEntry> decide(PlanItem<KeyEntry> item) {
            if (item.target().equals(lastTarget)) {
                return item.blocked(Blocked.Reason.DUPLICATE);
            }
            lastTarget = item.target();
            return item.existing().isPresent()
                            && origin.isIdentical(item.source(), item.existing().get())
                    ? new PlanItem<>(item.source(), item.target(), TargetState.SAME, item.existing(), Optional.empty())
                    : item;
        }
    }
}
