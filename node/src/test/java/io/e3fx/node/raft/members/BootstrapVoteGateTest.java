package io.e3fx.node.raft.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.MemberId;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BootstrapVoteGateTest {
    private static final MemberId SELF = new MemberId(1);
    private static final MemberId SECOND = new MemberId(2);
    private static final MemberId THIRD = new MemberId(3);
    private static final Set<MemberId> THREE = Set.of(SELF, SECOND, THIRD);

    private final Set<MemberId> accepting = new HashSet<>();
    private long nanos = 7;
    private final BootstrapVoteGate voteGate =
            new BootstrapVoteGate(SELF, accepting::contains, Duration.ofNanos(100), () -> nanos);

    @Test
    void singleMemberDoesNotWait() {
        assertThat(voteGate.isDone(Set.of(SELF))).isTrue();
    }

    @Test
    void allowsVotingOnceAllPeersHaveRecordedDataDirectoryId() {
        assertThat(voteGate.isDone(THREE)).isFalse();
        accepting.add(SECOND);
        assertThat(voteGate.isDone(THREE)).isFalse();
        accepting.add(THIRD);
        assertThat(voteGate.isDone(THREE)).isTrue();
    }

    @Test
    void majoritySufficesAfterTimeout() {
        accepting.add(SECOND);
        nanos += 99;
        assertThat(voteGate.isDone(THREE)).isFalse();
        nanos += 1;
        assertThat(voteGate.isDone(THREE)).isTrue();
    }

    @Test
    void forbidsVotingWithoutMajority() {
        nanos += 1_000_000;
        assertThat(voteGate.isDone(THREE)).isFalse();
        assertThat(voteGate.isDone(Set.of(SELF, SECOND))).isFalse();
        accepting.add(SECOND);
        assertThat(voteGate.isDone(Set.of(SELF, SECOND, THIRD, new MemberId(4))))
                .isFalse();
    }

    @Test
    void votingStaysAllowedOnceAllowed() {
        accepting.addAll(THREE);
        assertThat(voteGate.isDone(THREE)).isTrue();
        accepting.clear();
        assertThat(voteGate.isDone(THREE)).isTrue();
    }
}
