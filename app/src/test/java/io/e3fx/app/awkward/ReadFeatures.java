package io.e3fx.app.awkward;

import static io.e3fx.app.awkward.ReportedFailure.require;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.awkward.FlatKeys.Entry;
import io.e3fx.app.cluster.health.MemberComparisonDriver;
import io.e3fx.app.keys.importexport.ExportViewModel;
import io.e3fx.app.keys.search.SearchDriver;
import io.e3fx.app.session.activity.ActivityMeter;
import io.e3fx.app.session.activity.ClusterActivity;
import io.e3fx.app.session.history.Deletion;
import io.e3fx.app.session.history.PastKeys;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.Role;
import io.e3fx.client.auth.User;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyHistory;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.transport.RequestBudget.Priority;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.files.SaveTarget;
import io.e3fx.keyspace.formats.FileFormat;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.launcher.usage.ClusterScan;
import io.e3fx.testkit.TestMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The read-only features that {@link AwkwardClustersTest} exercises. Each must return exactly the current readable
 * keys, or report what it could not read.
 */
final class ReadFeatures {

    private static final long ALL_REVISIONS = 1000;

    /** The length of the lists of the largest and the busiest keys. */
    private static final int LISTED_KEYS = 100;

    private ReadFeatures() {}

    static void tree(Cell cell) {
        cell.read(() -> assertKeys(
                expand(cell.session().keys(), TreePath.ROOT, path -> !Crowd.contains(FlatKeys.name(path))).stream()
                        .map(KeyNode::path)
                        .toList(),
                FlatKeys.filter(
                        cell.readable("/"), name -> !Crowd.contains(name.substring(0, name.lastIndexOf('/'))))));
    }

    /** Lists every directory without values, as the tree does. */
    static List<KeyNode> expand(KeyAccess keys, TreePath directory) throws EtcdException, InterruptedException {
        return expand(keys, directory, _ -> true);
    }

    private static List<KeyNode> expand(KeyAccess keys, TreePath directory, Predicate<TreePath> isOpened)
            throws EtcdException, InterruptedException {
        List<KeyNode> expanded = new ArrayList<>();
        for (KeyNode child : children(keys, directory)) {
            if (!(child instanceof DirectoryNode)) {
                expanded.add(child);
            } else if (isOpened.test(child.path())) {
                expanded.addAll(expand(keys, child.path(), isOpened));
            }
        }
        return expanded;
    }

    static List<KeyNode> children(KeyAccess keys, TreePath directory) throws EtcdException, InterruptedException {
        List<KeyNode> children = new ArrayList<>();
        KeyAccess.Lookup listed = keys.list(directory, new Listing() {
            @Override
            public void begin() {
                children.clear();
            }

            @Override
            public void child(KeyNode child) {
                children.add(child);
            }

            @Override
            public boolean wantsValues() {
                return false;
            }

            @Override
            public void received(long bytes) {}
        });
        if (listed.node().isEmpty()) {
            throw new ReportedFailure(listed);
        }
        return children;
    }

    static void search(Cell cell) {
        cell.read(() -> assertHits(
                cell,
                SearchDriver.inValues(cell.session().keys(), "d"),
                entry -> entry.value().contains("d")));
    }

    static void searchNames(Cell cell) {
        cell.read(() -> assertKeys(
                SearchDriver.inNames(cell.session().keys(), "key").keys(),
                FlatKeys.filter(cell.readable("/"), name -> name.contains("key"))));
    }

    static void expiringSoon(Cell cell) {
        cell.read(() -> assertHits(
                cell,
                SearchDriver.expiringWithinAnHour(cell.session().keys()),
                entry -> entry.lease() != 0
                        && cell.store().leases().byId().get(entry.lease()).ttlSeconds() <= 3600));
    }

    private static void assertHits(Cell cell, SearchDriver search, Predicate<Entry> isHit) {
        Map<String, Entry> readable = cell.readable("/");
        assertKeys(search.keys(), FlatKeys.filter(readable, name -> isHit.test(readable.get(name))));
        assertThat(search.hasUnreadable()).isEqualTo(cell.hasUnreadable("/"));
    }

    static void export(Cell cell) {
        cell.read(() -> {
            Path file = export(cell, FileFormat.ETCDCTL, "/app", List.of(TreePath.of("/app")));
            assertThat(Pattern.compile("\"key\"\\s*:\\s*\"(.*?)\"[^}]*\"value\"\\s*:\\s*\"(.*?)\"")
                            .matcher(Files.readString(file))
                            .results()
                            .map(pair -> List.of(decode(pair.group(1)), decode(pair.group(2)))))
                    .containsExactlyInAnyOrderElementsOf(cell.readable("/app").entrySet().stream()
                            .map(pair -> List.of(pair.getKey(), pair.getValue().value()))
                            .toList());
        });
    }

    static void exportWithTtls(Cell cell) {
        cell.read(() -> assertTtls(cell, export(cell, FileFormat.CSV, "/app/dir", List.of(TreePath.of("/app/dir")))));
    }

