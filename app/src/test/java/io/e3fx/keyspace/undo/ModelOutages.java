package io.e3fx.keyspace.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.plan.OnExisting;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.run.Pass;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.tree.TtlRun;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.undo.JournalEntry.State;
import io.e3fx.keyspace.undo.ModelCluster.Entry;
import io.e3fx.keyspace.undo.ModelLink.Fault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One episode of the model test: a task, perhaps between other changes to its keys, is continued, undone and redone at
 * random. Each pass may be cancelled, killed, or stopped by an outage that outlasts the retries. Meanwhile a second client
 * writes and compacts. In the end, everything is undone in reverse.
 */
final class ModelOutages {

    enum Kind {
        DELETE_DIRECTORY,
        DELETE_KEYS,
        MOVE,
        OVERLAPPING_MOVE,
        COPY,
        TTL
    }

    private static final List<String> DIRECTORIES = List.of("/a/b/", "/a/b/b/", "/a/b/b/b/", "/a/", "/c/");
    private static final List<Fault> LOSSES = List.of(Fault.LOSE_REQUEST, Fault.LOSE_RESPONSE, Fault.DELAY_REQUEST);
    private static final int KEYS_PER_DIRECTORY = 5;

    private final Random random;
    private final String root;
    private final ModelCluster cluster;
    private final ModelLink link;
    private final Path folder;
    private final ModelLedger.Foreign foreign =
            new ModelLedger.Foreign(new HashSet<>(), new HashSet<>(), new HashSet<>());
    private final List<ModelLedger> tasks = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private final boolean isBusy;
    private final boolean isChain;
    private final long lease;
    private ModelApp app;
    private long checkedRevision;
    private boolean hasUnseenDelivery;
    private volatile boolean isCancelled;

    private ModelOutages(long seed, String name, ModelCluster cluster, ModelLink link, Path folder) {
        this.random = new Random(seed);
        this.root = "/" + name;
        this.cluster = cluster;
        this.link = link;
        this.folder = folder.resolve(name);
        isBusy = random.nextInt(3) > 0;
        isChain = random.nextInt(3) == 0;
        lease = cluster.grant(3600);
        app = new ModelApp(link, this.folder.resolve("first"));
    }

    /** Runs an episode for every other kind of task, so that two consecutive seeds cover all. */
    static void run(long seed, ModelCluster cluster, ModelLink link, Path folder) {
        SplittableRandom seeds = new SplittableRandom(seed);
        Kind[] kinds = Kind.values();
        long[] episodeSeeds = seeds.longs(kinds.length).toArray();
        for (int i = Math.floorMod(seed, 2); i < kinds.length; i += 2) {
            Kind kind = kinds[i];
            ModelOutages episode = new ModelOutages(episodeSeeds[i], kind + "-" + seed, cluster, link, folder);
            try {
                episode.run(kind);
            } catch (AssertionError | Exception failure) {
                throw new AssertionError("-De3fx.model.seed=" + seed + "\n" + String.join("\n", episode.log), failure);
            } finally {
                episode.app.close();
            }
        }
    }

    private void run(Kind kind) throws Exception {
        Map<String, Entry> original = fill();
        if (isChain) {
            saveAround(() -> chain(kind));
        } else {
            finish(start(kind, true));
        }
        Map<String, Entry> restored = cluster.snapshot(root, 0).keys();
        restored.keySet().removeAll(blocked());
        original.keySet().removeAll(blocked());
        assertThat(restored).as("the keys that no one else has touched").isEqualTo(original);
    }

    private Map<String, Entry> fill() {
        Map<String, Entry> keys = new TreeMap<>();
        for (String directory : DIRECTORIES) {
            for (int i = 0; i < KEYS_PER_DIRECTORY; i++) {
                if (i == 0 || random.nextInt(4) > 0) {
                    keys.put(root + directory + i, new Entry(directory + i, random.nextInt(3) == 0 ? lease : 0));
                }
            }
        }
        cluster.putAll(keys, KEYS_PER_DIRECTORY);
        return keys;
    }

