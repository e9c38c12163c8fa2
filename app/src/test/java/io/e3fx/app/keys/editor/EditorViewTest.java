package io.e3fx.app.keys.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.value.ValueChoices;
import io.e3fx.app.ui.value.ValueContext;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
@Tag("extended")
class EditorViewTest implements EditorActions {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final Background background = new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run));
    private final LiveReads live = new LiveReads(keys, background);
    private final EditorViewModel model = new EditorViewModel(live, kit.clock(), _ -> Optional.empty());
    private final FakeOwnChanges own = new FakeOwnChanges();
    private EditorView view;

    @Start
    void start(Stage stage) {
        ValueContext values = new ValueContext(Texts.load(), background, new ValueChoices());
        view = new EditorView(model, this, values, Object::toString, own);
        stage.setScene(new Scene(view, 700, 500));
        stage.show();
    }

    @AfterEach
    void close(FxRobot robot) {
        robot.interact(view::close);
    }

    @Test
    void showsDraftDiffBeforeSaving(FxRobot robot) {
        edit(robot, "a\nold\nc\n", "a\nnew\nc\n");
        robot.clickOn("#compare");
        ListView<?> lines = robot.lookup("#difference").queryListView();
        assertThat(lines.getItems()).hasSize(4);
        assertThat(shown(robot)).contains("+", "\u2212", "1 line added, 1 removed");
        robot.clickOn("#save");
        assertThat(keys.value("/k")).contains("a\nnew\nc\n");
        assertThat(robot.lookup("#difference").tryQuery()).isEmpty();
    }

    @Test
    void keyboardNavigatesBetweenChanges(FxRobot robot) {
        String many = "same\n".repeat(30);
        edit(robot, "a\n" + many + "b\n", "A\n" + many + "B\n");
        robot.interact(view::toggleComparison);
        ListView<?> lines = robot.lookup("#difference").queryListView();
        assertThat(lines.isFocused()).isTrue();
        assertThat(lines.getSelectionModel().getSelectedIndex()).isZero();
        robot.push(KeyCode.F7);
        assertThat(lines.getSelectionModel().getSelectedIndex()).isGreaterThan(2);
        robot.push(KeyCode.F7);
        assertThat(lines.getSelectionModel().getSelectedIndex()).isZero();
    }

    @Test
    void mergesDraftWithConcurrentChangeAndSavesResult(FxRobot robot) {
        edit(robot, "1\nb\nc\nd\n2\n", "1 mine\nb\nc\nd\n2 mine\n");
        theyWrite(robot, "1 theirs\nb\nC\nd\n2 theirs\n");
        robot.clickOn("#editor-notice").clickOn("Merge\u2026");
        assertThat(robot.lookup("#use-merged").queryButton().isDisabled()).isTrue();
        assertThat(shown(robot)).contains("Conflict 1 of 2, 2 unresolved");
        robot.clickOn("#resolution-BOTH");
        robot.clickOn("#resolution-THEIRS");
        assertThat(shown(robot)).contains("all resolved");
        robot.clickOn("#use-merged");
        assertThat(model.stateProperty().get().typed()).contains(Bytes.of("1 mine\n1 theirs\nb\nC\nd\n2 theirs\n"));
        robot.clickOn("#save");
        assertThat(keys.value("/k")).contains("1 mine\n1 theirs\nb\nC\nd\n2 theirs\n");
    }

    @Test
    void mergeSupportsUndoDiscardAndSave(FxRobot robot) {
        edit(robot, "base\n", "mine\n");
        theyWrite(robot, "theirs\n");
        robot.clickOn("#editor-notice")
                .clickOn("#merge")
                .clickOn("#resolution-MINE")
                .push(KeyCode.SHORTCUT, KeyCode.Z);
        robot.interact(view::save);
        assertThat(shown(robot)).contains("Not saved: 1 conflict is unresolved");
        robot.clickOn("#resolution-BOTH").interact(model::revert).push(KeyCode.SHORTCUT, KeyCode.Z);
        assertThat(shown(robot)).contains("all resolved");
        robot.interact(view::save);
        assertThat(keys.value("/k")).contains("mine\ntheirs\n");
    }

    @Test
    void mergeResultIsEditable(FxRobot robot) {
        edit(robot, "base\n", "mine\n");
        theyWrite(robot, "theirs\n");
        robot.clickOn("#editor-notice").clickOn("Merge\u2026").clickOn("#merge-result");
        robot.push(KeyCode.SHORTCUT, KeyCode.A).write("by hand");
        assertThat(shown(robot)).contains("all resolved");
        robot.clickOn("#use-merged");
        assertThat(model.stateProperty().get().typed()).contains(Bytes.of("by hand"));
    }

    @Test
    void cancelledMergeKeepsDraft(FxRobot robot) {
        edit(robot, "base\n", "mine\n");
        theyWrite(robot, "theirs\n");
        robot.clickOn("#editor-notice")
                .clickOn("Merge\u2026")
                .clickOn("#resolution-THEIRS")
                .clickOn("#cancel-merge");
        assertThat(model.stateProperty().get().typed()).contains(Bytes.of("mine\n"));
        assertThat(robot.lookup("#use-merged").tryQuery()).isEmpty();
    }

    @Test
    void skipsSaveOfIdenticalValue(FxRobot robot) {
        edit(robot, "old", "same");
        theyWrite(robot, "same");
        keys.takeWrites();
        robot.clickOn("#save");
        assertThat(keys.takeWrites()).isEmpty();
        assertThat(shown(robot)).contains("Already up to date");
    }

    @Test
    void searchingTheDiffSelectsMatchingLinesAndKeepsDraft(FxRobot robot) {
        edit(robot, "a\nb\nword\n", "A\nb\nword\nmy word\n");
        robot.clickOn("#compare");
        robot.interact(() -> view.shownFinder().orElseThrow().replace());
        assertThat(robot.lookup("#find-replace").query().getParent().isVisible())
                .as("nothing is replaced there")
                .isFalse();
        robot.write("WORD");
        ListView<?> lines = robot.lookup("#difference").queryListView();
        assertThat(shown(robot)).contains("1 of 2");
        int first = lines.getSelectionModel().getSelectedIndex();
        robot.interact(() -> view.shownFinder().orElseThrow().next());
        assertThat(shown(robot)).contains("2 of 2");
        assertThat(lines.getSelectionModel().getSelectedIndex()).isEqualTo(first + 1);
        assertThat(view.shownValue()).isEmpty();
        robot.push(KeyCode.ESCAPE);
        assertThat(lines.isFocused()).isTrue();
        robot.clickOn("#compare-back");
        assertThat(robot.lookup("#find-query").queryAll())
                .as("the value's own bar")
                .isEmpty();
        assertThat(model.stateProperty().get().typed()).contains(Bytes.of("A\nb\nword\nmy word\n"));
    }

    @Test
    void findAndReplaceDuringMergeChangesOnlyMergedText(FxRobot robot) {
        edit(robot, "x\nb\nc\n", "x\nb\nc mine\n");
        theyWrite(robot, "x\nb\nc theirs\n");
        robot.clickOn("#editor-notice").clickOn("Merge\u2026").clickOn("#resolution-BOTH");
        robot.interact(() -> view.shownFinder().orElseThrow().replace());
        robot.write("c ");
        assertThat(shown(robot)).contains("1 of 2");
        robot.clickOn("#find-replacement").write("d ").clickOn("#find-replace-all");
        robot.clickOn("#use-merged");
        assertThat(model.stateProperty().get().typed()).contains(Bytes.of("x\nb\nd mine\nd theirs\n"));
    }

    @Test
    void labelsChangeFromThisAppAsModifiedByYou(FxRobot robot) {
        edit(robot, "green", "red");
        own.recordOwnChange(keys.put("/k", "blue"), "with a request");
        robot.interact(model::reload);
        robot.clickOn("#editor-notice");
        assertThat(shown(robot))
                .contains("Modified by you", "Use new value")
                .contains("green \u2192 blue", "You set it with a request.");
    }

    @Test
    void updatesBannerOnceAuthorOfChangeIsKnown(FxRobot robot) {
        edit(robot, "green", "red");
        Event event = keys.put("/k", "blue");
        robot.interact(() -> live.accept(List.of(new WatchUpdate.Changed(event))));
        assertThat(shown(robot)).contains("Modified by another client");
        robot.interact(() -> own.recordOwnChange(event, "with Undo"));
        assertThat(shown(robot)).contains("Modified by you");
    }

    @Test
    void reportsThatConflictWasCausedByThisApp(FxRobot robot) {
        edit(robot, "green", "red");
        own.recordOwnChange(keys.put("/k", "blue"), "in an import");
        robot.clickOn("#save");
        assertThat(shown(robot)).contains("Not saved: modified by you at index 3");
    }

    @Test
    void reportsThatThisAppDeletedParentDirectory(FxRobot robot) {
        keys.use(ApiVersion.V2);
        keys.put("/d/k", "green");
        robot.interact(() -> {
            model.select(Optional.of(TreePath.of("/d/k")));
            model.edit();
            model.type(Bytes.of("red"));
        });
        Event removal = keys.deleteTree("/d");
        own.recordOwnChange(removal, "in a bulk delete");
        robot.interact(() -> live.accept(List.of(new WatchUpdate.Changed(removal))));
        robot.clickOn("#editor-notice");
        assertThat(shown(robot))
                .contains("Deleted by you")
                .contains("You deleted it in a bulk delete. Your draft is unchanged.");
    }

    @Test
    void reportsThatKeyExpiredDuringEdit(FxRobot robot) {
        keys.use(ApiVersion.V2);
        edit(robot, "green", "red");
        Event end = keys.expire("/k");
        robot.interact(() -> live.accept(List.of(new WatchUpdate.Changed(end))));
        assertThat(shown(robot)).contains("The key has expired");
    }

    private void edit(FxRobot robot, String base, String draft) {
        keys.put("/k", base);
        robot.interact(() -> {
            model.select(Optional.of(TreePath.of("/k")));
            model.edit();
            model.type(Bytes.of(draft));
        });
    }

    private void theyWrite(FxRobot robot, String value) {
        robot.interact(() -> live.accept(List.of(new WatchUpdate.Changed(keys.put("/k", value)))));
    }

    private static String shown(FxRobot robot) {
        return robot
                .lookup((Node node) -> node instanceof Labeled && node.isVisible())
                .queryAllAs(Labeled.class)
                .stream()
                .map(Labeled::getText)
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void open(TreePath path) {}

    @Override
    public void delete(KeyNode node) {}

    @Override
    public void copy(String text, String what) {}
}
