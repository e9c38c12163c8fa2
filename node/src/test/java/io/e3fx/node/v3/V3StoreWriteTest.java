package io.e3fx.node.v3;

import static io.e3fx.node.v3.V3StoreRun.delete;
import static io.e3fx.node.v3.V3StoreRun.key;
import static io.e3fx.node.v3.V3StoreRun.kv;
import static io.e3fx.node.v3.V3StoreRun.put;
import static io.e3fx.node.v3.V3StoreRun.range;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests puts and deletes, following the recorded cases in 02-put.json and 03-delete.json. */
class V3StoreWriteTest {
    private final V3StoreRun run = new V3StoreRun();

    @Test
    void firstPutCreatesRevisionTwo() {
        assertThat(run.done(put("a", "1"))).isEqualTo(new V3Response.Put(2, Optional.empty()));
        assertThat(run.kvs(key("a"))).containsExactly(kv("a", "1", 2, 2, 1));
    }

    @Test
    void putOfSameValueCreatesRevision() {
        run.done(put("a", "1"));
        run.done(put("a", "1"));

        assertThat(run.kvs(key("a"))).containsExactly(kv("a", "1", 2, 3, 2));
    }

    @Test
    void returnsPrevKvIfRequestedAndPresent() {
        assertThat(run.done(put("a", "1", Option.PREV_KV)).prevKv()).isEmpty();
        assertThat(run.done(put("a", "2")).prevKv()).isEmpty();
        assertThat(run.done(put("a", "3", Option.PREV_KV)).prevKv()).contains(kv("a", "2", 2, 3, 2));
    }

    @Test
    void recreatedKeyStartsAtVersionOne() {
        run.done(put("a", "1"));
        run.done(put("a", "2"));
        run.done(delete(key("a")));

        assertThat(run.done(put("a", "3", Option.PREV_KV)).prevKv()).isEmpty();
        assertThat(run.kvs(key("a"))).containsExactly(kv("a", "3", 5, 5, 1));
    }

    @Test
    void ignoreValueKeepsValueAndCreatesRevision() {
        run.done(put("a", "1"));
        run.done(put("a", "", Option.IGNORE_VALUE));

        assertThat(run.kvs(key("a"))).containsExactly(kv("a", "1", 2, 3, 2));
    }

    @Test
    void ignoreValueAndIgnoreLeaseRequireExistingKey() {
        assertThat(run.rejected(put("a", "", Option.IGNORE_VALUE))).isEqualTo(V3Rejection.KEY_NOT_FOUND);
        assertThat(run.rejected(put("a", "1", Option.IGNORE_LEASE))).isEqualTo(V3Rejection.KEY_NOT_FOUND);
    }

    @Test
    void deletesRangeInOneRevisionInKeyOrder() {
        run.done(put("b", "1"));
        run.done(put("a", "2"));
        run.done(put("c", "3"));

        V3Response.DeleteRange deleted = run.done(delete(range("a", "c"), Option.PREV_KV));

        List<KeyValue> pairs = List.of(kv("a", "2", 3, 3, 1), kv("b", "1", 2, 2, 1));
        assertThat(deleted).isEqualTo(new V3Response.DeleteRange(5, 2, pairs));
        assertThat(run.kvs(KeyRange.ALL)).containsExactly(kv("c", "3", 4, 4, 1));
        assertThat(run.store().keyspace().events(5, _ -> true))
                .containsExactly(
                        new V3Event(kv("a", "", 0, 5, 0), Optional.of(pairs.getFirst())),
                        new V3Event(kv("b", "", 0, 5, 0), Optional.of(pairs.getLast())));
    }

    @Test
    void returnsDeletedKeysOnlyIfRequested() {
        run.done(put("a", "1"));

        assertThat(run.done(delete(key("a")))).isEqualTo(new V3Response.DeleteRange(3, 1, List.of()));
    }

    @Test
    void deleteThatMatchesNoKeyDoesNotChangeRevision() {
        run.done(put("b", "1"));

        assertThat(run.done(delete(range("a", "b"), Option.PREV_KV)))
                .isEqualTo(new V3Response.DeleteRange(2, 0, List.of()));
        assertThat(run.store().revision()).isEqualTo(2);
    }
}
