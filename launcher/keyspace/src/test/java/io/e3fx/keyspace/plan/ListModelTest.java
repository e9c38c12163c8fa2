package io.e3fx.keyspace.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Walk;
import io.e3fx.keyspace.formats.Export;
import io.e3fx.keyspace.formats.ExportAdapter;
import io.e3fx.keyspace.formats.ExportLists;
import io.e3fx.keyspace.formats.ExportSource;
import io.e3fx.keyspace.formats.FileFormat;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.KeyNames;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.formats.LeasedKeys;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * After a random edit of an exported file, each imported list is the file's, or has not been written.
 *
 * <p>The properties {@code e3fx.lists.seed} and {@code e3fx.lists.seeds} repeat or extend a run.
 */
class ListModelTest {
    private static final long FIRST_SEED = Long.getLong("e3fx.lists.seed", 1);
    private static final int SEEDS = Integer.getInteger("e3fx.lists.seeds", 60);

    /** One name starts with another. */
    private static final List<String> LISTS = List.of("users", "users2");

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final AtomicBoolean isCancelled = new AtomicBoolean();

    @ParameterizedTest
    @EnumSource
    void listIsTheFilesOrUnchanged(ApiVersion api) throws Exception {
        keys.use(api);
        int heldBackCount = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            heldBackCount += check("/seed" + seed, new Random(new Random(seed).nextLong()));
        }
        assertThat(heldBackCount).as("the lists that were not written").isBetween(SEEDS / 10, SEEDS * 3 / 2);
    }

    @ParameterizedTest
    @CsvSource({"V3, 0/admin", "V3, 0/name", "V3, 1/admin", "V2, 0/admin", "V2, 1/admin"})
    void writeAfterThePreviewKeepsTheWholeList(ApiVersion api, String written) throws Exception {
        keys.use(api);
        Map<String, String> users =
                new TreeMap<>(Map.of("/l/users/0/name", "alice", "/l/users/0/admin", "true", "/l/users/1/name", "bob"));
        users.forEach(keys::put);
        users.put("/l/users/" + written, "new");

        TaskReport report = importText(
                "users: [{name: bob}, {name: carol}]",
                "/l",
                true,
                new Random(1),
                () -> keys.put("/l/users/" + written, "new"));

        assertThat(stored("/l/users")).isEqualTo(users);
        assertThat(report.isAllDone()).isFalse();
        assertThat(report.failures()).singleElement().isInstanceOf(TaskFailure.ListChanged.class);
    }

    /** The first item is changed, and has a field that is left over. The second is unchanged. */
    @ParameterizedTest
    @CsvSource({
        "V3, 0/name, false", "V3, 1/name, false", "V3, 0/admin, true",
        "V2, 0/name, false", "V2, 1/name, false", "V2, 0/admin, true"
    })
    void deleteAfterThePreviewKeepsTheWholeListUnlessTheFileLacksTheKey(
            ApiVersion api, String deleted, boolean isImported) throws Exception {
        keys.use(api);
        Map.of("0/name", "alice", "0/admin", "true", "1/name", "carol")
                .forEach((field, value) -> keys.put("/l/users/" + field, value));

        TaskReport report = importText(
                "users: [{name: bob}, {name: carol}, {name: dave}]",
                "/l",
                true,
                new Random(1),
                () -> keys.delete("/l/users/" + deleted));

        assertThat(report.failures().stream().anyMatch(TaskFailure.ListChanged.class::isInstance))
                .isEqualTo(!isImported);
        assertThat(keys.value("/l/users/0/admin").isEmpty()).isEqualTo(isImported);
        assertThat(keys.value("/l/users/2/name").isPresent()).isEqualTo(isImported);
    }

    @ParameterizedTest
    @ValueSource(strings = {"_id", "_meta/id", "_meta/_id"})
    void replacesAHiddenV2Field(String field) {
        keys.use(ApiVersion.V2);
        Map.of("0/name", "alice", "0/admin", "true", "0/" + field, "1")
                .forEach((name, value) -> keys.put("/l/users/" + name, value));

        TaskReport report = importText(
                "users: [{name: bob, %s}]"
                        .formatted(field.contains("/") ? field.replace("/", ": {") + ": 2}" : field + ": 2"),
                "/l",
                true,
                new Random(1),
                () -> {});

        assertThat(report.failures()).isEmpty();
        assertThat(keys.value("/l/users/0/" + field)).contains("2");
        assertThat(keys.value("/l/users/0/admin")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"_id, false", "_id, true", "_new, false"})
    void changeOfAHiddenV2FieldAfterThePreviewKeepsTheWholeList(String field, boolean isDeleted) {
        keys.use(ApiVersion.V2);
        Map.of("name", "alice", "admin", "true", "_id", "1")
                .forEach((name, value) -> keys.put("/l/users/0/" + name, value));

        TaskReport report = importText("users: [{name: bob, _id: 2, _new: 2}]", "/l", true, new Random(1), () -> {
            if (isDeleted) {
                keys.delete("/l/users/0/" + field);
            } else {
                keys.put("/l/users/0/" + field, "theirs");
            }
        });

        assertThat(report.failures()).singleElement().isInstanceOf(TaskFailure.ListChanged.class);
        assertThat(keys.value("/l/users/0/name")).contains("alice");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/l/users/0", "/l/users/0/_id"})
    void cancelStopsTheCheckOfAV2List(String lastRead) {
        keys.use(ApiVersion.V2);
        List.of("0/_id", "1/_id", "2/name").forEach(name -> keys.put("/l/users/" + name, "a"));
        Predicate<SentRequest> isLastRead = request -> request.target().endsWith(lastRead);

        TaskReport report = importText(
                "users: [{_id: 0}, {_id: 1}]",
                "/l",
                true,
                new Random(1),
                () -> keys.traffic().beforeNext(isLastRead, () -> isCancelled.set(true)));

        assertThat(keys.traffic().takeRequests()).last().matches(isLastRead);
        assertThat(report.end()).isEqualTo(TaskReport.End.CANCELLED);
        assertThat(report.failures()).isEmpty();
    }

    @Test
    void deletesTheV2DirectoriesThatAReplacedListLacks() {
        keys.use(ApiVersion.V2);
        List.of("users/0/roles/0", "users/1/name", "users/1/roles/0", "same/0")
                .forEach(name -> keys.put("/l/" + name, "a"));
        List.of("users/0/tags", "users/1/tags", "users/2", "same/1").forEach(name -> keys.mkdir("/l/" + name));

        TaskReport report = importText("{users: [{tags: {}}], same: [a]}", "/l", true, new Random(1), () -> {});

        assertThat(report.isAllDone()).isTrue();
        assertThat(keys.paths())
                .containsExactly(
                        "/l", "/l/same", "/l/same/0", "/l/same/1", "/l/users", "/l/users/0", "/l/users/0/tags");
    }

    @Test
    void reportsARemovedV2ItemThatStaysForItsHiddenKeys() {
        keys.use(ApiVersion.V2);
        List.of("0/name", "1/name", "1/_id").forEach(name -> keys.put("/l/users/" + name, "a"));

        TaskReport report = importText("users: [{name: bob}]", "/l", true, new Random(1), () -> {});

        assertThat(report.failures()).containsExactly(new TaskFailure.HiddenKeysRemain(Key.of("/l/users/1")));
        assertThat(keys.value("/l/users/1/_id")).contains("a");
        assertThat(keys.value("/l/users/1/name")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"a, 0", "b, 1"})
    void leasedKeyIsLeftOverOnlyInAChangedList(String item, int leftoverCount) {
        keys.put("/l/jobs/0", "a");
        keys.put("/l/jobs/1", "lock", Duration.ofMinutes(1));

        int found = kit.clock().call(() -> {
            try (Differences differences = compare("jobs: [" + item + "]", "/l", Scope.SOURCE_ONLY)) {
                return differences.leftoverRows().cardinality();
            }
        });

        assertThat(found).isEqualTo(leftoverCount);
    }

    @ParameterizedTest
    @CsvSource({"alice, 1", "carol, 1", "carol, 2"})
    void directoryMarkerOfE3wIsNotLeftOver(String name, int storedCount) throws Exception {
        for (int i = 0; i < storedCount; i++) {
            keys.put("/l/users/" + i + "/name", "alice");
            keys.put("/l/users/" + i, KeyEntry.MARKER);
        }
        String yaml = "users: [{name: " + name + "}]";

        int leftoverCount = kit.clock().call(() -> {
            try (Differences differences = compare(yaml, "/l", Scope.SOURCE_ONLY)) {
                return differences.leftoverRows().cardinality();
            }
        });

        assertThat(leftoverCount).isEqualTo(storedCount - 1);
    }

    /** Returns the number of lists that differ from the file afterwards. */
    private int check(String directory, Random random) throws Exception {
        for (String list : LISTS) {
            List<Object> items = new ArrayList<>();
            for (int i = random.nextInt(1, random.nextInt(8) == 0 ? 13 : 4); i > 0; i--) {
                items.add(item(random));
            }
            flatten(directory + "/" + list, items).forEach(keys::put);
        }
        keys.put(directory + "/other", "kept");
        Map<String, List<Object>> file = new TreeMap<>();
        Map<?, ?> exported = (Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromString(export(directory));
        Map<String, Map<String, String>> before = new TreeMap<>();
        for (String list : LISTS) {
            before.put(list, stored(directory + "/" + list));
            file.put(list, edit(new ArrayList<>((List<?>) exported.get(list)), random));
        }
        String yaml = new Dump(DumpSettings.builder().build()).dumpToString(file);

        boolean selectsAll = random.nextInt(3) == 0;
        importText(yaml, directory, selectsAll, random, () -> {});

        int heldBackCount = 0;
        for (String list : LISTS) {
            Map<String, String> wanted = flatten(directory + "/" + list, file.get(list));
            Map<String, String> after = stored(directory + "/" + list);
            boolean losesNoKey = wanted.keySet().containsAll(before.get(list).keySet());
            // In v2, a key cannot take the place of a directory.
            boolean mustBeWritten = losesNoKey || (selectsAll && keys.api() == ApiVersion.V3);
            assertThat(after).as("%s: %s", directory, yaml).isIn(wanted, mustBeWritten ? wanted : before.get(list));
            heldBackCount += after.equals(wanted) ? 0 : 1;
        }
        assertThat(keys.value(directory + "/other")).contains("kept");
        return heldBackCount;
    }

    private String export(String directory) throws Exception {
        try (ExportSource source = new ExportSource(List.of(TreePath.of(directory)), '/')) {
            source.read(keys, false, (_, _) -> {});
            try (Export export = ExportLists.apply(
                    ExportAdapter.adapt(source, FileFormat.YAML, KeyNames.RELATIVE, LeasedKeys.INCLUDE, '/'))) {
                return export.text(Integer.MAX_VALUE).orElseThrow();
            }
        }
    }

    /** Applies the default selection, and all or some of the other rows in lists. */
    private TaskReport importText(
            String yaml, String directory, boolean selectsAll, Random random, Runnable afterPreview) {
        Scope scope = random.nextBoolean() ? Scope.BOTH : Scope.SOURCE_ONLY;
        return kit.clock().call(() -> {
            try (Differences found = compare(yaml, directory, scope)) {
                BitSet cleared = found.optionalRows();
                found.optionalRows().stream()
                        .filter(row -> !found.get(row).key().toString().endsWith("/other"))
                        .filter(_ -> selectsAll || random.nextBoolean())
                        .forEach(cleared::clear);
                Plan plan = found.planWithout(cleared);
                afterPreview.run();
                return new PlanRun(TreePlanner.destination(keys), plan, OperationLimits.defaults(), kit.clock())
                        .run(new Job.Monitor() {
                            @Override
                            public boolean isCancelled() {
                                return isCancelled.get();
                            }

                            @Override
                            public void progress(int doneCount, int totalCount) {}
                        });
            }
        });
    }

    private Differences compare(String yaml, String directory, Scope scope) throws Exception {
        return new TreePlanner(keys, OperationLimits.defaults(), kit.clock())
                .compareFile(
                        new ImportSource.Text(yaml, FileFormat.YAML),
                        ReadOptions.DEFAULT,
                        new KeyNaming(keys.api() == ApiVersion.V2, '/'),
                        directory,
                        Plan.Kind.FROM_FILE,
                        scope);
    }

    private Map<String, String> stored(String list) throws Exception {
        Map<String, String> found = new TreeMap<>();
        keys.walk(
                Walk.below(TreePath.of(list), true),
                row -> found.put(
                        row.path().toString(), row.value().orElseThrow().text()));
        return found;
    }

    private List<Object> edit(List<Object> items, Random random) {
        for (int i = random.nextInt(3); i > 0 && !items.isEmpty(); i--) {
            int at = random.nextInt(items.size());
            switch (random.nextInt(5)) {
                case 0 -> items.remove(at);
                case 1 -> items.add(at, item(random));
                case 2 -> items.set(at, item(random));
                case 3 -> items.add(item(random));
                default -> Collections.shuffle(items, random);
            }
        }
        return items;
    }

    private Object item(Random random) {
        Map<String, Object> item = new TreeMap<>(Map.of("name", "n" + random.nextInt(9)));
        return switch (random.nextInt(6)) {
            case 0 -> Map.of("name", "a", "admin", "true");
            case 1 -> Map.of("name", "b", "roles", List.of("read", "write").subList(0, random.nextInt(1, 3)));
            case 2 -> random.nextBoolean() ? "plain" : item;
            case 3 -> keys.api() == ApiVersion.V3 && random.nextBoolean() ? new TreeMap<>() : item;
            default -> item;
        };
    }

    private static Map<String, String> flatten(String name, Object node) {
        Map<String, String> flat = new TreeMap<>();
        switch (node) {
            case Map<?, ?> mapping when mapping.isEmpty() -> flat.put(name, "");
            case Map<?, ?> mapping ->
                mapping.forEach((field, value) -> flat.putAll(flatten(name + "/" + field, value)));
            case List<?> items -> {
                for (int i = 0; i < items.size(); i++) {
                    flat.putAll(flatten(name + "/" + i, items.get(i)));
                }
            }
            default -> flat.put(name, node.toString());
        }
        return flat;
    }
}
