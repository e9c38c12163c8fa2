package io.e3fx.app.keys.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Keystrokes;
import java.util.List;
import javafx.geometry.Bounds;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConflictWindowTest extends EditorWindow {

    @BeforeEach
    void edit() {
        put("/k", "base");
        connect();
        focusKey("/k");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("mine");
    }

    @Test
    void changesMoveNothingAndSaveOpensTheChoicesAboveTheValue() {
        List<Bounds> before = List.of(bounds("#value"), bounds("#save"));
        put("/k", "theirs");
        driver.expect("the notice", () -> driver.isUsable("#editor-notice"));
        assertThat(List.of(bounds("#value"), bounds("#save"))).isEqualTo(before);

        driver.click("#save");
        Bounds merge = bounds("#merge");
        assertThat(merge.getMinY())
                .isBetween(bounds("#save").getMaxY(), bounds("#value").getMinY());
        put("/k", "longer ".repeat(40));
        driver.expect("the new change", () -> driver.showsPartly("at revision 4"));
        assertThat(bounds("#merge")).isEqualTo(merge);
    }

    @Test
    void spaceOverwritesButEnterDoesNot() {
        put("/k", "theirs");
        driver.expect("the notice", () -> driver.isUsable("#editor-notice"));
        driver.press(Keystrokes.shortcut("Alt+5"));
        List.of(KeyCode.TAB, KeyCode.TAB, KeyCode.TAB, KeyCode.ENTER).forEach(driver::press);
        assertThat(get("/k")).isEqualTo("theirs");
        driver.press(KeyCode.SPACE);
        assertThat(get("/k")).isEqualTo("mine");
    }

    @Test
    void overwriteKeepsAChangeThatArrivesDuringTheReview() {
        run(AppCommand.PRODUCTION);
        put("/k", "theirs");
        driver.click("#save");
        driver.click("Overwrite with mine");
        driver.cancel(driver.dialogs().getLast());
        driver.click("Overwrite with mine");
        put("/k", "unseen");
        driver.click("#dialog-action");
        driver.expect("the conflict", () -> driver.showsPartly("Not saved"));
        assertThat(get("/k")).isEqualTo("unseen");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void saveDuringAMergeShowsTheDiffInOneDialog(boolean isProduction) {
        if (isProduction) {
            run(AppCommand.PRODUCTION);
        }
        put("/k", "theirs");
        driver.click("#editor-notice");
        driver.click("#merge");
        driver.click("#resolution-MINE");

        driver.press(KeyCode.SHORTCUT, KeyCode.S);

        driver.expect("the diff", () -> driver.isUsable(".in-dialog #difference"));
        assertThat(get("/k")).isEqualTo("theirs");
        driver.click("#dialog-action");
        assertThat(get("/k")).isEqualTo("mine");
    }

    @Test
    void compareDraftKeepsWhatWasTypedInAMerge() {
        put("/k", "theirs");
        driver.click("#editor-notice");
        driver.click("#merge");
        driver.click("#resolution-MINE");
        driver.click("#merge-result");
        driver.press(KeyCode.SHORTCUT, KeyCode.END);
        driver.type("typed");

        driver.press(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.D);

        assertThat(driver.showsToast("Finish the merge first")).isTrue();
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        driver.click("#dialog-action");
        assertThat(get("/k")).isEqualTo("minetyped");
    }

    @Test
    void saveOfADeletedKeyOnlyOpensTheChoices() {
        cluster.delete("/k");
        driver.click("#save");
        assertThat(cluster.entry("/k")).isEmpty();
        driver.click("Recreate key");
        assertThat(get("/k")).isEqualTo("mine");
    }

    private Bounds bounds(String query) {
        return FxExtension.onFx(() -> node(query).localToScene(node(query).getLayoutBounds()));
    }
}
