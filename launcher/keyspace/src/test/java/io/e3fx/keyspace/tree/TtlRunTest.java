package io.e3fx.keyspace.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.tree.TtlRun.Change;
import io.e3fx.keyspace.tree.TtlRun.Notice;
import io.e3fx.keyspace.v2.DirectoryWrites;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class TtlRunTest {

    private static final Duration HOUR = Duration.ofHours(1);

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V2);

    @Test
    void usesCompareAndSwapForKeysButNotDirectories() {
        long index = keys.put("/a", "1").node().modRevision();
        keys.mkdir("/d");
        TaskReport report = run(new Change.To(HOUR), Notice.NOTIFY, "/a", "/d");
        assertThat(report.isAllDone()).isTrue();
        assertThat(keys.takeWrites())
                .containsExactlyInAnyOrder(
                        new Write.Put(Key.of("/a"), Bytes.of("1"), Ttl.of(HOUR), Guard.modRevision(index)),
                        new DirectoryWrite.Update(Key.of("/d"), Ttl.of(HOUR)));
    }

    @Test
    void silentTtlRefreshDoesNotResendValue() {
        long index = keys.put("/a", "1").node().modRevision();
        run(new Change.To(HOUR), Notice.QUIET, "/a");
        assertThat(keys.takeWrites())
                .containsExactly(new Write.SetTtl(Key.of("/a"), (Ttl.Seconds) Ttl.of(HOUR), Guard.modRevision(index)));
    }

    @Test
    void extendsTtlOnlyOfKeysThatHaveOne() {
        keys.write(Write.put(Key.of("/a"), Bytes.of("1"), Ttl.of(HOUR)));
        keys.put("/b", "2");
        keys.takeWrites();
        kit.clock().advance(Duration.ofMinutes(50));
        TaskReport report = run(new Change.Extend(HOUR), Notice.NOTIFY, "/a", "/b");
        assertThat(keys.takeWrites())
                .extracting(write -> ((Write.Put) write).ttl())
                .containsExactly(Ttl.of(HOUR.plusMinutes(10)));
        assertThat(report.failures()).containsExactly(new TaskFailure.Permanent(Key.of("/b")));
    }

    @ParameterizedTest
    @ValueSource(ints = {-2, 2})
    void extendsV2TtlIfTheClocksDiffer(int skewHours) {
        keys.put("/a", "1", HOUR);
        TtlRun run = new TtlRun(
                keys,
                List.of(TreePath.of("/a")),
                ShownRevisions.NONE,
                new Change.Extend(HOUR),
                Notice.NOTIFY,
                OperationLimits.defaults(),
                new Skewed(kit.clock(), Duration.ofHours(skewHours)));

        kit.clock().call(() -> run.run(new Quiet()));

        assertThat(keys.takeWrites()).extracting(Write::ttl).containsExactly(Ttl.of(Duration.ofHours(2)));
    }

    @ParameterizedTest
    @EnumSource
    void removesTtl(ApiVersion api) {
        keys.use(api);
        keys.write(Write.put(Key.of("/a"), Bytes.of("1"), Ttl.of(HOUR)));
        run(new Change.Remove(), Notice.QUIET, "/a");
        assertThat(keys.node("/a").flatMap(KeyNode::expiration)).isEmpty();
        assertThat(keys.value("/a")).contains("1");
    }

    @Test
    void doesNotWriteBackValueWithReplacementCharacters() {
        keys.put("/a", "\ufffd");
        assertThat(run(new Change.To(HOUR), Notice.NOTIFY, "/a").failures())
                .containsExactly(new TaskFailure.LostBytes(Key.of("/a")));
        assertThat(run(new Change.Remove(), Notice.QUIET, "/a").failures())
                .containsExactly(new TaskFailure.LostBytes(Key.of("/a")));
        assertThat(run(new Change.To(HOUR), Notice.QUIET, "/a").isAllDone()).isTrue();
    }

    @Test
    void replacementCharacterInAV3ValueIsNoObstacle() {
        keys.use(ApiVersion.V3);
        keys.put("/a", "\ufffd", HOUR);
        assertThat(run(new Change.Remove(), Notice.NOTIFY, "/a").isAllDone()).isTrue();
        assertThat(keys.value("/a")).contains("\ufffd");
    }

    @ParameterizedTest
    @EnumSource
    void reportsMissingKeyButStillChangesRemainingKeys(ApiVersion api) {
        keys.use(api);
        keys.put("/a", "1");
        TaskReport report = run(new Change.To(HOUR), Notice.NOTIFY, "/gone", "/a");
        assertThat(report.failures()).containsExactly(TaskFailure.gone(Key.of("/gone")));
        assertThat(report.doneCount()).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource
    void doesNotOverwriteConcurrentChange(ApiVersion api) {
        keys.use(api);
        keys.put("/a", "1");
        keys.traffic().beforeEach(SentRequest::isWrite, _ -> keys.put("/a", "theirs"));
        TaskReport report = run(new Change.To(HOUR), Notice.NOTIFY, "/a");
        assertThat(report.failures()).singleElement().matches(TaskFailure::isConflict);
        assertThat(keys.value("/a")).contains("theirs");
    }

    @ParameterizedTest
    @EnumSource
    void rejectsATtlOnAV3Prefix(Notice notice) {
        keys.use(ApiVersion.V3);
        keys.put("/d", "not selected");
        keys.put("/d/k", "1");

        assertThat(run(new Change.To(HOUR), notice, "/d").failures())
                .containsExactly(DirectoryWrites.ttlUnsupported(Key.of("/d"), TreePath.SLASH));
    }

    private TaskReport run(Change change, Notice notice, String... paths) {
        return kit.clock()
                .call(() -> new TtlRun(
                                keys,
                                Stream.of(paths).map(TreePath::of).toList(),
                                ShownRevisions.NONE,
                                change,
                                notice,
                                OperationLimits.defaults(),
                                kit.clock())
                        .run(new Quiet()));
    }

    private record Skewed(Scheduler server, Duration skew) implements Scheduler {
        @Override
        public Instant instant() {
            return server.instant().plus(skew);
        }

        @Override
        public long nanoTime() {
            return server.nanoTime();
        }

        @Override
        public ThreadFactory threads(String name) {
            return server.threads(name);
        }

        @Override
        public <T> Optional<T> await(Duration timeout, TimedWait<T> wait) throws InterruptedException {
            return server.await(timeout, wait);
        }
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
