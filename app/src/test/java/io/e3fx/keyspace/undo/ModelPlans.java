package io.e3fx.keyspace.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.client.Key;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.KeyDifference;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.PlanRun;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import io.e3fx.keyspace.undo.ModelCluster.Entry;
import io.e3fx.keyspace.undo.ModelOracle.Edit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Builds compare, import and restore operations for the model-based test. Each operation applies every change that its
 * preview offers. The model predicts those changes by comparing the wanted keys with the existing keys, ignoring
 * directories.
 *
 * @param user the user who writes
 * @param shown all keys of this test run, regardless of permissions
 */
record ModelPlans(User user, Map<String, Entry> shown) {
    private static final OperationLimits LIMITS = OperationLimits.defaults();
    private static final InstantSource CLOCK = InstantSource.system();

    /** A connection, and the keys that its user may read and write. */
    record User(KeyspaceSession session, Predicate<String> isPermitted) {}

    /** Previews a comparison of two directories; empty if {@code reader} can see no key in the source. */
    Optional<ModelOperation> compare(User reader, String source, String target) throws Exception {
        Map<String, Entry> wanted = new TreeMap<>();
        ModelRun.atOrBelow(source, shown).stream()
                .filter(reader.isPermitted())
                .forEach(key -> wanted.put(target + key.substring(source.length()), shown.get(key)));
        if (wanted.isEmpty()) {
            return Optional.empty();
        }
        // A key with an equal value is identical, whatever its lease.
        wanted.replaceAll((key, entry) ->
                shown.containsKey(key) && shown.get(key).value().equals(entry.value()) ? shown.get(key) : entry);
        Transfer.Route route = new Transfer.Route(TreePath.of(source), TreePath.of(target));
        Differences preview = planner().compareDirectory(reader.session().keys(), Plan.Kind.COPY, route, Scope.BOTH);
        for (String key : ModelRun.atOrBelow(source, shown)) {
            // For a user who may not read it, the key with the directory's name is not part of that directory.
            boolean isReported = !reader.isPermitted().test(key) && !key.equals(source);
            assertThat(preview.plan().unreadable().source().stream()
                            .anyMatch(range -> range.contains(TreePath.of(key).key())))
                    .as("whether the preview names a range with %s", key)
                    .isEqualTo(isReported);
        }
        List<String> covered = ModelRun.atOrBelow(target, shown).stream()
                .filter(key -> reader.isPermitted().test(source + key.substring(target.length())))
                .toList();
        return Optional.of(apply("COMPARE " + source + " with " + target, preview, wanted, covered));
    }

    /**
     * Compares two directories with the same names as if they were in different clusters, and accepts the selection that
     * the preview starts with.
     */
    ModelOperation compareAsOffered(String source, String target) throws Exception {
        List<List<Edit>> edits = new ArrayList<>();
        for (String key : ModelRun.atOrBelow(target, shown)) {
            Entry current = shown.get(key);
            Entry wanted = shown.get(source + key.substring(target.length()));
            if (current.lease() == 0 && wanted.lease() == 0 && !current.equals(wanted)) {
                edits.add(List.of(new Edit(key, Optional.of(current), Optional.of(wanted))));
            }
        }
        Transfer.Route route = new Transfer.Route(TreePath.of(source), TreePath.of(target));
        Differences preview = planner().compareDirectory(user.session().keys(), Plan.Kind.IMPORT, route, Scope.BOTH);
        Plan plan = preview.planWithout(preview.optionalRows());
        return new ModelOperation(
                "COMPARE as offered",
                edits,
                true,
                access -> new PlanRun(TreePlanner.destination(access), plan, LIMITS, CLOCK));
    }

