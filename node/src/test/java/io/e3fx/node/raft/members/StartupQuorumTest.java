package io.e3fx.node.raft.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.MemberId;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StartupQuorumTest {
    private static final MemberId SELF = new MemberId(1);
    private static final MemberId SECOND = new MemberId(2);
    private static final MemberId THIRD = new MemberId(3);
    private static final Set<MemberId> THREE = Set.of(SELF, SECOND, THIRD);

    private final Set<MemberId> contacted = new HashSet<>();
    private long nanos = -7;
    private final StartupQuorum startupQuorum = new StartupQuorum(
            SELF,
            contacted::contains,
            new StartupQuorum.Timeouts(Duration.ofNanos(10), Duration.ofNanos(30)),
            () -> nanos);

    @Test
    void singleVoterDoesNotWait() {
        assertThat(startupQuorum.isDone(Set.of(SELF))).isTrue();
    }

    @Test
    void initiallyWaitsForAllPeers() {
        contacted.add(SECOND);
        nanos += 9;
        assertThat(startupQuorum.isDone(THREE)).isFalse();
        contacted.add(THIRD);
        assertThat(startupQuorum.isDone(THREE)).isTrue();
    }

    @Test
    void majoritySufficesAfterTimeout() {
        nanos += 10;
        assertThat(startupQuorum.isDone(THREE)).isFalse();
        contacted.add(THIRD);
        assertThat(startupQuorum.isDone(THREE)).isTrue();
    }

    /**
     * A restarted member may be waiting for peers that are no longer voters and will never respond, so its wait must
     * time out.
     */
    @Test
    void stopsWaitingAfterMaxTimeout() {
        nanos += 29;
        assertThat(startupQuorum.isDone(THREE)).isFalse();
        nanos += 1;
        assertThat(startupQuorum.isDone(THREE)).isTrue();
    }
}
