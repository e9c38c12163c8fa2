package io.e3fx.keyspace.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.session.Session;
import io.e3fx.app.session.SnapshotSession;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.plan.OnExisting;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.run.LogFile;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskLabel.Activity;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import io.e3fx.keyspace.tree.TtlRun;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.undo.ModelCluster.Entry;
import io.e3fx.keyspace.undo.ModelOracle.Edit;
import io.e3fx.keyspace.undo.ModelOracle.Verdict;
import io.e3fx.keyspace.undo.ModelPlans.User;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** One run of the model test for a single seed: random operations and undos in a dedicated directory. */
final class ModelRun {

    private static final int OPERATIONS = 24;
    private static final int WIDE_KEYS = 30;
    static final long LEASE_SECONDS = 120;
    private static final List<String> DIRECTORIES = List.of("/a", "/b", "/c");

    /**
     * The suffixes from which random keys are built. Some are deliberately prefixes of others, so that a key can also
     * be a directory.
     */
    private static final List<String> NAMES = List.of("", "/1", "/2", "/2/x", "/3", "/sub", "/sub/1", "/sub/2");

    private static final Scheduler CLOCK = Scheduler.SYSTEM;

    /**
     * What the test remembers about an operation, to check its undo later.
     *
     * @param groups the groups of edits that the operation's journal entry may contain
     * @param revision the revision at which the operation was previewed
     */
    private record Recorded(List<List<Edit>> groups, long revision) {}

    private final Random random;
    private final String root;
    private final Session session;
    private final User admin;
    private final User restricted;
    private final Path folder;
    private final Set<Long> revokedLeases = new HashSet<>();
    private final ModelCluster cluster;
    private final ModelFaults faults;
    private final ModelOracle oracle;
    private final JournaledKeys keys;
    private final List<Long> leases = new ArrayList<>();
    private final Set<Long> foreignRevisions = ConcurrentHashMap.newKeySet();
    private final Map<Long, Recorded> recorded = new HashMap<>();
    private final List<String> log = new ArrayList<>();
    private int valueCount;
    private boolean isWide;

    /** A snapshot file, and the keys of this run that it contains. */
    private record Backup(SnapshotSession session, Map<String, Entry> keys) {}

    /**
     * Creates a run.
     *
     * @param restrictedSession a session whose user may access only some of the keys in this run's directory
     */
    ModelRun(
            long seed,
            Session session,
            Session restrictedSession,
            ModelCluster cluster,
            ModelFaults faults,
            Path folder) {
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.root = "/seed" + seed;
        this.session = session;
        this.cluster = cluster;
        this.faults = faults;
        this.oracle = new ModelOracle(cluster, root);
        this.folder = folder;
        this.admin = new User(session, _ -> true);
        this.restricted =
                new User(restrictedSession, key -> !key.startsWith(root + "/a/sub/") && !key.equals(root + "/c"));
        this.keys = journaled(session, new JournalHolder(JournalLimits.defaults(), LogFile::temporary, () -> {}));
    }

    private static JournaledKeys journaled(KeyspaceSession of, JournalHolder journalHolder) {
        return new JournaledKeys(of.keys(), journalHolder, JournalLimits.defaults(), CLOCK, _ -> {}, new OwnWrites())
                .forChange(ChangeId.random());
    }

    /** The operations so far, with their faults and reports. */
    List<String> log() {
        return log;
    }

    void run() throws Exception {
        String user = restricted.session().access().credentials().orElseThrow().user();
        cluster.addUser(user);
        cluster.permit(user, root, root + "/a/sub/");
        cluster.permit(user, root + "/a/sub0", root + "/c");
        cluster.permit(user, root + "/c/", root + "0");
        leases.addAll(List.of(cluster.grant(LEASE_SECONDS), cluster.grant(LEASE_SECONDS)));
        Map.of(
                        "/a/z",
                        "after the unreadable range",
                        "/a/2",
                        "same",
                        "/b/2",
                        "same",
                        "/b/2/x",
                        "below",
                        "/a/sub/1",
                        "unreadable",
                        "/b/sub/1",
                        "unreadable",
                        "/c",
                        KeyEntry.MARKER.text(),
                        "/c/2",
                        "parent",
                        "/c/2/x",
                        "child")
                .forEach((name, value) -> cluster.put(root + name, value, 0));
        cluster.put(root + "/c/1", "leased", leases.getFirst());
        Path file = folder.resolve("backup.db");
        cluster.saveBackup(file);
        try (SnapshotSession snapshot =
                SnapshotSession.open(file, io.e3fx.launcher.recovery.Backup.NEWEST, '/', CLOCK, _ -> {})) {
            Backup backup = new Backup(snapshot, cluster.snapshot(root, 0).keys());
            runAwkwardCases(backup);
            runRandomOperations(backup);
            runWideOperations();
            compareRenewedKeys();
            undoAfterExpiry();
        }
        leases.forEach(cluster::revoke);
    }

