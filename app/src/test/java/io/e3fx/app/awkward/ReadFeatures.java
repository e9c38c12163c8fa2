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
import io.e3fx.client.kv.KeyHistory;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import io.e3fx.files.SaveTarget;
import io.e3fx.keyspace.formats.FileFormat;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.launcher.usage.ClusterScan;
import io.e3fx.testkit.TestMember;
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

    private ReadFeatures() {}

    static void tree(Cell cell) {
        cell.read(() -> assertKeys(
                expand(cell.session().keys(), TreePath.ROOT).stream()
                        .map(KeyNode::path)
                        .toList(),
                cell.readable("/")));
    }

    /** Lists every directory without values, as the tree does. */
    static List<KeyNode> expand(KeyAccess keys, TreePath directory) throws EtcdException, InterruptedException {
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
        List<KeyNode> expanded = new ArrayList<>();
        for (KeyNode child : children) {
            expanded.addAll(child instanceof DirectoryNode ? expand(keys, child.path()) : List.of(child));
        }
        return expanded;
    }

    static void search(Cell cell) {
        cell.read(() -> assertHits(
                cell,
                SearchDriver.inValues(cell.session().keys(), "d"),
                entry -> entry.value().contains("d")));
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
        Queue<Runnable> work = new ArrayDeque<>();
        Background background = new Background(work::add, new FxMailbox(cell.clock(), Runnable::run));
        Path file = cell.file("export.json");
        cell.read(() -> {
            try (var model = new ExportViewModel(cell.session().keys(), TreePath.SLASH, background)) {
                model.formatProperty().set(FileFormat.ETCDCTL);
                model.read(List.of(TreePath.of("/app")));
                drain(work);
                var ready = require(
                        ExportViewModel.State.Ready.class, model.stateProperty().get());
                assertThat(ready.keyCount()).isEqualTo(cell.readable("/app").size());
                assertThat(ready.losses().counts().containsKey(Loss.UNREADABLE)).isEqualTo(cell.hasUnreadable("/app"));
                model.write(SaveTarget.keeping(file), _ -> {});
                drain(work);
            } finally {
                drain(work);
            }
            assertThat(Pattern.compile("\"key\"\\s*:\\s*\"(.*?)\"[^}]*\"value\"\\s*:\\s*\"(.*?)\"")
                            .matcher(Files.readString(file))
                            .results()
                            .map(pair -> List.of(decode(pair.group(1)), decode(pair.group(2)))))
                    .containsExactlyInAnyOrderElementsOf(cell.readable("/app").entrySet().stream()
                            .map(pair -> List.of(pair.getKey(), pair.getValue().value()))
                            .toList());
        });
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
            assertKeys(
                    usage.largest().stream()
                            .map(node -> TreePath.of(node.name(), TreePath.SLASH))
                            .toList(),
                    cell.readable("/"));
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
        Future<?> run = cell.clock().submit(() -> activity.run(Bytes.EMPTY, reports::add));
        cell.clock().settle();
        cell.keys("/")
                .keySet()
                .forEach(name -> cell.cluster().put(FlatKeys.key(name).bytes(), Bytes.EMPTY, 0));
        cell.clock().settle();
        cell.clock().advance(Duration.ofSeconds(7));

        assertThat(run.cancel(true)).as("still running").isTrue();
        assertKeys(
                reports.getLast().keys().stream()
                        .map(row -> TreePath.of(row.name(), TreePath.SLASH))
                        .toList(),
                cell.readable("/"));
        assertThat(reports.getLast().isRestricted()).isEqualTo(cell.hasUnreadable("/"));
    }

    static void history(Cell cell) {
        PastKeys past = cell.session().past().orElseThrow();
        cell.read(() -> {
            for (String name : cell.readable("/app").keySet()) {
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
        cell.check(
                true, () -> cell.readable("/app").forEach((name, entry) -> compareMembers(cell, name, entry)), _ -> {});
    }

    private static void compareMembers(Cell cell, String name, Entry committed) {
        var columns = MemberComparisonDriver.compare(
                cell.session().memberReads().orElseThrow(), cell.view(), cell.single(name), cell.clock());
        assertThat(columns)
                .extracting(MemberComparisonDriver.Column::member)
                .containsExactlyInAnyOrderElementsOf(cell.cluster().members().stream()
                        .filter(member ->
                                member.isRunning() && cell.fixture().endpoints().contains(member.endpoint()))
                        .map(TestMember::name)
                        .toList());
        assertThat(columns)
                .as("only the committed %s is marked as newest", name)
                .allMatch(column ->
                        column.isNewest() == column.node().map(FlatKeys::entry).equals(Optional.of(committed)));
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
        var listed = cell.session().leases().orElseThrow().list();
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
