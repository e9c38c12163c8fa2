package io.e3fx.node.machine;

import static io.e3fx.node.machine.Samples.THREE;
import static io.e3fx.node.machine.Samples.restore;
import static io.e3fx.node.machine.Samples.snapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.v2.EventHistory;
import io.e3fx.node.v2.KeyOutcome;
import io.e3fx.node.v2.StoreError;
import io.e3fx.node.v2.V2ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that members reach byte-identical states, whether by replay or from snapshots. */
class ReplayTest {
    private static final int BATCHES = 250;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void logReplayProducesIdenticalBytes(long seed) {
        List<Batch> log = Samples.randomBatches(new Random(seed), BATCHES);
        State live = State.initial(THREE);
        for (Batch batch : log) {
            live = live.apply(batch).next();
        }
        State replayed = State.initial(THREE);
        for (Batch batch : log) {
            replayed =
                    replayed.apply(BatchCodec.decode(BatchCodec.encode(batch))).next();
        }

        assertThat(replayed).isEqualTo(live);
        assertThat(snapshot(replayed)).isEqualTo(snapshot(live));
        assertThat(live.v2().store().etcdIndex()).isGreaterThan(150);
    }

    @ParameterizedTest
    @ValueSource(longs = {4, 5})
    void restoringAtAnyPointGivesSameState(long seed) {
        State live = State.initial(THREE);
        State restored = live;
        for (Batch batch : Samples.randomBatches(new Random(seed), BATCHES)) {
            byte[] before = snapshot(restored);
            State.BatchTransition expected = live.apply(batch);
            State.BatchTransition actual = restore(before).state().apply(batch);

            assertThat(actual).as("seed %d, batch %d", seed, batch.sequence()).isEqualTo(expected);
            assertThat(snapshot(actual.next())).isEqualTo(snapshot(expected.next()));
            live = expected.next();
            restored = actual.next();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {6, 7})
    void duplicateBatchesChangeNothing(long seed) {
        Random random = new Random(seed);
        State once = State.initial(THREE);
        State often = once;
        List<Batch> earlier = new ArrayList<>();
        for (Batch batch : Samples.randomBatches(random, BATCHES)) {
            earlier.add(batch);
            once = once.apply(batch).next();
            often = often.apply(batch).next();
            often = often.apply(earlier.get(random.nextInt(earlier.size()))).next();
        }

        assertThat(snapshot(often)).isEqualTo(snapshot(once));
    }

    /** Replays enough batches to make the store truncate its v2 event history and reject writes for lack of space. */
    @ParameterizedTest
    @ValueSource(longs = 8)
    void truncatesLongHistoryDeterministically(long seed) {
        List<Batch> log = Samples.randomBatches(new Random(seed), 1500);
        State live = State.initial(THREE);
        State restored = live;
        long noSpace = 0;
        for (int i = 0; i < log.size(); i++) {
            live = live.apply(log.get(i)).next();
            State.BatchTransition transition = restored.apply(log.get(i));
            restored = transition.next();
            noSpace += transition.outcomes().stream()
                    .filter(ReplayTest::isForLackOfSpace)
                    .count();
            if (i % 100 == 0) {
                restored = restore(snapshot(restored)).state();
            }
        }

        EventHistory history = live.v2().store().history();
        assertThat(history.oldestIndex()).isGreaterThan(1);
        assertThat(history.events()).hasSizeLessThan(EventHistory.CAPACITY);
        assertThat(noSpace).isPositive();
        assertThat(snapshot(restored)).isEqualTo(snapshot(live));
    }

    private static boolean isForLackOfSpace(Object outcome) {
        return outcome instanceof KeyOutcome.Rejected(StoreError error) && error.code() == V2ErrorCode.RAFT_INTERNAL;
    }
}