    /** Imports a CSV file with these relative names and values. */
    ModelOperation importCsv(Path file, Map<String, String> values, String directory, Scope scope) throws Exception {
        Map<String, Entry> wanted = new TreeMap<>();
        StringBuilder csv = new StringBuilder("key,value\n");
        values.forEach((name, value) -> {
            String key = directory + "/" + name;
            wanted.put(
                    key,
                    new Entry(value, shown.containsKey(key) ? shown.get(key).lease() : 0));
            csv.append(name).append(',').append(value).append('\n');
        });
        Differences preview = planner()
                .compareFile(
                        ImportSource.of(Files.writeString(file, csv)),
                        ReadOptions.DEFAULT,
                        new KeyNaming(false, TreePath.SLASH),
                        directory,
                        Plan.Kind.FROM_FILE,
                        scope);
        List<String> covered = shown.keySet().stream()
                .filter(key -> scope == Scope.BOTH && key.startsWith(directory + "/"))
                .toList();
        return apply("IMPORT " + values + " into " + directory + ", " + scope, preview, wanted, covered);
    }

    /** Returns an operation that restores a key or directory from a backup that contains the keys in {@code saved}. */
    ModelOperation restore(KeyspaceSession backup, Map<String, Entry> saved, String path, Set<Long> revokedLeases)
            throws Exception {
        Map<String, Entry> wanted = new TreeMap<>();
        for (String key : ModelRun.atOrBelow(path, saved)) {
            Entry entry = saved.get(key);
            wanted.put(
                    key,
                    revokedLeases.contains(entry.lease()) ? new Entry(entry.value(), ModelOracle.NEW_LEASE) : entry);
        }
        Differences preview = planner()
                .compareSnapshot(
                        backup.keys(), List.of(TreePath.of(path)), _ -> Map.of(), TreePlanner.Scope.SOURCE_ONLY);
        return apply("RESTORE " + path, preview, wanted, List.of());
    }

    /**
     * Returns an operation that applies the preview. The operation is expected to write {@code wanted}, and to delete
     * each key of {@code covered} that is not in {@code wanted}.
     */
    private ModelOperation apply(String name, Differences preview, Map<String, Entry> wanted, List<String> covered) {
        List<Edit> edits = new ArrayList<>();
        wanted.forEach(
                (key, entry) -> edits.add(new Edit(key, Optional.ofNullable(shown.get(key)), Optional.of(entry))));
        covered.stream()
                .filter(key -> !wanted.containsKey(key))
                .forEach(key -> edits.add(new Edit(key, Optional.of(shown.get(key)), Optional.empty())));
        edits.removeIf(edit ->
                edit.before().equals(edit.after()) || !user.isPermitted().test(edit.key()));

        List<Key> offered = preview.list().stream()
                .filter(row -> row.kind().isApplicable())
                .map(KeyDifference::key)
                .toList();
        assertThat(offered.stream().map(key -> key.bytes().text()))
                .as("the rows of %s with %s", name, shown)
                .containsExactlyInAnyOrderElementsOf(
                        edits.stream().map(Edit::key).toList());
        assertThat(preview.optionalRows().stream()
                        .mapToObj(row -> preview.get(row).key().bytes().text()))
                .as("the unselected rows of %s", name)
                .containsAll(
                        edits.stream().filter(Edit::changesLease).map(Edit::key).toList());
        BitSet cleared = new BitSet();
        preview.rowsByKind()
                .filter(row -> !offered.contains(preview.get(row).key()))
                .forEach(cleared::set);
        Plan plan = preview.planWithout(cleared);
        assertThat(plan.tally().counts())
                .as("the confirmation of %s", name)
                .isEqualTo(edits.stream()
                        .collect(Collectors.groupingBy(ModelPlans::effect, Collectors.summingInt(_ -> 1))));
        return new ModelOperation(
                name,
                edits.stream().map(List::of).toList(),
                true,
                access -> new PlanRun(TreePlanner.destination(access), plan, LIMITS, CLOCK));
    }

    private static KeyTally.Effect effect(Edit edit) {
        if (edit.after().isEmpty()) {
            return KeyTally.Effect.DELETE;
        }
        return edit.before().isEmpty() ? KeyTally.Effect.CREATE : KeyTally.Effect.UPDATE;
    }

    TreePlanner planner() {
        return new TreePlanner(user.session().keys(), LIMITS, CLOCK);
    }
}
