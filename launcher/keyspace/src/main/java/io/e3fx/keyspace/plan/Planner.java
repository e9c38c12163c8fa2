package io.e3fx.keyspace.plan;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.LostBytes;
import io.e3fx.client.kv.Revisions;
import io.e3fx.keyspace.destination.Destination;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.destination.PlanSource;
import io.e3fx.keyspace.destination.Targets;
import io.e3fx.keyspace.task.ReadProgress;
import io.e3fx.keyspace.task.TaskFailure.Blocked;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Builds plans by comparing the wanted entries with the current entries of a keyspace. Never writes. Immutable.
 */
public final class Planner {
    private final Destination destination;
    private final Consumer<ReadProgress> progress;

    public Planner(Destination destination, Consumer<ReadProgress> progress) {
        this.progress = progress;
        this.destination = destination;
    }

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
     * @param omitted the data that could not be read and is therefore missing from the sources
     * @param readAt when the sources were read
     * @throws TooLargeException if the existing values are too large to keep in memory
     */
    public Plan plan(Plan.Kind kind, List<PlanSource> sources, Plan.Unreadable omitted, Instant readAt)
            throws EtcdException, InterruptedException {
        Targets targets = destination.read(sources, progress);
        Set<Key> written = new HashSet<>();
        List<PlanItem<KeyEntry>> puts = targets.puts().stream()
                .map(item -> {
                    if (item.targetState() != TargetState.BLOCKED && !written.add(item.target())) {
                        return item.blocked(Blocked.Reason.DUPLICATE);
                    }
                    return item.existing()
                                    .filter(current -> isAlreadyCopied(item.source(), current, kind))
                                    .isPresent()
                            ? new PlanItem<>(
                                    item.source(), item.target(), TargetState.SAME, item.existing(), Optional.empty())
                            : item;
                })
                .toList();

        Set<Long> leases = kind.isRestore() ? liveLeases(puts) : Set.of();
        return new Plan(
                        kind,
                        sources,
                        targets.with(puts),
                        List.of(),
                        Optional.empty(),
                        OnExisting.SKIP,
                        readAt,
                        leases,
                        omitted)
                .withUnreadableTargets(targets.unreadable());
    }

    private static boolean isAlreadyCopied(KeyEntry source, KeyEntry target, Plan.Kind kind) {
        return kind != Plan.Kind.MOVE
                && source.value().equals(target.value())
                && (kind == Plan.Kind.FROM_FILE
                        || (!source.expires() && !target.expires())
                        || Plan.sharesLease(source, target, kind));
    }

    private Set<Long> liveLeases(List<PlanItem<KeyEntry>> puts) throws EtcdException, InterruptedException {
        Optional<Revisions> revisions = destination.keys().revisions();
        return revisions.isPresent()
                ? revisions.get().liveLeases(Plan.writtenLeases(puts).collect(Collectors.toSet()))
                : Set.of();
    }
}
