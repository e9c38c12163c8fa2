package io.e3fx.app.keys.importexport;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.importexport.DifferencesViewModel.State;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.kubernetes.RestoreHazards;
import io.e3fx.keyspace.plan.KeyDifference.Kind;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class DifferencesViewModelTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys here = new KitKeys(kit, ApiVersion.V3);
    private final KitKeys there = new KitKeys(kit, ApiVersion.V3);
    private final DifferencesViewModel model = new DifferencesViewModel(
            new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run)), RestoreHazards.Check.NONE);

    private void runComparison() {
        TreePlanner planner = new TreePlanner(here, OperationLimits.defaults(), kit.clock());
        model.compare(() -> planner.compareDirectory(
                there, Plan.Kind.IMPORT, new Transfer.Route(TreePath.ROOT, TreePath.ROOT), TreePlanner.Scope.BOTH));
    }

    @Test
    void deletesKeysMissingFromSourceOnlyIfSelected() {
        there.put("/new", "1");
        there.put("/same", "1");
        here.put("/same", "1");
        here.put("/mine", "1");
        runComparison();
        State.Found found = (State.Found) model.stateProperty().get();
        assertThat(found.rows())
                .extracting(row -> found.differences().get(row).kind())
                .containsExactly(Kind.NEW, Kind.ONLY_IN_TARGET, Kind.SAME);
        assertThat(model.selectedProperty().get().plannedText(Texts.load())).isEqualTo("Create 1 key");
        assertThat(model.plan().orElseThrow().deletes()).isEmpty();
        model.selectAll(true);
        assertThat(model.selectedProperty().get().plannedText(Texts.load())).isEqualTo("Create 1 key, delete 1 key");
        assertThat(model.plan().orElseThrow().tally())
                .isEqualTo(model.selectedProperty().get());
        assertThat(model.plan().orElseThrow().deletes()).hasSize(1);
        model.selectAll(false);
        assertThat(model.plan()).isEmpty();
    }

    @Test
    void resetDiscardsDifferences() {
        there.put("/new", "1");
        runComparison();
        model.reset();
        assertThat(model.plan()).isEmpty();
        assertThat(model.stateProperty().get()).isInstanceOf(State.Nothing.class);
    }
}
