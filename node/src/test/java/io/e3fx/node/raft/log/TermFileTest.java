package io.e3fx.node.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.raft.RaftCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Simulates the effects of a power failure on a real member's term file. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("extended")
class TermFileTest {
    private static final long NO_SNAPSHOTS = 1_000_000;
    private static final MemberId OTHER = new MemberId(0x1234);

    @TempDir
    Path folder;

    @Test
    void restoresTermFromLog() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            MemberId id = threeTerms(cluster);
            write("term=1", "votedFor=" + OTHER);

            cluster.start(id);

            assertThat(cluster.set(id, "/after", "1").applied().raftTerm()).isEqualTo(4);
        }
    }

    @Test
    void restoresTermFromSnapshot() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            MemberId id = startInThirdTerm(cluster);
            cluster.member(id).administration().takeSnapshot().get();
            cluster.stop(id);
            Path log = file().resolveSibling(".");
            try (Stream<Path> files = Files.list(log)) {
                for (Path file :
                        files.filter(path -> path.toString().contains("log_")).toList()) {
                    Files.delete(file);
                }
            }
            // Clear the applied index, as happens when a leader's snapshot replaces the log.
            Files.write(folder.resolve(id.text()).resolve("applied-index"), new byte[0]);
            write("term=1", "votedFor=" + OTHER);

            cluster.start(id);

            assertThat(cluster.set(id, "/after", "1").applied().raftTerm()).isEqualTo(4);
        }
    }

    @Test
    void repairsStaleOrMissingFileByWritingCurrentTermAndSelfVote() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            MemberId id = threeTerms(cluster);
            TermFile file = new TermFile(file().getParent());
            for (List<String> older : List.of(List.of("term=1", "votedFor=" + OTHER), List.<String>of())) {
                if (older.isEmpty()) {
                    Files.delete(file());
                } else {
                    Files.write(file(), older);
                }
                assertThat(file.catchUp(3, id)).isTrue();
                assertThat(Files.readAllLines(file())).contains("term=3", "votedFor=" + id);
            }
        }
    }

    @Test
    void leavesCurrentOrUnreadableFileUnchanged() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            MemberId id = threeTerms(cluster);
            TermFile file = new TermFile(file().getParent());
            for (String content : List.of("term=3", "term=4", "term=x", "votedFor=" + OTHER, "\\u12")) {
                Files.writeString(file(), content);
                assertThat(file.catchUp(3, id)).isFalse();
                assertThat(file()).hasContent(content);
            }
            assertThat(new TermFile(folder.resolve("nowhere")).catchUp(3, id)).isFalse();
        }
    }

    /** Runs a single member until its third term, stops it, and returns its ID. */
    private static MemberId threeTerms(RaftCluster cluster) throws Exception {
        MemberId id = startInThirdTerm(cluster);
        cluster.stop(id);
        return id;
    }

    private static MemberId startInThirdTerm(RaftCluster cluster) throws Exception {
        MemberId id = cluster.ids().getFirst();
        for (int term = 1; term <= 3; term++) {
            if (term > 1) {
                cluster.stop(id);
            }
            cluster.start(id);
            assertThat(cluster.set(id, "/k" + term, "1").applied().raftTerm()).isEqualTo(term);
        }
        return id;
    }

    private void write(String... lines) throws IOException {
        Files.write(file(), List.of(lines));
    }

    private Path file() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(path -> path.endsWith("raft-meta")).findFirst().orElseThrow();
        }
    }
}
