package io.e3fx.keyspace.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.keyspace.plan.OnExisting;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.run.Evidence;
import io.e3fx.keyspace.tree.TtlRun;
import io.e3fx.keyspace.undo.ModelCluster.Entry;
import io.e3fx.keyspace.undo.ModelLink.Fault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Kills the app during a task, and restarts it in a clone: a cluster with the same ID, and the same keys and revisions up
 * to the task. The journal even has the same address for both. The clone and the journal must stay unchanged.
 */
record ModelClones(ModelCluster cluster, ModelLink link, ModelCluster twin, ModelLink twinLink) {
    private static final List<Fault> FAULTS = List.of(Fault.LOSE_REQUEST, Fault.LOSE_RESPONSE);

    /** Runs one episode. Five consecutive seeds cover all kinds of task. */
    void run(long seed, Path folder) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        String root = "/clone" + seed;
        Map<String, Entry> keys = fillBoth(root);
        long clonedRevision = cluster.revision();
        Path remains = folder.resolve("killed" + seed);
        ModelOperation task;
        try (ModelApp app = new ModelApp(link, folder.resolve("first" + seed))) {
            task = preview(seed, new ModelTasks(app.keys(), keys), root);
            // A directory is deleted by one transaction.
            int faultyWrite = seed % 5 == 0 ? 0 : random.nextInt(6);
            link.beforeWrite(number -> {
                if (number == faultyWrite) {
                    app.copyFilesTo(remains);
                    link.fail(FAULTS.get(random.nextInt(FAULTS.size())));
                }
            });
            var _ = task.job().apply(app.newTask(task)).run(new ModelRun.Unwatched());
            link.restore();
        }
        boolean hasWritten = cluster.revision() > clonedRevision;
        if (random.nextBoolean()) {
            catchUp(twin, cluster);
        }
        if (random.nextBoolean()) {
            twin.compact(twin.put("/barrier", "", 0));
        }
        tryInTwin(task, remains);

        try (ModelApp app = new ModelApp(link, remains)) {
            assertThat(app.keys().settle(app.entry(task).orElseThrow(), false))
                    .isEqualTo(hasWritten ? Evidence.CONFIRMED : Evidence.NONE);
            app.settle(LoggedEntry::isBusy);
            assertThat(app.keys()
                            .continuation(app.entry(task).orElseThrow())
                            .run(new ModelRun.Unwatched())
                            .failures())
                    .isEmpty();
            assertThat(cluster.snapshot(root, 0).keys()).isNotEqualTo(keys);
            var _ = new UndoRun(app.keys(), app.entry(task).orElseThrow(), Journal.Direction.UNDO)
                    .run(new ModelRun.Unwatched());
            assertThat(cluster.snapshot(root, 0).keys()).isEqualTo(keys);
        }
    }

    private void tryInTwin(ModelOperation task, Path remains) throws Exception {
        long revision = twin.revision();
        try (ModelApp app = new ModelApp(twinLink, remains)) {
            LoggedEntry entry = app.entry(task).orElseThrow();
            byte[] journal = Files.readAllBytes(entry.log().file().location());
            var _ = app.keys().continuation(entry).run(new ModelRun.Unwatched());
            var _ = new UndoRun(app.keys(), entry, Journal.Direction.UNDO).run(new ModelRun.Unwatched());
            assertThat(app.keys().settle(entry, false)).isNotEqualTo(Evidence.CONFIRMED);
            assertThat(entry.log().file().location()).hasBinaryContent(journal);
        }
        assertThat(twin.revision()).isEqualTo(revision);
    }

    private Map<String, Entry> fillBoth(String root) {
        catchUp(twin, cluster);
        catchUp(cluster, twin);
        Map<String, Entry> keys = new TreeMap<>();
        for (int i = 0; i < 24; i++) {
            keys.put(root + "/a/" + i, new Entry("value" + i, 0));
        }
        cluster.putAll(keys, 6);
        twin.putAll(keys, 6);
        return keys;
    }

    private static void catchUp(ModelCluster behind, ModelCluster ahead) {
        for (long left = ahead.revision() - behind.revision(); left > 0; left--) {
            behind.put("/barrier", "", 0);
        }
    }

    private static ModelOperation preview(long seed, ModelTasks tasks, String root) throws Exception {
        List<String> keys = List.copyOf(tasks.shown().keySet());
        return switch (Math.floorMod(seed, 5)) {
            case 0 -> tasks.delete(List.of(root + "/a"));
            case 1 -> tasks.delete(keys);
            case 2 -> tasks.transfer(Plan.Kind.MOVE, root + "/a", root + "/b", OnExisting.SKIP);
            case 3 -> tasks.transfer(Plan.Kind.COPY, root + "/a", root + "/b", OnExisting.SKIP);
            default -> tasks.setTtl(keys, TtlRun.Notice.NOTIFY);
        };
    }
}
