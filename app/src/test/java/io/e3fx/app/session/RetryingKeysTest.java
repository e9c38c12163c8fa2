package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Condition;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Write;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Work on many keys goes on when the leader changes in its midst, and nothing is done twice. */
@Timeout(30)
class RetryingKeysTest {

    private static final WriteResult NO_ANSWER = new WriteResult.Unknown("cut");
    private static final Write CREATE = new Write.Create(Key.of("/k"), Bytes.of("1"), Ttl.NONE);

    private final FakeKeys cluster = new FakeKeys();
    private boolean isGivenUp;
    private final KeyAccess keys = new RetryingKeys(cluster, cluster, () -> isGivenUp);

    @Test
    void whatWasDoneAndNotAnsweredIsNotRepeated() {
        long read = cluster.put("/a", "old").node().modifiedIndex();
        cluster.loseNextAnswer(NO_ANSWER);
        Write swap = new Write.Swap(Key.of("/a"), Bytes.of("new"), Ttl.NONE, Condition.prevIndex(read));
        assertThat(keys.write(swap))
                .isInstanceOfSatisfying(
                        WriteResult.Done.class,
                        done -> assertThat(done.event().prevNode().orElseThrow().value())
                                .as("what undoing needs")
                                .contains(Bytes.of("old")));
        assertThat(cluster.takeWrites()).hasSize(1);
    }

    @Test
    void whatWasNotDoneIsSentAgain() {
        cluster.answerNextWrite(NO_ANSWER);
        assertThat(keys.write(CREATE)).isInstanceOf(WriteResult.Done.class);
        assertThat(cluster.takeWrites()).hasSize(2);
    }

    @Test
    void whatArrivesLateRefusesItsRepetitionAndIsDone() {
        cluster.answerNextWrite(NO_ANSWER);
        AtomicInteger sent = new AtomicInteger();
        cluster.beforeEachWrite(_ -> {
            if (sent.incrementAndGet() == 2) {
                assertThat(cluster.write(CREATE)).isInstanceOf(WriteResult.Done.class);
            }
        });
        assertThat(keys.write(CREATE)).isInstanceOf(WriteResult.Done.class);
    }

    @Test
    void itIsWaitedForAQuorum() {
        cluster.answerNextWrite(new WriteResult.NotDone(new Problem.NoQuorum("election")));
        assertThat(keys.write(CREATE)).isInstanceOf(WriteResult.Done.class);
    }

    @Test
    void whatSomeoneElseHasDoneStaysRefused() {
        cluster.put("/k", "theirs");
        assertThat(keys.write(CREATE)).isInstanceOf(WriteResult.NotDone.class);
        assertThat(cluster.takeWrites()).hasSize(1);
    }

    @Test
    void whatComparesNothingIsNotRepeated() {
        cluster.answerNextWrite(NO_ANSWER);
        assertThat(keys.write(new Write.Set(Key.of("/k"), Bytes.of("1"), Ttl.NONE)))
                .isEqualTo(NO_ANSWER);
        assertThat(cluster.takeWrites()).hasSize(1);
    }

    @Test
    void whoGivesUpDoesNotWait() {
        isGivenUp = true;
        WriteResult noQuorum = new WriteResult.NotDone(new Problem.NoQuorum("election"));
        cluster.answerNextWrite(noQuorum);
        assertThat(keys.write(CREATE)).isEqualTo(noQuorum);
    }
}