    /** Runs the edge cases that random operations would reach only with some seeds. */
    private void runAwkwardCases(Backup backup) throws Exception {
        List<String> listed = new ArrayList<>();
        restricted.session().keys().list(TreePath.of(root), new Listing() {
            @Override
            public void begin() {
                listed.clear();
            }

            @Override
            public void child(KeyNode child) {
                listed.add(child.path().label());
            }

            @Override
            public void received(long bytes) {}
        });
        assertThat(listed).as("directories that span several permitted ranges").containsExactly("a", "b", "c");
        runWithoutFaults(
                plans(admin).compare(restricted, root + "/a", root + "/b").orElseThrow());
        cluster.put(root + "/c/1", "overwritten", leases.getFirst());
        cluster.delete(root + "/c");
        cluster.delete(root + "/c/2/x");
        runWithoutFaults(plans(admin).restore(backup.session(), backup.keys(), root, revokedLeases));
        runWithoutFaults(plans(admin)
                .importCsv(folder.resolve("keys.csv"), Map.of("2/x/y", "imported"), root + "/c", Scope.SOURCE_ONLY));
    }

    private void runWithoutFaults(ModelOperation operation) {
        long revision = cluster.revision();
        log.add(operation.name());
        TaskReport report = operation.job().apply(session.keys()).run(new Unwatched());
        Verdict verdict = oracle.judge(operation.requested(), revision, Set.of());
        assertThat(verdict.left()).isEmpty();
        checkReport(report, verdict, true);
    }

    private ModelPlans plans(User user) {
        return new ModelPlans(user, cluster.snapshot(root, 0).keys());
    }

    private void runRandomOperations(Backup backup) throws Exception {
        for (int i = 0; i < OPERATIONS; i++) {
            leases.forEach(cluster::keepAlive);
            while (cluster.snapshot(root, 0).keys().size() < 6) {
                IntStream.range(0, 5).forEach(_ -> foreignPut(randomKey()).run());
            }
            if (random.nextInt(25) == 0) {
                revokedLeases.add(leases.getFirst());
                cluster.revoke(leases.set(0, cluster.grant(LEASE_SECONDS)));
                foreignRevisions.add(cluster.put("/barrier", "", 0));
            }
            switch (random.nextInt(10)) {
                case 0, 1, 2 -> take(Direction.UNDO);
                case 3 -> take(Direction.REDO);
                default -> operate(backup);
            }
        }
    }

    /** Moves or copies so many keys that several transactions are in flight when the fault strikes, and undoes that. */
    private void runWideOperations() throws Exception {
        isWide = true;
        leases.forEach(cluster::keepAlive);
        IntStream.range(0, WIDE_KEYS)
                .forEach(i -> foreignPut(root + "/a/wide" + i).run());
        long revision = cluster.revision();
        Plan.Kind kind = pick(List.of(Plan.Kind.MOVE, Plan.Kind.MOVE, Plan.Kind.COPY));
        operate(
                transfer(
                        kind,
                        root + "/a",
                        root + "/b",
                        cluster.snapshot(root, revision).keys()),
                admin,
                revision);
        take(Direction.UNDO);
        take(Direction.REDO);
        isWide = false;
    }

    /** Compares every combination of equal and different values with renewed and permanent keys. */
    private void compareRenewedKeys() throws Exception {
        leases.forEach(cluster::keepAlive);
        Map<String, Entry> pairs = new TreeMap<>();
        for (int i = 0; i < 8; i++) {
            pairs.put(root + "/s/" + i, new Entry(i < 4 ? "ready" : "new", i % 2 == 0 ? 0 : leases.getFirst()));
            pairs.put(root + "/t/" + i, new Entry("ready", i % 4 < 2 ? 0 : leases.getLast()));
        }
        cluster.putAll(pairs, 6);
        runWithoutFaults(plans(admin).compareAsOffered(root + "/s", root + "/t"));
    }

