package io.e3fx.app.keys.browser;

import static io.e3fx.app.keys.tree.KeyNodes.key;
import static io.e3fx.app.keys.tree.KeyNodes.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.tree.KeyNodes;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.TreeLine;
import io.e3fx.app.keys.tree.TreeLines;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Hand;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javafx.geometry.Point2D;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
@Tag("extended")
class KeyTreeViewTest {

    private static final int MANY = 100_000;

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final KeyTreeViewModel model = new KeyTreeViewModel(
            TreePath.ROOT,
            Optional.empty(),
            new LiveReads(keys, new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run))),
            Object::toString);
    private KeyTreeView view;

    @Start
    void start(Stage stage) {
        view = new KeyTreeView(model, Texts.load(), kit.clock());
        stage.setScene(new Scene(view, 400, 600));
        stage.show();
    }

    @Test
    void reloadKeepsOpenDirectoriesAndSelection(FxRobot robot) {
        keys.put("/a/b/c", "1");
        keys.put("/a/d", "2");
        robot.interact(() -> model.reveal(TreePath.of("/a/b/c")));
        keys.put("/a/new", "3");
        robot.interact(() -> model.live().accept(List.of(new WatchUpdate.Reload(keys.etcdIndex()))));
        assertThat(lines()).containsExactly("/", "/a", "/a/b", "/a/b/c", "/a/d", "/a/new");
        assertThat(selected().orElseThrow()).isEqualTo("/a/b/c");
    }

    @Test
    void clickExpandsADirectoryWithItsOnlyChildAndLeavesAnOpenOneOpen(FxRobot robot) {
        showDirectories(robot);

        robot.clickOn("/a");
        assertThat(lines()).containsExactly("/", "/a", "/a/b", "/a/b/c", "/a/b/d", "/z");
        assertThat(selected()).contains("/a");
        assertThat(model.treeProperty().get().loadedDirectories()).doesNotContain(TreePath.of("/a/b/c"));

        robot.clickOn("b");
        assertThat(lines()).contains("/a/b/c");
    }

    @Test
    void clickClosesTheSelectedDirectoryAndADoubleClickDoesNot(FxRobot robot) {
        showDirectories(robot);

        robot.doubleClickOn("/z");
        assertThat(lines()).containsExactly("/", "/a", "/z", "/z/k");

        robot.doubleClickOn("/z");
        assertThat(lines()).containsExactly("/", "/a", "/z", "/z/k");

        robot.clickOn("k").clickOn("/z");
        assertThat(lines()).containsExactly("/", "/a", "/z", "/z/k");

        robot.clickOn("/z");
        assertThat(lines()).contains("/z").doesNotContain("/z/k");
    }

    @Test
    void selectingADirectoryInAnotherWayLeavesItClosed(FxRobot robot) {
        showDirectories(robot);
        Point2D place = FxExtension.onFx(() -> robot.point("/a").query());

        robot.interact(() -> Hand.press(place, true).release());
        assertThat(selected()).contains("/a");
        robot.push(KeyCode.DOWN);
        assertThat(selected()).contains("/z");
        robot.interact(() -> Hand.approach(place));
        robot.interact(() -> Hand.press(place).cancel());
        assertThat(selected()).contains("/a");

        assertThat(lines()).containsExactly("/", "/a", "/z");
    }

    private void showDirectories(FxRobot robot) {
        List.of("/a/b/c/k", "/a/b/d", "/z/k").forEach(key -> keys.put(key, "1"));
        robot.interact(() -> model.open(TreePath.ROOT));
        FxExtension.flush();
    }

    @Test
    void eventsAddAndRemoveLines(FxRobot robot) {
        robot.interact(() -> model.open(TreePath.ROOT));
        robot.interact(() -> model.live()
                .accept(List.of(
                        new WatchUpdate.Changed(keys.put("/a", "1")),
                        new WatchUpdate.Changed(keys.put("/d/x", "1")),
                        new WatchUpdate.Changed(keys.put("/b", "1")))));
        assertThat(lines()).containsExactly("/", "/d", "/a", "/b");
        robot.interact(() -> model.live().accept(List.of(new WatchUpdate.Changed(keys.delete("/a")))));
        assertThat(lines()).containsExactly("/", "/d", "/b");
    }

    @Test
    void deletedKeyIsDeselected(FxRobot robot) {
        keys.put("/a", "1");
        robot.interact(() -> model.reveal(TreePath.of("/a")));
        robot.interact(() -> model.live().accept(List.of(new WatchUpdate.Changed(keys.delete("/a")))));
        assertThat(selected()).isEmpty();
        robot.interact(() -> model.select(Optional.of(TreePath.ROOT)));
        assertThat(selected().orElseThrow()).isEqualTo("/");
    }

    @Test
    void showsAndUpdatesDirectoryOfHundredThousandKeys(FxRobot robot) {
        keys.putMany(MANY, i -> "/big/k%06d".formatted(i), "v");
        robot.interact(() -> model.open(TreePath.ROOT));
        long revision = keys.etcdIndex();
        Duration before = fxCpuTime();
        robot.interact(() -> model.open(TreePath.of("/big")));
        List<WatchUpdate> changes = IntStream.range(0, 1000)
                .<WatchUpdate>mapToObj(
                        i -> new WatchUpdate.Changed(set(key("/big/n%06d".formatted(i), "v", revision + 1 + i))))
                .toList();
        robot.interact(() -> model.live().accept(changes));
        assertThat(fxCpuTime().minus(before)).isLessThan(Duration.ofSeconds(5));
        assertThat(view.control().lines().size()).isEqualTo(2 + MANY + 1000);
    }

    /** Returns the FX thread's CPU time, which unlike elapsed time does not grow with the machine's load. */
    private static Duration fxCpuTime() {
        return Duration.ofNanos(FxExtension.onFx(ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime));
    }

    private List<String> lines() {
        TreeLines lines = view.control().lines();
        return IntStream.range(0, lines.size())
                .mapToObj(place -> KeyNodes.text(lines.get(place).id()))
                .toList();
    }

    /** The line that is shown as selected. */
    private Optional<String> selected() {
        FxExtension.flush();
        return view.control().cells().stream()
                .filter(cell -> Boolean.TRUE.equals(cell.queryAccessibleAttribute(AccessibleAttribute.SELECTED)))
                .findFirst()
                .flatMap(KeyCell::line)
                .map(TreeLine::id)
                .map(KeyNodes::text);
    }
}
