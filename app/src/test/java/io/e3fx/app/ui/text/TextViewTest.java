package io.e3fx.app.ui.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Hand;
import io.e3fx.app.ui.Keystrokes;
import io.e3fx.app.ui.Texts;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ContextMenu;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.shape.Path;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;
import org.testfx.util.WaitForAsyncUtils;

@ExtendWith(FxExtension.class)
@Tag("extended")
class TextViewTest {

    private final TextBuffer buffer = new TextBuffer();
    private TextView view;

    @Start
    void start(Stage stage) {
        TextNames names = TextNames.of("Value", Texts.load()::get);
        view = new TextView(buffer, List.of("code-name"), names);
        view.editableProperty().set(true);
        stage.setScene(new Scene(view, 500, 300));
        stage.show();
    }

    private void show(FxRobot robot, String text) {
        robot.interact(() -> {
            buffer.show(text);
            view.requestFocus();
        });
        robot.interact(view::layout);
    }

    private List<String> rows() {
        return view.lookupAll("TextFlow").stream()
                .filter(flow -> flow.getParent().isVisible())
                .map(TextViewTest::text)
                .toList();
    }

    private static String text(Node flow) {
        return ((TextFlow) flow)
                .getChildren().stream().map(part -> ((Text) part).getText()).collect(Collectors.joining());
    }

    @Test
    void createsNodesOnlyForVisibleRows(FxRobot robot) {
        show(robot, "line\n".repeat(100_000));
        assertThat(rows()).hasSizeBetween(5, 40);
    }

    @Test
    void showsInvisibleCharactersAsSymbolsWithoutChangingText(FxRobot robot) {
        String value = "a\u0000b\rc\u202ed";
        show(robot, value);
        assertThat(rows()).containsExactly("a\u00a4b\u21b5c\u00a4d");
        robot.push(KeyCode.END).write("x");
        assertThat(buffer.text()).isEqualTo(value + "x");
    }

    @Test
    void keyboardMovesCursorAndEditsText(FxRobot robot) {
        show(robot, "one\ntwo\nthree");
        robot.push(KeyCode.DOWN)
                .push(KeyCode.END)
                .write("!")
                .push(KeyCode.ENTER)
                .write("x");
        assertThat(buffer.text()).isEqualTo("one\ntwo!\nx\nthree");
        robot.push(KeyCode.BACK_SPACE).push(KeyCode.BACK_SPACE).push(KeyCode.DELETE);
        assertThat(buffer.text()).isEqualTo("one\ntwo!three");
        robot.push(KeyCode.SHIFT, KeyCode.HOME).push(KeyCode.DELETE);
        assertThat(buffer.text()).isEqualTo("one\nthree");
        robot.push(KeyCode.SHORTCUT, KeyCode.Z);
        assertThat(buffer.text()).isEqualTo("one\ntwo!three");
        robot.push(KeyCode.SHORTCUT, KeyCode.HOME).push(KeyCode.DOWN).push(KeyCode.UP);
        assertThat(buffer.stateProperty().get().caret()).isZero();
        robot.push(KeyCode.SHORTCUT, KeyCode.A).write("z");
        assertThat(buffer.text()).isEqualTo("z");
    }

    @Test
    void keepsColumnWhenMovingAcrossShortLine(FxRobot robot) {
        show(robot, "abcdef\nx\nabcdef");
        robot.push(KeyCode.END).push(KeyCode.DOWN).push(KeyCode.DOWN);
        assertThat(buffer.stateProperty().get().caret()).isEqualTo(15);
    }

    @Test
    void readOnlyViewAllowsOnlyCursorMovement(FxRobot robot) {
        show(robot, "abc");
        robot.interact(() -> view.editableProperty().set(false));
        robot.write("x").push(KeyCode.DELETE).push(KeyCode.ENTER);
        assertThat(buffer.text()).isEqualTo("abc");
        robot.push(KeyCode.SHIFT, KeyCode.RIGHT);
        assertThat(buffer.stateProperty().get().selectedText()).isEqualTo("a");
    }

    @Test
    void clickAndDoubleClickMoveCursorToTheClickedLine(FxRobot robot) {
        show(robot, "one two\nthree");
        robot.moveTo(atRightEdge(8)).clickOn();
        assertThat(buffer.stateProperty().get().caret()).isEqualTo(7);
        robot.doubleClickOn(atRightEdge(30));
        robot.write("x");
        assertThat(buffer.text()).startsWith("one two\n").contains("x");
    }

    @Test
    void selectionGrowsWhileThePointerRestsBelowTheView(FxRobot robot) throws TimeoutException {
        String text = "line\n".repeat(30);
        show(robot, text);
        Hand hand = FxExtension.onFx(() -> Hand.press(view.localToScreen(100, 8)));

        robot.interact(() -> hand.dragBy(0, view.getHeight() + 10));

        WaitForAsyncUtils.waitFor(
                60,
                TimeUnit.SECONDS,
                () -> FxExtension.onFx(() -> buffer.stateProperty().get().caret() == text.length()));
        robot.interact(hand::release);
        assertThat(buffer.stateProperty().get().selectedText()).hasLineCount(30);
    }