    private void chain(Kind kind) throws Exception {
        // These kinds leave keys for the second task.
        ModelLedger first = start(
                pick(Stream.of(Kind.OVERLAPPING_MOVE, Kind.COPY, Kind.TTL)
                        .filter(other -> other != kind)
                        .toList()),
                false);
        saveAround(() -> finish(start(kind, true)));
        finish(first);
    }

    private interface Part {
        void run() throws Exception;
    }

    /** Saves a key before a part of the episode, and undoes that afterwards. */
    private void saveAround(Part part) throws Exception {
        Key key = TreePath.of(root + "/a/b/0").key();
        JournaledKeys keys = app.keys().asOneEntry(new TaskLabel(TaskLabel.Activity.WRITE, "save"));
        long revision = keys.get(key).orElseThrow().modRevision();
        assertThat(keys.save(key, Bytes.of("saved" + revision), new Ttl.Unchanged(Optional.empty()), revision))
                .isInstanceOf(WriteOutcome.Applied.class);
        part.run();
        JournalEntry entry =
                keys.journalHolder().journal().entry(keys.entryNumber()).orElseThrow();
        log.add("UNDO of a save: "
                + new UndoRun(app.keys(), entry, Direction.UNDO)
                        .run(new ModelRun.Unwatched())
                        .doneCount());
        checkedRevision = cluster.revision();
    }

    private ModelLedger start(Kind kind, boolean withFaults) throws Exception {
        checkedRevision = cluster.revision();
        ModelTasks previews =
                new ModelTasks(app.keys(), cluster.snapshot(root, 0).keys());
        String source = root + "/a/b";
        List<String> selected = ModelRun.atOrBelow(source, previews.shown());
        ModelOperation operation = switch (kind) {
            case DELETE_DIRECTORY -> previews.delete(pick(List.of(List.of(source), List.of(source, root + "/c"))));
            case DELETE_KEYS -> previews.delete(selected);
            case MOVE -> previews.transfer(Plan.Kind.MOVE, source, root + "/c", OnExisting.OVERWRITE);
            case OVERLAPPING_MOVE -> previews.transfer(Plan.Kind.MOVE, source, root + "/a", OnExisting.OVERWRITE);
            case COPY -> previews.transfer(Plan.Kind.COPY, source, root + "/c", OnExisting.OVERWRITE);
            case TTL -> previews.setTtl(selected, pick(List.of(TtlRun.Notice.values())));
        };
        ModelLedger task = new ModelLedger(operation, new ModelOracle(cluster, root), foreign);
        tasks.add(task);
        // A TTL change has no preview: it applies to the keys as it finds them.
        if (withFaults && kind != Kind.TTL) {
            maybeWrite();
        }
        execute(task, Pass.APPLY, operation.job().apply(app.newTask(operation)), withFaults);
        return task;
    }

    /** Takes a few of the actions that the app offers, and then undoes the task. */
    private void finish(ModelLedger task) throws Exception {
        for (int left = random.nextInt(5);
                left > 0 && app.entry(task.operation()).isPresent();
                left--) {
            LoggedEntry entry = app.entry(task.operation()).orElseThrow();
            boolean canUndo = entry.hasAny(State.DONE);
            if (entry.summary().canContinue() && (!canUndo || random.nextInt(3) > 0)) {
                execute(task, entry.summary().pass(), app.keys().continuation(entry), true);
            } else {
                boolean redoes = entry.hasAny(State.UNDONE) && (!canUndo || random.nextBoolean());
                take(task, redoes ? Direction.REDO : Direction.UNDO, true);
            }
        }
        deliver();
        take(task, Direction.UNDO, false);
    }

    private void take(ModelLedger task, Direction direction, boolean withFaults) throws Exception {
        Optional<LoggedEntry> entry = app.entry(task.operation());
        if (entry.isPresent()) {
            execute(task, direction.pass(), new UndoRun(app.keys(), entry.get(), direction), withFaults);
        }
    }

