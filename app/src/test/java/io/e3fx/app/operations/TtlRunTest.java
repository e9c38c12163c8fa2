package io.e3fx.app.operations;
import io.e3fx.launcher.client.Scheduler;
import io.e3fx.testkit.VirtualScheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.changes.Job;
import io.e3fx.app.changes.TaskFailure;
import io.e3fx.app.changes.TaskReport;
import io.e3fx.app.operations.TtlRun.Change;
import io.e3fx.app.operations.TtlRun.Notice;
import io.e3fx.app.session.FakeKeys;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Condition;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Write;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TtlRunTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final FakeKeys keys = new FakeKeys();

    @Test
    void keysGetTheTimeByComparisonAndDirectoriesAsTheyAre() {
        keys.put("/a", "1");
        keys.mkdir("/d");
        TaskReport report = run(new Change.To(HOUR), Notice.TELL, "/a", "/d");
        assertThat(report.isAllDone()).isTrue();
        assertThat(keys.takeWrites())
                .containsExactlyInAnyOrder(
                        new Write.Swap(Key.of("/a"), Bytes.of("1"), Ttl.of(HOUR), Condition.prevIndex(1)),
                        new Write.UpdateDirectory(Key.of("/d"), Ttl.of(HOUR)));
    }

    @Test
    void aQuietChangeSendsNoValue() {
        keys.put("/a", "1");
        run(new Change.To(HOUR), Notice.QUIET, "/a");
        assertThat(keys.takeWrites())
                .containsExactly(new Write.Refresh(
                        Key.of("/a"), (Ttl.Seconds) Ttl.of(HOUR), Optional.of(Condition.prevIndex(1))));
    }

    @Test
    void onlyExpiringKeysAreExtended() {
        keys.write(new Write.Set(Key.of("/a"), Bytes.of("1"), Ttl.of(HOUR)));
        keys.put("/b", "2");
        keys.takeWrites();
        Instant end = keys.node("/a").flatMap(KeyNode::expiration).orElseThrow();
        TaskReport report = new TtlRun(
                        keys,
                        List.of(Key.of("/a"), Key.of("/b")),
                        new Change.Longer(HOUR),
                        Notice.TELL,
                        OperationLimits.defaults(),
                        new VirtualScheduler())
                .run(new Quiet());
        assertThat(keys.takeWrites())
                .extracting(write -> ((Write.Swap) write).ttl())
                .containsExactly(Ttl.of(HOUR.plusMinutes(10)));
        assertThat(report.failures()).containsExactly(new TaskFailure.Permanent(Key.of("/b")));
    }

    @Test
    void aTimeIsTakenAway() {
        keys.write(new Write.Set(Key.of("/a"), Bytes.of("1"), Ttl.of(HOUR)));
        run(new Change.Forever(), Notice.QUIET, "/a");
        assertThat(keys.node("/a").flatMap(KeyNode::expiration)).isEmpty();
        assertThat(keys.value("/a")).contains("1");
    }

    @Test
    void bytesThatAreNotShownAreNotDestroyed() {
        keys.put("/a", "\ufffd");
        assertThat(run(new Change.To(HOUR), Notice.TELL, "/a").failures())
                .containsExactly(new TaskFailure.LostBytes(Key.of("/a")));
        assertThat(run(new Change.Forever(), Notice.QUIET, "/a").failures())
                .containsExactly(new TaskFailure.LostBytes(Key.of("/a")));
        assertThat(run(new Change.To(HOUR), Notice.QUIET, "/a").isAllDone()).isTrue();
    }

    @Test
    void whatIsGoneIsToldAndTheOthersAreChanged() {
        keys.put("/a", "1");
        TaskReport report = run(new Change.To(HOUR), Notice.TELL, "/gone", "/a");
        assertThat(report.failures())
                .containsExactly(new TaskFailure.Changed(Key.of("/gone"), Optional.empty(), Optional.empty()));
        assertThat(report.doneCount()).isEqualTo(1);
    }

    @Test
    void whatSomeoneElseChangesMeanwhileIsLeft() {
        keys.put("/a", "1");
        keys.beforeEachWrite(_ -> keys.put("/a", "theirs"));
        TaskReport report = run(new Change.To(HOUR), Notice.TELL, "/a");
        assertThat(report.failures()).hasOnlyElementsOfType(TaskFailure.Changed.class);
        assertThat(keys.value("/a")).contains("theirs");
    }

    private TaskReport run(Change change, Notice notice, String... paths) {
        return new TtlRun(
                        keys,
                        Stream.of(paths).map(Key::of).toList(),
                        change,
                        notice,
                        OperationLimits.defaults(),
                        Scheduler.SYSTEM)
                .run(new Quiet());
    }

    private static final class Quiet implements Job.Monitor {
        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void progress(int doneCount, int totalCount) {}
    }
}
