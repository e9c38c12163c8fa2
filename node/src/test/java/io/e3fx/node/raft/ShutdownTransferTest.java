package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Leadership;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the leadership transfer on shutdown. The election timeout is longer than the test timeout, so only a transfer
 * can change the leader. A test fails if anything waits for the election timeout.
 */
@Timeout(value = 1, unit = TimeUnit.MINUTES)
@Tag("extended")
class ShutdownTransferTest {
    @TempDir
    Path folder;

    private RaftCluster cluster;
    private MemberId leader;
    private List<MemberId> followers;

    @BeforeEach
    void start() throws Exception {
        cluster = RaftCluster.withStableLeader(folder, 3, 1_000_000);
        cluster.startAll();
        leader = cluster.leader();
        followers = cluster.ids().stream().filter(id -> !id.equals(leader)).toList();
        for (MemberId id : cluster.ids()) {
            cluster.set(id, "/before", "1");
        }
    }

    @AfterEach
    void stop() throws Exception {
        cluster.close();
    }

    @Test
    void transfersLeadershipToRunningVoterOnShutdown() throws Exception {
        cluster.member(followers.getFirst()).prepareToStop();
        assertThat(cluster.leader()).isEqualTo(leader);

        cluster.member(leader).prepareToStop();
        assertThat(cluster.member(leader).leadership().leader()).contains(followers.getLast());
        cluster.stop(leader);
        cluster.set(followers.getLast(), "/after", "1");
    }

    @Test
    void skipsTransferIfAllPeersAreStoppingOrDown() throws Exception {
        Leadership before = cluster.member(leader).leadership();
        cluster.member(followers.getFirst()).prepareToStop();
        cluster.stop(followers.getLast());

        cluster.member(leader).prepareToStop();
        assertThat(cluster.member(leader).leadership()).isEqualTo(before);
    }
}
