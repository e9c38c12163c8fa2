package io.e3fx.app.shell.workspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.tree.TreePath;
import javafx.geometry.Bounds;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MaximizedValueTest extends EditorWindow {

    @BeforeEach
    void open() {
        put("/app/config", "a: 1");
        put("/app/other", "b: 2");
        connect();
        focusKey("/app/config");
    }

    @Test
    void keepsTheDraftAndTheFocusAndReturnsToTheSameLayout() {
        driver.click("#tool-events");
        driver.click("#value");
        driver.press(KeyCode.SHORTCUT, KeyCode.END);
        driver.type("0");
        Bounds before = bounds("#value");

        driver.click("#maximize-value");

        assertThat(bounds("#value").getMinX()).isLessThan(5);
        assertThat(bounds("#value").getMinY()).isLessThan(before.getMinY() - 50);
        assertThat(bounds("#value").getMaxY()).isGreaterThan(before.getMaxY());
        driver.type("0");
        driver.press(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.M);
        assertThat(bounds("#value")).isEqualTo(before);
        driver.type("0");
        driver.click("#save");
        assertThat(get("/app/config")).isEqualTo("a: 1000");
    }

    @Test
    void textStaysInPlaceWhenADraftBeginsAndIsSaved() {
        run(AppCommand.MAXIMIZE_VALUE);
        Bounds before = bounds("#value");

        driver.type("b");
        driver.expect("the draft", () -> driver.showsPartly("Draft of"));
        assertThat(bounds("#value")).isEqualTo(before);
        driver.click("#save");
        assertThat(bounds("#value")).isEqualTo(before);
    }

    @Test
    void keepsTheMarkOfProductionAndTheNotices() {
        run(AppCommand.PRODUCTION);
        run(AppCommand.MAXIMIZE_VALUE);
        driver.type("x");
        put("/app/config", "a: 2");

        driver.expect("the notice", () -> driver.isUsable("#editor-notice"));
        assertThat(driver.isUsable(".editor-path")).isTrue();
        assertThat(bounds(".editor-path").intersects(bounds("#editor-notice"))).isFalse();
        assertThat(driver.isUsable("#production-mark")).isTrue();
        assertThat(driver.isUsable("#save")).isTrue();
    }

    @Test
    void endsWhenTheUserGoesElsewhere() {
        run(AppCommand.MAXIMIZE_VALUE);
        driver.press(KeyCode.SHORTCUT, KeyCode.L);
        driver.type("/app/other");
        driver.press(KeyCode.ENTER);
        driver.expect("the other key", () -> shownText().equals("b: 2"));
        assertThat(driver.isUsable("#page-cluster")).isTrue();

        run(AppCommand.MAXIMIZE_VALUE);
        run(AppCommand.CLUSTER_PAGE);
        driver.click("#page-keys");
        assertThat(driver.isInTree("/app/other")).isTrue();

        run(AppCommand.MAXIMIZE_VALUE);
        driver.click("#details-toggle");
        assertThat(driver.isUsable(".details-pane")).isTrue();

        run(AppCommand.MAXIMIZE_VALUE);
        driver.robot().interact(() -> driver.workspace().keys().reveal(TreePath.of("/app")));
        driver.expect("the rail", () -> driver.isUsable("#page-cluster"));
    }

    @Test
    void valueOfANewKeyFollowsThePathAndTakesTheRoomOfALargerDialog() {
        driver.choose(AppCommand.NEW_KEY);
        driver.press(KeyCode.TAB);
        assertThat(driver.hasFocus("#new-value")).isTrue();
        Bounds before = bounds("#new-value");
        Stage dialog = driver.dialogs().getLast();

        driver.robot().interact(() -> {
            dialog.setWidth(dialog.getWidth() + 100);
            dialog.setHeight(dialog.getHeight() + 100);
        });

        driver.expect("a taller value", () -> bounds("#new-value").getHeight() > before.getHeight() + 90);
        assertThat(bounds("#new-value").getWidth()).isGreaterThan(before.getWidth() + 90);
    }

    private Bounds bounds(String query) {
        return FxExtension.onFx(() -> node(query).localToScene(node(query).getLayoutBounds()));
    }
}
