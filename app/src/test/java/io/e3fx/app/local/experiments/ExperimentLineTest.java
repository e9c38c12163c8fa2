package io.e3fx.app.local.experiments;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.launcher.experiment.Experiment;
import io.e3fx.launcher.experiment.ExperimentEvent;
import io.e3fx.launcher.experiment.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExperimentLineTest {

    @Test
    void cancelledExperimentIsPartlyAppliedOnlyAfterItsFirstFault() {
        Report started = new Report(Experiment.KILL_LEADER, List.of(), Optional.empty());
        Report killed =
                started.with(new ExperimentEvent.ActionStarted(Duration.ZERO, ExperimentEvent.Action.KILL, "m2"));

        assertThat(started.forLog("Kill", new Outcome.Cancelled()))
                .isEqualTo(ChangeResult.of(ChangeResult.Outcome.UNCHANGED));
        assertThat(killed.forLog("Kill", new Outcome.Cancelled()))
                .isEqualTo(ChangeResult.of(ChangeResult.Outcome.PARTIAL).naming("Kill (m2)"));
    }
}
