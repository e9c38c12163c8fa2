package io.e3fx.launcher.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.admin.RaftStatus;
import io.e3fx.launcher.experiment.Outcome.Reason;
import io.e3fx.launcher.experiment.Outcome.Rejected;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BaselineTest {

    private static final List<String> NAMES = List.of("a", "b", "c");

    @Test
    void healthyClusterAllowsEveryExperiment() {
        assertThat(Experiment.values())
                .allSatisfy(experiment ->
                        assertThat(healthy(NAMES).blocker(experiment)).isEmpty());
    }

    @Test
    void memberIsUnhealthyIfUnresponsiveOrFollowingAnotherLeader() {
        Baseline silent = new Baseline(NAMES, healthy(List.of("a", "b")).statuses());
        Baseline withOtherLeader = with(status("c", "b", 10, NAMES, List.of()));

        assertThat(silent.blocker(Experiment.KILL_LEADER)).contains(new Rejected(Reason.UNHEALTHY, List.of("c")));
        assertThat(withOtherLeader.blocker(Experiment.KILL_LEADER))
                .contains(new Rejected(Reason.UNHEALTHY, List.of("c")));
        assertThat(with(status("c", "c", 10, NAMES, List.of())).blocker(Experiment.KILL_LEADER))
                .contains(new Rejected(Reason.UNHEALTHY, NAMES));
    }

    @Test
    void rejectsClusterWithVoterUnknownToLauncher() {
        assertThat(with(status("a", "a", 10, List.of("a", "b", "c", "d"), List.of()))
                        .blocker(Experiment.KILL_LEADER))
                .contains(new Rejected(Reason.OTHER_VOTERS));
    }

    @Test
    void clusterWithLearnerRejectsOnlyWipeExperiment() {
        Baseline baseline = with(status("a", "a", 10, NAMES, List.of("d")));

        assertThat(baseline.blocker(Experiment.LOSE_QUORUM)).isEmpty();
        assertThat(baseline.blocker(Experiment.WIPE_AND_REJOIN)).contains(new Rejected(Reason.LEARNERS));
    }

    @Test
    void wipeRequiresFullyReplicatedData() {
        assertThat(with(status("b", "a", 9, NAMES, List.of())).blocker(Experiment.WIPE_AND_REJOIN))
                .contains(new Rejected(Reason.NOT_REPLICATED, List.of("b")));
    }

    @ParameterizedTest
    @CsvSource({"3, 2", "4, 2", "5, 3", "9, 5"})
    void partitionsJustEnoughFollowersToBreakQuorum(int members, int partitioned) {
        Baseline baseline =
                healthy(IntStream.range(0, members).mapToObj(i -> "m" + i).toList());

        assertThat(baseline.quorumBreakers()).hasSize(partitioned).doesNotContain(baseline.leader());
    }

    private static Baseline healthy(List<String> names) {
        return new Baseline(
                names,
                names.stream()
                        .collect(Collectors.toMap(
                                name -> name, name -> status(name, names.getFirst(), 10, names, List.of()))));
    }

    private static Baseline with(RaftStatus changed) {
        Map<String, RaftStatus> statuses = new HashMap<>(healthy(NAMES).statuses());
        statuses.put(changed.memberId(), changed);
        return new Baseline(NAMES, statuses);
    }

    private static RaftStatus status(
            String id, String leader, long flushedIndex, List<String> voters, List<String> learners) {
        return new RaftStatus(id, Optional.of(leader), 1, flushedIndex, 10, 10, 0, voters, learners);
    }
}
