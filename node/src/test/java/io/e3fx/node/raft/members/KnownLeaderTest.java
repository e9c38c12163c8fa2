package io.e3fx.node.raft.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.raft.peer.PeerMessages.Votes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownLeaderTest {
    private static final MemberId SELF = new MemberId(1);
    private static final MemberId LEADER = new MemberId(2);
    private static final MemberId OTHER = new MemberId(3);
    private static final Set<MemberId> VOTERS = Set.of(SELF, LEADER, OTHER);
    private static final int MAX_TICKS = 20;

    private Instant now = Instant.EPOCH;
    private final KnownLeader known = new KnownLeader(SELF, Duration.ofSeconds(2), MembershipLimits.DEFAULT, () -> now);

    @BeforeEach
    void elect() {
        known.onElected(LEADER, 1);
    }

    @Test
    void dropsSilentLeaderAndDoesNotCountItsReturn() throws Exception {
        Leadership before = reported();
        follow(MAX_TICKS - 1);
        assertThat(reported().leader()).contains(LEADER);
        follow(1);
        assertThat(reported().leader()).isEmpty();
        assertThat(reported().since()).isEqualTo(now);

        receive(0);
        assertThat(reported()).isEqualTo(before);
        known.onElected(LEADER, 1);
        assertThat(known.changes()).isEqualTo(1);
        known.onElected(LEADER, 2);
        assertThat(known.changes()).isEqualTo(2);
    }

    @Test
    void keepsLeaderAfterStallOfThisProcess() {
        now = now.plusSeconds(3600);
        follow(1);
        assertThat(reported().leader()).contains(LEADER);
    }

    @Test
    void keepsLeaderWhileItsRequestWaitsForDisk() throws Exception {
        assertThat(receive(3 * MAX_TICKS)).contains(LEADER);
        follow(MAX_TICKS - 1);
        assertThat(reported().leader()).contains(LEADER);
        follow(1);
        assertThat(reported().leader()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, 1, true", "false, 1, false", "true, 2, false"})
    void handshakeCountsOnlyWhileSenderLeadsInSameTerm(boolean leads, long term, boolean isReported) {
        follow(MAX_TICKS - 1);
        known.onHandshake(LEADER, votes(leads, term));
        follow(MAX_TICKS - 1);
        assertThat(reported().leader().isPresent()).isEqualTo(isReported);
    }

    @Test
    void leaderStepsDownOnlyWithoutResponsesAndHandshakesOfMajority() {
        known.onElected(SELF, 2);
        VoterConfiguration leading = new VoterConfiguration(true, 2, VOTERS, Set.of(), true);
        for (int i = 0; i < 3 * MAX_TICKS; i++) {
            known.onHandshake(OTHER, votes(false, 2));
            assertThat(known.tick(leading, Set.of())).isFalse();
        }
        for (int i = 0; i < 3 * MAX_TICKS; i++) {
            assertThat(known.tick(leading, Set.of(OTHER))).isFalse();
        }
        Set<MemberId> learner = Set.of(new MemberId(4));
        for (int i = 1; i < MAX_TICKS; i++) {
            assertThat(known.tick(leading, learner)).isFalse();
        }
        assertThat(known.tick(leading, learner)).isTrue();
    }

    /** Handles a call that blocks for some ticks, and returns the leader reported at their end. */
    private Optional<MemberId> receive(int ticks) throws Exception {
        return known.receive(() -> {
            follow(ticks);
            return reported().leader();
        });
    }

    private void follow(int ticks) {
        for (int i = 0; i < ticks; i++) {
            now = now.plusMillis(100);
            assertThat(known.tick(new VoterConfiguration(false, 1, VOTERS, Set.of(), true), Set.of()))
                    .isFalse();
        }
    }

    private Leadership reported() {
        return known.leadership(Leadership.Role.FOLLOWER, Optional.of(LEADER), 1);
    }

    private static Votes votes(boolean leads, long term) {
        return new Votes(leads, term, 0, VOTERS, true, Optional.empty());
    }
}
