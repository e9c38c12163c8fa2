package io.e3fx.app.keys.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.tree.Browsing;
import io.e3fx.app.keys.tree.DirectoryTableViewModel;
import io.e3fx.app.keys.tree.KeyNodes;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.TreeSelection.SelectMode;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Point2D;
import javafx.scene.Scene;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/**
 * Tests which mouse gestures make the app prepare files for dragged keys. The native drag is not tested, because it
 * needs a display.
 */
@ExtendWith(FxExtension.class)
@Tag("extended")
class TreeDragTest implements TreeDrops {

    private static final int LINE = 12;

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final Background background = new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run));
    private final KeyTreeViewModel model =
            new KeyTreeViewModel(TreePath.ROOT, Optional.empty(), new LiveReads(keys, background), Object::toString);
    private final List<List<String>> prepared = new ArrayList<>();
    private final AtomicInteger started = new AtomicInteger();
    private boolean isPreparing;
    private KeyTreeView view;

    @Start
    void start(Stage stage) {
        keys.put("/a", "1");
        model.open(TreePath.ROOT);
        view = new KeyTreeView(model, Texts.load(), kit.clock());
        view.setDrops(this);
        Scene scene = new Scene(view, 400, 600);
        scene.addEventFilter(MouseEvent.DRAG_DETECTED, drag -> {
            started.incrementAndGet();
            drag.consume();
        });
        stage.setScene(scene);
        stage.show();
    }

    @AfterEach
    void release(FxRobot robot) {
        robot.release(MouseButton.PRIMARY);
        robot.interact(view::close);
    }

    @Test
    void clickWithoutDragPreparesNoFiles(FxRobot robot) {
        press(robot);
        robot.moveBy(1, 0).release(MouseButton.PRIMARY);
        assertThat(prepared).isEmpty();
        assertThat(started).hasValue(0);
    }

    @Test
    void dragPreparesFilesForKeyUnderMouse(FxRobot robot) {
        press(robot);
        move(robot);
        assertThat(prepared).containsExactly(List.of("/a"));
        assertThat(started).hasValue(1);
    }

    @Test
    void dragTakesTheRowsThatAreSelectedAtAllLevelsOnce(FxRobot robot) {
        keys.put("/b/c", "1");
        keys.put("/b/c/below", "1");
        robot.interact(() -> {
            DirectoryTableViewModel table =
                    new DirectoryTableViewModel(model, new SimpleObjectProperty<>(Browsing.NONE));
            model.select(Optional.of(TreePath.ROOT));
            table.setAllLevels(true);
            table.update(true);
            model.selection().selectRow(table.rows().get(0).key(), SelectMode.ONLY, table.rows());
            model.selection().selectRow(table.rows().get(1).key(), SelectMode.EXTEND, table.rows());
        });
        press(robot);
        move(robot);
        assertThat(prepared).containsExactly(List.of("/a", "/b/c"));
    }

    @Test
    void dragStartsWithoutFilesIfPreparingThemTakesTooLong(FxRobot robot) {
        isPreparing = true;
        press(robot);
        move(robot);
        assertThat(prepared).containsExactly(List.of("/a"));
        assertThat(started).as("while the files are created").hasValue(0);
        kit.clock().advance(Duration.ofMillis(250));
        move(robot);
        assertThat(started).hasValue(1);
        assertThat(prepared).hasSize(1);
    }

    /** Presses the mouse button on the line of the key {@code /a}. */
    private void press(FxRobot robot) {
        Point2D root = FxExtension.onFx(() -> view.localToScreen(0, 0));
        Point2D place = IntStream.range(0, 40)
                .mapToObj(step -> new Point2D(60, LINE + 4.0 * step))
                .filter(at -> view.control().lineAt(at.getY()).id().equals(KeyNodes.line("/a")))
                .findFirst()
                .orElseThrow();
        robot.moveTo(root.add(place)).press(MouseButton.PRIMARY);
        FxExtension.flush();
    }

    private static void move(FxRobot robot) {
        robot.moveBy(40, 0).moveBy(-2, 0);
        FxExtension.flush();
    }

    @Override
    public List<TreePath> selectedPaths() {
        return model.selectedKeys();
    }

    @Override
    public void transfer(List<TreePath> dragged, TreePath directory, Kind kind) {}

    @Override
    public void files(List<Path> files, TreePath directory) {}

    @Override
    public void prepareFiles(List<TreePath> wanted) {
        prepared.add(wanted.stream().map(TreePath::toString).toList());
    }

    @Override
    public boolean isPreparingFiles() {
        return isPreparing;
    }

    @Override
    public List<Path> preparedFiles(List<TreePath> wanted) {
        return List.of();
    }

    @Override
    public void writeFiles() {}

    @Override
    public void releaseFiles(boolean areUnused) {}
}
