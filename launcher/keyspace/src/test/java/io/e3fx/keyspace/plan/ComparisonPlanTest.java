package io.e3fx.keyspace.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.formats.ListMode;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.plan.KeyDifference.Kind;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.KeyTally.Effect;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ComparisonPlanTest {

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

    @Test
    void comparesFileWithDirectory() throws Exception {
        here.use(ApiVersion.V2);
        here.put("/app/same", "1");
        here.put("/app/db/host", "old");
        here.put("/app/way", "a key");
        here.put("/app/mine", "x");
        String text = "{\"same\":1,\"db\":{\"host\":\"new\",\"port\":5432},\"way\":{\"in\":2},\"none\":null}";
        Differences differences = ofFile("a.json", text, "app/", Scope.BOTH);
        assertThat(kinds(differences))
                .isEqualTo(Map.of(
                        "/app/same", Kind.SAME,
                        "/app/db/host", Kind.CHANGED,
                        "/app/db/port", Kind.NEW,
                        "/app/way/in", Kind.BLOCKED,
                        "/app/mine", Kind.ONLY_IN_TARGET));
        assertThat(differences.list().stream()
                        .filter(one -> one.kind() == Kind.BLOCKED)
                        .flatMap(one -> one.blocker().stream())
                        .map(TaskFailure.Blocked::cause))
                .containsExactly(Key.of("/app/way"));
        assertThat(differences.losses().names()).isEqualTo(Map.of(Loss.NO_VALUE, List.of("none")));
    }

    @ParameterizedTest
    @EnumSource
    void prefixesFileKeysWithTargetDirectoryUnlessAlreadyInsideIt(ApiVersion api) throws Exception {
        here.use(api);
        String text = "{\"kvs\":[{\"key\":\"%s\",\"value\":\"\"}]}"
                .formatted(Bytes.of("/app/a").base64());
        assertThat(kinds(ofFile("a.json", text, "/app", Scope.SOURCE_ONLY))).containsOnlyKeys("/app/a");
        assertThat(kinds(ofFile("a.json", text, "/", Scope.SOURCE_ONLY))).containsOnlyKeys("/app/a");
        assertThat(kinds(ofFile("a.json", text, "/copy", Scope.SOURCE_ONLY))).containsOnlyKeys("/copy/app/a");
    }

    @ParameterizedTest
    @EnumSource
    void appliesOnlySelectedDifferences(ApiVersion api) throws Exception {
        here.use(api);
        here.put("/app/a", "1");
        here.put("/app/b", "1");
        here.put("/app/c", "1");
        Differences differences = ofFile("x.env", "a=2\nb=2\nd=2\ne=2\n", "/app", Scope.BOTH);
        TaskReport report = run(planFor(differences, Set.of(Key.of("/app/a"), Key.of("/app/c"), Key.of("/app/d"))));
        assertThat(report.isAllDone()).isTrue();
        assertThat(report.applied().counts()).isEqualTo(Map.of(Effect.CREATE, 1, Effect.UPDATE, 1, Effect.DELETE, 1));
        assertThat(here.paths()).containsExactly("/app", "/app/a", "/app/b", "/app/d");
        assertThat(here.value("/app/a")).contains("2");
        assertThat(here.value("/app/b")).contains("1");
    }

    @ParameterizedTest
    @EnumSource
    void importKeepsLeasesUnlessTheFileGivesANewValueAndATtl(ApiVersion api) throws Exception {
        here.use(api);
        List<String> names = List.of("same", "sameWithTtl", "edited", "editedWithTtl");
        names.forEach(name -> here.put("/app/" + name, "1", Duration.ofSeconds(600)));
        List<KeyNode> before = names.stream()
                .map(name -> here.node("/app/" + name).orElseThrow())
                .toList();
        String text = "key,value,ttl\nsame,1,\nsameWithTtl,1,590\nedited,2,\neditedWithTtl,2,30\n";

        Differences differences = ofFile("a.csv", text, "/app", Scope.SOURCE_ONLY);
        TaskReport report = run(differences.plan().with(OnExisting.OVERWRITE));

        assertThat(report.applied().counts()).isEqualTo(Map.of(Effect.UPDATE, 2));
        assertThat(here.node("/app/same").orElseThrow().modRevision())
                .isEqualTo(before.getFirst().modRevision());
        KeyNode edited = here.node("/app/edited").orElseThrow();
        assertThat(edited.lease()).isEqualTo(before.get(2).lease());
        assertThat(edited.ttl().orElseThrow()).isGreaterThan(Duration.ofSeconds(500));
        assertThat(here.node("/app/editedWithTtl").orElseThrow().ttl().orElseThrow())
                .isLessThanOrEqualTo(Duration.ofSeconds(30));
        assertThat(differences.plan().detachedCount()).isEqualTo(api == ApiVersion.V3 ? 1 : 0);
    }

    @ParameterizedTest
    @EnumSource
    void comparisonAsOfferedChangesNoLease(ApiVersion api) throws Exception {
        here.use(api);
        KitKeys there = new KitKeys(kit, api);
        Duration ttl = Duration.ofSeconds(600);
        List.of("/a/equal", "/a/both", "/a/here").forEach(key -> here.put(key, "1", ttl));
        List.of("/a/there", "/a/neither").forEach(key -> here.put(key, "1"));
        there.put("/a/equal", "1", ttl);
        List.of("/a/both", "/a/there").forEach(key -> there.put(key, "2", ttl));
        List.of("/a/here", "/a/neither").forEach(key -> there.put(key, "2"));
        Transfer.Route route = new Transfer.Route(TreePath.of("/a"), TreePath.of("/a"));

        Differences found = planner().compareDirectory(there, Plan.Kind.IMPORT, route, Scope.BOTH);

        assertThat(kinds(found)).containsEntry("/a/equal", Kind.SAME);
        assertThat(found.plan().changedLeaseCount()).isEqualTo(3);
        assertThat(found.planWithout(found.optionalRows()).puts())
                .extracting(put -> put.target().toString())
                .containsExactly("/a/neither");
    }

    @Test
    void ttlsOfAFileNeedNoFurtherConsent() throws Exception {
        here.put("/a", "1", Duration.ofSeconds(600));
        Path file = Files.writeString(home.resolve("a.csv"), "key,value,ttl\n/a,1,30\n");
        Differences found = planner()
                .compareFile(
                        ImportSource.of(file),
                        ReadOptions.DEFAULT,
                        naming(),
                        "",
                        Plan.Kind.FROM_FILE_WITH_TTLS,
                        Scope.SOURCE_ONLY);
        assertThat(run(found.planWithout(found.optionalRows())).doneCount()).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void doesNotOverwriteConcurrentChange(ApiVersion api) throws Exception {
        here.use(api);
        here.put("/app/a", "1");
        Differences differences = ofFile("x.env", "a=2\n", "/app", Scope.SOURCE_ONLY);
        here.put("/app/a", "theirs");
        assertThat(run(planFor(differences, Set.of(Key.of("/app/a")))).failures())
                .singleElement()
                .matches(TaskFailure::isConflict);
        assertThat(here.value("/app/a")).contains("theirs");
    }

    @ParameterizedTest
    @EnumSource
    void comparesDirectoryWithRootOfAnotherCluster(ApiVersion api) throws Exception {
        here.use(api);
        KitKeys there = new KitKeys(kit, ApiVersion.V3);
        there.put("/a/b", "1");
        here.put("/copy/a/b", "2");
        here.put("/copy/c", "3");
        Differences result = planner()
                .compareDirectory(
                        there, Plan.Kind.IMPORT, new Transfer.Route(TreePath.ROOT, TreePath.of("/copy")), Scope.BOTH);
        assertThat(kinds(result)).isEqualTo(Map.of("/copy/a/b", Kind.CHANGED, "/copy/c", Kind.ONLY_IN_TARGET));
    }

    @Test
    void directoriesInV2PreviewCountTowardsSizeLimit() {
        here.use(ApiVersion.V2);
        here.put("/a/b/c/d/e", "1");
        TreePlanner planner = new TreePlanner(here, new OperationLimits(new ReadBounds(4, 100), 1, 1, 1), kit.clock());
        Transfer.Route route = new Transfer.Route(TreePath.of("/a"), TreePath.of("/copy"));

        assertThatThrownBy(() -> planner.compareDirectory(here, Plan.Kind.COPY, route, Scope.BOTH))
                .isInstanceOf(TooLargeException.class);
    }

    @Test
    void skipsNamesThatV2WouldNormalize() throws Exception {
        here.use(ApiVersion.V2);
        String text = "{\"a//b\":\"1\",\"../c\":\"2\",\"d\":\"3\",\"d/e\":\"4\"}";
        Differences differences = ofFile("a.json", text, "/app", Scope.SOURCE_ONLY);
        assertThat(kinds(differences))
                .isEqualTo(Map.of(
                        "/app/d/e",
                        Kind.NEW,
                        "/app/a//b",
                        Kind.BLOCKED,
                        "/app/../c",
                        Kind.BLOCKED,
                        "/app/d",
                        Kind.BLOCKED));
        assertThat(run(planFor(
                                differences,
                                differences.list().stream()
                                        .map(KeyDifference::key)
                                        .collect(Collectors.toSet())))
                        .isAllDone())
                .isTrue();
        assertThat(here.paths()).containsExactly("/app", "/app/d", "/app/d/e");
    }

    @ParameterizedTest
    @EnumSource
    void doesNotOfferToDeleteKeysThatWereSkippedOrTruncatedInFile(ApiVersion api) throws Exception {
        here.use(api);
        here.put("/app/list", "[1]");
        here.put("/app/mine", "x");
        Path skipped = Files.writeString(home.resolve("a.json"), "{\"list\":[1],\"k\":1}");
        assertThat(kinds(planner()
                        .compareFile(
                                ImportSource.of(skipped),
                                new ReadOptions(ListMode.SKIP, List.of()),
                                naming(),
                                "/app",
                                Plan.Kind.FROM_FILE,
                                Scope.BOTH)))
                .isEqualTo(Map.of("/app/k", Kind.NEW, "/app/list", Kind.BLOCKED, "/app/mine", Kind.ONLY_IN_TARGET));

        String limited = "{\"kvs\":[{\"key\":\"%s\",\"value\":\"\"}],\"more\":true,\"count\":3}"
                .formatted(Bytes.of("/app/a").base64());
        Differences partial = ofFile("b.json", limited, "/app", Scope.BOTH);
        assertThat(kinds(partial)).doesNotContainValue(Kind.ONLY_IN_TARGET);
        assertThat(partial.planWithout(new BitSet()).deletes()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void setsApartALeasedKeyThatTheFileLacks(ApiVersion api) throws Exception {
        here.use(api);
        here.put("/app/a", "1");
        here.put("/app/b", "1");
        here.put("/app/lock", "1", Duration.ofSeconds(600));

        Differences found = ofFile("x.env", "a=\n", "/app", Scope.BOTH);

        assertThat(keys(found, found.leasedRows())).containsExactly("/app/lock");
        assertThat(keys(found, found.optionalRows())).containsExactly("/app/b", "/app/lock");
        assertThat(found.planWithout(found.optionalRows()).deletes()).isEmpty();
        assertThat(found.planOfAll().deletes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/app/users/1/name", "/app/users/2/name"})
    void listWithABlockedKeyIsNotWritten(String other) throws Exception {
        here.use(ApiVersion.V2);
        List.of("/app/users/0", other).forEach(key -> here.put(key, "old"));

        Differences found = ofFile("a.yaml", "{a: 1, users: [{name: a}, {name: b}]}", "/app", Scope.SOURCE_ONLY);
        Plan plan = found.planWithout(new BitSet());

        assertThat(plan.puts()).map(put -> put.target().toString()).containsExactly("/app/a");
        assertThat(plan.deletes()).isEmpty();
    }

    @Test
    void listIsClearedAsAWholeAndNotWrittenUnlessItCanBeChecked() throws Exception {
        List.of("/app/users/0", "/app/users/1").forEach(key -> here.put(key, "old"));
        Differences found = ofFile("a.yaml", "users: [new]", "/app", Scope.SOURCE_ONLY);
        assertThat(keys(found, found.optionalRows())).containsExactly("/app/users/0", "/app/users/1");
        assertThat(planFor(found, Set.of(Key.of("/app/users/0"))).puts()).isEmpty();
        assertThat(planFor(found, Set.of(Key.of("/app/users/1"))).deletes()).isEmpty();

        here.member().kill();

        assertThat(run(found.planOfAll()).failures()).singleElement().returns(Key.of("/app/users/"), TaskFailure::key);
    }

    @Test
    void restoreNeedsConsentForALeaseEvenIfValuesAreEqualOrEdited() throws Exception {
        KitKeys backup = new KitKeys(kit, ApiVersion.V3);
        List.of("/a/edited", "/a/released").forEach(key -> backup.put(key, "1", Duration.ofSeconds(600)));
        List.of("/a/plain", "/a/same", "/a/taken").forEach(key -> backup.put(key, "1"));
        here.put("/a/same", "1");
        here.put("/a/taken", "1", Duration.ofSeconds(600));
        Differences found =
                planner().compareSnapshot(backup, List.of(TreePath.of("/a")), _ -> Map.of(), Scope.SOURCE_ONLY);

        Differences edited =
                found.withEdits(List.of(new ValueEdit(0, found.plan().puts().getFirst(), Bytes.of("2"))));

        assertThat(keys(edited, edited.optionalRows())).containsExactly("/a/edited", "/a/released", "/a/taken");
        assertThat(edited.planWithout(new BitSet()).puts())
                .map(put -> put.source().value().orElseThrow().text())
                .containsExactly("2", "1", "1", "1");
        assertThat(found.plan().puts())
                .filteredOn(put -> !found.plan().mayEdit(put))
                .map(put -> put.target().toString())
                .containsExactly("/a/same");
    }

    private static List<String> keys(Differences differences, BitSet rows) {
        return rows.stream()
                .mapToObj(row -> differences.get(row).key().toString())
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void dumpWithoutValuesBlanksOnlySelectedKeys(ApiVersion api) throws Exception {
        here.use(api);
        here.put("/a", "1");
        Differences found =
                ofFile("a.json", "{\"kvs\":[{\"key\":\"L2E=\"},{\"key\":\"L2I=\"}]}", "", Scope.SOURCE_ONLY);
        assertThat(kinds(found)).isEqualTo(Map.of("/a", Kind.CHANGED, "/b", Kind.NEW));
        assertThat(found.optionalRows()).isEqualTo(found.rows(Kind.CHANGED));
    }

    @ParameterizedTest
    @EnumSource
    void emptyMappingIsAKeyOnlyInV3(ApiVersion api) throws Exception {
        here.use(api);
        Differences found = ofFile("a.yaml", "a: 1\ntls: {}", "/app", Scope.SOURCE_ONLY);
        assertThat(kinds(found).containsKey("/app/tls")).isEqualTo(api == ApiVersion.V3);
        assertThat(found.losses().names())
                .containsOnlyKeys(api == ApiVersion.V3 ? Loss.EMPTY_MAPPING : Loss.EMPTY_DIRECTORY);
    }

    @Test
    void emptyMappingIsWrittenOnlyWhereKeyAndSubtreeAreAbsent() throws Exception {
        List.of("/tls", "/db/password", "/newer", "/text").forEach(key -> here.put(key, "1"));
        here.put("/same", "");
        String text = "{tls: {}, db: {password: null}, new: {}, new-a: 1, same: {}, text: '', a: {}, a-b: {}, a/b: 1}";

        assertThat(kinds(ofFile("a.yaml", text, "/", Scope.SOURCE_ONLY)))
                .isEqualTo(Map.of(
                        "/new",
                        Kind.NEW,
                        "/new-a",
                        Kind.NEW,
                        "/same",
                        Kind.SAME,
                        "/text",
                        Kind.CHANGED,
                        "/a-b",
                        Kind.NEW,
                        "/a/b",
                        Kind.NEW));
    }

    @Test
    void v3KeyMayAlsoBeDirectory() throws Exception {
        Path file = Files.writeString(home.resolve("a.json"), "{\"d\":\"3\",\"d/e\":\"4\"}");
        Differences result = planner()
                .compareFile(
                        ImportSource.of(file),
                        ReadOptions.DEFAULT,
                        naming(),
                        "",
                        Plan.Kind.FROM_FILE,
                        Scope.SOURCE_ONLY);
        List<KeyEntry> wanted =
                result.list().stream().map(one -> one.wanted().orElseThrow()).toList();
        assertThat(wanted)
                .extracting(node -> node.key().bytes() + "=" + node.value().orElseThrow())
                .containsExactlyInAnyOrder("d=3", "d/e=4");
    }

    private static Plan planFor(Differences differences, Set<Key> keys) {
        BitSet cleared = new BitSet();
        differences
                .rowsByKind()
                .filter(row -> !keys.contains(differences.get(row).key()))
                .forEach(cleared::set);
        return differences.planWithout(cleared);
    }
}
