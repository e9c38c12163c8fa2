package io.e3fx.app.operations;

import io.e3fx.app.changes.Job;
import io.e3fx.app.changes.MutationTask;
import io.e3fx.app.changes.TaskFailure;
import io.e3fx.app.changes.TaskReport;
import io.e3fx.app.operations.TransferPlan.Item;
import io.e3fx.app.operations.TransferPlan.Place;
import io.e3fx.app.session.GroupWrite;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.SingleWrites;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Condition;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Mutation.Group;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Write;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Applies a plan as a mutation with one group per key: the put of its target and, for a move, the delete of its source. Both
 * are guarded by what the plan has read.
 */
public final class TransferRun implements Job {

    private final KeyAccess keys;
    private final TransferPlan plan;
    private final OnExisting onExisting;
    private final OperationLimits limits;
    private final InstantSource clock;

    public TransferRun(
            KeyAccess keys, TransferPlan plan, OnExisting onExisting, OperationLimits limits, InstantSource clock) {
        this.keys = keys;
        this.plan = plan;
        this.onExisting = onExisting;
        this.limits = limits;
        this.clock = clock;
    }

    @Override
    public TaskReport run(Monitor monitor) {
        MutationTask task = new MutationTask(keys, monitor, limits.requestsInFlight());
        boolean isMove = plan.kind() == Transfer.Kind.MOVE;
        if (onExisting == OnExisting.STOP && plan.count(Place.TAKEN) > 0) {
            task.stop();
        }
        List<Item> items = new ArrayList<>();
        Set<Key> keptDirectories = new HashSet<>();
        Map<Item, TaskFailure> skipped = new LinkedHashMap<>();
        Instant now = clock.instant();
        for (Item item : plan.items()) {
            Optional<TaskFailure> obstacle = obstacle(item, now);
            if (obstacle.isPresent()) {
                keptDirectories.addAll(item.source().key().ancestors());
                skipped.put(item, obstacle.get());
            } else if (item.place() != Place.SAME) {
                items.add(item);
            }
        }
        // A directory is not reported in addition to its keys.
        skipped.forEach((item, failure) -> {
            if (!item.source().isDirectory()
                    || !keptDirectories.contains(item.source().key())) {
                task.skip(failure);
            }
        });
        // Do not create a directory if all of its contents are skipped.
        Set<Key> needed = items.stream()
                .map(item -> item.source().key())
                .filter(key -> !keptDirectories.contains(key))
                .flatMap(key -> key.ancestors().stream())
                .collect(Collectors.toSet());
        items.removeIf(item -> item.source().isDirectory()
                && keptDirectories.contains(item.source().key())
                && !needed.contains(item.source().key()));
        // If a target is also a source, write it after it has been moved away, and only if that succeeded.
        Set<Bytes> vacated = isMove && task.hasTransactions() ? sourceKeys() : Set.of();
        items.sort(Comparator.<Item>comparingInt(
                        item -> vacated.contains(item.target().bytes())
                                ? item.target().bytes().size()
                                : 0)
                // Remaining TTLs are computed once, so write the shortest first.
                .thenComparing(item ->
                        item.source().lease() == 0 ? item.source().expiration().orElse(Instant.MAX) : Instant.MAX));
        List<Item> sent = new ArrayList<>();
        List<Group> groups = new ArrayList<>();
        for (Item item : items) {
            List<Write> writes = new ArrayList<>();
            put(item, vacated, now).ifPresent(writes::add);
            if (isMove
                    && !(item.source().isDirectory()
                            && keptDirectories.contains(item.source().key()))) {
                writes.add(delete(item.source()));
            }
            if (!writes.isEmpty()) {
                sent.add(item);
                groups.add(new Group(writes));
            }
        }
        task.apply(groups, failed -> report(sent.get(failed.groupIndex()), failed, task));
        return task.report();
    }

    private Set<Bytes> sourceKeys() {
        return plan.items().stream()
                .map(Item::source)
                .filter(source -> !source.isDirectory())
                .map(source -> source.key().bytes())
                .collect(Collectors.toSet());
    }

    /** Returns the reason to skip an item, if any. */
    private Optional<TaskFailure> obstacle(Item item, Instant now) {
        Key source = item.source().key();
        return switch (item.place()) {
            case SAME, MERGED -> Optional.empty();
            case BLOCKED -> Optional.of(item.obstacle().orElseThrow());
            case FREE, TAKEN -> {
                if (item.place() == Place.TAKEN && onExisting != OnExisting.OVERWRITE) {
                    yield Optional.of(new TaskFailure.Exists(item.target()));
                }
                yield ttl(item.source(), now).isPresent()
                        ? Optional.empty()
                        : Optional.of(
                                item.source().lease() != 0
                                        ? new TaskFailure.UnknownTtl(source)
                                        : new TaskFailure.RanOut(source));
            }
        };
    }

    private Optional<Write> put(Item item, Set<Bytes> vacated, Instant now) {
        if (item.place() == Place.MERGED) {
            return Optional.empty();
        }
        Ttl ttl = ttl(item.source(), now).orElseThrow();
        if (item.source().isDirectory()) {
            return Optional.of(new Write.CreateDirectory(item.target(), ttl));
        }
        Bytes value = item.source().value().orElse(Bytes.EMPTY);
        return Optional.of(
                item.place() == Place.TAKEN && !vacated.contains(item.target().bytes())
                        ? new Write.Swap(
                                item.target(), value, ttl, same(item.existing().orElseThrow()))
                        : new Write.Create(item.target(), value, ttl));
    }

    private static Write delete(KeyNode source) {
        return source.isDirectory()
                ? new Write.DeleteDirectory(source.key())
                : new Write.DeleteIf(source.key(), same(source));
    }

    private static Condition same(KeyNode node) {
        return Condition.prevIndex(node.modRevision());
    }

    /** The lease or TTL of a copy; absent if the TTL is unknown or has expired since it was read. */
    private Optional<Ttl> ttl(KeyNode source, Instant now) {
        if (source.lease() != 0) {
            return switch (plan.kind()) {
                case MOVE, COPY -> Optional.of(new Ttl.OnLease(source.lease()));
                case RESTORE -> Optional.of(new Ttl.FormerLease(source.lease()));
                // Its owner may be renewing the lease, so the time since it was read is not subtracted.
                case TAKE_OVER, FROM_SNAPSHOT ->
                    plan.liveLeases().contains(source.lease())
                            ? Optional.of(new Ttl.OnLease(source.lease()))
                            : source.ttl().map(left -> new Ttl.Shared(source.lease(), Ttl.of(left)));
            };
        }
        if (!source.expires()) {
            return Optional.of(Ttl.NONE);
        }
        Duration left = source.ttl().orElse(Duration.ZERO).minus(Duration.between(plan.readAt(), now));
        return left.isPositive() ? Optional.of(Ttl.of(left)) : Optional.empty();
    }

    private void report(Item item, GroupWrite failed, MutationTask task) {
        if (SingleWrites.isDirectoryThere(keys, failed.write(), failed.result())) {
            task.done();
            return;
        }
        boolean isPut = failed.write().key().equals(item.target()) && !(failed.write() instanceof Write.DeleteIf);
        TaskFailure failure = failed.result().isLeaseGone()
                ? new TaskFailure.RanOut(item.source().key())
                : MutationTask.failure(failed, isPut ? Optional.of(item.source()) : Optional.empty());
        task.fail(failure);
        if (failure instanceof TaskFailure.Exists && onExisting == OnExisting.STOP) {
            task.stop();
        }
    }
}
