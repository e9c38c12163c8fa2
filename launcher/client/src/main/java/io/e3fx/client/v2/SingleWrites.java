package io.e3fx.client.v2;

import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.InFlight;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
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

    /** The directories that must not be removed, because something inside them could not be deleted. */
    private final Set<TreePath> occupied = ConcurrentHashMap.newKeySet();

    SingleWrites(KeyValues keys, BooleanSupplier isStopped, Mutation.Listener listener) {
        this.keys = keys;
        this.isStopped = isStopped;
        this.listener = listener;
    }

    /** Sends the writes and waits for their results. */
    void apply(Mutation mutation, int maxInFlight, Scheduler scheduler) {
        List<Step> created = new ArrayList<>();
        List<Step> removed = new ArrayList<>();
        List<List<Step>> byPosition = new ArrayList<>();
        for (int index = 0; index < mutation.groups().size(); index++) {
            List<Write> writes = mutation.groups().get(index).writes();
            for (int position = 0; position < writes.size(); position++) {
                if (byPosition.size() == position) {
                    byPosition.add(new ArrayList<>());
                }
                Write write = writes.get(position);
                List<Step> phase = write instanceof DirectoryWrite.Create
                        ? created
                        : write instanceof DirectoryWrite.Delete ? removed : byPosition.get(position);
                phase.add(new Step(index, write));
            }
        }
        Comparator<Step> parentsFirst =
                Comparator.comparing(step -> step.write().key());
        created.sort(parentsFirst);
        removed.sort(parentsFirst.reversed());
        InFlight.each(scheduler, created, 1, isStopped, this::send);
        byPosition.stream()
                .flatMap(phase -> phase.stream().gather(Gatherers.windowFixed(MAX_WINDOW_WRITES)))
                .forEachOrdered(window -> InFlight.each(scheduler, window, maxInFlight, isStopped, this::send));
        InFlight.each(scheduler, removed, 1, isStopped, this::send);
    }

    private void send(Step step) {
        Write write = step.write();
        boolean isSkipped = failedGroups.contains(step.groupIndex())
                || (write instanceof DirectoryWrite.Delete && occupied.contains(V2Names.path(write.key())));
        if (!isSkipped) {
            listener.beforeWrite(write);
            WriteOutcome result = keys.write(write);
            listener.completed(List.of(new Mutation.Step(step.groupIndex(), write, result)));
            if (result instanceof WriteOutcome.Applied || DirectoryWrite.alreadyExists(write, result)) {
                return;
            }
        }
        failedGroups.add(step.groupIndex());
        if ((write instanceof Write.Delete && write.isGuarded()) || write instanceof DirectoryWrite.Delete) {
            occupied.addAll(V2Names.path(write.key()).ancestors());
        }
    }
}
