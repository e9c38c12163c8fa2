package io.e3fx.app.session;

import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Mutation;
import io.e3fx.launcher.client.Scheduler;
import io.e3fx.launcher.client.Write;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/**
 * Applies a mutation without transactions, for the v2 API. Creates the directories, sends the first write of every
 * group, then the second, and finally removes directories. A group stops at its first failure. Everything is therefore
 * copied before anything is deleted, and a moved value always exists in at least one place. Single use.
 */
public final class SingleWrites {

    /**
     * A lost response is resolved from the member's last 1,000 events, so the other writes must not get that far ahead of a
     * stalled one.
     */
    private static final int MAX_WINDOW_WRITES = 250;

    private record Step(int groupIndex, Write write) {}

    private final KeyAccess keys;
    private final BiFunction<Integer, Write, WriteResult> writer;
    private final BooleanSupplier isStopped;
    private final Consumer<List<GroupWrite>> sink;
    private final Set<Integer> failedGroups = ConcurrentHashMap.newKeySet();

    /** The directories that still contain something that was to be deleted. */
    private final Set<Key> occupied = ConcurrentHashMap.newKeySet();

    /**
     * Sends no requests yet.
     *
     * @param keys used only for reads
     * @param writer sends one write, given the index of its group
     */
    public SingleWrites(
            KeyAccess keys,
            BiFunction<Integer, Write, WriteResult> writer,
            BooleanSupplier isStopped,
            Consumer<List<GroupWrite>> sink) {
        this.keys = keys;
        this.writer = writer;
        this.isStopped = isStopped;
        this.sink = sink;
    }

    /** Sends the writes and waits for their results. */
    public void apply(Mutation mutation, int maxInFlight, Scheduler scheduler) {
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
                List<Step> phase = write instanceof Write.CreateDirectory
                        ? created
                        : write instanceof Write.DeleteDirectory ? removed : byPosition.get(position);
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
                || (write instanceof Write.DeleteDirectory && occupied.contains(write.key()));
        if (!isSkipped) {
            WriteResult result = writer.apply(step.groupIndex(), write);
            sink.accept(List.of(new GroupWrite(step.groupIndex(), write, result)));
            if (result instanceof WriteResult.Done || isDirectoryThere(keys, write, result)) {
                return;
            }
        }
        failedGroups.add(step.groupIndex());
        if (write instanceof Write.DeleteIf || write instanceof Write.DeleteDirectory) {
            occupied.addAll(write.key().ancestors());
        }
    }

    /** Whether a directory was not created because another client has created it meanwhile. */
    public static boolean isDirectoryThere(KeyAccess keys, Write write, WriteResult result) {
        return write instanceof Write.CreateDirectory
                && result instanceof WriteResult.NotDone(Problem.Refused(var error))
                && error.is(ErrorCode.KEY_EXISTS)
                && keys.read(write.key()) instanceof ReadResult.Found(KeyNode node, var _)
                && node.isDirectory();
    }
}