    /**
     * Gives renewed and permanent keys a TTL, lets them expire, and undoes that. Revoking stands in for the wait, because
     * that is how etcd expires a lease. One key is deleted while its lease lives, and must stay deleted.
     */
    private void undoAfterExpiry() {
        String directory = root + "/t";
        Map<String, Entry> before = new TreeMap<>(cluster.snapshot(directory, 0).keys());
        Job earlyUndo = setTtl(directory, before);
        cluster.delete(directory + "/0");
        before.remove(directory + "/0");
        assertThat(earlyUndo.run(new Unwatched()).failures()).hasSize(1);
        assertThat(cluster.snapshot(directory, 0).keys()).isEqualTo(before);

        Job undo = setTtl(directory, before);
        List<Long> granted = cluster.snapshot(directory, 0).keys().values().stream()
                .map(Entry::lease)
                .distinct()
                .toList();
        assertThat(granted).hasSize(1);
        cluster.revoke(granted.getFirst());
        List<List<Edit>> restored = before.keySet().stream()
                .map(key -> List.of(new Edit(key, Optional.empty(), Optional.of(before.get(key)))))
                .toList();
        operate(new ModelOperation("UNDO after expiry", restored, true, _ -> undo), admin, cluster.revision());
    }

    /** Gives the keys a TTL, and returns the undo of that. */
    private Job setTtl(String directory, Map<String, Entry> shown) {
        ModelOperation setTtl =
                new ModelTasks(keys, shown).setTtl(List.copyOf(shown.keySet()), pick(List.of(TtlRun.Notice.values())));
        JournaledKeys task = keys.asOneEntry(new TaskLabel(Activity.TTL, directory));
        assertThat(setTtl.job()
                        .apply(task.withRetries(() -> false))
                        .run(new Unwatched())
                        .failures())
                .isEmpty();
        JournalEntry entry =
                keys.journalHolder().journal().entry(task.entryNumber()).orElseThrow();
        return new UndoRun(keys.withRetries(() -> false), entry, Direction.UNDO);
    }

    private void operate(Backup backup) throws Exception {
        long revision = cluster.revision();
        Map<String, Entry> shown = cluster.snapshot(root, revision).keys();
        if (shown.isEmpty()) {
            return;
        }
        String key = pick(List.copyOf(shown.keySet()));
        String directory = key.substring(0, root.length() + 2);
        // Exclude operations 11 (save) and 12 (set TTL) if the key is a directory marker of e3w, a web UI for etcd. The
        // editor cannot open such a key.
        int kind = random.nextInt(shown.get(key).value().equals(KeyEntry.MARKER.text()) ? 11 : 13);
        User user = kind < 5 ? pick(List.of(admin, restricted)) : admin;
        ModelPlans plans = new ModelPlans(user, shown);
        ModelOperation operation = switch (kind) {
            case 0, 1 -> {
                Optional<ModelOperation> compared =
                        plans.compare(pick(List.of(admin, restricted)), directory, otherDirectory(directory));
                yield compared.isPresent() ? compared.get() : restore(plans, backup);
            }
            case 2 -> importCsv(plans);
            case 3, 4 -> restore(plans, backup);
            case 5, 6 -> transfer(Plan.Kind.MOVE, directory, otherDirectory(directory), shown);
            case 7 -> transfer(Plan.Kind.COPY, directory, otherDirectory(directory), shown);
            case 8 -> transfer(Plan.Kind.MOVE, key, otherKey(key, shown), shown);
            case 9, 10 -> new ModelTasks(keys, shown).delete(List.of(random.nextInt(4) > 0 ? directory : key));
            case 11 -> new ModelTasks(keys, shown).save(key, randomKey(), "app" + valueCount++);
            default -> new ModelTasks(keys, shown).setTtl(List.of(key), pick(List.of(TtlRun.Notice.values())));
        };
        operate(operation, user, revision);
    }

    private void operate(ModelOperation operation, User user, long revision) {
        JournaledKeys together = journaled(user.session(), keys.journalHolder())
                .asOneEntry(new TaskLabel(Activity.MOVE, operation.name()));
        Verdict verdict = execute(operation, together, revision);
        for (List<Edit> group : verdict.left()) {
            if (needsForbiddenLease(group, user, revision)) {
                continue;
            }
            assertThat(group.stream().map(Edit::key))
                    .as("a group is left only because of a conflict")
                    .anyMatch(verdict.foreignKeys()::contains);
        }
        List<List<Edit>> groups = new ArrayList<>(verdict.applied());
        groups.addAll(verdict.preempted());
        recorded.put(together.entryNumber(), new Recorded(groups, revision));
    }

