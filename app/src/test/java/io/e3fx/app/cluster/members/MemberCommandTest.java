package io.e3fx.app.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.members.ObservedMember.ObservedState;
import io.e3fx.launcher.cluster.process.ProcessState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class MemberCommandTest {

    @Test
    void offersLeadershipTransferOnlyForFollowers() {
        assertThat(MemberCommand.possible(Optional.of(new ProcessState.Running(1)), ObservedState.FOLLOWER))
                .contains(MemberCommand.LEAD, MemberCommand.ISOLATE, MemberCommand.REMOVE);
        assertThat(MemberCommand.possible(Optional.of(new ProcessState.Running(1)), ObservedState.LEADER))
                .doesNotContain(MemberCommand.LEAD, MemberCommand.START, MemberCommand.RESUME);
    }

    @Test
    void stoppedMemberOffersStartLogWipeAndRemoveCommands() {
        assertThat(MemberCommand.possible(
                        Optional.of(new ProcessState.Failed(OptionalInt.of(1), List.of())), ObservedState.DOWN))
                .containsExactly(MemberCommand.START, MemberCommand.LOG, MemberCommand.WIPE, MemberCommand.REMOVE);
    }

    @Test
    void offersNoCommandsForRemoteMember() {
        assertThat(MemberCommand.possible(Optional.empty(), ObservedState.FOLLOWER))
                .isEmpty();
    }
}
