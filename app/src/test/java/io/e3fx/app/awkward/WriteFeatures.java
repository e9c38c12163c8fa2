package io.e3fx.app.awkward;

import static io.e3fx.app.awkward.ReportedFailure.require;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.awkward.Cell.Expected;
import io.e3fx.app.awkward.Cell.Step;
import io.e3fx.app.awkward.FlatKeys.Entry;
import io.e3fx.app.session.ClusterLeases;
import io.e3fx.app.session.Revocation;
import io.e3fx.app.session.SnapshotSession;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.transport.RequestBudget.Priority;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.keyspace.plan.DeleteCount;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.KeyDifference;
import io.e3fx.keyspace.plan.OnExisting;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.PlanRun;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.tree.DeleteCounter;
import io.e3fx.keyspace.tree.PlanRows;
import io.e3fx.keyspace.tree.ShownRevisions;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import io.e3fx.keyspace.tree.TtlRun;
import io.e3fx.keyspace.undo.JournalDriver;
import io.e3fx.keyspace.undo.JournaledKeys;
import io.e3fx.launcher.recovery.Backup;
import io.e3fx.launcher.transfer.FileImport;
import io.e3fx.testkit.TestCluster;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Exercises the features that write keys, for {@link AwkwardClustersTest}. A feature with a preview passes two lambdas
 * to {@code check}. The first runs the preview, and returns the action to run when the user confirms. The second
 * describes the expected change to the keys.
 */
final class WriteFeatures {

    private static final OperationLimits LIMITS = OperationLimits.defaults();

    /** The virtual time after which the user cancels a task that is waiting for the cluster. */
    private static final Duration CANCEL_AFTER = Duration.ofSeconds(1);

    private final Cell cell;
    private final JournaledKeys keys;

    WriteFeatures(Cell cell) {
        this.cell = cell;
        keys = JournalDriver.journaled(cell.session().keys(), cell.clock());
    }

    void save() {
        Map<String, Entry> edited = cell.singleKeys();
        check(
                () -> {
                    List<KeyNode> opened = new ArrayList<>();
                    for (String name : edited.keySet()) {
                        opened.add(read(cell.single(name)));
                    }
                    return () -> opened.forEach(node -> require(
                            WriteOutcome.Applied.class,
                            keys.save(
                                    node.path().key(),
                                    Bytes.of("saved"),
                                    new Ttl.Unchanged(Optional.empty()),
                                    node.modRevision())));
                },
                after -> edited.forEach((name, entry) -> after.keys().put(name, new Entry("saved", entry.lease()))));
    }

    void create() {
        List<String> names =
                cell.singleKeys().keySet().stream().map(name -> name + "2").toList();
        cell.check(
                cell.fixture().keepsQuorum(),
                () -> names.forEach(name -> require(
                        WriteOutcome.Applied.class,
                        keys.create(FlatKeys.key(name).key(), Bytes.of("created"), Ttl.NONE))),
                after -> names.forEach(name -> after.keys().put(name, new Entry("created", 0))));
    }

    void delete(String path) {
        check(
                !cell.hasUnreadable(path),
                () -> previewDeletion(path),
                after -> after.keys().keySet().removeIf(FlatKeys.atOrBelow(path)));
    }

    void deleteSelection() {
        List<KeyNode> selection = ReadFeatures.selection(cell);
        check(
                () -> previewDeletion("/app/dir", selection),
                after -> after.keys().keySet().removeIf(FlatKeys.atOrBelow("/app/dir")));
    }

    void onlyPreviewDeletion() {
        cell.read(() -> previewDeletion("/app/dir"));
    }

    private Step previewDeletion(String path) throws EtcdException, InterruptedException {
        return previewDeletion(path, List.of(read(TreePath.of(path))));
    }