    /**
     * Whether the edits use a lease that also holds a key that the user may not write. etcd rejects a put with such a
     * lease, except that etcd 3.4 does not check puts inside a transaction.
     */
    private boolean needsForbiddenLease(List<Edit> group, User user, long sinceRevision) {
        Set<Long> needed = group.stream()
                .flatMap(edit -> edit.after().stream())
                .map(Entry::lease)
                .filter(lease -> lease != 0)
                .collect(Collectors.toSet());
        return !needed.isEmpty()
                && LongStream.rangeClosed(sinceRevision, cluster.revision())
                        .boxed()
                        .flatMap(revision -> cluster.snapshot(root, revision).keys().entrySet().stream())
                        .anyMatch(key -> needed.contains(key.getValue().lease())
                                && !user.isPermitted().test(key.getKey()));
    }

    private void take(Direction direction) {
        Journal journal = keys.journalHolder().journal();
        Optional<JournalEntry> entry = direction == Direction.UNDO ? journal.nextUndo() : journal.nextRedo();
        if (entry.isEmpty()) {
            return;
        }
        Recorded original = recorded.get(entry.get().number());
        List<List<Edit>> requested = original.groups().stream()
                .map(group -> group.stream()
                        .map(edit -> direction == Direction.UNDO ? undone(edit) : edit)
                        .toList())
                .toList();
        ModelOperation operation = new ModelOperation(
                direction + " of " + entry.get().label().subject(),
                requested,
                true,
                _ -> new UndoRun(keys.withRetries(() -> false), entry.get(), direction));
        Verdict verdict = execute(operation, keys, cluster.revision());
        if (foreignRevisions.stream().allMatch(revision -> revision <= original.revision())) {
            assertThat(verdict.left()).as("nobody has interfered").isEmpty();
        }
    }

    /** If an edit has moved a key to a lease that is now gone, its undo creates the key again. */
    private Edit undone(Edit edit) {
        boolean hasExpired = edit.changesLease()
                && revokedLeases.contains(edit.after().orElseThrow().lease());
        return hasExpired ? new Edit(edit.key(), Optional.empty(), edit.before()) : edit.inverse();
    }

    /** Runs an operation with an injected fault and a concurrent writer, and compares its report with the cluster. */
    private Verdict execute(ModelOperation operation, KeyAccess access, long previewRevision) {
        List<String> involved = operation.requested().stream()
                .flatMap(List::stream)
                .map(Edit::key)
                .toList();
        ModelFaults.Kind fault = pick(List.of(ModelFaults.Kind.values()));
        // The concurrent client must not delete keys while a request is delayed. A delayed create would be applied
        // after such a delete, because its guard cannot detect that the key was created and deleted again.
        boolean mayDelete = fault != ModelFaults.Kind.DELAY_REQUEST && fault != ModelFaults.Kind.DELAY_PAST_END;
        if (!operation.name().startsWith("TTL") && random.nextInt(3) == 0) {
            foreignWrite(involved, true).run();
        }
        Runnable concurrently = random.nextBoolean() ? foreignWrite(involved, mayDelete) : () -> {};
        // For a TTL task, inject the fault and the concurrent write only after the task's initial reads. An earlier
        // write would change what the task is expected to do.
        int skipped = operation.name().startsWith("TTL") ? 2 : Math.max(0, random.nextInt(6) - 3);
        Runnable arm = () -> faults.arm(fault, root, skipped, () -> {
            foreignRevisions.add(cluster.put("/barrier", "", 0));
            concurrently.run();
        });
        log.add(operation.name() + " with " + fault);
        // The first transaction is sent alone. A fault that is armed after it hits a round of concurrent ones.
        if (!isWide) {
            arm.run();
        }
        AtomicBoolean isArmed = new AtomicBoolean(!isWide);
        TaskReport report = operation
                .job()
                .apply(access.withRetries(() -> false))
                .run(new Unwatched() {
                    @Override
                    public void progress(int doneCount, int totalCount) {
                        if (doneCount > 0 && !isArmed.getAndSet(true)) {
                            arm.run();
                        }
                    }
                });
        faults.disarm();
        log.add("  %d of %d done, left: %s"
                .formatted(
                        report.doneCount(),
                        report.totalCount(),
                        report.failures().stream()
                                .map(failure -> failure.getClass().getSimpleName() + " " + failure.key())
                                .toList()));
        Verdict verdict = oracle.judge(operation.requested(), previewRevision, foreignRevisions);
        checkReport(report, verdict, operation.countsGroups());
        return verdict;
    }

