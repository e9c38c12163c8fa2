package io.e3fx.app.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.exchange.DifferencesViewModel.State;
import io.e3fx.app.exchange.KeyDifference.Kind;
import io.e3fx.app.fx.Background;
import io.e3fx.app.fx.FxMailbox;
import io.e3fx.app.fx.Texts;
import io.e3fx.app.operations.OperationLimits;
import io.e3fx.app.operations.Transfer;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.FakeKeys;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.Scheduler;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

/** Which differences shall have an end. */
class DifferencesViewModelTest {

    private final FakeKeys here = new FakeKeys();
    private final FakeKeys there = new FakeKeys();
    private final DifferencesViewModel model =
            new DifferencesViewModel(new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Runnable::run)));

    private void look() {
        DifferenceSurvey survey = new DifferenceSurvey(
                here,
                ClusterAccess.of(Endpoint.parseList("http://127.0.0.1:2379")),
                OperationLimits.defaults(),
                InstantSource.system());
        model.look(() -> survey.ofDirectory(
                there,
                Transfer.Kind.TAKE_OVER,
                new Transfer.Route(Key.ROOT, Key.ROOT),
                DifferenceSurvey.Scope.BOTH,
                () -> false,
                _ -> {}));
    }

    @Test
    void whatIsHereAloneGoesOnlyWhenAPersonWantsThat() {
        there.put("/new", "1");
        there.put("/same", "1");
        here.put("/same", "1");
        here.put("/mine", "1");
        look();
        State.Found found = (State.Found) model.stateProperty().get();
        assertThat(found.rows())
                .extracting(row -> row.difference().kind())
                .containsExactly(Kind.NEW, Kind.ONLY_HERE, Kind.SAME);
        assertThat(model.selectedProperty().get().planned(Texts.load())).isEqualTo("Create 1 key");
        assertThat(model.run().orElseThrow().removed()).isEmpty();
        model.chooseAll(true);
        assertThat(model.selectedProperty().get().planned(Texts.load())).isEqualTo("Create 1 key, delete 1 key");
        assertThat(model.run().orElseThrow().tally())
                .isEqualTo(model.selectedProperty().get());
        assertThat(model.run().orElseThrow().removed()).hasSize(1);
        model.chooseAll(false);
        assertThat(model.run()).isEmpty();
    }

    @Test
    void whatWasShownCountsNoMoreWhenSomethingElseIsWanted() {
        there.put("/new", "1");
        look();
        model.forget();
        assertThat(model.run()).isEmpty();
        assertThat(model.stateProperty().get()).isInstanceOf(State.Nothing.class);
    }
}
