package io.e3fx.keyspace.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.keyspace.plan.KeyDifference;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.task.KeyWrite;
import io.e3fx.keyspace.task.WrittenKeys;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A step {@code a=1} puts a key, and {@code -a} deletes it. A result lists what takes the change back, with each row's
 * doubt, and ends with {@code keep} if created keys must not be selected.
 */
class CompactedChangeTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final KitKeys snapshot = new KitKeys(kit, ApiVersion.V3);
    private final TestCluster cluster = keys.cluster();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # snapshot  | before | change            | after   | result
            x=1         |        | a=1               |         | delete a
            x=1         |        | a=1               | a=2     | delete a WRITTEN_SINCE
            x=1         |        | a=1               | -a      |
            x=1         |        | a=1               | -a a=1  | delete a WRITTEN_SINCE
            x=1         | a=1    | a=2               |         | blocked a OVERWRITTEN_AND_LOST
            a=1         |        | a=2               |         | a=1
            a=1         |        | a=2 a=3           |         | a=1
            a=1         |        | a=2               | a=3     | a=1 WRITTEN_SINCE
            a=1         |        | a=2               | -a      | a=1 WRITTEN_SINCE
            a=1         | a=2    | a=3               |         | a=1 OUTDATED_IN_SNAPSHOT
            a=1         | -a a=2 | a=3               |         | a=1 OUTDATED_IN_SNAPSHOT
            a=1         |        | -a                |         | a=1
            a=1         |        | -a                | a=2     | a=1 WRITTEN_SINCE
            a=1         |        | -a b=2 c=3        |         | a=1, delete b, delete c
            x=1         | a=1    | -a b=2 c=3        |         | blocked a DELETED_AND_LOST, delete b, delete c, keep
            a=1 b=0 c=0 |        | -a b=2 c=3        |         | a=1, b=0, c=0
            # Moves
            a=1         |        | b=1 -a            |         | a=1, delete b
            a=1         | a=2    | b=2 -a            |         | a=1, delete b, keep
            a=1 b=0     |        | b=1 -a            |         | a=1, b=0
            a=1 b=0     | a=2    | b=2 -a            |         | a=1, b=0 ONLY_COPY
            b=0         | a=2    | b=2 -a            |         | b=0 ONLY_COPY, blocked a DELETED_AND_LOST, keep
            a=1 c=2     | a=2    | b=2 -a d=2 -c     |         | a=1, c=2, delete b, delete d, keep
            a=1 b=2     |        | c=2 -b b=1 -a     |         | a=1, b=2, delete c
            a=1 b=2     | a=3    | c=2 -b b=3 -a     |         | a=1, b=2 ONLY_COPY, delete c
            a=1 b=2     | b=3    | c=3 -b b=1 -a     |         | a=1, b=2, delete c, keep
            """)
    void doubtsEachRowThatMayLoseAValue(String saved, String before, String change, String after, String result)
            throws Exception {
        apply(snapshot.cluster(), saved);
        apply(cluster, saved);
        apply(cluster, before);
        List<KeyWrite> writes = apply(cluster, change);
        apply(cluster, after);

        assertThat(takeBack(writes, Optional.of(snapshot)))
                .containsExactlyInAnyOrder(result == null ? new String[0] : result.split(", "));
    }

    @Test
    void needsNoVersionsFromTheLog() throws Exception {
        apply(snapshot.cluster(), "a=1 b=1");
        apply(cluster, "a=1 b=1");
        List<KeyWrite> writes = apply(cluster, "a=2 b=2 b=3 c=1").stream()
                .map(write ->
                        KeyWrite.of(write.key(), write.type(), write.revision().orElseThrow()))
                .toList();

        assertThat(takeBack(writes, Optional.of(snapshot)))
                .containsExactlyInAnyOrder("a=1", "b=1 OUTDATED_IN_SNAPSHOT", "delete c");
    }

    @Test
    void rejectsAHistoryWithoutTheChange() {
        apply(cluster, "a=1");
        var backup = cluster.state();
        List<KeyWrite> writes = apply(cluster, "a=2");
        cluster.restore(backup);

        assertThatThrownBy(() -> takeBack(writes, Optional.empty()))
                .isInstanceOfSatisfying(
                        EtcdException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(EtcdException.Reason.NOT_FOUND));
    }

    private static List<KeyWrite> apply(TestCluster target, String steps) {
        List<KeyWrite> writes = new ArrayList<>();
        for (String step : steps == null ? new String[0] : steps.split(" ")) {
            if (step.startsWith("-")) {
                target.delete(step.substring(1));
                writes.add(KeyWrite.of(Key.of(step.substring(1)), EventType.DELETE, target.revision()));
            } else {
                String[] put = step.split("=", 2);
                target.put(put[0], put[1]);
                long version = target.entry(put[0]).orElseThrow().version();
                writes.add(new KeyWrite(
                        Key.of(put[0]), EventType.PUT, OptionalLong.of(target.revision()), OptionalLong.of(version)));
            }
        }
        return writes;
    }

    private List<String> takeBack(List<KeyWrite> writes, Optional<KeyAccess> oldKeys) throws Exception {
        TreePlanner.PartialReversal found = new TreePlanner(keys, OperationLimits.defaults(), kit.clock())
                .compareCompacted(WrittenKeys.of(writes), oldKeys);
        List<String> rows = new ArrayList<>();
        try (var differences = found.differences()) {
            differences.rowsByKind().forEach(row -> {
                String doubt =
                        found.doubts().containsKey(row) ? " " + found.doubts().get(row) : "";
                rows.add(describe(differences.get(row)) + doubt);
            });
        }
        if (found.mayHaveOnlyCopies()) {
            rows.add("keep");
        }
        return rows;
    }

    private static String describe(KeyDifference row) {
        String key = row.key().bytes().text();
        return switch (row.kind()) {
            case NEW, CHANGED, SAME ->
                key + "=" + row.wanted().orElseThrow().value().orElseThrow().text();
            case ONLY_IN_TARGET -> "delete " + key;
            case BLOCKED -> "blocked " + key;
        };
    }
}
