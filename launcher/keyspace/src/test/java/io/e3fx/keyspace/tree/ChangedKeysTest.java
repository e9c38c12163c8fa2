package io.e3fx.keyspace.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.EventType;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.task.KeyWrite;
import io.e3fx.keyspace.task.WrittenKeys;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change that does not list its writes is one of format 1, or one beyond the limit. */
class ChangedKeysTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final TestCluster cluster = keys.cluster();
    private final List<KeyWrite> mine = new ArrayList<>();
    private final Map<String, String> old = new ConcurrentHashMap<>();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void findsADeleteAmongTheNewKeysOfAService(boolean listsWrites) throws Exception {
        keys.putMany(30, i -> "/jobs/" + i, "old");
        for (int i = 0; i < 30; i++) {
            delete("/jobs/" + i);
            cluster.put("/jobs/new-" + i, "theirs");
        }

        assertThat(find(listsWrites).created()).isEmpty();
        assertThat(old)
                .containsOnlyKeys(
                        IntStream.range(0, 30).mapToObj(i -> "/jobs/" + i).toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void takesNoPutOfAnotherClientForADelete(boolean listsWrites) {
        cluster.put("/motd", "old");
        var backup = cluster.state();
        delete("/motd");
        cluster.restore(backup);
        cluster.put("/motd", "theirs");

        assertMismatch(listsWrites);
    }

    @Test
    void takesNoMissingKeyForADelete() {
        var backup = cluster.state();
        cluster.put("/motd", "old");
        delete("/motd");
        cluster.restore(backup);
        List.of("/a", "/b").forEach(key -> cluster.put(key, "theirs"));

        assertMismatch(true);
    }

    @Test
    void takesNoPutWithAnotherVersionForItsOwn() {
        var backup = cluster.state();
        cluster.put("/motd", "old");
        put("/motd");
        cluster.restore(backup);
        List.of("/other", "/motd").forEach(key -> cluster.put(key, "theirs"));

        assertMismatch(true);
    }

    @Test
    void givesEachKeyAsItWasBeforeItsFirstWrite() throws Exception {
        cluster.put("/a", "old a");
        put("/new");
        cluster.put("/b", "created meanwhile");
        put("/a");
        delete("/a");
        put("/b");

        assertThat(find(true).created()).containsExactly(Key.of("/new"));
        assertThat(old).isEqualTo(Map.of("/a", "old a", "/b", "created meanwhile"));
    }

    @Test
    void findsUnnamedPutsAmongUnchangedKeys() throws Exception {
        cluster.put("/jobs/other", "theirs");
        IntStream.range(0, 30).forEach(i -> put("/jobs/" + i));

        assertThat(find(false).created()).hasSize(30).doesNotContain(Key.of("/jobs/other"));
    }

    @Test
    void doesNotGuessWhichPutsWereItsOwn() {
        for (int i = 0; i < 30; i++) {
            put("/jobs/" + i);
            cluster.put("/jobs/new-" + i, "theirs");
        }

        assertMismatch(false);
    }

    @Test
    void marksTheKeysThatOthersWroteDuringOrAfterAChangeWithoutItsWrites() throws Exception {
        List.of("/changed", "/deleted", "/during", "/later", "/recreated").forEach(key -> cluster.put(key, "old"));
        List.of("/changed", "/new", "/newAndDuring", "/later").forEach(this::put);
        List.of("/during", "/newAndDuring").forEach(key -> cluster.put(key, "theirs"));
        cluster.delete("/recreated");
        cluster.put("/recreated", "theirs");
        List.of("/during", "/recreated").forEach(this::put);
        delete("/deleted");
        cluster.put("/later", "theirs");

        TreePlanner.Reversal found = new TreePlanner(keys, OperationLimits.defaults(), kit.clock())
                .compareBefore(WrittenKeys.of(mine).withWrites(List.of()));

        try (Differences rows = found.differences()) {
            assertThat(rows.list()).hasSize(7);
            assertThat(found.writtenSince().stream()
                            .mapToObj(row -> rows.get(row).key().toString()))
                    .containsExactlyInAnyOrder("/during", "/newAndDuring", "/recreated", "/later");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 1})
    void listsWritesUpToTheLimit(int beyond) {
        int count = WrittenKeys.MAX_WRITES + beyond;
        WrittenKeys written = WrittenKeys.of(IntStream.range(0, count)
                .mapToObj(i -> KeyWrite.of(Key.of("/jobs/" + i), EventType.DELETE, 2))
                .toList());

        assertThat(written.count()).isEqualTo(count);
        assertThat(written.writes().size()).isEqualTo(beyond > 0 ? 0 : count);
    }

    private void put(String key) {
        cluster.put(key, "mine");
        long version = cluster.entry(key).orElseThrow().version();
        mine.add(new KeyWrite(
                Key.of(key), EventType.PUT, OptionalLong.of(cluster.revision()), OptionalLong.of(version)));
    }

    private void delete(String key) {
        cluster.delete(key);
        mine.add(KeyWrite.of(Key.of(key), EventType.DELETE, cluster.revision()));
    }

    private ChangedKeys find(boolean listsWrites) throws EtcdException, InterruptedException {
        WrittenKeys written = WrittenKeys.of(mine).withWrites(listsWrites ? mine : List.of());
        return ChangedKeys.find(
                keys.inBulk(),
                written,
                entry -> old.put(
                        entry.key().toString('/'), entry.value().orElseThrow().text()));
    }

    private void assertMismatch(boolean listsWrites) {
        assertThatThrownBy(() -> find(listsWrites))
                .isInstanceOfSatisfying(
                        EtcdException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(EtcdException.Reason.NOT_FOUND));
    }
}
