package io.e3fx.app.shell;

import static io.e3fx.app.ui.Keystrokes.pressed;
import static io.e3fx.app.ui.Keystrokes.shortcut;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.Bytes;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.AccessibleAttribute;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import javafx.scene.paint.Paint;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Where the next keystroke goes, and which value it gets. */
class KeyboardWindowTest extends EditorWindow {
    @BeforeEach
    void openFirstKey() {
        Stream.of("a", "b", "c", "d", "e").forEach(name -> put("/jobs/" + name, name + "1"));
        connect();
        driver.reveal("/jobs/a");
        run(AppCommand.FOCUS_TREE);
        driver.robot()
                .interact(() -> Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, "untouched")));
        driver.advance(Duration.ofSeconds(1));
    }

    @Test
    void copiesTheStoredValueDespiteADraft() {
        driver.press(KeyCode.F2);
        driver.type("x");
        put("/jobs/a", "a2");
        run(AppCommand.COPY_VALUE);
        assertThat(clipboard()).isEqualTo("a2");

        cluster.delete("/jobs/a");
        run(AppCommand.COPY_VALUE);
        driver.expect("the reason", () -> driver.showsToast("/jobs/a does not exist."));
        assertThat(clipboard()).isEqualTo("a2");
        assertThat(draft()).contains("xa1");
    }

    @Test
    void closingReplaceEndsOnlyAnUnchangedEditThatItBegan() {
        run(AppCommand.REPLACE);
        run(AppCommand.REPLACE);
        driver.press(KeyCode.ESCAPE);
        assertThat(draft()).isEmpty();

        run(AppCommand.EDIT);
        run(AppCommand.REPLACE);
        driver.press(KeyCode.ESCAPE);
        assertThat(draft()).contains("a1");

        run(AppCommand.REVERT);
        run(AppCommand.REPLACE);
        driver.type("1\t2");
        driver.click("#find-replace-all");
        driver.press(KeyCode.ESCAPE);
        assertThat(draft()).contains("a2");
    }

    @Test
    void commandsAndTypingWaitForTheSelectedKey() {
        whileNextKeyLoads(() -> driver.press(shortcut("Shortcut+Shift+C")));
        assertThat(clipboard()).isEqualTo("b1");

        whileNextKeyLoads(() -> {
            driver.press(KeyCode.F2);
            driver.press(KeyCode.RIGHT);
            driver.type("x");
        });
        driver.type("y");
        assertThat(draft()).contains("cxy1");

        whileNextKeyLoads(() -> {
            driver.press(shortcut("Alt+2"));
            driver.type("x");
        });
        assertThat(draft()).contains("xd1");

        whileNextKeyLoads(() -> {
            driver.press(shortcut("Shortcut+F"));
            driver.type("e1");
        });
        assertThat(((TextField) node("#find-query")).getText()).isEqualTo("e1");
        assertThat(draft()).isEmpty();
    }

    @Test
    void waitingInputIsDroppedWhenTheUserMovesOn() {
        whileNextKeyLoads(() -> {
            run(AppCommand.COPY_VALUE);
            driver.press(KeyCode.DOWN);
        });
        assertThat(clipboard()).isEqualTo("untouched");

        whileNextKeyLoads(() -> {
            driver.press(KeyCode.F2);
            driver.type("x");
            driver.robot().interact(node("#key-tree")::requestFocus);
        });
        assertThat(driver.hasFocus("#key-tree")).isTrue();
        assertThat(draft()).isEmpty();

        whileNextKeyLoads(() -> {
            run(AppCommand.COPY_VALUE);
            run(AppCommand.COPY_PATH);
        });
        assertThat(clipboard()).isEqualTo("/jobs/e");
    }

    @Test
    void arrowsContinueFromADeletedKey() {
        put("/jobs/sub/only", "1");
        deleteAndPress("/jobs/b", KeyCode.DOWN);
        assertThat(shownText()).isEqualTo("c1");
        deleteAndPress("/jobs/e", KeyCode.UP);
        assertThat(shownText()).isEqualTo("d1");
        deleteAndPress("/jobs/sub/only", KeyCode.DOWN);
        assertThat(shownText()).isEqualTo("a1");
        put("/jobs/sub/only", "1");
        deleteAndPress("/jobs/sub", KeyCode.DOWN);
        assertThat(driver.value()).isEqualTo("a1");
    }

    @Test
    void newKeyFocusesItsValue() {
        run(AppCommand.NEW_KEY);
        driver.type("new\t1");
        send(pressed("Shortcut+ENTER"));
        driver.expect("the focus", () -> driver.value().equals("1") && driver.hasFocus("#value"));
    }

    @Test
    void focusFollowsTheDiffOfADraft() {
        driver.press(KeyCode.F2);
        driver.type("x");
        run(AppCommand.COMPARE);
        driver.expect("the diff", () -> driver.hasFocus("#difference"));
        driver.click("#compare");
        driver.type("y");
        driver.click("#compare");
        driver.expect("the new diff", () -> driver.hasFocus("#difference"));
        run(AppCommand.SAVE);
        driver.expect("the value", () -> get("/jobs/a").equals("xya1") && driver.hasFocus("#value"));
    }

    @Test
    void deselectedRowLosesItsFillUnderTheCursor() {
        run(SearchTool.OPEN);
        driver.type("jobs/");
        driver.advance(Duration.ofSeconds(1));
        driver.press(KeyCode.DOWN);
        Paint selected = cursorFill();
        ListView<?> results = (ListView<?>) node("#search-results");
        driver.robot().interact(() -> {
            results.getSelectionModel().clearSelection();
            results.getFocusModel().focus(0);
        });
        assertThat(cursorFill()).isNotEqualTo(selected);
    }

    private Paint cursorFill() {
        return FxExtension.onFx(() -> {
            Region row = (Region) node("#search-results").queryAccessibleAttribute(AccessibleAttribute.FOCUS_ITEM);
            return row.getBackground().getFills().getLast().getFill();
        });
    }

    private void whileNextKeyLoads(Runnable input) {
        cluster.traffic().setRoundTrip(Duration.ofMillis(150));
        run(AppCommand.FOCUS_TREE);
        driver.press(KeyCode.DOWN);
        input.run();
        assertThat(driver.value()).as("still loading").isEmpty();
        driver.advance(Duration.ofSeconds(1));
    }

    private void deleteAndPress(String path, KeyCode arrow) {
        driver.advance(Duration.ofSeconds(1));
        driver.reveal(path);
        driver.press(KeyCode.DELETE);
        driver.click("#dialog-action");
        driver.expect("the row is gone", () -> !driver.isInTree(path));
        driver.press(arrow);
    }

    private Optional<String> draft() {
        return FxExtension.onFx(
                () -> driver.workspace().editor().stateProperty().get().typed().map(Bytes::text));
    }

    private static String clipboard() {
        return FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString());
    }
}
