package io.e3fx.app.cluster.timeline;

import static io.e3fx.client.members.ObservedMember.ObservedState.DOWN;
import static io.e3fx.client.members.ObservedMember.ObservedState.FOLLOWER;
import static io.e3fx.client.members.ObservedMember.ObservedState.LEADER;
import static io.e3fx.client.members.ObservedMember.ObservedState.LEADERLESS;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.cluster.members.MembersViewModel.Card;
import io.e3fx.app.session.members.ObservedMembers;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.launcher.cluster.process.ProcessState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class RestartDetectorTest {
    private static final ProcessState RUNNING = new ProcessState.Running(1);
    private static final ProcessState STOPPED = new ProcessState.Stopped();

    private final RestartDetector restarts = new RestartDetector();

    @Test
    void restartLastsFromStopUntilAllMembersAreBack() {
        assertThat(poll(card(RUNNING, LEADER), card(RUNNING, FOLLOWER))).isFalse();
        assertThat(poll(card(new ProcessState.Stopping(1), LEADERLESS), card(STOPPED, DOWN)))
                .isTrue();
        assertThat(poll(card(RUNNING, LEADER), card(new ProcessState.Starting(2), DOWN)))
                .isTrue();
        assertThat(poll(card(RUNNING, LEADER), card(RUNNING, DOWN))).isTrue();
        assertThat(poll(card(RUNNING, LEADER), card(RUNNING, FOLLOWER))).isTrue();
        assertThat(poll(card(STOPPED, DOWN), card(RUNNING, LEADERLESS)))
                .as("stopping one member is a fault")
                .isFalse();
    }

    @Test
    void injectedFaultEndsRestart() {
        assertThat(poll(card(STOPPED, DOWN))).isTrue();
        assertThat(restarts.accept(List.of(card(RUNNING, LEADERLESS)), true)).isFalse();
    }

    private boolean poll(Card... cards) {
        return restarts.accept(List.of(cards), false);
    }

    private static Card card(ProcessState process, ObservedState state) {
        OptionalLong one = OptionalLong.of(1);
        ObservedMember member = ObservedMembers.of(
                "1", "m", Optional.empty(), state, one, one, one, Optional.empty(), Optional.empty());
        return new Card(member, Optional.of(process), Optional.empty(), Map.of());
    }
}