    /** Previews deleting a selection that consists of all keys at or below the path. */
    private Step previewDeletion(String path, List<KeyNode> selection) throws EtcdException, InterruptedException {
        Plan uncounted = PlanRows.deleting(selection, cell.session().revision());
        Plan plan = DeleteCounter.preview(keys, uncounted.deletes(), _ -> {}).planWithout(new BitSet());
        int count = ReportedFailure.require(
                        DeleteCount.Exact.class, plan.deleteCount().orElseThrow())
                .keys();
        assertThat(count)
                .as("the count in the confirmation")
                .isEqualTo(cell.keys(path).size());
        return apply(plan);
    }

    void move() {
        check(() -> previewTransfer(Plan.Kind.MOVE), after -> {
            after.overwritten().addAll(copies().keySet());
            after.keys().putAll(copies());
            after.keys().keySet().removeAll(cell.readable("/app").keySet());
        });
    }

    void copy() {
        check(() -> previewTransfer(Plan.Kind.COPY), this::addCopies);
    }

    void copySelection() {
        List<TreePath> selection = ReadFeatures.selection(cell).stream()
                .map(KeyNode::path)
                .filter(path -> !FlatKeys.name(path).equals("/app/dir"))
                .toList();
        Transfer transfer = Transfer.into(Plan.Kind.COPY, selection, TreePath.of("/other/dir"), TreePath.SLASH);
        check(
                () -> apply(planner().plan(transfer).with(OnExisting.OVERWRITE)),
                after -> after.keys().putAll(FlatKeys.filter(copies(), name -> name.startsWith("/other/dir/"))));
    }

    void onlyPreviewCopy() {
        cell.read(() -> previewTransfer(Plan.Kind.COPY));
    }

    private Step previewTransfer(Plan.Kind kind) throws EtcdException, InterruptedException {
        Plan plan = planner()
                .plan(Transfer.to(kind, TreePath.of("/app"), TreePath.of("/other")))
                .with(OnExisting.OVERWRITE);
        assertNamesUnreadable(plan.unreadable().source());
        return apply(plan);
    }

    /** The readable keys under {@code /app}, renamed to their destination under {@code /other}. */
    private Map<String, Entry> copies() {
        Map<String, Entry> copies = new TreeMap<>();
        cell.readable("/app").forEach((name, entry) -> copies.put(name.replaceFirst("/app", "/other"), entry));
        return copies;
    }

    /** A key that already has the value is not written, so it keeps its lease. */
    private void addCopies(Expected after) {
        copies().forEach((name, copy) ->
                after.keys().merge(name, copy, (old, _) -> old.value().equals(copy.value()) ? old : copy));
    }

    /** Imports a CSV file into {@code /app}, and deletes the keys there that are not in the file. */
    void importFile() throws IOException {
        List<String> names = List.of("dir/imported", "edited", "private/key");
        Path file = Files.writeString(
                cell.file("import.csv"),
                names.stream().map(name -> name + ",imported\n").collect(Collectors.joining("", "key,value\n", "")));
        check(
                () -> applyAll(
                        planner()
                                .compareFile(
                                        ImportSource.of(file),
                                        ReadOptions.DEFAULT,
                                        new KeyNaming(false, TreePath.SLASH),
                                        "/app",
                                        Plan.Kind.FROM_FILE,
                                        Scope.BOTH),
                        Plan.Unreadable::target),
                after -> {
                    Map<String, Entry> before = new TreeMap<>(after.keys());
                    after.keys().keySet().removeIf(name -> name.startsWith("/app/") && cell.isPermitted(name));
                    names.stream()
                            .map("/app/"::concat)
                            .filter(cell::isPermitted)
                            .forEach(name -> after.keys()
                                    .put(
                                            name,
                                            new Entry(
                                                    "imported",
                                                    before.containsKey(name)
                                                            ? before.get(name).lease()
                                                            : 0)));
                });
    }

