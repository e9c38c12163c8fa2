package io.e3fx.app.ui.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.format.kubernetes.Samples;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.TreePath;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
@Tag("extended")
class ValuePaneTest {

    private static final String JSON = "{\n  \"host\": \"db-4\",\n  \"port\": 5432\n}\n";

    private final ValueChoices choices = new ValueChoices();
    private ValuePane pane;
    private Stage stage;

    @Start
    void start(Stage shown) {
        stage = shown;
        ValueContext context = new ValueContext(
                Texts.load(), new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Runnable::run)), choices);
        pane = new ValuePane("Value", context);
        stage.setScene(new Scene(pane, 400, 360));
        stage.show();
    }

    private void show(FxRobot robot, String value, boolean isEditable) {
        robot.interact(() -> {
            pane.setBase(Bytes.of(value));
            pane.show(TreePath.of("/key"), Bytes.of(value));
            pane.setEditable(isEditable);
            pane.focus();
        });
    }

    private boolean isShown(FxRobot robot, String query) {
        return robot.lookup(query).queryAll().stream().anyMatch(ValuePaneTest::isVisible);
    }

    private static boolean isVisible(Node node) {
        for (Node above = node; above != null; above = above.getParent()) {
            if (!above.isVisible()) {
                return false;
            }
        }
        return true;
    }

    private String text(FxRobot robot, String query) {
        return robot.lookup(query).<Labeled>query().getText();
    }

    @Test
    void typingUpdatesValue(FxRobot robot) {
        show(robot, JSON, true);
        robot.write("x");
        assertThat(pane.valueProperty().get().text()).isEqualTo("x" + JSON);
        assertThat(isShown(robot, ".problem-bar")).isTrue();
        robot.push(KeyCode.SHORTCUT, KeyCode.Z);
        assertThat(pane.valueProperty().get().text()).isEqualTo(JSON);
    }

    @Test
    void showsSyntaxErrorWithPositionAndJumpButton(FxRobot robot) {
        show(robot, "{\n  \"a\": ,\n}", false);
        assertThat(text(robot, ".problem-sentence")).contains("line 2, column");
        robot.clickOn("#value-problem");
        assertThat(isShown(robot, "#value-problem")).isTrue();
    }

    @Test
    void warnsOfReplacementCharactersBesideSyntaxError(FxRobot robot) {
        show(robot, "{\"a\": \"\uFFFD\"}", false);
        assertThat(text(robot, ".problem-sentence")).containsOnlyOnce("U+FFFD");

        show(robot, "{\"a\": \"\uFFFD\",}", false);
        assertThat(text(robot, ".problem-sentence")).contains("Invalid JSON", "U+FFFD");
    }

    @Test
    void findStepsThroughMatchesAndEscapeClosesIt(FxRobot robot) {
        show(robot, JSON, false);
        robot.interact(pane.finder()::find);
        robot.write("\"");
        assertThat(text(robot, ".find-count")).isEqualTo("1 of 6");
        robot.push(KeyCode.ENTER).push(KeyCode.ENTER);
        assertThat(text(robot, ".find-count")).isEqualTo("3 of 6");
        robot.push(KeyCode.SHIFT, KeyCode.ENTER);
        assertThat(text(robot, ".find-count")).isEqualTo("2 of 6");
        robot.push(KeyCode.ESCAPE);
        assertThat(isShown(robot, "#find-query")).isFalse();
        assertThat(robot.lookup("#value").query().isFocused()).isTrue();
    }

    @Test
    void escapeInTextClosesFindBar(FxRobot robot) {
        show(robot, JSON, false);
        robot.interact(pane.finder()::find);
        robot.interact(pane::focus);
        robot.push(KeyCode.ESCAPE);
        assertThat(isShown(robot, "#find-query")).isFalse();
    }

    @Test
    void offersReplaceOnlyWhenEditable(FxRobot robot) {
        show(robot, JSON, false);
        robot.interact(pane.finder()::replace);
        assertThat(isShown(robot, "#find-replace-all")).isFalse();
        show(robot, JSON, true);
        robot.interact(pane.finder()::replace);
        robot.interact(() -> {
            robot.lookup("#find-query").queryTextInputControl().setText("db-4");
            robot.lookup("#find-replacement").queryTextInputControl().setText("db-9");
        });
        robot.clickOn("#find-replace-all");
        assertThat(pane.valueProperty().get().text()).isEqualTo(JSON.replace("db-4", "db-9"));
    }

    @Test
    void goToLineMovesCursorToLineAndColumn(FxRobot robot) {
        show(robot, JSON, true);
        robot.interact(pane::goToLine);
        robot.write("3:3").push(KeyCode.ENTER);
        robot.write("#");
        assertThat(pane.valueProperty().get().text()).contains("  #\"port\"");
    }

    @Test
    void prettyPrintedViewShowsNoticeAndCanBeReverted(FxRobot robot) {
        show(robot, "{\"a\":\n1}", false);
        robot.clickOn("#pretty-print");
        assertThat(text(robot, ".problem-sentence")).contains("(read-only)");
        assertThat(pane.valueProperty().get().text()).isEqualTo("{\"a\":\n1}");
        robot.clickOn("#value-as-is");
        assertThat(isShown(robot, ".problem-bar")).isFalse();
    }

    @Test
    void everyButtonHasAccessibleName(FxRobot robot) {
        show(robot, JSON, true);
        robot.interact(pane.finder()::replace);
        for (Node button : robot.lookup(".button, .toggle-button, .menu-button").queryAll()) {
            assertThat(button.getAccessibleText() + ((Labeled) button).getText())
                    .as(button.toString())
                    .isNotEqualTo("null");
        }
    }

    @Test
    void showsFormatOfKubernetesObjectAsYaml(FxRobot robot) {
        robot.interact(() -> pane.show(TreePath.of("/a"), Samples.secret("hunter2"), 7));
        assertThat(text(robot, "#value-format")).isEqualTo("YAML");
        assertThat(robot.lookup("#value-format").query().isDisabled()).isTrue();

        show(robot, JSON, false);
        assertThat(text(robot, "#value-format")).isEqualTo("JSON");
        assertThat(robot.lookup("#value-format").query().isDisabled()).isFalse();
    }

    @Test
    void hidesSecretAgainWhenAnotherKeyIsShown(FxRobot robot) {
        robot.interact(() -> pane.show(TreePath.of("/a"), Samples.secret("hunter2"), 7));
        robot.clickOn(".reveal-secret");
        robot.interact(pane.finder()::find);
        robot.write("password: hunter");
        assertThat(text(robot, ".find-count")).isEqualTo("1 of 1");
        robot.interact(() -> pane.show(TreePath.of("/b"), Samples.secret("hunter3"), 8));
        assertThat(robot.lookup(".reveal-secret").<CheckBox>query().isSelected())
                .isFalse();
        assertThat(text(robot, ".find-count")).doesNotContain("1");
        robot.interact(() -> pane.show(TreePath.of("/c"), Bytes.of("k8s:enc:aescbc:v1:key1:x")));
        assertThat(text(robot, ".problem-sentence")).contains("the aescbc key key1");
        assertThat(isShown(robot, ".reveal-secret")).isFalse();
    }
}
