package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.files.Folders;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.v2.KeyPaths;
import io.e3fx.node.v2.Lookup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a member can tell a log that has lost committed entries from one that was merely interrupted by a crash.
 */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("extended")
class LostLogTest {
    private static final String INCOMPLETE = "its Raft log is incomplete";

    @TempDir
    Path folder;

    private RaftCluster cluster;
    private MemberId id;

    @BeforeEach
    void startAndWrite() throws Exception {
        cluster = RaftCluster.withStableLeader(folder, 1, 1_000_000);
        cluster.startAll();
        cluster.awaitFormatUpgrade();
        id = cluster.ids().getFirst();
        cluster.set(id, "/first", "1");
    }

    @AfterEach
    void close() throws Exception {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"no snapshot", "earlier snapshot", "snapshot of everything"})
    void rejectsLogWithLostEntriesAndLeavesItUnchanged(String snapshot) throws Exception {
        if (snapshot.equals("earlier snapshot")) {
            takeSnapshot();
        }
        cluster.set(id, "/last", "v".repeat(2_000));
        if (snapshot.equals("snapshot of everything")) {
            takeSnapshot();
        }
        cluster.stop(id);
        Path file = openFile();
        byte[] intact = Files.readAllBytes(file);
        byte[] cut = Arrays.copyOf(intact, intact.length - 100);

        for (byte[] content : List.of(
                new byte[0], new byte[intact.length], Arrays.copyOf(intact, 8), cut, Arrays.copyOf(cut, 1 << 16))) {
            Files.write(file, content);
            assertRejected(INCOMPLETE);
            assertThat(file).hasBinaryContent(content);
        }
        Files.delete(file);
        assertRejected(INCOMPLETE);

        Files.write(file, intact);
        assertStartsWith("/last");
    }

    @Test
    void rejectsSegmentWithZeroedHeaderInsteadOfLettingRatisDeleteIt() throws Exception {
        cluster.stop(id);
        byte[] content = Files.readAllBytes(openFile());
        Arrays.fill(content, 0, 8, (byte) 0);
        Files.write(openFile(), content);

        assertRejected("the Raft log is corrupt: " + openFile() + " at byte 0");
    }

    @Test
    void rejectsClosedSegmentThatWasEmptied() throws Exception {
        cluster.stop(id);
        Path firstTerm = openFile();
        assertStartsWith("/first");
        cluster.stop(id);
        Files.write(find(firstTerm.getFileName().toString().replace("inprogress_", "") + "-"), new byte[0]);

        assertRejected(INCOMPLETE);
    }

    @Test
    void rejectsDeletedLogDirectory() throws Exception {
        cluster.stop(id);
        Folders.delete(openFile().getParent());

        assertThatThrownBy(() -> cluster.start(id))
                .hasMessageContaining(INCOMPLETE)
                .hasMessageNotContaining("--force-new-cluster");
    }

    /**
     * To start a new log segment, Ratis renames the open file, creates the next file, fills it with zeros and writes
     * its header. This test simulates a crash after each of the first three steps.
     *
     * @param nextFileBytes the size of the next file at the crash; -1 if it does not exist yet
     */
    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 1 << 16})
    void startsAfterCrashDuringSegmentRollover(int nextFileBytes) throws Exception {
        takeSnapshot();
        long lastIndex = cluster.member(id).applied().raftIndex();
        cluster.stop(id);
        Path closed = Files.move(openFile(), openFile().resolveSibling("log_0-" + lastIndex));
        if (nextFileBytes >= 0) {
            Files.write(closed.resolveSibling("log_inprogress_" + (lastIndex + 1)), new byte[nextFileBytes]);
        }

        assertStartsWith("/first");
    }

    @Test
    void startsWhenPowerFailureLeftAppliedIndexStaleOrUnreadable() throws Exception {
        byte[] stale = Files.readAllBytes(appliedIndex());
        byte[] garbage = new byte[stale.length];
        Arrays.fill(garbage, (byte) 0x11);
        cluster.set(id, "/last", "1");

        for (byte[] content : List.of(stale, new byte[0], new byte[stale.length], garbage)) {
            cluster.stop(id);
            Files.write(appliedIndex(), content);
            assertStartsWith("/last");
        }
    }

    @Test
    void detectsEmptiedLogEvenWithoutAppliedIndexFile() throws Exception {
        takeSnapshot();
        cluster.set(id, "/last", "1");
        cluster.stop(id);
        Files.delete(appliedIndex());
        byte[] intact = Files.readAllBytes(openFile());

        Files.write(openFile(), new byte[0]);
        assertRejected(openFile() + " is empty");

        Files.write(openFile(), intact);
        assertStartsWith("/last");
    }

    @Test
    void forceNewClusterStartsFromRemainingData() throws Exception {
        takeSnapshot();
        for (int i = 0; i < 10; i++) {
            cluster.set(id, "/lost", "v" + i);
        }
        cluster.stop(id);
        Files.write(openFile(), new byte[0]);
        assertRejected("--force-new-cluster");

        cluster.forced.add(id);
        assertStartsWith("/first");
        cluster.stop(id);
        cluster.forced.clear();
        assertStartsWith("/first");
    }

    @Test
    void forceNewClusterStartsEmptyIfThereIsNoSnapshot() throws Exception {
        cluster.stop(id);
        Files.write(openFile(), new byte[0]);
        assertRejected("--force-new-cluster");

        cluster.forced.add(id);
        cluster.start(id);

        assertThat(cluster.set(id, "/after", "1").applied().state().v2().store().get(KeyPaths.of("/first")))
                .isNotInstanceOf(Lookup.Found.class);
    }

    private void takeSnapshot() throws Exception {
        cluster.member(id).administration().takeSnapshot().get();
    }

    private void assertRejected(String reason) {
        assertThatThrownBy(() -> cluster.start(id))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(reason);
    }

    private void assertStartsWith(String key) throws Exception {
        cluster.start(id);
        Lookup lookup =
                cluster.set(id, "/after", "1").applied().state().v2().store().get(KeyPaths.of(key));
        assertThat(lookup).isInstanceOf(Lookup.Found.class);
    }

    private Path appliedIndex() {
        return folder.resolve(id.text()).resolve("applied-index");
    }

    private Path openFile() throws IOException {
        return find("log_inprogress_");
    }

    private Path find(String prefix) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(path -> path.getFileName().toString().startsWith(prefix))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