    /** Imports new keys as {@code e3fx import} does. There is one for each existing key, with a TTL of its own. */
    void importWithTtls() throws Exception {
        List<String> names = IntStream.range(0, cell.keys("/app").size())
                .mapToObj("/app/imported%d"::formatted)
                .toList();
        Path file = Files.writeString(
                cell.file("import.csv"),
                IntStream.range(0, names.size())
                        .mapToObj(index -> names.get(index) + ",imported," + (3600 + index) + "\n")
                        .collect(Collectors.joining("", "key,value,ttl\n", "")));
        ConnectionSettings access = cell.session().access();
        try (SpooledFile spooled = new SpooledFile(file, "", '/', ReadOptions.DEFAULT);
                V3Client client = new V3Client(access.endpoints(), access.options())) {
            cell.check(
                    cell.fixture().keepsQuorum(),
                    () -> {
                        FileImport run = new FileImport(spooled, Plan.Kind.FROM_FILE, client, () -> false);
                        run.preview(_ -> {});
                        assertThat(run.apply(_ -> {}, _ -> {})).isTrue();
                    },
                    after -> names.forEach(name -> after.keys().put(name, new Entry("imported", FlatKeys.NEW_LEASE))));
        }
    }

    void restore() throws Exception {
        Map<String, Entry> saved = cell.readable("/app");
        Path file = cell.file("backup.db");
        TestCluster cluster = cell.cluster();
        try (OutputStream out = Files.newOutputStream(file)) {
            var client = (V3Client) cluster.otherClient(ApiVersion.V3);
            cell.run(() -> client.maintenance()
                    .snapshot(cluster.leader().orElseThrow().endpoint(), (part, _) -> {
                        out.write(part);
                        return true;
                    }));
        }
        cluster.deletePrefix("/app/dir/");
        List.of("/app/edited", "/app/later", "/app/private/key").forEach(name -> cluster.put(name, "later"));
        Set<String> current = cell.readable("/app").keySet();
        try (SnapshotSession backup =
                SnapshotSession.open(file, Backup.NEWEST, TreePath.SLASH, cell.clock(), _ -> {})) {
            check(
                    () -> applyAll(
                            planner()
                                    .compareSnapshot(
                                            backup.keys(), List.of(TreePath.of("/app")), _ -> Map.of(), Scope.BOTH),
                            Plan.Unreadable::target),
                    after -> {
                        after.keys().keySet().removeAll(current);
                        after.keys().putAll(saved);
                    });
        }
    }

    void compareAndApply() {
        var route = new Transfer.Route(TreePath.of("/app"), TreePath.of("/other"));
        check(
                () -> applyAll(
                        planner().compareDirectory(keys, Plan.Kind.COPY, route, Scope.BOTH), Plan.Unreadable::source),
                after -> {
                    after.keys()
                            .keySet()
                            .removeIf(FlatKeys.atOrBelow("/other")
                                    .and(name -> cell.isPermitted(name.replaceFirst("/other", "/app")))
                                    .and(Predicate.not(copies()::containsKey)));
                    addCopies(after);
                });
    }

    private TreePlanner planner() {
        return new TreePlanner(keys, LIMITS, cell.clock());
    }

    private Step applyAll(Differences preview, Function<Plan.Unreadable, List<KeyRange>> side) {

        assertNamesUnreadable(side.apply(preview.plan().unreadable()));
        BitSet cleared = preview.rows(KeyDifference.Kind.SAME);
        cleared.or(preview.rows(KeyDifference.Kind.BLOCKED));
        Plan plan = preview.planWithout(cleared);
        return apply(plan);
    }

    private void assertNamesUnreadable(List<KeyRange> ranges) {
        assertThat(cell.keys("/app").keySet())
                .as("the preview's unreadable ranges %s contain exactly the unreadable keys", ranges)
                .allMatch(name -> cell.isPermitted(name)
                        == ranges.stream()
                                .noneMatch(range ->
                                        range.contains(FlatKeys.key(name).key())));
    }

