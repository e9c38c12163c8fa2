package io.e3fx.app.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.launcher.cluster.process.ProcessState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class MemberCommandTest {

    @Test
    void offersLeadershipTransferOnlyForFollowers() {
        assertThat(MemberCommand.possible(Optional.of(new ProcessState.Running(1)), ObservedState.FOLLOWER, true))
                .contains(MemberCommand.LEAD, MemberCommand.ISOLATE, MemberCommand.HEAL, MemberCommand.REMOVE);
        assertThat(MemberCommand.possible(Optional.of(new ProcessState.Running(1)), ObservedState.LEADER, false))
                .doesNotContain(MemberCommand.LEAD, MemberCommand.START, MemberCommand.RESUME, MemberCommand.HEAL);
    }

    @Test
    void failedMemberOffersStartLogWipeAndRemoveCommands() {
        assertThat(MemberCommand.possible(
                        Optional.of(new ProcessState.Failed(OptionalInt.of(1), List.of())), ObservedState.DOWN, true))
                .containsExactly(MemberCommand.START, MemberCommand.LOG, MemberCommand.WIPE, MemberCommand.REMOVE);
    }

    @Test
    void offersNoCommandsForRemoteMember() {
        assertThat(MemberCommand.possible(Optional.empty(), ObservedState.FOLLOWER, true))
                .isEmpty();
    }
}
