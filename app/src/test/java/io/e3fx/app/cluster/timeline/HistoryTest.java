package io.e3fx.app.cluster.timeline;

import static io.e3fx.client.members.ObservedMember.ObservedState.DOWN;
import static io.e3fx.client.members.ObservedMember.ObservedState.FOLLOWER;
import static io.e3fx.client.members.ObservedMember.ObservedState.LEADER;
import static io.e3fx.client.members.ObservedMember.ObservedState.LEADERLESS;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.app.cluster.members.MembersViewModel.Card;
import io.e3fx.app.session.members.ObservedMembers;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.IssuedCommand;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class HistoryTest {

    private final History history = new History();
    private final TimelineTexts texts = new TimelineTexts(Texts.load());
    private List<InjectedFault> faults = List.of();

    private final Map<String, IssuedCommand> commands = new HashMap<>();
    private String idSuffix = "";

    @Test
    void outageThatBeganBeforeTheFirstProbeHasOnlyALowerBound() {
        history.record(new ProbeEvent.NoQuorum(Instant.EPOCH));
        for (int second = 0; second < 4; second++) {
            history.record(new ProbeEvent.Sent(Instant.ofEpochSecond(second), 1));
        }
        history.record(new ProbeEvent.Acknowledged(Instant.ofEpochSecond(4), Duration.ZERO));

        assertThat(events()).containsExactly("No writes for at least 2.0 s");
    }

    @Test
    void listsEachFailoverEventOnceAndNoEventsForFirstPoll() {
        assertThat(poll(0, 2, 1, LEADER, FOLLOWER, FOLLOWER)).isFalse();
        assertThat(poll(1_000, 2, 1, DOWN, LEADERLESS, FOLLOWER)).isTrue();
        assertThat(poll(2_000, 3, 1, DOWN, LEADER, FOLLOWER)).isTrue();
        assertThat(poll(3_000, 3, 1, DOWN, LEADER, FOLLOWER)).isFalse();

        assertThat(events()).containsExactly("m1 elected leader, term 3", "m1: No leader", "m0: Down");
        assertThat(roleAt(0, 0)).contains(Role.LEADER);
        assertThat(roleAt(0, 500)).as("between the polls that bracket a change").isEmpty();
        assertThat(history.events()).extracting(TimelineEvent::earliest).containsExactly(at(1_000), at(0), at(0));
        assertThat(roleAt(0, 2_500)).contains(Role.DOWN);
        assertThat(roleAt(1, 2_500)).contains(Role.LEADER);
    }

    @Test
    void marksSparsePollsAndDrawsTheirRateWhereItWasMeasured() {
        poll(0, 2, 1, LEADER, FOLLOWER);
        history.setHidden(true);
        poll(20_000, 2, 201, LEADER, FOLLOWER);
        history.setHidden(false);
        poll(30_000, 2, 201, LEADER);
        poll(31_000, 2, 201, LEADER);

        assertThat(history.sparse().since(at(0))).containsExactly(new Track.Span<>(at(0), at(30_000), true));
        assertThat(roleAt(0, 25_000)).contains(Role.LEADER);
        assertThat(history.metric(Metric.REVISIONS).at(at(10_000))).contains(10.0);
        assertThat(history.metric(Metric.REVISIONS).at(at(25_000))).contains(0.0);
        assertThat(history.events()).containsExactly(new TimelineEvent.Removed(at(20_000), at(30_000), "m1"));
    }

    @Test
    void sleepOfTheComputerIsNotObservedInAHiddenTabEither() {
        history.setHidden(true);
        poll(0, 2, 1, LEADER);
        poll(60_000, 2, 2, LEADER);

        assertThat(history.sparse().isEmpty()).isTrue();
        assertThat(roleAt(0, 30_000)).isEmpty();
    }

    @Test
    void unreachableMemberIsNotDrawnAsDown() {
        poll(0, 2, 1, LEADER, FOLLOWER, FOLLOWER);
        poll(1_000, 2, 1, LEADER, ObservedState.UNREACHABLE, DOWN);
        poll(2_000, 2, 1, LEADER, ObservedState.UNREACHABLE, DOWN);

        assertThat(events()).containsExactlyInAnyOrder("m1: Not reachable from here", "m2: Down");
        assertThat(roleAt(1, 1_500).map(LanePainter::fill)).contains(Ink.GRID);
        assertThat(LanePainter.fill(Role.UNRESPONSIVE)).isEqualTo(Ink.WARNING_FILL);
        assertThat(roleAt(2, 1_500).map(LanePainter::fill)).contains(Ink.DANGER_FILL);
    }

    @Test
    void recordsKillAtCommandTimeSoThatItPrecedesWriteOutage() {
        poll(0, 2, 1, LEADER, FOLLOWER);
        acknowledge(100);
        commands.put("m0", new IssuedCommand(new ClusterCommand.Kill("m0"), at(200)));
        // This poll ends after the kill but still shows m0 as the leader, because m0 responded before it was killed.
        poll(250, 2, 1, LEADER, FOLLOWER);
        send(300, 1_800);
        poll(2_000, 2, 1, DOWN, FOLLOWER);

        assertThat(events()).containsExactly("No writes for at least 1.2 s", "m0: Killed");
        assertThat(history.lanes().getFirst().roles().since(at(0)))
                .containsExactly(
                        new Track.Span<>(at(0), at(200), Role.LEADER),
                        new Track.Span<>(at(200), at(2_000), Role.KILLED));
    }

    @Test
    void writeOutageStartsWhenMemberIsKilledEvenIfProbeWasSentEarlier() {
        poll(0, 2, 1, LEADER, FOLLOWER);
        acknowledge(100);
        send(300, 1_800);
        commands.put("m0", new IssuedCommand(new ClusterCommand.Kill("m0"), at(400)));
        poll(2_000, 2, 1, DOWN, FOLLOWER);

        assertThat(events()).containsExactly("No writes for at least 1.1 s", "m0: Killed");
        assertThat(history.gaps()).extracting(TimelineEvent::at).containsExactly(at(400));
        assertThat(history.metric(Metric.WRITE_LATENCY).current()).isEmpty();
    }

    @Test
    void ignoresStaleTermAndApparentIsolationDuringElection() {
        poll(0, 2, 1, LEADER, FOLLOWER, FOLLOWER);
        poll(1_000, 2, 1, DOWN, LEADER, LEADERLESS);
        poll(2_000, 3, 1, DOWN, LEADER, FOLLOWER);

        assertThat(events()).containsExactly("m1 elected leader, term 3", "m2: No leader", "m0: Down");
        assertThat(history.events().getFirst().earliest()).isEqualTo(at(0));
    }

    @Test
    void recordsPartitionAtTimeOfCommand() {
        poll(0, 2, 1, LEADER, FOLLOWER);
        commands.put("m1", new IssuedCommand(new ClusterCommand.Isolate("m1", Duration.ofSeconds(9)), at(200)));
        poll(1_000, 2, 1, LEADER, FOLLOWER);
        faults = List.of(
                new InjectedFault("m1", InjectedFault.Kind.PARTITION, List.of(), false, Duration.ZERO, at(9_200)));
        poll(2_000, 2, 1, LEADER, FOLLOWER);

        assertThat(history.events()).extracting(TimelineEvent::at).containsExactly(at(200));
        assertThat(history.lanes().getLast().faults().at(at(500)).orElseThrow()).hasSize(1);
    }

    @Test
    void recordsReelectionButIgnoresDeposedLeader() {
        poll(0, 2, 1, LEADER, FOLLOWER);
        poll(1_000, 4, 1, LEADER, FOLLOWER);
        poll(2_000, 3, 1, FOLLOWER, LEADER);

        assertThat(events()).filteredOn(text -> text.contains("elected")).containsExactly("m0 elected leader, term 4");
    }

    @Test
    void recordsNoRolesOrRatesDuringPollingGap() {
        poll(0, 2, 1, LEADER);
        poll(1_000, 2, 11, LEADER);
        poll(60_000, 2, 500, LEADER);
        poll(61_000, 2, 500, LEADER);

        assertThat(roleAt(0, 30_000)).isEmpty();
        assertThat(roleAt(0, 60_500)).contains(Role.LEADER);
        assertThat(rates()).containsExactly(10.0, 0.0);
    }

    @Test
    void switchingKeyspaceDoesNotDistortRevisionRate() {
        poll(0, 2, 10, LEADER);
        poll(1_000, 2, 15, LEADER);
        history.switchKeyspace();
        poll(2_000, 2, 9_000, LEADER);
        poll(3_000, 2, 9_002, LEADER);

        assertThat(rates()).containsExactly(5.0, 2.0);
        assertThat(history.lanes().getFirst().roles().since(at(0))).hasSize(1);
    }

    @Test
    void faultsAndRemovalsAreListed() {
        poll(0, 2, 1, LEADER, FOLLOWER);
        faults = List.of(
                new InjectedFault("m1", InjectedFault.Kind.DELAY, List.of(), false, Duration.ofMillis(200), at(9_000)));
        poll(1_000, 2, 1, LEADER, FOLLOWER);
        faults = List.of();
        poll(2_000, 2, 1, LEADER, FOLLOWER);
        poll(3_000, 2, 1, LEADER);
        poll(4_000, 2, 1, LEADER);

        assertThat(events()).containsExactly("m1 removed", "Delay 200 ms cleared on m1", "Delay 200 ms injected on m1");
    }

    @Test
    void wipedMemberKeepsItsTimelineLane() {
        poll(0, 2, 1, LEADER, FOLLOWER);
        poll(1_000, 2, 1, LEADER, FOLLOWER);
        idSuffix = "-new";
        poll(2_000, 2, 1, LEADER, FOLLOWER);

        assertThat(history.lanes()).hasSize(2);
        assertThat(roleAt(1, 500)).isPresent().isEqualTo(roleAt(1, 2_000));
    }

    @Test
    void memoryIsBoundedByAgeAndByCount() {
        int polls = 2 * Track.MAX_SPANS;
        for (int i = 0; i < polls; i++) {
            poll(i * 100L, 2, i, i % 2 == 0 ? LEADER : DOWN);
        }
        assertThat(history.lanes().getFirst().roles().since(at(0))).hasSize(Track.MAX_SPANS);
        assertThat(history.events()).hasSize(History.MAX_EVENTS);

        poll(polls * 100L + History.RETENTION.toMillis(), 2, 1, LEADER);
        assertThat(history.lanes().getFirst().roles().since(at(0))).hasSize(1);
        assertThat(history.events()).hasSizeLessThanOrEqualTo(1);
    }

    @Test
    void roleSpansDoNotOverlapAfterClockJumpsBack() {
        poll(10_000, 2, 1, LEADER);
        poll(11_000, 2, 1, LEADER);
        poll(5_000, 2, 1, FOLLOWER);

        assertThat(history.lanes().getFirst().roles().since(at(0)))
                .containsExactly(new Track.Span<>(at(5_000), at(5_000), Role.FOLLOWER));
    }

    @Test
    void reportsLowerAndUpperBoundOfWriteOutage() {
        acknowledge(0);
        send(250, 1_750);
        assertThat(events()).containsExactly("No writes for at least 1.2 s");

        acknowledge(1_760);
        assertThat(events()).containsExactly("No writes for 1.2–1.8 s");
        assertThat(history.writes().at(at(1_000))).isEmpty();
    }

    @Test
    void longProbeIntervalWidensBoundsOfWriteOutage() {
        acknowledge(0);
        send(5_000, 6_000);
        acknowledge(6_010);

        assertThat(events()).containsExactly("No writes for 0.7–6.1 s");
    }

    @Test
    void reportsNoWriteOutageIfProbesAreInconclusive() {
        send(0, 3_000);
        acknowledge(3_010);
        send(8_000, 8_200);
        acknowledge(8_210);
        send(13_000, 13_000);
        acknowledge(15_000);

        assertThat(events()).isEmpty();
        assertThat(history.writes().at(at(6_000))).isEmpty();
    }

    @Test
    void writeOutageHasNoUpperBoundIfItsEndWasNotObserved() {
        acknowledge(0);
        send(100, 1_100);
        history.record(new ProbeEvent.Interrupted());
        acknowledge(600_000);

        assertThat(events()).containsExactly("No writes for at least 0.7 s");
    }

    private void send(long fromMillis, long toMillis) {
        for (long millis = fromMillis; millis <= toMillis; millis += 100) {
            history.record(new ProbeEvent.Sent(at(millis), 3));
        }
    }

    private void acknowledge(long millis) {
        history.record(new ProbeEvent.Acknowledged(at(millis), Duration.ofMillis(5)));
    }

    private boolean poll(long millis, long term, long revision, ObservedState... observedStates) {
        List<ObservedMember> members = new ArrayList<>();
        for (ObservedState observedState : observedStates) {
            String name = "m" + members.size();
            OptionalLong index = OptionalLong.of(revision);
            members.add(ObservedMembers.of(
                    name + idSuffix,
                    name,
                    Optional.empty(),
                    observedState,
                    OptionalLong.of(term),
                    index,
                    index,
                    Optional.of(Duration.ofNanos(millis)),
                    Optional.empty()));
        }
        ObservedCluster cluster = new ObservedCluster(members, Optional.empty());
        List<Card> cards = cluster.members().stream()
                .map(member -> new Card(member, Optional.empty(), Optional.empty(), Map.of()))
                .toList();
        return history.record(new Observation(
                at(millis), at(millis), cluster, cards, faults, name -> Optional.ofNullable(commands.get(name))));
    }

    private List<String> events() {
        return history.events().stream().map(texts::event).toList();
    }

    private List<Double> rates() {
        return history.metric(Metric.REVISIONS).since(at(0)).stream()
                .map(Track.Span::value)
                .toList();
    }

    private Optional<Role> roleAt(int lane, long millis) {
        return history.lanes().get(lane).roles().at(at(millis));
    }

    private static Instant at(long millis) {
        return Instant.ofEpochMilli(millis);
    }
}
