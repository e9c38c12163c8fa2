package io.e3fx.node.config;

import static org.assertj.core.api.Assertions.assertThat;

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
    void maxLearnersHasBothNames(String line, int expected) throws Exception {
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
    void gateTakesPrecedenceOverItsFlag(String line, boolean expected) throws Exception {
        assertThat(run(line).config().cluster().checkpointsLeases()).isEqualTo(expected);
        assertThat(run(line).warnings()).isEmpty();
    }

    @Test
    void gatesWithoutEffectAreWarnings() throws Exception {
        assertThat(run("--feature-gates=LeaseCheckpoint,SetMemberLocalAddr=true,LeaseCheckpointPersist=true")
                        .warnings())
                .containsExactly(
                        "--feature-gates: \"LeaseCheckpoint\" is ignored; use NAME=true or NAME=false.",
                        "--feature-gates: \"SetMemberLocalAddr\" has no effect; this member lacks that feature.",
                        "LeaseCheckpointPersist has no effect without LeaseCheckpoint.");
    }

    private static Invocation.Run run(String line) throws ConfigException {
        return (Invocation.Run) Invocation.of(List.of(line.split(" ", -1)), Map.of());
    }
}