    static void exportSelection(Cell cell) {
        List<TreePath> selection = selection(cell).stream().map(KeyNode::path).toList();
        cell.read(() -> assertTtls(cell, export(cell, FileFormat.CSV, "/app/dir", selection)));
    }

    /** All rows of {@code /app/dir}, as the user selects them in the tree. */
    static List<KeyNode> selection(Cell cell) {
        return cell.clock().call(() -> children(cell.session().keys(), TreePath.of("/app/dir")));
    }

    private static void assertTtls(Cell cell, Path csv) throws IOException {
        assertThat(Files.readAllLines(csv).stream().filter(line -> line.matches(".*,\\d+,\\w*")))
                .as("the rows with a TTL")
                .hasSize((int) cell.readable("/app/dir").values().stream()
                        .filter(entry -> entry.lease() != 0)
                        .count());
    }

    /** Exports a selection that consists of all keys at or below the path. */
    private static Path export(Cell cell, FileFormat format, String path, List<TreePath> selection) {
        Queue<Runnable> work = new ArrayDeque<>();
        Background background = new Background(work::add, new FxMailbox(cell.clock(), Runnable::run));
        Path file = cell.file("export." + format.extension());
        try (var model = new ExportViewModel(cell.session().keys(), TreePath.SLASH, background)) {
            model.formatProperty().set(format);
            model.includesLeasedProperty().set(true);
            model.read(selection);
            drain(work);
            var ready = require(
                    ExportViewModel.State.Ready.class, model.stateProperty().get());
            if (format == FileFormat.ETCDCTL) {
                // Only this format can hold every name.
                assertThat(ready.keyCount()).isEqualTo(cell.readable(path).size());
            }
            assertThat(ready.losses().counts().containsKey(Loss.UNREADABLE)).isEqualTo(cell.hasUnreadable(path));
            model.write(SaveTarget.keeping(file), _ -> {});
            drain(work);
        } finally {
            drain(work);
        }
        return file;
    }

    private static void drain(Queue<Runnable> work) {
        while (!work.isEmpty()) {
            work.remove().run();
        }
    }

    private static String decode(String base64) {
        return FlatKeys.text(Base64.getDecoder().decode(base64));
    }

    static void count(Cell cell) {
        cell.read(() -> assertThat(cell.session()
                        .keys()
                        .revisions()
                        .orElseThrow()
                        .count(TreePath.of("/app").deleteAll()))
                .isEqualTo(cell.readable("/app").size()));
    }

    static void storageScan(Cell cell) {
        ClusterScan scan = cell.session().usageScan().orElseThrow();
        cell.read(() -> {
            var usage = scan.run(Bytes.EMPTY, TreePath.SLASH, (_, _) -> {});
            assertThat(usage.largest().stream()
                            .map(node -> FlatKeys.text(node.name().toArray())))
                    .doesNotHaveDuplicates()
                    .hasSize(Math.min(LISTED_KEYS, cell.readable("/").size()))
                    .isSubsetOf(cell.readable("/").keySet());
            assertThat(usage.root().keys()).isEqualTo(cell.readable("/").size());
            assertThat(usage.isRestricted()).isEqualTo(cell.hasUnreadable("/"));
        });
    }

    static void activity(Cell cell) {
        ClusterActivity activity = cell.session().activity().orElseThrow();
        List<ActivityMeter.Rates> reports = new CopyOnWriteArrayList<>();
        if (!cell.fixture().keepsQuorum()) {
            cell.read(() -> {
                throw new AssertionError(activity.run(Bytes.EMPTY, reports::add));
            });
            return;
        }
        // Activity shares the session's watch, which may first have to time out at a stale member.
        cell.clock().advance(Duration.ofSeconds(15));
        Future<?> run = cell.clock().submit(() -> activity.run(Bytes.EMPTY, reports::add));
        cell.clock().advance(Duration.ofSeconds(2));
        long startNanos = cell.clock().nanoTime();
        cell.keys("/")
                .keySet()
                .forEach(name -> cell.cluster().put(FlatKeys.key(name).bytes(), Bytes.EMPTY, 0));
        int listed = Math.min(LISTED_KEYS, cell.readable("/").size());
        cell.await(() -> !reports.isEmpty() && reports.getLast().keys().size() >= listed);
        cell.waitedSince(startNanos);
        cell.clock().advance(Duration.ofSeconds(2));

        assertThat(run.cancel(true)).as("still running").isTrue();
        assertThat(reports.getLast().keys().stream()
                        .map(row -> FlatKeys.text(row.name().toArray())))
                .doesNotHaveDuplicates()
                .hasSizeGreaterThanOrEqualTo(listed)
                .isSubsetOf(cell.readable("/").keySet());
        assertThat(reports.getLast().isRestricted()).isEqualTo(cell.hasUnreadable("/"));
    }