    private void execute(ModelLedger task, Pass pass, Job job, boolean withFaults) throws Exception {
        var _ = follow(task);
        log.add(pass + " of " + task.operation().name());
        Path remains = folder.resolve("killed" + log.size());
        boolean hasLateRequest = link.holdsRequests() || hasUnseenDelivery;
        hasUnseenDelivery = false;
        int faultyWrite = withFaults ? random.nextInt(1 + random.nextInt(8)) : -1;
        isCancelled = false;
        link.beforeWrite(number -> {
            if (number == 0) {
                link.deliver();
            }
            if (number == faultyWrite) {
                strike(number, remains);
            }
        });
        TaskReport report = job.run(new ModelRun.Unwatched() {
            @Override
            public boolean isCancelled() {
                return isCancelled;
            }
        });
        link.restore();
        log.add("  %s: %s, %d failed, %d unknown"
                .formatted(
                        report.end(), report.applied().counts(), report.left().count(), report.unknownCount()));
        int writtenCount = follow(task);
        // After a late request, the report may have the totals of all passes. Those are checked once they are settled.
        if (!hasLateRequest) {
            task.checkReport(report, writtenCount);
        }
        task.checkFailures(report, pass);
        if (report.end() == TaskReport.End.COMPLETE && pass != Pass.UNDO && !hasLateRequest) {
            task.checkComplete(pass, blocked());
        }
        if (Files.exists(remains)) {
            app.close();
            app = new ModelApp(link, remains);
        }
        if (withFaults) {
            recover(task, hasLateRequest);
        } else {
            task.checkSettled(app.entry(task.operation()));
        }
    }

    private void strike(int number, Path remains) {
        maybeWrite();
        int choice = random.nextInt(8);
        if (choice == 0) {
            log.add("  Cancel at " + number);
            isCancelled = true;
        } else if (choice == 1) {
            log.add("  cut after " + number);
            link.fail(Fault.CUT_AFTERWARDS);
        } else {
            Fault[] faults = {pick(LOSSES), pick(LOSSES), pick(List.of(Fault.values()))};
            log.add("  " + List.of(faults) + " at " + number);
            link.fail(faults);
            // The finished tasks of a chain would not outlive the process.
            if (choice < 5 && !isChain) {
                log.add("  killed");
                app.copyFilesTo(remains);
            }
        }
    }

    private void recover(ModelLedger task, boolean hadLateRequest) throws Exception {
        disturb(task);
        // If a late request has not disturbed a pass that stopped early, the app finds it only before the next pass.
        app.settle(entry -> entry.isBusy() || hadLateRequest);
        hasUnseenDelivery = false;
        log.add("  settled");
        task.checkSettled(app.entry(task.operation()));
        disturb(task);
    }

    private void disturb(ModelLedger task) {
        maybeWrite();
        if (random.nextInt(3) == 0) {
            deliver();
        }
        boolean compacts = random.nextInt(4) == 0;
        if (compacts) {
            task.historyCompacted();
            foreign.revisions().add(cluster.put("/barrier", "", 0));
        }
        var _ = follow(task);
        if (compacts) {
            log.add("  compacted");
            cluster.compact(checkedRevision);
        }
    }

    private void deliver() {
        if (link.holdsRequests()) {
            log.add("  delivered");
            link.deliver();
            hasUnseenDelivery = true;
        }
    }

    private int follow(ModelLedger task) {
        task.findAmbiguous();
        long sinceRevision = checkedRevision;
        checkedRevision = cluster.revision();
        return checkedRevision == sinceRevision ? 0 : task.follow(sinceRevision);
    }

    private void maybeWrite() {
        if (!isBusy || random.nextInt(3) > 0) {
            return;
        }
        String key = root + pick(DIRECTORIES) + random.nextInt(KEYS_PER_DIRECTORY);
        foreign.touched().add(key);
        for (int left = 1 + random.nextInt(2); left > 0; left--) {
            if (random.nextInt(4) == 0) {
                log.add("  other client deletes " + key);
                foreign.deleted().add(key);
                foreign.revisions().add(cluster.delete(key));
            } else {
                log.add("  other client puts " + key);
                foreign.revisions().add(cluster.put(key, "other" + log.size(), random.nextBoolean() ? lease : 0));
            }
        }
    }

    /** Returns the keys that the second client has touched, and those that moves have tied to them. */
    private Set<String> blocked() {
        Set<String> keys = new HashSet<>(foreign.touched());
        boolean hasGrown = true;
        while (hasGrown) {
            hasGrown = tasks.stream().anyMatch(task -> task.spread(keys));
        }
        return keys;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
