package io.e3fx.node.raft.members;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class CheckPaceTest {
    private static final VoterConfiguration FOLLOWER = new VoterConfiguration(false, 1, Set.of(), Set.of(), true);
    private static final VoterConfiguration LEADER = new VoterConfiguration(true, 2, Set.of(), Set.of(), true);

    private final CheckPace pace = new CheckPace();

    @Test
    void checksForAWhileAfterEachChange() {
        assertThat(checksUntilQuiet(5, FOLLOWER)).isEqualTo(CheckPace.TICKS_UNTIL_QUIET);
        assertThat(checksUntilQuiet(5, FOLLOWER)).isZero();
        assertThat(checksUntilQuiet(6, FOLLOWER)).isEqualTo(CheckPace.TICKS_UNTIL_QUIET);
        assertThat(checksUntilQuiet(6, LEADER)).isEqualTo(CheckPace.TICKS_UNTIL_QUIET);
    }

    @Test
    void checksWhileWaitingAndAfterwards() {
        for (int i = 0; i < 3 * CheckPace.TICKS_UNTIL_QUIET; i++) {
            assertThat(pace.isQuiet(5, FOLLOWER, true)).isFalse();
        }

        assertThat(checksUntilQuiet(5, FOLLOWER)).isEqualTo(CheckPace.TICKS_UNTIL_QUIET - 1);
    }

    private int checksUntilQuiet(long raftIndex, VoterConfiguration voters) {
        int checks = 0;
        while (checks < 100 && !pace.isQuiet(raftIndex, voters, false)) {
            checks++;
        }
        return checks;
    }
}
