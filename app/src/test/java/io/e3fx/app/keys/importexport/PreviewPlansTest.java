package io.e3fx.app.keys.importexport;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Credentials;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.KeyDifference;
import io.e3fx.keyspace.plan.KeyDifference.Kind;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.PlanRun;
import io.e3fx.keyspace.plan.ValueEdit;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the previews of a restore and of an import plan, with added keys and edited values. */
class PreviewPlansTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys here = new KitKeys(kit, ApiVersion.V3);

    @TempDir
    Path home;

    private KeyNaming naming() {
        return new KeyNaming(here.api() == ApiVersion.V2, TreePath.SLASH);
    }

    private TreePlanner planner() {
        return new TreePlanner(here, OperationLimits.defaults(), kit.clock());
    }

    private Differences ofFile(String name, String text, String directory, Scope scope) throws Exception {
        Path file = Files.writeString(home.resolve(name), text);
        return planner()
                .compareFile(
                        ImportSource.of(file), ReadOptions.DEFAULT, naming(), directory, Plan.Kind.FROM_FILE, scope);
    }

    private static Map<String, Kind> kinds(Differences differences) {
        return differences.list().stream()
                .collect(Collectors.toMap(one -> one.key().toString(), KeyDifference::kind));
    }

    private TaskReport run(Plan plan) {
        return kit.clock()
                .call(() -> new PlanRun(TreePlanner.destination(here), plan, OperationLimits.defaults(), kit.clock())
                        .run(new Job.Monitor() {
                            @Override
                            public boolean isCancelled() {
                                return false;
                            }

                            @Override
                            public void progress(int doneCount, int totalCount) {}
                        }));
    }

    private Differences ofRestore(KeyAccess source, String... paths) {
        List<TreePath> restored = Stream.of(paths).map(TreePath::of).toList();
        return kit.clock().call(() -> planner().compareSnapshot(source, restored, _ -> Map.of(), Scope.BOTH));
    }

    @Test
    void restoreListsAddedKeysOfDirectoriesButNotBelowAKey() {
        KitKeys backup = new KitKeys(kit, ApiVersion.V3);
        List.of("/dir/a", "/gone/a", "/key").forEach(key -> backup.put(key, "1"));
        List.of("/dir", "/dir/a", "/dir/b", "/dir2", "/key", "/key/below", "/later/a")
                .forEach(key -> here.put(key, "1"));

        Differences found = ofRestore(backup, "/dir", "/gone", "/key", "/later");

        assertThat(kinds(found))
                .isEqualTo(Map.of(
                        "/dir", Kind.ONLY_IN_TARGET,
                        "/dir/a", Kind.SAME,
                        "/dir/b", Kind.ONLY_IN_TARGET,
                        "/gone/a", Kind.NEW,
                        "/key", Kind.SAME,
                        "/later/a", Kind.ONLY_IN_TARGET));
        assertThat(found.planWithout(found.optionalRows()).deletes()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(ApiVersion.class)
    void writesEditedValuesInPlaceOfTheSource(ApiVersion api) throws Exception {
        here.use(api);
        here.put("/app/a", "prod");
        here.put("/app/b", "same");
        Differences found =
                ofFile("a.json", "{\"a\":\"staging\",\"b\":\"same\",\"c\":\"staging\"}", "/app", Scope.BOTH);

        Differences edited = found.withEdits(List.of(edit(found, 0, "prod"), edit(found, 1, "x"), edit(found, 2, "y")));

        assertThat(kinds(edited)).isEqualTo(Map.of("/app/a", Kind.SAME, "/app/b", Kind.CHANGED, "/app/c", Kind.NEW));
        assertThat(edited.planWithout(new BitSet()).size().bytes()).isEqualTo("/app/bx/app/cy".length());
        run(edited.planWithout(new BitSet()));
        Differences after = ofFile("b.json", "{\"a\":\"prod\",\"b\":\"x\",\"c\":\"y\"}", "/app", Scope.BOTH);
        assertThat(kinds(after).values()).containsExactly(Kind.SAME, Kind.SAME, Kind.SAME);
    }

    private static ValueEdit edit(Differences found, int row, String value) {
        return new ValueEdit(row, found.plan().puts().get(row), Bytes.of(value));
    }

    @Test
    void restoreDoesNotTakeKeysThatWereUnreadableForAdded() throws Exception {
        TestCluster cluster = kit.cluster();
        List.of("/team", "/team/open/a", "/team/secret/a").forEach(key -> cluster.put(key, "1"));
        long revision = cluster.revision();
        cluster.put("/team/open/added", "1");
        Credentials user = cluster.addUser("u", "/team/open/");
        cluster.enableAuth();

        try (V3Client before = new V3Client(cluster.endpoints(), kit.options().withCredentials(user));
                V3Client now = new V3Client(cluster.endpoints(), kit.options().withCredentials(TestCluster.ROOT));
                Differences found = kit.clock()
                        .call(() -> new TreePlanner(now.keys(), OperationLimits.defaults(), kit.clock())
                                .compareRevision(
                                        before.at(revision).keys(),
                                        List.of(TreePath.of("/team")),
                                        TreePlanner.Scope.BOTH))) {
            assertThat(found.list())
                    .extracting(row -> row.key() + " " + row.kind())
                    .containsExactly(
                            "/team BLOCKED",
                            "/team/open/a SAME",
                            "/team/open/added ONLY_IN_TARGET",
                            "/team/secret/a BLOCKED");
        }
    }
}