    static void history(Cell cell) {
        PastKeys past = cell.session().past().orElseThrow();
        cell.read(() -> {
            for (String name : cell.singleKeys().keySet()) {
                var found = past.versions(cell.single(name), ALL_REVISIONS);
                requireExhaustive(found.coverage());
                assertThat(found.changes().reversed().stream().map(event -> FlatKeys.entry(event.node())))
                        .as("the versions of %s", name)
                        .containsExactlyElementsOf(cell.store().keyspace().log().stream()
                                .filter(version -> FlatKeys.name(version).equals(name))
                                .map(FlatKeys::entry)
                                .toList());
            }
        });
    }

    static void deletedKeys(Cell cell) {
        Map<String, Entry> deleted = FlatKeys.filter(cell.readable("/app"), name -> name.startsWith("/app/dir"));
        deleted.put("/app/deleted", new Entry("old", 0));
        cell.cluster().deletePrefix("/app/dir");
        cell.cluster().delete("/apple");
        cell.read(() -> {
            var found = cell.session().past().orElseThrow().deleted(TreePath.of("/app"), ALL_REVISIONS);
            requireExhaustive(found.coverage());
            assertKeys(
                    found.deletions().stream()
                            .flatMap(deletion -> deletion.keys().stream())
                            .map(Deletion.DeletedKey::key)
                            .toList(),
                    deleted);
        });
    }

    private static void requireExhaustive(KeyHistory.Coverage coverage) {
        if (!coverage.isExhaustive()) {
            throw new ReportedFailure(coverage);
        }
    }

    /** Compares each key across the members. The comparison must succeed even without a quorum. */
    static void compareMembers(Cell cell) {
        cell.check(true, () -> cell.singleKeys().forEach((name, entry) -> compareMembers(cell, name, entry)), _ -> {});
    }

    private static void compareMembers(Cell cell, String name, Entry committed) {
        var columns = MemberComparisonDriver.compare(
                cell.session().memberReads().orElseThrow(), cell.view(), cell.single(name), cell.clock());
        assertThat(columns)
                .extracting(MemberComparisonDriver.Column::member)
                .containsExactlyInAnyOrderElementsOf(cell.cluster().members().stream()
                        .filter(member -> member.isRunning() && cell.fixture().reaches(member))
                        .map(TestMember::name)
                        .toList());
        assertThat(columns)
                .as("only the committed %s is marked as newest", name)
                .allMatch(column ->
                        column.isNewest() == column.node().map(FlatKeys::entry).equals(Optional.of(committed)));
    }

    /** Reads the current TTLs of keys, as a restore from a past revision does. */
    static void pastTtls(Cell cell) {
        cell.read(() -> {
            Subtree past = cell.session()
                    .keys()
                    .subtree(TreePath.of("/app/dir"), OperationLimits.defaults().readBounds(), _ -> {});
            List<Long> leases = past.entries().stream()
                    .map(KeyEntry::lease)
                    .filter(lease -> lease != 0)
                    .distinct()
                    .toList();
            assertThat(past.keys()).hasSize(cell.readable("/app/dir").size());
            assertThat(cell.session()
                            .leases()
                            .orElseThrow()
                            .timesForTask(leases)
                            .keySet())
                    .isEqualTo(Set.copyOf(leases));
        });
    }

    static void accounts(Cell cell) {
        Set<String> users = cell.fixture()
                .restrictedUser()
                .map(user -> Set.of(user.user()))
                .orElse(cell.cluster().state().v3Auth().users().keySet());
        cell.read(() -> {
            Accounts accounts = cell.session().accounts().orElseThrow().read();
            assertThat(accounts.users()).extracting(User::name).containsExactlyInAnyOrderElementsOf(users);
            assertThat(accounts.roles()).extracting(Role::name).containsExactlyInAnyOrderElementsOf(users);
        });
    }

    static void leases(Cell cell) {
        if (cell.hasUnreadable("/")) {
            cell.check(false, () -> assertLeases(cell), _ -> {});
            deleteUnreadableKeys(cell);
        }
        cell.read(() -> assertLeases(cell));
    }

    /**
     * Deletes the keys that the user may not read. To list the leases, a user needs read access to every key that is
     * attached to one.
     */
    static void deleteUnreadableKeys(Cell cell) {
        cell.keys("/").keySet().stream().filter(name -> !cell.isPermitted(name)).forEach(cell.cluster()::delete);
    }

    private static void assertLeases(Cell cell) throws EtcdException, InterruptedException {
        Map<String, Entry> keys = cell.keys("/");
        var leases = cell.session().leases().orElseThrow();
        var listed = leases.read(leases.ids(0), Priority.VISIBLE);
        assertThat(listed.leases())
                .extracting(Lease::id)
                .containsExactlyInAnyOrderElementsOf(
                        cell.store().leases().byId().keySet());
        for (Lease lease : listed.leases()) {
            assertKeys(
                    lease.keys().stream().map(cell.session().access()::path).toList(),
                    FlatKeys.filter(keys, name -> keys.get(name).lease() == lease.id()));
        }
    }

    private static void assertKeys(List<TreePath> actual, Map<String, Entry> expected) {
        assertThat(actual.stream().map(FlatKeys::name)).containsExactlyInAnyOrderElementsOf(expected.keySet());
    }
}