    private static void checkReport(TaskReport report, Verdict verdict, boolean countsGroups) {
        int applied = verdict.applied().size();
        int possible = applied + verdict.preempted().size();
        assertThat(report.end()).isEqualTo(TaskReport.End.COMPLETE);
        assertThat(report.failures())
                .as("outcomes are resolved")
                .noneMatch(
                        failure -> failure instanceof TaskFailure.Unsuccessful(var _, WriteOutcome.Unknown _, var _));
        boolean isOneStep = !countsGroups && report.totalCount() == 1;
        assertThat(report.doneCount())
                .as("steps reported as done")
                .isBetween(isOneStep ? Math.min(1, applied) : applied, possible);
        assertThat(report.failures().isEmpty()).isEqualTo(report.doneCount() == report.totalCount());
        Set<String> failed = report.failures().stream()
                .map(failure -> failure.key().bytes().text())
                .collect(Collectors.toSet());
        assertThat(verdict.applied().stream().flatMap(List::stream).map(Edit::key))
                .as("keys reported as left")
                .noneMatch(key -> failed.contains(key) && !verdict.foreignKeys().contains(key));
    }

    private ModelOperation restore(ModelPlans plans, Backup backup) throws Exception {
        String path = pick(List.of(
                root, root + pick(DIRECTORIES), pick(List.copyOf(backup.keys().keySet()))));
        return plans.restore(backup.session(), backup.keys(), path, revokedLeases);
    }

    private ModelOperation importCsv(ModelPlans plans) throws Exception {
        Map<String, String> values = new TreeMap<>();
        for (int i = 0; i < 4; i++) {
            values.put(pick(NAMES.subList(1, NAMES.size())).substring(1), "file" + valueCount++);
        }
        return plans.importCsv(
                folder.resolve("keys.csv"), values, root + pick(DIRECTORIES), pick(List.of(Scope.values())));
    }

    private String otherDirectory(String directory) {
        return pick(DIRECTORIES.stream()
                .map(root::concat)
                .filter(other -> !other.equals(directory))
                .toList());
    }

    /**
     * Picks a random destination for moving the key. If other keys exist below the key, avoids its ancestors and
     * descendants.
     */
    private String otherKey(String key, Map<String, Entry> shown) {
        String other = randomKey();
        boolean isNested = other.startsWith(key + "/") || key.startsWith(other + "/");
        return other.equals(key) || (isNested && atOrBelow(key, shown).size() > 1) ? otherKey(key, shown) : other;
    }

    private ModelOperation transfer(Plan.Kind kind, String source, String target, Map<String, Entry> shown)
            throws Exception {
        OnExisting onExisting = pick(List.of(OnExisting.SKIP, OnExisting.OVERWRITE));
        return new ModelTasks(keys, shown).transfer(kind, source, target, onExisting);
    }

    /**
     * Returns an action that makes a random write as a concurrent client. The write usually targets one of the
     * {@code involved} keys, or a key in the same directory.
     */
    private Runnable foreignWrite(List<String> involved, boolean mayDelete) {
        String near = involved.isEmpty() ? randomKey() : pick(involved);
        String key = random.nextBoolean() ? near : near.substring(0, root.length() + 2) + pick(NAMES);
        return mayDelete && random.nextInt(3) == 0 ? () -> foreignRevisions.add(cluster.delete(key)) : foreignPut(key);
    }

    private Runnable foreignPut(String key) {
        String value = "other" + valueCount++;
        long lease = random.nextBoolean() ? pick(leases) : 0;
        return () -> foreignRevisions.add(cluster.put(key, value, lease));
    }

    private String randomKey() {
        return root + pick(DIRECTORIES) + pick(NAMES);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    static List<String> atOrBelow(String path, Map<String, Entry> shown) {
        return shown.keySet().stream()
                .filter(key -> key.equals(path) || key.startsWith(path + "/"))
                .toList();
    }

    static class Unwatched implements Job.Monitor {
        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void progress(int doneCount, int totalCount) {}
    }
}
