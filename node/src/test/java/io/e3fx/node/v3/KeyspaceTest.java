package io.e3fx.node.v3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KeyspaceTest {
    private static final KeyValue A2 = pair("a", 2, 2, 1);
    private static final KeyValue B3 = pair("b", 3, 3, 1);
    private static final KeyValue A4 = pair("a", 2, 4, 2);
    private static final KeyValue A5 = KeyValue.deletion(ByteString.of("a"), 5);
    private static final KeyValue C5 = pair("c", 5, 5, 1);
    private static final KeyValue A6 = pair("a", 6, 6, 1);

    private static final Keyspace KEYS =
            Keyspace.EMPTY.with(A2).with(B3).with(A4).with(A5).with(C5).with(A6);

    @Test
    void emptyKeyspaceIsAtRevisionOne() {
        assertThat(Keyspace.EMPTY.revision()).isEqualTo(1);
        assertThat(Keyspace.EMPTY.range(KeyRange.ALL)).isEmpty();
    }

    @Test
    void everyRevisionCanBeRead() {
        assertThat(KEYS.range(KeyRange.ALL, 1)).isEmpty();
        assertThat(KEYS.range(KeyRange.ALL, 2)).containsExactly(A2);
        assertThat(KEYS.range(KeyRange.ALL, 3)).containsExactly(A2, B3);
        assertThat(KEYS.range(KeyRange.ALL, 4)).containsExactly(A4, B3);
        assertThat(KEYS.range(KeyRange.ALL, 5)).containsExactly(B3, C5);
        assertThat(KEYS.range(KeyRange.ALL, 6)).containsExactly(A6, B3, C5);
        assertThat(KEYS.range(KeyRange.ALL)).containsExactly(A6, B3, C5);
    }

    @Test
    void oneKeyCanBeReadAtEveryRevision() {
        ByteString a = ByteString.of("a");

        assertThat(KEYS.get(a, 1)).isEmpty();
        assertThat(KEYS.get(a, 3)).contains(A2);
        assertThat(KEYS.get(a, 5)).isEmpty();
        assertThat(KEYS.get(a)).contains(A6);
        assertThat(KEYS.range(KeyRange.of(a), 4)).containsExactly(A4);
    }

    @Test
    void returnsRevisionEventsInOrderWithPreviousValues() {
        assertThat(KEYS.events(2, _ -> true)).containsExactly(event(A2));
        assertThat(KEYS.events(4, _ -> true)).containsExactly(event(A4, A2));
        assertThat(KEYS.events(5, _ -> true)).containsExactly(event(A5, A4), event(C5));
        assertThat(KEYS.events(6, _ -> true)).containsExactly(event(A6));
        assertThat(KEYS.events(7, _ -> true)).isEmpty();
    }

    @Test
    void filtersEventsByRange() {
        assertThat(KEYS.events(5, change -> KeyRange.of(ByteString.of("c")).contains(change.key())))
                .containsExactly(event(C5));
    }

    @Test
    void compactedRevisionItselfCanStillBeReadAndWatched() {
        Keyspace compacted = KEYS.compacted(5);

        assertThat(List.of(compacted, compacted.swept(1000))).allSatisfy(keys -> {
            assertThat(keys.range(KeyRange.ALL, 5)).containsExactly(B3, C5);
            assertThat(keys.range(KeyRange.ALL)).containsExactly(A6, B3, C5);
            assertThat(keys.events(5, _ -> true)).containsExactly(event(A5), event(C5));
            assertThatThrownBy(() -> keys.events(4, _ -> true)).isInstanceOf(IllegalArgumentException.class);
        });
    }

    @Test
    void sweepFreesCompactedVersions() {
        Keyspace swept = KEYS.compacted(5).swept(1000);

        assertThat(swept.needsSweep()).isFalse();
        assertThat(swept.versions()).containsExactly(A5, A6, B3, C5);
        assertThat(swept.log()).containsExactly(A5, C5, A6);

        Keyspace last = swept.compacted(6).swept(1000);
        assertThat(last.versions()).containsExactly(A6, B3, C5);
        assertThat(last.log()).containsExactly(A6);
    }

    @Test
    void incrementalSweepMatchesFullSweep() {
        Keyspace keys = KEYS.compacted(6);
        int steps = 0;
        while (keys.needsSweep()) {
            keys = keys.swept(1);
            steps++;
        }

        assertThat(steps).isEqualTo(6);
        assertThat(keys).isEqualTo(KEYS.compacted(6).swept(1000));
    }

    @Test
    void compactionInTheMiddleOfSweepingLosesNothing() {
        assertThat(KEYS.compacted(4).swept(2).compacted(6).swept(1000))
                .isEqualTo(KEYS.compacted(6).swept(1000));
    }

    @Test
    void nothingIsSweptBeforeACompaction() {
        assertThat(KEYS.needsSweep()).isFalse();
        assertThat(KEYS.swept(1000)).isSameAs(KEYS);
    }

    private static KeyValue pair(String key, long created, long revision, long version) {
        ByteString value = ByteString.of("v" + revision);
        return new KeyValue(ByteString.of(key), value, created, revision, version, 0);
    }

    private static V3Event event(KeyValue kv) {
        return new V3Event(kv, Optional.empty());
    }

    private static V3Event event(KeyValue kv, KeyValue before) {
        return new V3Event(kv, Optional.of(before));
    }
}
