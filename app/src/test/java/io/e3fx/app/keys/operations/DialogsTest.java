package io.e3fx.app.keys.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.LayoutCheck;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.changes.ChangeLogs;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.shell.settings.Theme;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.PathField;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.value.ValueChoices;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.kubernetes.RestoreHazards;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.run.JournalFolder;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.tree.FileImportPlanner;
import io.e3fx.keyspace.tree.ShownRevisions;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.VBox;
import javafx.scene.paint.Color;
import javafx.scene.shape.Shape;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
@Tag("extended")
class DialogsTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final Background background = new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run));
    private final Texts texts = Texts.load();
    private final PageContext context = new PageContext(
            background,
            texts,
            new FailureMessages(texts),
            kit.environment(),
            new JournalFolder(Path.of("target", "journal")),
            new ChangeLogs(Path.of("target", "changes"), Runnable::run),
            new ValueChoices());
    private Stage stage;

    @Start
    void start(Stage shown) {
        stage = shown;
        stage.setScene(new Scene(new Label("behind"), 800, 600));
        new Theme(Settings.Appearance.LIGHT).applyTo(stage.getScene());
        stage.show();
    }

    @Test
    void tabKeyMovesFocusFromValueToNextControl(FxRobot robot) {
        robot.interact(() -> new NewNodeDialog(
                        stage,
                        NewNodeDialog.Kind.KEY,
                        new NewNodeDialog.Place(TreePath.ROOT, access()),
                        keys,
                        context,
                        _ -> {})
                .show());
        robot.clickOn("#new-value").write("a").push(KeyCode.TAB);
        assertThat(robot.lookup("#new-value").query().queryAccessibleAttribute(AccessibleAttribute.TEXT))
                .isEqualTo("a");
        assertThat(robot.lookup("#new-ttl").query().isFocused()).isTrue();
        robot.push(KeyCode.SHIFT, KeyCode.TAB);
        assertThat(robot.lookup("#new-value").query().isFocused()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"efbbbf610d0a1b620d", "b1b1bea90d0a", "00ff"})
    void storesLoadedFileByteForByte(String hex, FxRobot robot, @TempDir Path folder) throws IOException {
        keys.use(ApiVersion.V3);
        byte[] bytes = HexFormat.of().parseHex(hex);
        Path file = Files.write(folder.resolve("value"), bytes);
        robot.interact(() -> {
            NewNodeDialog.Place place = new NewNodeDialog.Place(TreePath.ROOT, access().with(ApiVersion.V3));
            NewNodeDialog dialog = new NewNodeDialog(stage, NewNodeDialog.Kind.KEY, place, keys, context, _ -> {});
            dialog.show();
            dialog.load(file);
            robot.lookup("#new-path").queryTextInputControl().setText("/file");
        });
        robot.clickOn("#dialog-action");
        assertThat(keys.node("/file").flatMap(KeyNode::value)).contains(Bytes.of(bytes));
    }

    @ParameterizedTest
    @CsvSource({
        "/, /shop/port, false, /shop/port",
        "/app, /shop/port, false, /shop/port",
        "/app, /shop/port, true, /shop/port",
        "app, app/port, true, app/port",
        "app/db/main, app/cache/port, true, app/cache/port",
        "/app/db, app/cache/port, true, /app/cache/port",
        "app/db, apple/port, true, app/db/apple/port",
        "/app, db/port, false, /app/db/port",
        "/app, /app//port, false, /app//port",
        "/, //port, false, //port"
    })
    void fullPathReplacesSuggestedDirectory(
            String directory, String input, boolean isPasted, String key, FxRobot robot) {
        var place = new NewNodeDialog.Place(TreePath.of(directory), access());
        robot.interact(() -> {
            new NewNodeDialog(stage, NewNodeDialog.Kind.KEY, place, keys, context, _ -> {}).show();
            var path = robot.lookup("#new-path").queryTextInputControl();
            path.end();
            if (isPasted) {
                path.replaceSelection(input);
            } else {
                input.chars().mapToObj(Character::toString).forEach(path::replaceSelection);
            }
        });
        assertThat(robot.lookup("#path-note").query().isVisible()).isEqualTo(key.contains("//"));
        robot.interact(robot.lookup("#dialog-action").queryButton()::fire);
        assertThat(keys.value(key)).contains("");
    }

    @Test
    void duplicateOfV2KeyHasItsTtlIfTheClocksDiffer(FxRobot robot) {
        keys.use(ApiVersion.V2);
        KeyNode read = keys.put("/a", "1", Duration.ofSeconds(100)).node();
        KeyRow source = new KeyRow(
                read.path(),
                read.value(),
                read.expiration().map(end -> end.minusSeconds(300)),
                read.ttl(),
                read.modRevision(),
                read.createRevision());
        kit.clock().advance(Duration.ofSeconds(40));
        var place = new NewNodeDialog.Place(TreePath.ROOT, access().with(ApiVersion.V2));

        robot.interact(() -> new NewNodeDialog(stage, NewNodeDialog.Kind.KEY, place, keys, context, _ -> {})
                .showCopy(source, TreePath.of("/b")));
        robot.interact(robot.lookup("#dialog-action").queryButton()::fire);

        assertThat(keys.node("/b").flatMap(KeyNode::ttl).orElseThrow().toSeconds())
                .isBetween(60L, 62L);
    }

    @Test
    void duplicateHasItsOwnTitleAndAcceptsFullPath(FxRobot robot) {
        var request = TransferDialog.Request.duplicate(List.of(TreePath.of("/a/b")), TreePath.of("/a/b-copy"));
        TreePlanner planner = new TreePlanner(keys, OperationLimits.defaults(), kit.clock());
        robot.interact(() -> new TransferDialog(
                        stage,
                        request,
                        access(),
                        _ -> false,
                        (transfer, _) -> planner.plan(keys, transfer),
                        RestoreHazards.Check.NONE,
                        context,
                        (_, _, _) -> {})
                .show());
        var path = robot.lookup("#transfer-place").queryTextInputControl();
        robot.clickOn(path);
        robot.interact(() -> path.selectRange("/a/".length(), path.getLength()));
        robot.write("/c/d");
        assertThat(path.getText()).isEqualTo("/c/d");
        assertThat(((Stage) path.getScene().getWindow()).getTitle()).isEqualTo("Duplicate");
    }

    @Test
    void selectedTextIsWhiteOnTheAccentColour(FxRobot robot) {
        robot.interact(() -> {
            TextField field = new TextField("name");
            stage.getScene().setRoot(new VBox(field));
            field.requestFocus();
            field.selectAll();
            stage.getScene().snapshot(null);
            assertThat(((Text) field.lookup("Text")).getSelectionFill()).isEqualTo(Color.WHITE);
            assertThat(field.lookupAll("Path"))
                    .extracting(path -> ((Shape) path).getFill())
                    .contains(Color.web("#0b7a74"));
        });
    }

    @Test
    void fileFieldExpandsHomeDirectory() {
        PathField file = new PathField("file", texts);
        file.textField().setText("~/keys.json");
        assertThat(file.path()).contains(Path.of(System.getProperty("user.home"), "keys.json"));
    }

    @Test
    void createsInOrderKeyWithGeneratedName(FxRobot robot) {
        keys.use(ApiVersion.V2);
        List<String> made = new ArrayList<>();
        robot.interact(() -> new NewNodeDialog(
                        stage,
                        NewNodeDialog.Kind.IN_ORDER,
                        new NewNodeDialog.Place(TreePath.of("/queue"), access()),
                        keys,
                        context,
                        key -> made.add(key.toString()))
                .show());
        robot.clickOn("#new-value").write("job").push(KeyCode.SHORTCUT, KeyCode.ENTER);
        assertThat(made).singleElement().asString().matches("/queue/\\d+");
        assertThat(keys.value(made.getFirst())).contains("job");
    }

    @Test
    void deleteButtonShowsFullKeyCount(FxRobot robot) {
        keys.putMany(5000, number -> "/d/" + number, "1");
        KeyNode directory = keys.node("/d").orElseThrow();
        robot.interact(() -> new DeleteDialog(
                        stage, List.of(directory), ShownRevisions.NONE, keys, context, actionsAt(OptionalLong.empty()))
                .show());
        assertThat(robot.lookup("#dialog-action").queryButton().getText()).isEqualTo("Delete 5,000 keys");
        robot.interact(() -> assertThat(LayoutCheck.problemsOfAllWindows()).isEmpty());
    }

    @Test
    void clearingAKeyOfALargeDirectoryUpdatesTheDelete(FxRobot robot) {
        keys.use(ApiVersion.V3);
        keys.putMany(10_001, number -> "/d/" + number, "1");
        KeyNode directory = keys.node("/d").orElseThrow();
        var actions = actionsAt(OptionalLong.of(Long.MAX_VALUE));
        robot.interact(
                () -> new DeleteDialog(stage, List.of(directory), ShownRevisions.NONE, keys, context, actions).show());
        assertThat(robot.lookup("#delete-sentence").queryLabeled().getText())
                .contains("10,001 keys", "in batches")
                .doesNotContain("cannot be undone");
        CheckBox atomic = robot.lookup("#delete-one-transaction").query();
        robot.interact(atomic::fire);
        assertThat(robot.lookup("#delete-sentence").queryLabeled().getText()).contains("is atomic");
        ListView<Integer> list = robot.lookup("#delete-items").queryListView();
        robot.interact(() -> {
            list.requestFocus();
            list.getSelectionModel().selectLast();
        });
        robot.type(KeyCode.SPACE);
        assertThat(robot.lookup("#dialog-action").queryButton().getText()).isEqualTo("Delete 10,000 keys");
        assertThat(robot.lookup("#delete-sentence").queryLabeled().getText()).contains("not atomic");
        assertThat(atomic.isSelected()).isFalse();
    }

    @Test
    void deleteButtonIsNeitherFocusedNorDefaultAfterKeysAreCounted(FxRobot robot) {
        keys.put("/d/a", "1");
        KeyNode directory = keys.node("/d").orElseThrow();
        robot.interact(() -> new DeleteDialog(
                        stage, List.of(directory), ShownRevisions.NONE, keys, context, actionsAt(OptionalLong.empty()))
                .show());
        Button delete = robot.lookup("#dialog-action").queryButton();
        assertThat(delete.getText()).isEqualTo("Delete 1 key");
        assertThat(delete.isDefaultButton()).isFalse();
        assertThat(delete.getScene().getFocusOwner().getId()).isEqualTo("dialog-cancel");
    }

    @Test
    void deleteButtonCountsSelectedKeys(FxRobot robot) {
        keys.put("/a", "1");
        keys.put("/b", "1");
        List<KeyNode> both =
                List.of(keys.node("/a").orElseThrow(), keys.node("/b").orElseThrow());
        robot.interact(
                () -> new DeleteDialog(stage, both, ShownRevisions.NONE, keys, context, actionsAt(OptionalLong.empty()))
                        .show());
        assertThat(robot.lookup("#dialog-action").queryButton().getText()).isEqualTo("Delete 2 keys");
    }

    @Test
    void transferOmitsTheKeyWhoseCheckBoxIsCleared(FxRobot robot, @TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("a"), "1");
        Files.writeString(folder.resolve("b"), "2");
        List<Plan> started = drop(robot, folder, TreePath.of("/d"));
        robot.interact(
                () -> robot.lookup("#differences-table").query().getScene().snapshot(null));
        Node table = robot.lookup("#differences-table").query();
        robot.interact(table::requestFocus);
        robot.type(KeyCode.SPACE);
        Button action = robot.lookup("#dialog-action").queryButton();
        assertThat(action.getText()).isEqualTo("Copy 1 key");
        robot.interact(action::fire);
        assertThat(started.getFirst().puts())
                .singleElement()
                .matches(put -> put.target().toString().endsWith("/b"));
    }

    @Test
    void importStartsNothingIfAllFilesAreSkipped(FxRobot robot, @TempDir Path folder) throws Exception {
        Path binary = Files.write(folder.resolve("logo.png"), new byte[] {(byte) 0xff, 0});
        List<Plan> started = drop(robot, binary, TreePath.of("/d"));
        Button action = robot.lookup("#dialog-action").queryButton();
        assertThat(action.getText()).isEqualTo("No changes");
        assertThat(action.isDisabled()).isTrue();
        assertThat(started).isEmpty();
    }

    @Test
    void acceptsFilesDroppedOnTheRoot(FxRobot robot, @TempDir Path folder) throws Exception {
        List<Plan> started = drop(robot, Files.writeString(folder.resolve("a.json"), "{}"), TreePath.ROOT);
        assertThat(started).as("the plan is shown first").isEmpty();
        robot.clickOn("#dialog-action");
        assertThat(started).extracting(Plan::keyCount).containsExactly(1);
    }

    @Test
    void droppingTooManyFilesReportsTheLimit(FxRobot robot, @TempDir Path folder) throws Exception {
        for (int i = 0; i <= OperationLimits.defaults().maxFiles(); i++) {
            Files.createFile(folder.resolve("f" + i));
        }
        assertThat(drop(robot, folder, TreePath.of("/d"))).isEmpty();
        assertThat(robot.lookup(texts.get("files.tooMany", 500)).tryQuery()).isPresent();
    }

    /** Opens the dialog for a dropped file. Each plan that the dialog starts is added to the returned list. */
    private List<Plan> drop(FxRobot robot, Path file, TreePath directory) {
        FileImportPlanner files = new FileImportPlanner(List.of(file), OperationLimits.defaults());
        TreePlanner planner = new TreePlanner(keys, OperationLimits.defaults(), kit.clock());
        List<Plan> started = new ArrayList<>();
        robot.interact(() -> new TransferDialog(
                        stage,
                        new TransferDialog.Request(TaskLabel.Activity.FILES, files.names(), directory, true),
                        access(),
                        _ -> true,
                        (transfer, progress) -> planner.plan(transfer, files.read(transfer, _ -> {})),
                        RestoreHazards.Check.NONE,
                        context,
                        (plan, _, _) -> started.add(plan))
                .show());
        return started;
    }

    private static DeleteDialog.Actions actionsAt(OptionalLong revision) {
        return new DeleteDialog.Actions(() -> {}, (_, _) -> {}, () -> revision, () -> false, () -> false);
    }

    private ConnectionSettings access() {
        return ConnectionSettings.of(keys.cluster().endpoints())
                .with(keys.api())
                .withEnvironment(kit.environment());
    }
}
