package io.e3fx.app.keys.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.tree.KeyNodes;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.TreeLine;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.AccessibleAction;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.Scene;
import javafx.scene.control.ScrollBar;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.stage.Stage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
@Tag("extended")
class LinesPaneTest {

    private static final int KEYS = 200;
    private static final int HEIGHT = 280;

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final KeyTreeViewModel model = new KeyTreeViewModel(
            TreePath.ROOT,
            Optional.empty(),
            new LiveReads(keys, new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run))),
            Object::toString);
    private KeyTreeView view;
    private LinesPane lines;

    @Start
    void start(Stage stage) {
        keys.putMany(KEYS, i -> "/k%03d".formatted(i), "v");
        view = new KeyTreeView(model, Texts.load(), kit.clock());
        lines = view.control();
        stage.setScene(new Scene(view, 300, HEIGHT));
        stage.show();
        model.open(TreePath.ROOT);
        model.select(Optional.of(TreePath.ROOT));
        lines.requestFocus();
    }

    @Test
    void createsCellsOnlyForVisibleLines(FxRobot robot) {
        robot.push(KeyCode.END).push(KeyCode.HOME).push(KeyCode.PAGE_DOWN);
        assertThat(lines.getChildrenUnmodifiable()).hasSizeLessThanOrEqualTo(HEIGHT / 24 + 3);
    }

    @Test
    void scrollsToKeyboardCursor(FxRobot robot) {
        robot.push(KeyCode.END);
        assertThat(shown().getLast()).isEqualTo("/k199");
        robot.push(KeyCode.PAGE_UP);
        assertThat(shown()).contains("/k189");
        robot.push(KeyCode.HOME);
        assertThat(shown().getFirst()).isEqualTo("/");
        robot.push(KeyCode.DOWN).push(KeyCode.DOWN).push(KeyCode.UP);
        assertThat(cursor()).contains("/k000");
    }

    @Test
    void shiftExtendsSelectionAndShortcutClickAddsToIt(FxRobot robot) {
        robot.push(KeyCode.DOWN).push(KeyCode.SHIFT, KeyCode.DOWN).push(KeyCode.SHIFT, KeyCode.DOWN);
        assertThat(selected()).containsExactly("/k000", "/k001", "/k002");
        robot.interact(() -> pressWithShortcut(cellOf("/k004")));
        assertThat(selected()).containsExactly("/k000", "/k001", "/k002", "/k004");
        robot.clickOn("/k003");
        assertThat(selected()).containsExactly("/k003");
    }

    @Test
    void highlightMovesBeforeTheNextFrameIsStyled(FxRobot robot) {
        robot.push(KeyCode.DOWN);

        List<Object> highlighted = FxExtension.onFx(() -> {
            model.select(Optional.of(TreePath.of("/k002")));
            return Stream.of("/k000", "/k002")
                    .map(key -> cellOf(key).queryAccessibleAttribute(AccessibleAttribute.SELECTED))
                    .toList();
        });

        assertThat(highlighted).containsExactly(false, true);
    }

    @Test
    void insertionsAboveKeepVisibleLinesInPlace(FxRobot robot) {
        robot.interact(() -> lines.scrollBy(1000));
        FxExtension.flush();
        List<String> before = shown();
        keys.put("/a", "1");
        keys.put("/b", "1");
        robot.interact(() -> model.loader().reload(TreePath.ROOT));
        FxExtension.flush();
        assertThat(lines.lines().get(1).key()).isEqualTo(TreePath.of("/a"));
        assertThat(shown()).isEqualTo(before);
    }

    @Test
    void scrollBarAndListStayInSync(FxRobot robot) {
        ScrollBar bar = (ScrollBar) lines.queryAccessibleAttribute(AccessibleAttribute.VERTICAL_SCROLLBAR);
        robot.interact(() -> bar.setValue(1));
        FxExtension.flush();
        assertThat(shown().getLast()).isEqualTo("/k199");
        robot.interact(() -> lines.fireEvent(wheel(40)));
        FxExtension.flush();
        assertThat(bar.getValue()).isLessThan(1);
    }

    @Test
    void cssSetsLineHeight(FxRobot robot) {
        robot.interact(() ->
                view.getStylesheets().add("data:text/css,.key-lines%7B-fx-font-size:20px;-e3-line-height:2em%7D"));
        FxExtension.flush();
        assertThat(lines.cells()).allMatch(cell -> cell.getHeight() == 40);
        assertThat(lines.visibleLineCount()).isEqualTo(HEIGHT / 40);
    }

    @Test
    void rightClickSelectsTheRow(FxRobot robot) {
        robot.clickOn("/k002", MouseButton.SECONDARY);
        assertThat(selected()).containsExactly("/k002");
    }

    @Test
    void exposesTreeToScreenReaders(FxRobot robot) {
        keys.put("/d/x", "1");
        robot.interact(() -> model.loader().reload(TreePath.ROOT));
        robot.push(KeyCode.HOME).push(KeyCode.DOWN);
        assertThat(lines.getAccessibleRole()).isEqualTo(AccessibleRole.TREE_VIEW);
        assertThat(lines.queryAccessibleAttribute(AccessibleAttribute.ROW_COUNT))
                .isEqualTo(KEYS + 2);
        KeyCell cell = (KeyCell) lines.queryAccessibleAttribute(AccessibleAttribute.FOCUS_ITEM);
        assertThat(lines.queryAccessibleAttribute(AccessibleAttribute.ROW_AT_INDEX, 1))
                .isSameAs(cell);
        assertThat(cell.getAccessibleRole()).isEqualTo(AccessibleRole.TREE_ITEM);
        assertThat(cell.queryAccessibleAttribute(AccessibleAttribute.EXPANDED)).isEqualTo(false);
        robot.interact(() -> cell.executeAccessibleAction(AccessibleAction.EXPAND));
        assertThat(model.isOpen(TreePath.of("/d"))).isTrue();
        assertThat(cell.queryAccessibleAttribute(AccessibleAttribute.EXPANDED)).isEqualTo(true);
        assertThat(cell.queryAccessibleAttribute(AccessibleAttribute.DISCLOSURE_LEVEL))
                .isEqualTo(1);
        robot.interact(() -> cell.executeAccessibleAction(AccessibleAction.COLLAPSE));
        assertThat(model.isOpen(TreePath.of("/d"))).isFalse();
    }

    /** Fires a Shortcut+click directly, because the headless platform does not add modifier keys to mouse events. */
    private static void pressWithShortcut(KeyCell cell) {
        cell.fireEvent(new MouseEvent(
                MouseEvent.MOUSE_PRESSED,
                5,
                5,
                5,
                5,
                MouseButton.PRIMARY,
                1,
                false,
                true,
                false,
                true,
                true,
                false,
                false,
                true,
                false,
                true,
                null));
    }

    private static ScrollEvent wheel(double pixels) {
        return new ScrollEvent(
                ScrollEvent.SCROLL,
                5,
                5,
                5,
                5,
                false,
                false,
                false,
                false,
                false,
                false,
                0,
                pixels,
                0,
                pixels,
                ScrollEvent.HorizontalTextScrollUnits.NONE,
                0,
                ScrollEvent.VerticalTextScrollUnits.NONE,
                0,
                0,
                null);
    }

    private KeyCell cellOf(String id) {
        return lines.cells().stream()
                .filter(cell -> cell.line()
                        .map(TreeLine::id)
                        .map(KeyNodes::text)
                        .filter(id::equals)
                        .isPresent())
                .findFirst()
                .orElseThrow();
    }

    private List<String> shown() {
        FxExtension.flush();
        return lines.cells().stream()
                .filter(cell -> cell.getTranslateY() > -20 && cell.getTranslateY() < HEIGHT - 8)
                .sorted((one, other) -> Integer.compare(one.index(), other.index()))
                .flatMap(cell -> cell.line().stream())
                .map(TreeLine::id)
                .map(KeyNodes::text)
                .toList();
    }

    private Optional<String> cursor() {
        return model.selectionProperty().get().cursor().map(KeyNodes::text);
    }

    private List<String> selected() {
        return model.selectedKeys().stream().map(TreePath::toString).toList();
    }
}
