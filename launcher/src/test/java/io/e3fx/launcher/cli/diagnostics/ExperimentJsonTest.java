package io.e3fx.launcher.cli.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.experiment.Experiment;
import io.e3fx.launcher.experiment.ExperimentEvent;
import io.e3fx.launcher.experiment.Observation;
import io.e3fx.launcher.experiment.Outcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExperimentJsonTest {

    @Test
    void eachEventHasAllFieldsInTheSameOrder() {
        List<ExperimentEvent> events = List.of(
                new ExperimentEvent.Holding(Duration.ZERO, Duration.ofSeconds(2)),
                new ExperimentEvent.Observed(
                        Duration.ofMillis(5), new Observation.Elected("etcd2", 3, Duration.ofMillis(4)), true));
        String json = ExperimentJson.report(Experiment.values()[0], events, new Outcome.Completed(true), "default");
        assertThat(json.replaceAll("\"(name|expectation|message|text)\":\"[^\"]+\"", "$1"))
                .isEqualTo("""
                {name,expectation,"outcome":"as-expected","reason":null,message,"events":[\
                {"atMillis":0,"type":"hold",text,"member":null,"expected":null,"raftTerm":null,"millis":2000,\
                "served":null,"acknowledged":null,"failed":null,"entries":null,"memberId":null},\
                {"atMillis":5,"type":"elected",text,"member":"etcd2","expected":true,"raftTerm":3,"millis":4,\
                "served":null,"acknowledged":null,"failed":null,"entries":null,"memberId":null}]}""");
    }

    @Test
    void suggestedCommandsNameTheCluster() {
        Outcome outcome = new Outcome.NotHealed(List.of("etcd2"));

        assertThat(ExperimentJson.report(Experiment.KILL_LEADER, List.of(), outcome, "demo"))
                .contains("see 'e3fx status demo' and 'e3fx logs -c demo'");
        assertThat(ExperimentJson.report(Experiment.KILL_LEADER, List.of(), outcome, "default"))
                .contains("see 'e3fx status' and 'e3fx logs'");
    }
}
