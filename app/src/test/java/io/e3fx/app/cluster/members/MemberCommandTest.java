package io.e3fx.app.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.members.ObservedMember.ObservedState;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.MembershipChange;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class MemberCommandTest {

    private static final List<MembershipChange> ALL = List.of(MembershipChange.values());

    @Test
    void offersLeadershipTransferOnlyForFollowers() {
        assertThat(MemberCommand.possible(Optional.of(new ProcessState.Running(1)), ObservedState.FOLLOWER, true, ALL))
                .contains(MemberCommand.LEAD, MemberCommand.ISOLATE, MemberCommand.HEAL, MemberCommand.REMOVE);
        assertThat(MemberCommand.possible(Optional.of(new ProcessState.Running(1)), ObservedState.LEADER, false, ALL))
                .doesNotContain(MemberCommand.LEAD, MemberCommand.START, MemberCommand.RESUME, MemberCommand.HEAL);
    }

    @Test
    void stoppedMemberOffersStartLogWipeAndRemoveCommands() {
        assertThat(MemberCommand.possible(
                        Optional.of(new ProcessState.Failed(OptionalInt.of(1), List.of())),
                        ObservedState.DOWN,
                        true,
                        ALL))
                .containsExactly(MemberCommand.START, MemberCommand.LOG, MemberCommand.WIPE, MemberCommand.REMOVE);
    }

    @Test
    void offersNoCommandsForRemoteMember() {
        assertThat(MemberCommand.possible(Optional.empty(), ObservedState.FOLLOWER, true, ALL))
                .isEmpty();
    }
}
