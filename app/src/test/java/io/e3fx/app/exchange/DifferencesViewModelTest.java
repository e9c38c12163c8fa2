package io.e3fx.app.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.exchange.DifferencesViewModel.State;
import io.e3fx.app.exchange.KeyDifference.Kind;
import io.e3fx.app.fx.Background;
import io.e3fx.app.fx.FxMailbox;
import io.e3fx.app.fx.Texts;
import io.e3fx.app.operations.OperationLimits;
import io.e3fx.app.operations.Transfer;
import io.e3fx.app.session.KitKeys;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Key;
import io.e3fx.testkit.TestKit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Selecting the differences to apply. */
class DifferencesViewModelTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys here = new KitKeys(kit, ApiVersion.V3);
    private final KitKeys there = new KitKeys(kit, ApiVersion.V3);
    private final DifferencesViewModel model =
            new DifferencesViewModel(new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run)));

    private void look() {
        DifferenceSurvey survey = new DifferenceSurvey(here, here.access(), OperationLimits.defaults(), kit.clock());
        model.look(() -> survey.ofDirectory(
                there,
                Transfer.Kind.TAKE_OVER,
                new Transfer.Route(Key.ROOT, Key.ROOT),
                DifferenceSurvey.Scope.BOTH,
                () -> false,
                _ -> {}));
    }

    @Test
    void deletesTargetOnlyKeysOnlyIfSelected() {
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
    void forgetDiscardsDifferences() {
        there.put("/new", "1");
        look();
        model.forget();
        assertThat(model.run()).isEmpty();
        assertThat(model.stateProperty().get()).isInstanceOf(State.Nothing.class);
    }
}
