package io.e3fx.keyspace.run;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Scan;
import io.e3fx.keyspace.run.LogRecord.Directory;
import io.e3fx.keyspace.task.MutationTask;
import io.e3fx.keyspace.task.TaskFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the keys that other clients have added to the directories of a run, or deleted from them. Blocks. */
record DirectoryChecks(RunContext context, RunLog log) {
    /**
     * Returns the steps whose keys were already gone when their directories were deleted. No guard notices that, and an
     * undo must not bring them back. Returns none if the history cannot be read.
     */
    List<Integer> missingBefore(long revision, List<Directory> deleted) {
        List<Directory> exposed = deleted.stream()
                .filter(directory -> revision - 1 > directory.revision())
                .toList();
        if (exposed.isEmpty()) {
            return List.of();
        }
        try {
            KeyValues before = context.revisions().at(revision - 1);
            return context
                    .bulk()
                    .map(withOtherCount(before, exposed, Directory::stepCount), directory -> missing(before, directory))
                    .stream()
                    .flatMap(List::stream)
                    .toList();
        } catch (EtcdException _) {
            return List.of();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private List<Integer> missing(KeyValues before, Directory directory) throws EtcdException, InterruptedException {
        List<Integer> missing = new ArrayList<>();
        PrimitiveIterator.OfInt steps = directory.steps().iterator();
        // The guard held, so every key has a step, and both are in the same order.
        scan(before, directory, entry -> {
            while (steps.hasNext()) {
                int step = steps.nextInt();
                if (log.step(step).source().equals(entry.key())) {
                    return;
                }
                missing.add(step);
            }
        });
        steps.forEachRemaining((int step) -> missing.add(step));
        return missing;
    }

    /** Reports the keys that stay in the directories, because they are newer than the preview. */
    void reportAdded(List<Directory> directories, MutationTask task) throws InterruptedException {
        if (directories.isEmpty() || task.shouldStop()) {
            return;
        }
        Set<Key> reported =
                task.report().failures().stream().map(TaskFailure::key).collect(Collectors.toSet());
        Set<Long> own =
                IntStream.range(0, log.stepCount()).mapToObj(log::revision).collect(Collectors.toSet());
        KeyValues keys = context.bulk().keys();
        try {
            var _ = context.bulk().map(withOtherCount(keys, directories, _ -> 0), directory -> {
                scan(keys, directory, entry -> {
                    task.checkRunning();
                    boolean isAdded =
                            entry.createRevision() > directory.revision() && !own.contains(entry.createRevision());
                    if (isAdded && !reported.contains(entry.key())) {
                        task.skip(new TaskFailure.Added(entry.key()));
                    }
                });
                return directory;
            });
        } catch (EtcdException | CancellationException _) {
            // The report is still complete for all keys of the preview.
        }
    }

    private static List<Directory> withOtherCount(
            KeyValues keys, List<Directory> directories, ToIntFunction<Directory> expected)
            throws EtcdException, InterruptedException {
        List<KeyValues.Counted> counts = keys.revisions()
                .orElseThrow()
                .countEach(directories.stream().map(Directory::ranges).toList());
        return IntStream.range(0, directories.size())
                .filter(i -> counts.get(i).count().keys() != expected.applyAsInt(directories.get(i)))
                .mapToObj(directories::get)
                .toList();
    }

    private static void scan(KeyValues keys, Directory directory, Scan.Sink<KeyEntry> sink)
            throws EtcdException, InterruptedException {
        for (KeyRange range : directory.ranges()) {
            var _ = keys.scan(new Scan(range, false, Bytes.EMPTY), sink);
        }
    }
}
