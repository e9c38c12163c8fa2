package io.e3fx.app.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.MemberView.Standing;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MemberCommandTest {

    @Test
    void aFollowerCanLeadAndTheLeaderNeedNot() {
        assertThat(MemberCommand.possible(Optional.of(ProcessState.RUNNING), Standing.FOLLOWER))
                .contains(MemberCommand.LEAD, MemberCommand.ISOLATE, MemberCommand.REMOVE);
        assertThat(MemberCommand.possible(Optional.of(ProcessState.RUNNING), Standing.LEADER))
                .doesNotContain(MemberCommand.LEAD, MemberCommand.START, MemberCommand.RESUME);
    }

    @Test
    void aMemberThatDoesNotRunCanBeStartedReadWipedAndRemoved() {
        assertThat(MemberCommand.possible(Optional.of(ProcessState.FAILED), Standing.DOWN))
                .containsExactly(MemberCommand.START, MemberCommand.LOG, MemberCommand.WIPE, MemberCommand.REMOVE);
    }

    @Test
    void nothingCanBeDoneToAMemberSomewhereElse() {
        assertThat(MemberCommand.possible(Optional.empty(), Standing.FOLLOWER)).isEmpty();
    }
}