    @Test
    void showsOnlyOneContextMenuAndClosesItOnClick(FxRobot robot) {
        show(robot, "abc");
        robot.rightClickOn(view).moveBy(-50, -50).clickOn(MouseButton.SECONDARY);
        assertThat(menus()).isEqualTo(1);
        robot.moveBy(-50, -50).clickOn(MouseButton.PRIMARY);
        assertThat(menus()).isZero();
        robot.rightClickOn(view).clickOn("Select all");
        assertThat(buffer.stateProperty().get().selectedText()).isEqualTo("abc");
    }

    private static long menus() {
        return FxExtension.onFx(() -> Window.getWindows().stream()
                .filter(ContextMenu.class::isInstance)
                .count());
    }

    @Test
    void matchHighlightStaysInPlaceAcrossRedraws(FxRobot robot) {
        show(robot, "aaaa found");
        robot.interact(
                () -> view.highlightMatches(new Spans.Builder(1).add(5, 10, 0).build(), 0));
        for (int time = 0; time < 3; time++) {
            robot.interact(() -> {
                view.requestLayout();
                view.layout();
            });
        }
        robot.interact(() -> {
            Bounds mark = view.lookup(".found-current").getBoundsInParent();
            Node row = view.lookup("TextFlow");
            // Measure the text before the match, because this scene has the system's proportional font.
            Text before = new Text("aaaa ");
            before.setFont(((Text) ((TextFlow) row).getChildren().getFirst()).getFont());
            assertThat(mark.getMinX())
                    .isCloseTo(row.getLayoutX() + before.getLayoutBounds().getWidth(), within(3.0));
        });
    }

    @Test
    void scrollsCursorIntoView(FxRobot robot) {
        show(robot, "line\n".repeat(1000) + "last");
        robot.push(KeyCode.SHORTCUT, KeyCode.END);
        robot.interact(view::layout);
        assertThat(rows()).contains("last");
        robot.interact(() -> view.goTo(499, 2));
        assertThat(buffer.stateProperty().get().caret()).isEqualTo(499 * 5 + 2);
    }

    @Test
    void showsAndEditsMillionCharacterLine(FxRobot robot) {
        String line = "x".repeat(1 << 20);
        show(robot, line);
        robot.push(KeyCode.SHORTCUT, KeyCode.END).write("y");
        assertThat(buffer.text()).isEqualTo(line + "y");
        robot.interact(() -> view.wrapsProperty().set(false));
        robot.push(KeyCode.SHORTCUT, KeyCode.HOME).write("z");
        assertThat(buffer.text()).isEqualTo("z" + line + "y");
        assertThat(rows()).allMatch(row -> row.length() < 400);
    }

    @Test
    void highlightsMatchAtItsPosition(FxRobot robot) {
        show(robot, "ab ab ab");
        Spans found =
                new Spans.Builder(3).add(0, 2, 0).add(3, 5, 0).add(6, 8, 0).build();
        for (int current = 2; current > 0; current--) {
            int number = current;
            robot.interact(() -> {
                view.highlightMatches(found, number);
                buffer.select(found.from(number), found.to(number));
                view.layout();
            });
            assertThat(left(".found-current")).isEqualTo(left(".selection"), within(2.5));
            assertThat(left(".found-current")).isGreaterThan(left(".found") + 5);
        }
    }

    private double left(String query) {
        return FxExtension.onFx(() -> {
            Node mark = view.lookup(query);
            return mark.localToScene(mark.getLayoutBounds()).getMinX();
        });
    }

    private Point2D atRightEdge(double y) {
        return FxExtension.onFx(() -> view.localToScreen(view.getWidth() - 40, y));
    }

    @Test
    void inputMethodCommitReplacesComposedText(FxRobot robot) {
        show(robot, "ab");
        robot.push(KeyCode.RIGHT);
        compose(robot, "ni", "");
        assertThat(buffer.text()).isEqualTo("ab");
        assertThat(rows()).containsExactly("anib");
        assertThat(robot.lookup(".uncommitted").queryAs(Path.class).getElements())
                .isNotEmpty();
        compose(robot, "", "\u4f60");
        assertThat(buffer.text()).isEqualTo("a\u4f60b");
    }

    private void compose(FxRobot robot, String composed, String committed) {
        robot.interact(() -> view.fireEvent(Keystrokes.composed(committed, composed)));
    }

    @Test
    void exposesTextAndCursorToScreenReaders(FxRobot robot) {
        show(robot, "one\ntwo");
        robot.push(KeyCode.DOWN).push(KeyCode.SHIFT, KeyCode.RIGHT);
        assertThat(view.getAccessibleText()).isEqualTo("Value");
        assertThat(view.queryAccessibleAttribute(AccessibleAttribute.TEXT)).isEqualTo("one\ntwo");
        assertThat(view.queryAccessibleAttribute(AccessibleAttribute.CARET_OFFSET))
                .isEqualTo(5);
        assertThat(view.queryAccessibleAttribute(AccessibleAttribute.SELECTION_START))
                .isEqualTo(4);
        assertThat(view.queryAccessibleAttribute(AccessibleAttribute.LINE_FOR_OFFSET, 5))
                .isEqualTo(1);
    }
}
