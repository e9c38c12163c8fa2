package io.e3fx.client.v2;

import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.InFlight;
import io.e3fx.client.transport.Scheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Gatherers;

/**
 * Applies a mutation without transactions. Creates the directories, sends the first write of every group, then the
 * second write of every group, and finally removes directories. A group stops at its first failure. A move therefore
 * copies all keys before it deletes any, so each value always exists in at least one place. An instance can be used
 * only once.
 */
final class SingleWrites {

    /**
     * The maximum number of writes that may overtake a stalled write. If the stalled write's response is lost, the
     * client looks up its outcome in the member's last 1,000 events. Too many later writes would push it out of that
     * history.
     */
    private static final int MAX_WINDOW_WRITES = 250;

    private record Step(int groupIndex, Write write) {}

    private final KeyValues keys;

    private final BooleanSupplier isStopped;
    private final Mutation.Listener listener;
    private final Set<Integer> failedGroups = ConcurrentHashMap.newKeySet();

    SingleWrites(KeyValues keys, BooleanSupplier isStopped, Mutation.Listener listener) {
        this.keys = keys;
        this.isStopped = isStopped;
        this.listener = listener;
    }

    /** Sends the writes and waits for their results. */
    void apply(Mutation mutation, int maxInFlight, Scheduler scheduler) {
        List<Step> created = new ArrayList<>();
        NavigableMap<Integer, List<Step>> removedByDepth = new TreeMap<>();
        List<List<Step>> byPosition = new ArrayList<>();
        for (int index = 0; index < mutation.groups().size(); index++) {
            List<Write> writes = mutation.groups().get(index).writes();
            for (int position = 0; position < writes.size(); position++) {
                if (byPosition.size() == position) {
                    byPosition.add(new ArrayList<>());
                }
                Write write = writes.get(position);
                Step step = new Step(index, write);
                if (write instanceof DirectoryWrite.Create) {
                    created.add(step);
                } else if (removesDirectory(write)) {
                    removedByDepth
                            .computeIfAbsent(depth(step), _ -> new ArrayList<>())
                            .add(step);
                } else {
                    byPosition.get(position).add(step);
                }
            }
        }
        Comparator<Step> parentsFirst =
                Comparator.comparing(step -> step.write().key());
        created.sort(parentsFirst);
        InFlight.each(scheduler, created, 1, isStopped, this::send);
        List<List<Step>> phases = new ArrayList<>(byPosition);
        phases.addAll(removedByDepth.descendingMap().values());
        phases.stream()
                .flatMap(phase -> phase.stream().gather(Gatherers.windowFixed(MAX_WINDOW_WRITES)))
                .forEachOrdered(window -> InFlight.each(scheduler, window, maxInFlight, isStopped, this::send));
    }

    private static boolean removesDirectory(Write write) {
        return write instanceof DirectoryWrite && write.isDelete();
    }

    private static int depth(Step step) {
        return V2Names.path(step.write().key()).ancestors().size();
    }

    private void send(Step step) {
        if (failedGroups.contains(step.groupIndex())) {
            return;
        }
        Write write = step.write();
        WriteOutcome result = removesDirectory(write) ? removeDirectory(write) : keys.write(write);
        listener.completed(List.of(new Mutation.Step(step.groupIndex(), write, result)));
        if (!(result instanceof WriteOutcome.Applied) && !DirectoryWrite.alreadyExists(write, result)) {
            failedGroups.add(step.groupIndex());
        }
    }

    /** Reads first, because etcd's delete of a directory also deletes a key that has taken its place. */
    private WriteOutcome removeDirectory(Write write) {
        try {
            Optional<KeyEntry> key = keys.get(write.key());
            if (key.isPresent()) {
                return new WriteOutcome.Conflict(write.key(), Optional.of(key.get()));
            }
        } catch (EtcdException failure) {
            return new WriteOutcome.Rejected(failure);
        } catch (InterruptedException _) {
            return WriteOutcome.interrupted();
        }
        return keys.write(write);
    }
}
