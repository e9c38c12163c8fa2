package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TrainingStepsTest {
    private final List<String> events = new ArrayList<>();
    private final TrainingSteps steps = new TrainingSteps(() -> events.add("ready"), events::add);

    @Test
    void repeatsFailedStepWhenClusterIsReady() throws Exception {
        steps.run(timesOut(TrainingSteps.MAX_ATTEMPTS - 1));

        assertThat(events).containsExactly("ready", "ready", "done");
    }

    @Test
    void skipsAndReportsStepThatKeepsFailing() throws Exception {
        steps.run(timesOut(TrainingSteps.MAX_ATTEMPTS));

        assertThat(events)
                .containsExactly("ready", "ready", "ready", "skipped a step of the members' AOT training: timed out");
    }

    @Test
    void failsIfClusterDoesNotRecover() {
        TrainingSteps.Step broken = () -> {
            throw new IOException("exited");
        };

        assertThatThrownBy(() -> new TrainingSteps(broken, events::add).run(timesOut(1)))
                .hasMessage("exited");
        assertThat(events).isEmpty();
    }

    private TrainingSteps.Step timesOut(int times) {
        AtomicInteger attempts = new AtomicInteger();
        return () -> {
            if (attempts.incrementAndGet() <= times) {
                throw new ClusterException("timed out");
            }
            events.add("done");
        };
    }
}
