package io.e3fx.keyspace.undo;

import static io.e3fx.keyspace.undo.V2Judge.DIRECTORY;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.CreateInOrder;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.PlanRun;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.tree.DeleteCounter;
import io.e3fx.keyspace.tree.DeletePreview;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import io.e3fx.keyspace.undo.Journal.Direction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * Writes, compares, undoes and redoes at random in v2, where keys, directories and empty directories share two names.
 * A comparison must list exactly the keys that differ. An undo must give the tree before its change, and a redo the tree
 * after it, each with whatever another client has added since. Used once.
 */
final class V2Model {
    private static final int ROUNDS = 3;
    private static final int STEPS_PER_ROUND = 10;
    private static final List<String> NAMES = List.of("a", "b");

    private record Effect(JournalEntry entry, SortedMap<String, String> before, SortedMap<String, String> after) {}

    private final long seed;
    private final SplittableRandom random;
    private final JournaledKeys keys;
    private final TreePlanner planner;
    private final V2Judge judge;
    private final Path folder;
    private final List<String> steps = new ArrayList<>();
    private final Deque<Effect> done = new ArrayDeque<>();
    private final Deque<Effect> undone = new ArrayDeque<>();
    private SortedMap<String, String> tree = new TreeMap<>();

    V2Model(long seed, KeyAccess keys, Scheduler clock, V2Judge.Http http, Path folder) {
        this.seed = seed;
        this.random = new SplittableRandom(seed);
        this.keys = JournalDriver.journaled(keys, clock);
        this.planner = new TreePlanner(keys, OperationLimits.defaults(), clock);
        this.judge = new V2Judge(http);
        this.folder = folder;
    }

    void run() {
        try {
            for (int round = 0; round < ROUNDS; round++) {
                round();
            }
        } catch (AssertionError | Exception failure) {
            throw new AssertionError(
                    "-De3fx.v2.seed=%d%n%s%n%s".formatted(seed, String.join("\n", steps), failure), failure);
        }
    }

    private void round() throws Exception {
        done.clear();
        undone.clear();
        for (String name : NAMES) {
            judge.delete("/" + name);
        }
        for (int count = random.nextInt(8); count > 0; count--) {
            judge.write(path(), valueOrDirectory());
        }
        tree = judge.read();
        steps.add("start with " + tree);
        for (int step = 0; step < STEPS_PER_ROUND; step++) {
            switch (random.nextInt(6)) {
                case 0 -> reverse(Direction.UNDO, done, undone);
                case 1 -> reverse(Direction.REDO, undone, done);
                default -> change();
            }
        }
        if (random.nextBoolean()) {
            addAsOtherClient();
        }
        while (!done.isEmpty()) {
            reverse(Direction.UNDO, done, undone);
        }
        while (!undone.isEmpty()) {
            reverse(Direction.REDO, undone, done);
        }
    }

    private void reverse(Direction direction, Deque<Effect> from, Deque<Effect> to) throws Exception {
        if (from.isEmpty()) {
            return;
        }
        Effect effect = from.pop();
        JournalEntry entry = journal().entry(effect.entry().number()).orElseThrow();
        TaskReport report = new UndoRun(keys, entry, direction).run(new ModelRun.Unwatched());
        steps.add(direction + " " + entry.label().subject() + ", with the failures " + report.failures());
        tree = judge.read();
        assertThat(tree).isEqualTo(direction == Direction.UNDO ? effect.before() : effect.after());
        to.push(effect);
    }

    /** Adds a key, a directory or a hidden key at a path that the latest change has not written. Forgets older changes. */
    private void addAsOtherClient() throws Exception {
        boolean isHidden = random.nextInt(3) == 0;
        String path = existingPath() + (isHidden ? "/_h" : "/c");
        String value = isHidden ? "1" : valueOrDirectory();
        Effect last = done.peek();
        if (last == null || !V2Judge.isFree(path, last.before()) || !V2Judge.isFree(path, last.after())) {
            return;
        }
        steps.add("another client writes " + path + "=" + value);
        judge.write(path, value);
        done.clear();
        undone.clear();
        done.push(new Effect(
                last.entry(), V2Judge.with(last.before(), path, value), V2Judge.with(last.after(), path, value)));
    }

    private void change() throws Exception {
        List<JournalEntry> entries = journal().entries();
        JournaledKeys task = keys.asOneEntry(new TaskLabel(TaskLabel.Activity.COPY, "step " + steps.size()));
        switch (random.nextInt(8)) {
            case 0, 1 -> write(keys);
            case 2 -> {
                JournaledKeys script =
                        keys.asOneEntry(new TaskLabel(TaskLabel.Activity.REQUEST, "step " + steps.size()));
                for (int line = 0; line < 4; line++) {
                    write(script);
                }
            }
            case 3 -> delete(task);
            case 4 -> transfer(task);
            case 5 -> importFile(task);
            default -> compare(task);
        }
        SortedMap<String, String> before = tree;
        tree = judge.read();
        if (!journal().entries().equals(entries)) {
            steps.add("  gives " + tree);
            done.push(new Effect(journal().entries().getLast(), before, tree));
            undone.clear();
        }
    }

    private void write(KeyAccess target) {
        Key key = Key.of(path());
        Write write = switch (random.nextInt(8)) {
            case 0 -> new DirectoryWrite.Create(key, Ttl.NONE);
            case 1 -> new CreateInOrder(key, Bytes.of(value()), Ttl.NONE);
            case 2 -> Write.put(key, Bytes.of(value()), Ttl.NONE);
            case 3 -> Write.delete(Key.of(existingPath()));
            case 4 -> Write.delete(key);
            default -> Write.create(key, Bytes.of(value()), Ttl.NONE);
        };
        steps.add((target == keys ? "write " : "script line ") + write);
        var _ = target.write(write);
    }