    void setTtl() {
        Map<String, Entry> selected = cell.readable("/app");
        List<TreePath> paths = selected.keySet().stream().map(cell::single).toList();
        var change = new TtlRun.Change.To(Duration.ofHours(2));
        cell.check(
                cell.fixture().keepsQuorum(),
                task(
                        KeyTally.of(KeyTally.Effect.UPDATE, paths.size()),
                        access -> new TtlRun(
                                access,
                                paths,
                                ShownRevisions.NONE,
                                change,
                                TtlRun.Notice.NOTIFY,
                                LIMITS,
                                cell.clock())),
                after -> selected.forEach(
                        (name, entry) -> after.keys().put(name, new Entry(entry.value(), FlatKeys.NEW_LEASE))));
    }

    void undoDelete() {
        undo(() -> previewDeletion("/app/dir"), Set.of());
    }

    void undoMove() {
        undo(() -> previewTransfer(Plan.Kind.MOVE), copies().keySet());
    }

    private void undo(Callable<Step> preview, Set<String> overwritten) {
        Map<String, Entry> original = cell.keys("/");
        cell.run(() -> preview.call().run());
        cell.check(cell.fixture().keepsQuorum(), () -> run(JournalDriver.undo(keys)), after -> {
            after.overwritten().addAll(overwritten);
            after.keys().clear();
            after.keys().putAll(original);
        });
    }

    void revokeLease() {
        ReadFeatures.deleteUnreadableKeys(cell);
        long id = cell.cluster().entry("/app/dir/leased").orElseThrow().lease();
        ClusterLeases leases = cell.session().leases().orElseThrow();
        check(
                () -> {
                    Lease shown = leases.read(leases.ids(0), Priority.VISIBLE).leases().stream()
                            .filter(lease -> lease.id() == id)
                            .findFirst()
                            .orElseThrow();
                    return () -> {
                        Revocation result =
                                leases.revoke(List.of(shown), () -> false).getFirst();
                        if (result.failure().isPresent()) {
                            throw result.failure().get();
                        }
                        assertThat(result.state()).isEqualTo(Revocation.State.REVOKED);
                    };
                },
                after -> {
                    after.leases().remove(id);
                    after.keys().values().removeIf(entry -> entry.lease() == id);
                });
    }

    private void check(Callable<Step> preview, Consumer<Expected> change) {
        check(true, preview, change);
    }

    private void check(boolean isPermitted, Callable<Step> preview, Consumer<Expected> change) {
        if (cell.fixture().keepsQuorum()) {
            cell.check(isPermitted, () -> preview.call().run(), change);
        } else {
            // This cluster loses its quorum after the preview, so applying the change may fail. A second preview must
            // fail, instead of showing stale keys.
            cell.check(false, cell.clock().call(preview), change);
            cell.run(() -> assertThatThrownBy(preview::call).isInstanceOf(EtcdException.class));
        }
    }

    private KeyNode read(TreePath key) throws EtcdException, InterruptedException {
        return keys.findInTree(key).orElseThrow();
    }

    private Step apply(Plan plan) {
        return task(plan.tally(), access -> new PlanRun(TreePlanner.destination(access), plan, LIMITS, cell.clock()));
    }

    private Step task(KeyTally confirmed, Function<KeyAccess, Job> work) {
        return () -> {
            KeyAccess together = keys.asOneEntry(new TaskLabel(TaskLabel.Activity.MOVE, "task"));
            TaskReport report = run(monitor ->
                    work.apply(together.withRetries(monitor::isCancelled)).run(monitor));
            assertThat(report.applied())
                    .as("the result matches the confirmation")
                    .isEqualTo(confirmed);
        };
    }

    private TaskReport run(Job job) {
        Instant deadline = cell.clock().instant().plus(CANCEL_AFTER);
        TaskReport report = job.run(new Job.Monitor() {
            @Override
            public boolean isCancelled() {
                return !cell.isFar() && cell.clock().instant().isAfter(deadline);
            }

            @Override
            public void progress(int doneCount, int totalCount) {}
        });
        if (!report.isAllDone()) {
            assertThat(report.doneCount()).as("steps done in %s", report).isZero();
            throw new ReportedFailure(report);
        }
        return report;
    }
}
