package io.e3fx.app.operations;

import io.e3fx.app.changes.Job;
import io.e3fx.app.changes.TaskFailure;
import io.e3fx.app.changes.TaskReport;
import io.e3fx.app.operations.TransferPlan.Item;
import io.e3fx.app.operations.TransferPlan.Place;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.WriteResult;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Condition;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Write;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Carries a plan out. Everything is made before anything is removed: whatever goes wrong, a value is in one of the
 * two places. A move removes only what it has copied, and only while it is what was copied.
 */
public final class TransferRun implements Job {

    private final KeyAccess keys;
    private final TransferPlan plan;
    private final OnExisting onExisting;
    private final OperationLimits limits;
    private final InstantSource clock;
    private final Set<Key> made = ConcurrentHashMap.newKeySet();
    private final Set<Key> removed = ConcurrentHashMap.newKeySet();

    /** The lease granted here for each lease of another cluster. */
    private final Map<Long, Long> grantedLeases = new ConcurrentHashMap<>();

    /** To be run once. */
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
        boolean isMove = plan.kind() == Transfer.Kind.MOVE;
        int copies = plan.items().size() - plan.count(Place.MERGED) - plan.count(Place.SAME);
        TaskSteps steps = new TaskSteps(monitor, copies + (isMove ? plan.items().size() : 0));
        if (onExisting == OnExisting.STOP && plan.count(Place.TAKEN) > 0) {
            plan.items().stream()
                    .filter(item -> item.place() == Place.TAKEN)
                    .forEach(item -> steps.left(new TaskFailure.Exists(item.target())));
            steps.stop();
        }
        makeDirectories(steps);
        steps.each(
                keyGroups(),
                limits.requestsInFlight(),
                group -> group.stream().takeWhile(_ -> !steps.isOver()).forEachOrdered(item -> makeKey(item, steps)));
        if (isMove) {
            steps.each(keyItems(), limits.requestsInFlight(), item -> removeKey(item, steps));
            removeDirectories(steps);
        }
        return steps.report();
    }

    private List<Item> keyItems() {
        return plan.items().stream()
                .filter(item -> !item.source().isDirectory())
                .toList();
    }

    /** Keys that share a lease in another cluster are written one after the other: the first grants their new lease. */
    private List<List<Item>> keyGroups() {
        List<List<Item>> groups = new ArrayList<>();
        Map<Long, List<Item>> byLease = new LinkedHashMap<>();
        for (Item item : keyItems()) {
            if (hasForeignLease(item.source())) {
                byLease.computeIfAbsent(item.source().lease(), _ -> new ArrayList<>())
                        .add(item);
            } else {
                groups.add(List.of(item));
            }
        }
        groups.addAll(byLease.values());
        return groups;
    }

    private boolean hasForeignLease(KeyNode source) {
        return source.lease() != 0 && plan.kind() == Transfer.Kind.TAKE_OVER;
    }

    private List<Item> directoryItems() {
        return plan.items().stream().filter(item -> item.source().isDirectory()).toList();
    }

    private void makeDirectories(TaskSteps steps) {
        for (Item item : directoryItems()) {
            if (steps.isOver()) {
                return;
            }
            switch (item.place()) {
                case MERGED -> made.add(item.source().key());
                case BLOCKED ->
                    steps.left(new TaskFailure.InTheWay(
                            item.target(), item.existing().orElseThrow()));
                case FREE, SAME, TAKEN ->
                    timeLeft(item.source())
                            .ifPresentOrElse(
                                    ttl -> make(item, steps, new Write.CreateDirectory(item.target(), ttl)),
                                    () -> steps.left(
                                            new TaskFailure.RanOut(item.source().key())));
            }
        }
    }

    private void makeKey(Item item, TaskSteps steps) {
        Optional<Ttl> ttl = timeLeft(item.source());
        if (ttl.isEmpty()) {
            Key key = item.source().key();
            steps.left(hasForeignLease(item.source()) ? new TaskFailure.UnknownTtl(key) : new TaskFailure.RanOut(key));
            return;
        }
        Bytes value = item.source().value().orElse(Bytes.EMPTY);
        switch (item.place()) {
            case FREE, MERGED -> make(item, steps, new Write.Create(item.target(), value, ttl.get()));
            case TAKEN -> {
                if (onExisting == OnExisting.OVERWRITE) {
                    Condition asSeen =
                            Condition.prevIndex(item.existing().orElseThrow().modifiedIndex());
                    make(item, steps, new Write.Swap(item.target(), value, ttl.get(), asSeen));
                } else {
                    steps.left(new TaskFailure.Exists(item.target()));
                }
            }
            case SAME -> {}
            case BLOCKED ->
                steps.left(
                        new TaskFailure.InTheWay(item.target(), item.existing().orElseThrow()));
        }
    }

    private void make(Item item, TaskSteps steps, Write write) {
        WriteResult result = plan.kind() == Transfer.Kind.RESTORE && write instanceof Write.Create
                ? keys.restore(write.key(), write.value(), item.source().lease())
                : keys.write(write);
        if (result.isLeaseGone()) {
            steps.left(new TaskFailure.RanOut(item.source().key()));
            return;
        }
        if (result instanceof WriteResult.Done(Event event)) {
            if (hasForeignLease(item.source()) && event.node().lease() != 0) {
                grantedLeases.put(item.source().lease(), event.node().lease());
            }
            made.add(item.source().key());
            steps.done();
            return;
        }
        TaskFailure failure = TaskSteps.trouble(keys, item.target(), Optional.of(item.source()), result);
        if (failure instanceof TaskFailure.Exists && item.source().isDirectory() && isDirectory(item.target())) {
            // Someone has made it since: its content goes into it.
            made.add(item.source().key());
            steps.done();
            return;
        }
        steps.left(failure);
        if (failure instanceof TaskFailure.Exists && onExisting == OnExisting.STOP) {
            steps.stop();
        }
    }

    private boolean isDirectory(Key path) {
        return keys.read(path) instanceof io.e3fx.app.session.ReadResult.Found(KeyNode node, long _)
                && node.isDirectory();
    }

    private void removeKey(Item item, TaskSteps steps) {
        Key key = item.source().key();
        if (!made.contains(key)) {
            return;
        }
        Condition asCopied = Condition.prevIndex(item.source().modifiedIndex());
        WriteResult result = keys.write(new Write.DeleteIf(key, asCopied));
        if (result instanceof WriteResult.Done) {
            removed.add(key);
            steps.done();
        } else {
            steps.left(TaskSteps.trouble(keys, key, Optional.empty(), result));
        }
    }

    /** The deepest first; one in which something was left stays without a word. */
    private void removeDirectories(TaskSteps steps) {
        List<Key> left = new ArrayList<>();
        for (Item item : plan.items()) {
            if (!item.source().isDirectory() && !removed.contains(item.source().key())) {
                left.add(item.source().key());
            }
        }
        for (Item item : directoryItems().reversed()) {
            Key key = item.source().key();
            if (steps.isOver()) {
                return;
            }
            if (!made.contains(key) || left.stream().anyMatch(path -> path.isAtOrBelow(key))) {
                continue;
            }
            WriteResult result = keys.write(new Write.DeleteDirectory(key));
            if (result instanceof WriteResult.Done) {
                steps.done();
            } else {
                left.add(key);
                steps.left(TaskSteps.trouble(keys, key, Optional.empty(), result));
            }
        }
    }

    /** The lease or TTL of its copy; absent when the TTL is unknown or has run out since it was read. */
    private Optional<Ttl> timeLeft(KeyNode node) {
        if (hasForeignLease(node)) {
            // Its owner may be renewing the lease, so the time since it was read is not subtracted.
            return Optional.ofNullable(grantedLeases.get(node.lease()))
                    .<Ttl>map(Ttl.OnLease::new)
                    .or(() -> node.ttl().map(Ttl::of));
        }
        if (node.lease() != 0 || !node.expires()) {
            return Optional.of(node.sameTtl());
        }
        Duration left = node.ttl().orElse(Duration.ZERO).minus(Duration.between(plan.readAt(), clock.instant()));
        return left.isPositive() ? Optional.of(Ttl.of(left)) : Optional.empty();
    }
}