    private void delete(JournaledKeys task) throws Exception {
        String path = existingPath();
        if (DIRECTORY.equals(tree.get(path))) {
            steps.add("delete " + path);
            try (DeletePreview preview =
                    DeleteCounter.preview(task, List.of(TreePath.of(path).deleteAll()), _ -> {})) {
                apply(task, preview.planWithout(new BitSet()));
            }
        }
    }

    private void transfer(JournaledKeys task) throws Exception {
        String source = existingPath();
        String target = path();
        if (!areApart(source, target)) {
            return;
        }
        Plan.Kind kind = random.nextBoolean() ? Plan.Kind.COPY : Plan.Kind.MOVE;
        steps.add(kind + " " + source + " to " + target);
        SortedMap<String, String> wanted = V2Judge.moved(tree, source, target);
        SortedMap<String, String> rows = V2Judge.differences(wanted, tree, target);
        rows.values().removeIf("ONLY_IN_TARGET"::equals);
        if (kind == Plan.Kind.MOVE) {
            rows.replaceAll((_, row) -> row.equals("SAME") ? "CHANGED" : row);
        }
        try (Differences found =
                Differences.ofTransfer(planner.plan(Transfer.to(kind, TreePath.of(source), TreePath.of(target))))) {
            assertThat(kinds(found)).isEqualTo(rows);
            assertThat(found.blockedEmptyDirectories())
                    .extracting(blocked -> blocked.key().toString())
                    .containsExactlyInAnyOrderElementsOf(V2Judge.blockedWithoutRow(wanted, tree, rows.keySet()));
            TaskReport report = apply(task, found.planWithout(new BitSet()));
            SortedMap<String, String> now = judge.read();
            wanted.entrySet().removeAll(now.entrySet());
            assertThat(wanted.keySet())
                    .as("what is missing at the target is reported")
                    .allMatch(path -> report.failures().stream()
                            .anyMatch(
                                    failure -> V2Judge.isAtOrBelow(failure.key().toString(), path)));
        }
    }

    private void compare(JournaledKeys task) throws Exception {
        String source = existingPath();
        String target = random.nextBoolean() ? path() : existingPath();
        if (areApart(source, target)) {
            steps.add("compare " + source + " with " + target);
            Transfer.Route route = new Transfer.Route(TreePath.of(source), TreePath.of(target));
            checkAndApply(
                    task,
                    planner.compareDirectory(keys, Plan.Kind.COPY, route, Scope.BOTH),
                    V2Judge.differences(V2Judge.moved(tree, source, target), tree, target));
        }
    }

    private void importFile(JournaledKeys task) throws Exception {
        String target = path();
        Map<String, String> wanted = new TreeMap<>();
        String json = json(target, 2, wanted);
        steps.add("import " + json + " into " + target);
        ImportSource file = ImportSource.of(Files.writeString(folder.resolve("keys.json"), json));
        SortedMap<String, String> rows = V2Judge.differences(wanted, tree, target);
        // A file cannot say whether its source had a key with the name of its directory.
        rows.replace(target, "BLOCKED");
        KeyNaming naming = new KeyNaming(true, TreePath.SLASH);
        checkAndApply(
                task,
                planner.compareFile(file, ReadOptions.DEFAULT, naming, target, Plan.Kind.FROM_FILE, Scope.BOTH),
                rows);
    }

    /** Returns a random object that is not empty, and collects its keys. */
    private String json(String directory, int depth, Map<String, String> wanted) {
        StringJoiner fields = new StringJoiner(",", "{", "}");
        for (String name : NAMES.subList(random.nextInt(2), 2)) {
            String path = directory + "/" + name;
            String value = valueOrDirectory();
            if (!value.equals(DIRECTORY)) {
                wanted.put(path, value);
            } else {
                value = depth > 1 && random.nextBoolean() ? json(path, depth - 1, wanted) : "{}";
            }
            fields.add("\"" + name + "\":" + value);
        }
        return fields.toString();
    }

    private void checkAndApply(JournaledKeys task, Differences found, Map<String, String> rows) {
        try (found) {
            assertThat(kinds(found)).as("the rows").isEqualTo(rows);
            apply(task, found.planWithout(new BitSet()));
        }
    }

    private TaskReport apply(JournaledKeys task, Plan plan) {
        return new PlanRun(TreePlanner.destination(task), plan, OperationLimits.defaults(), keys.clock())
                .run(new ModelRun.Unwatched());
    }

    private static Map<String, String> kinds(Differences found) {
        Map<String, String> kinds = new TreeMap<>();
        found.list().forEach(row -> kinds.merge(row.key().toString(), row.kind().name(), String::concat));
        return kinds;
    }

    private boolean areApart(String source, String target) {
        return tree.containsKey(source) && !V2Judge.isAtOrBelow(source, target) && !V2Judge.isAtOrBelow(target, source);
    }

    private Journal journal() {
        return keys.journalHolder().journal();
    }

    private String path() {
        StringBuilder path = new StringBuilder();
        for (int depth = random.nextInt(3); depth >= 0; depth--) {
            path.append('/').append(NAMES.get(random.nextInt(NAMES.size())));
        }
        return path.toString();
    }

    private String existingPath() {
        return tree.isEmpty() ? path() : List.copyOf(tree.keySet()).get(random.nextInt(tree.size()));
    }

    private String value() {
        return String.valueOf(random.nextInt(2));
    }

    private String valueOrDirectory() {
        return random.nextInt(5) < 2 ? DIRECTORY : value();
    }
}
