package io.e3fx.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterFlagsTest {
    @ParameterizedTest
    @CsvSource({
        "--max-learners=3, 3",
        "--experimental-max-learners=0, 0",
        "--max-learners=2 --experimental-max-learners=3, 2",
        "--max-learners=many, 1"
    })
    void acceptsBothMaxLearnersFlagNames(String line, int expected) throws Exception {
        assertThat(run(line).config().cluster().maxLearners()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "--experimental-enable-lease-checkpoint --experimental-enable-lease-checkpoint-persist; true",
                "--feature-gates=LeaseCheckpointPersist=true,LeaseCheckpoint=1,; true",
                "--feature-gates=LeaseCheckpoint=true --feature-gates=LeaseCheckpointPersist=true; true",
                "--feature-gates=AllAlpha=true; true",
                "--feature-gates=LeaseCheckpoint=true,LeaseCheckpoint=false; false",
                "--feature-gates=LeaseCheckpoint=false --experimental-enable-lease-checkpoint; false"
            })
    void featureGateTakesPrecedenceOverFlag(String line, boolean expected) throws Exception {
        assertThat(run(line).config().cluster().checkpointsLeases()).isEqualTo(expected);
        assertThat(run(line).warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "--experimental-initial-corrupt-check --experimental-corrupt-check-time=5s; true; 5; 0",
                "--feature-gates=InitialCorruptCheck=true,CompactHashCheck=true --corrupt-check-time=1m; true; 60; 60",
                "--experimental-compact-hash-check-enabled --experimental-compact-hash-check-time=2s; false; 0; 2",
                "--feature-gates=CompactHashCheck=true --compact-hash-check-time=3s; false; 0; 3",
                "--feature-gates=CompactHashCheck=true --compact-hash-check-time=0 --corrupt-check-time=-1s; false; 0; 60",
                "--compact-hash-check-time=3s --corrupt-check-time=often; false; 0; 0"
            })
    void acceptsBothSpellingsOfCorruptionCheckFlags(String line, boolean atStart, long seconds, long compactionSeconds)
            throws Exception {
        assertThat(run(line).config().cluster().corruptionChecks())
                .isEqualTo(new NodeConfig.CorruptionChecks(
                        atStart, Duration.ofSeconds(seconds), Duration.ofSeconds(compactionSeconds)));
    }

    @Test
    void warnsAboutFeatureGatesWithoutEffect() throws Exception {
        assertThat(run("--feature-gates=LeaseCheckpoint,SetMemberLocalAddr=true,LeaseCheckpointPersist=true")
                        .warnings())
                .containsExactly(
                        "--feature-gates: \"LeaseCheckpoint\" is ignored; use NAME=true or NAME=false.",
                        "--feature-gates: \"SetMemberLocalAddr\" has no effect; this member does not have that feature.",
                        "LeaseCheckpointPersist has no effect without LeaseCheckpoint.");
    }

    private static Invocation.Run run(String line) throws ConfigException {
        return (Invocation.Run) Invocation.of(List.of(line.split(" ", -1)), Map.of());
    }
}
