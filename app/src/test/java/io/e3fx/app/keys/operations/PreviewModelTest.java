package io.e3fx.app.keys.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.operations.Preview.Group;
import io.e3fx.app.keys.operations.PreviewModel.Found;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Key;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.kubernetes.RestoreHazards;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.KeyDifference.Kind;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.tree.ShownRevisions;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PreviewModelTest {
    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys here = new KitKeys(kit, ApiVersion.V3);
    private final KitKeys there = new KitKeys(kit, ApiVersion.V3);
    private final PreviewModel model =
            new PreviewModel(new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run)));

    private TreePlanner planner() {
        return new TreePlanner(here, OperationLimits.defaults(), kit.clock());
    }

    private Found compare(Scope scope) throws Exception {
        Transfer.Route all = new Transfer.Route(TreePath.ROOT, TreePath.ROOT);
        return found(planner().compareDirectory(there, Plan.Kind.IMPORT, all, scope));
    }

    private static Found found(Differences differences) throws InterruptedException {
        return Found.of(new Preview(differences, ""), RestoreHazards.Check.NONE);
    }

    private Plan transfer(Plan.Kind kind) throws Exception {
        return planner().plan(Transfer.to(kind, TreePath.of("/a"), TreePath.of("/b")));
    }

    private String selection() {
        return model.plan().orElseThrow().tally().plannedText(Texts.load());
    }

    @Test
    void countsTheLayoutsOfJsonAfterTooMuchOtherText() throws Exception {
        Map<String, String> values = Map.of("/a.yaml", "a:%s 1", "/y", "{\"a\":%s1}", "/z", " [1,%s2]");
        values.forEach((key, value) -> here.put(key, value.formatted("")));
        values.forEach((key, value) -> there.put(key, value.formatted(" ")));
        assertThat(compare(Scope.BOTH).layoutCount()).isEqualTo(new Preview.LayoutCount(3, true));

        for (int i = 0; i < 5; i++) {
            here.put("/large" + i, "x".repeat(1_000_000));
            there.put("/large" + i, "y");
        }
        assertThat(compare(Scope.BOTH).layoutCount()).isEqualTo(new Preview.LayoutCount(3, false));
    }

    @Test
    void deletesKeysMissingFromSourceOnlyIfSelected() throws Exception {
        there.put("/new", "1");
        there.put("/same", "1");
        here.put("/same", "1");
        here.put("/mine", "1");
        Found found = compare(Scope.BOTH);
        model.show(Optional.of(found));
        assertThat(found.rows())
                .extracting(row -> found.preview().differences().get(row).kind())
                .containsExactly(Kind.NEW, Kind.ONLY_IN_TARGET, Kind.SAME);
        assertThat(selection()).isEqualTo("Create 1 key");

        model.select(Group.DELETE, true);
        assertThat(selection()).isEqualTo("Create 1 key, delete 1 key");
        model.select(Group.DELETE, false);
        model.select(Group.CREATE, false);
        assertThat(model.plan()).isEmpty();
    }

    @Test
    void onlyItsOwnGroupSelectsALeasedKey() throws Exception {
        there.put("/changed", "new");
        long lease = here.cluster().grantLease(Duration.ofHours(1));
        here.cluster().put("/changed", "old", lease);
        here.cluster().put("/running", "1", lease);
        model.show(Optional.of(compare(Scope.BOTH)));
        EnumSet.complementOf(EnumSet.of(Group.LEASED)).forEach(group -> model.select(group, true));
        assertThat(model.plan()).isEmpty();

        model.select(Group.LEASED, true);
        assertThat(selection()).isEqualTo("Update 1 key, delete 1 key");
    }

    @Test
    void findingMoreKeysKeepsTheSelection() throws Exception {
        there.put("/new", "1");
        there.put("/changed", "new");
        here.put("/changed", "old");
        here.put("/mine", "1");
        model.show(Optional.of(compare(Scope.SOURCE_ONLY)));
        assertThat(selection()).isEqualTo("Create 1 key, update 1 key");
        model.select(Group.OVERWRITE, false);
        model.extend(compare(Scope.BOTH));
        assertThat(selection()).isEqualTo("Create 1 key");
    }

    @Test
    void findingMoreKeysKeepsASelectedLeasedKey() throws Exception {
        there.put("/leased", "new");
        here.cluster().put("/leased", "old", here.cluster().grantLease(Duration.ofHours(1)));
        model.show(Optional.of(compare(Scope.SOURCE_ONLY)));
        model.select(Group.LEASED, true);
        there.put("/earlier", "1");
        model.extend(compare(Scope.BOTH));
        assertThat(selection()).isEqualTo("Create 1 key, update 1 key");
    }

    @Test
    void keyStaysClearedUntilTheUserSelectsItEvenIfAPreviewLacksIt() throws Exception {
        there.put("/cleared", "1");
        model.show(Optional.of(compare(Scope.BOTH)));
        model.select(Group.CREATE, false);
        there.cluster().delete("/cleared");
        there.put("/another", "1");
        model.show(Optional.of(compare(Scope.BOTH)));
        there.put("/cleared", "1");
        model.show(Optional.of(compare(Scope.BOTH)));
        assertThat(model.plan().orElseThrow().puts())
                .extracting(PlanItem::target)
                .containsExactly(Key.of("/another"));

        model.select(Group.CREATE, true);
        model.show(Optional.of(compare(Scope.BOTH)));
        assertThat(selection()).isEqualTo("Create 2 keys");
    }

    @Test
    void copyKeepsEmptyV2DirectoriesAndSkipsExistingKeys() throws Exception {
        here.use(ApiVersion.V2);
        List.of("/a/new", "/a/taken").forEach(key -> here.put(key, "1"));
        here.put("/b/taken", "old");
        here.cluster().http("PUT", "/v2/keys/a/empty?dir=true", "");
        model.show(Optional.of(found(Differences.ofTransfer(transfer(Plan.Kind.COPY)))));
        assertThat(selection()).isEqualTo("Create 1 key");
        assertThat(model.plan().orElseThrow().targets().directories())
                .extracting(item -> item.target().toString())
                .contains("/b/empty");
    }

    @Test
    void copyThatAddsOnlyAnEmptyV2DirectoryCanBeApplied() throws Exception {
        here.use(ApiVersion.V2);
        List.of("/a/same", "/b/same").forEach(key -> here.put(key, "1"));
        model.show(Optional.of(found(Differences.ofTransfer(transfer(Plan.Kind.COPY)))));
        assertThat(model.plan()).isEmpty();

        here.cluster().http("PUT", "/v2/keys/a/empty?dir=true", "");
        model.show(Optional.of(found(Differences.ofTransfer(transfer(Plan.Kind.COPY)))));
        assertThat(selection()).isEqualTo("Change 1 directory");
    }

    @Test
    void emptyV2DirectoryCanBeMovedOntoAnExistingOne() throws Exception {
        here.use(ApiVersion.V2);
        List.of("a", "b").forEach(name -> here.cluster().http("PUT", "/v2/keys/" + name + "?dir=true", ""));
        model.show(Optional.of(found(Differences.ofTransfer(transfer(Plan.Kind.MOVE)))));
        assertThat(selection()).isEqualTo("Change 1 directory");
    }

    @Test
    void moveDoesNotPreselectASourceThatHasChangedSinceItWasShown() throws Exception {
        List.of("/a/changed", "/a/same").forEach(key -> here.put(key, "1"));
        long shown = here.node("/a/changed").orElseThrow().modRevision();
        here.put("/a/changed", "2");
        Plan plan = ShownRevisions.of(Map.of(TreePath.of("/a/changed"), shown)).mark(transfer(Plan.Kind.MOVE));
        model.show(Optional.of(found(Differences.ofTransfer(plan))));
        model.select(Group.CREATE, true);
        assertThat(model.plan().orElseThrow().puts())
                .extracting(PlanItem::target)
                .containsExactly(Key.of("/b/same"));
    }
}
