package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.api.Test;

class TypingWindowTest extends KitWindow {

    @Test
    void typingStartsADraftAtTheCursor() {
        connect();
        focusValue("old");
        driver.press(KeyCode.RIGHT);
        driver.type("xy");
        assertThat(draft()).contains("oxyld");
        assertThat(get("/app/key")).isEqualTo("old");
        driver.click("Changes \u00b7 1 draft");
        driver.expect("the drafts", () -> driver.count("#drafts-list .table-row-cell:filled") == 1);
    }

    @Test
    void pressingDeleteStartsDraftButPressingTabDoesNot() {
        connect();
        focusValue("old");
        driver.press(KeyCode.TAB);
        assertThat(draft()).isEmpty();
        run(AppCommand.FOCUS_EDITOR);
        driver.press(KeyCode.DELETE);
        assertThat(draft()).contains("ld");
    }

    @Test
    void typingStartsNoDraftOnReadOnlyConnection() {
        open(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        focusValue("old");
        driver.type("xy");
        assertThat(draft()).isEmpty();
        assertThat(driver.texts()).contains("old");
    }

    @Test
    void typingInPrettyPrintedViewKeepsCursorPosition() {
        connect();
        focusValue("{\"a\":1,\"b\":2}");
        driver.click("#pretty-print");
        run(AppCommand.FOCUS_EDITOR);
        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.END);
        driver.type("34");
        assertThat(draft()).contains("{\"a\":1,\"b\":234}");
    }

    @Test
    void typingInDecodedViewExplainsThatItIsReadOnly() {
        connect();
        focusValue("old");
        cluster.put(Bytes.of("/app/key"), Bytes.of(new byte[] {-1, -2, 0}), 0);
        driver.expect("binary data", () -> !driver.value().equals("old"));
        driver.type("1");
        assertThat(draft()).isEmpty();
        driver.expect("the reason", () -> driver.showsPartly("you cannot type in it"));
    }

    @Test
    void charactersTypedDuringASaveStartTheNextDraft() {
        connect();
        focusValue("old");
        driver.type("a");
        driver.robot().interact(() -> {
            driver.workspace().run(AppCommand.SAVE);
            for (String typed : List.of("b", "c")) {
                node("#value")
                        .fireEvent(new KeyEvent(
                                KeyEvent.KEY_TYPED, typed, "", KeyCode.UNDEFINED, false, false, false, false));
            }
        });
        driver.expect("saved", () -> get("/app/key").equals("aold"));
        assertThat(draft()).contains("abcold");
    }

    @Test
    void detailsPaneHidesForDirectoryAndReturnsWithSameWidth() {
        connect();
        focusValue("old");
        double tree = width("#key-tree");
        double details = width(".details");
        for (int i = 0; i < 5; i++) {
            driver.reveal("/app");
            driver.expect("no details", () -> driver.count(".details") == 0);
            assertThat(width("#key-tree")).isCloseTo(tree, within(1.0));
            focusValue("old");
            assertThat(width(".details")).isCloseTo(details, within(1.0));
        }
    }

    @Test
    void scrollBarThumbStaysLargeEnoughToGrabForLongValue() {
        connect();
        focusValue("line\n".repeat(20_000));
        assertThat(FxExtension.onFx(() -> node(".text-scroll:vertical > .thumb")
                        .getBoundsInLocal()
                        .getHeight()))
                .isGreaterThanOrEqualTo(30);
    }

    private void focusValue(String value) {
        put("/app/key", value);
        driver.expect("the directory", () -> driver.isInTree("/app"));
        driver.reveal("/app/key");
        driver.expect("the value", () -> driver.value().equals(value));
        run(AppCommand.FOCUS_EDITOR);
    }

    private void run(AppCommand command) {
        driver.robot().interact(() -> driver.workspace().run(command));
    }

    private Node node(String query) {
        return driver.robot().lookup(query).query();
    }

    private double width(String query) {
        return FxExtension.onFx(() -> node(query).getLayoutBounds().getWidth());
    }

    private Optional<String> draft() {
        return FxExtension.onFx(
                () -> driver.workspace().editor().stateProperty().get().typed().map(Bytes::text));
    }
}
