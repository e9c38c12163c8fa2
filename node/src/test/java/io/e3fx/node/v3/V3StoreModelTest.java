package io.e3fx.node.v3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Applies random requests to both the store and {@link NaiveStore}, and checks after each request that they agree. The
 * seeds are fixed; {@code -De3fx.seed=} selects another seed.
 */
class V3StoreModelTest {
    private static final int STEPS = 1500;

    @ParameterizedTest
    @MethodSource("seeds")
    void matchesReferenceModelOnRandomRequests(long seed) {
        Random random = new Random(seed);
        RandomRequests requests = new RandomRequests(random);
        NaiveStore naive = new NaiveStore();
        V3Store store = V3Store.EMPTY;
        for (int step = 0; step < STEPS; step++) {
            V3Request<?> request = requests.next(store.revision());
            String what = "seed " + seed + ", step " + step + ", " + request;

            V3Store.Transition<?> transition = store.apply(request);
            store = transition.next().swept(random.nextInt(4));

            assertThat(transition.outcome()).as(what).isEqualTo(naive.apply(request));
            assertThat(store.revision()).as(what).isEqualTo(naive.revision());
            assertThat(leases(store)).as(what).isEqualTo(naive.leases());
            long oldest = Math.max(naive.compacted(), naive.revision() - 12);
            for (long past = Math.max(oldest, 1); past <= naive.revision(); past++) {
                assertThat(store.keyspace().range(KeyRange.ALL, past))
                        .as("%s, revision %d", what, past)
                        .isEqualTo(naive.pairsAt(past));
                assertThat(store.keyspace().events(past, _ -> true))
                        .as("%s, revision %d", what, past)
                        .isEqualTo(naive.events(past));
                KeyRange keys = requests.keys();
                assertThat(store.keyspace().nextChange(past, keys))
                        .as("%s, revision %d, %s", what, past, keys)
                        .isEqualTo(nextChange(store, past, keys));
            }
        }
        assertThat(store.revision()).isGreaterThan(STEPS / 4);
    }

    private static long nextChange(V3Store store, long atRevision, KeyRange keys) {
        return LongStream.rangeClosed(atRevision, store.revision())
                .filter(revision -> !store.keyspace()
                        .events(revision, change -> keys.contains(change.key()))
                        .isEmpty())
                .findFirst()
                .orElse(store.revision() + 1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void storeHoldsOnlyLiveKeysAfterCompactedHistoryIsFreed(long seed) {
        Random random = new Random(seed);
        RandomRequests requests = new RandomRequests(random);
        V3Store store = V3Store.EMPTY;
        for (int step = 0; step < STEPS; step++) {
            store = store.apply(requests.next(store.revision())).next().swept(random.nextInt(3));
        }
        store = store.apply(V3StoreRun.put("x", "")).next();
        store = store.apply(new V3Request.Compact(store.revision())).next().swept(1_000_000);

        assertThat(store.keyspace().versions()).isEqualTo(store.keyspace().live());
        assertThat(store.keyspace().log()).hasSize(1);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void holdsForMoreSeeds(long seed) {
        matchesReferenceModelOnRandomRequests(seed);
        storeHoldsOnlyLiveKeysAfterCompactedHistoryIsFreed(seed);
    }

    private static LongStream seeds() {
        return LongStream.of(Long.getLong("e3fx.seed", 3));
    }

    private static NavigableMap<Long, List<ByteString>> leases(V3Store store) {
        NavigableMap<Long, List<ByteString>> keys = new TreeMap<>();
        store.leases().byId().forEach((id, lease) -> keys.put(id, new ArrayList<>(lease.keys())));
        return keys;
    }
}
