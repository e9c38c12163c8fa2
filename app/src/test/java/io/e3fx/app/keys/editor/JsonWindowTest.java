package io.e3fx.app.keys.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.Screenshots;
import io.e3fx.app.Wiring;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.client.ApiVersion;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.SentRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.AccessibleAttribute;
import javafx.scene.control.ScrollBar;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.Test;

/** Reads, edits and compares JSON that is stored on one line. */
class JsonWindowTest extends EditorWindow {
    private static final String KEY = "/routes/1";

    private static String route(int timeout, int time) {
        return "{\"update_time\":%d,\"uri\":\"\\/a\", \"timeout\":{\"read\":%d}}\n".formatted(time, timeout);
    }

    @Test
    void editsFormattedAndSavesInTheStoredLayout() throws Throwable {
        put(KEY, route(6, 1));
        connect();
        focusKey(KEY);
        driver.expect(
                "formatted", () -> shownText().contains("\n    \"read\": 6\n") && driver.showsPartly("bytes, 1 line"));
        assertThat(driver.workspace().editor().draftKeys()).isEmpty();
        typeAfterTimeout("0,");
        String invalid = shownText();
        driver.click("#save");
        assertThat(get(KEY)).isEqualTo(route(6, 1));
        restart(() -> {});
        driver.requireLive(ApiVersion.V3);
        focusKey(KEY);
        driver.expect("the draft", () -> shownText().equals(invalid));
        typeAfterTimeout("");
        driver.press(KeyCode.BACK_SPACE);
        driver.click("#save");
        assertThat(get(KEY)).isEqualTo(route(60, 1));
        assertThat(driver.showsToast("at revision " + cluster.revision())).isTrue();
        assertThat(driver.hasFocus("#value")).isTrue();
        driver.advance(Duration.ofSeconds(10));
        driver.click("#value-display");
        driver.click("As stored");
        assertThat(driver.hasFocus("#value")).isTrue();
        assertThat(shownText()).isEqualTo(route(60, 1));
        assertThat(Wiring.settingsFile(Optional.of(home)).load().settings().formatsJson())
                .isFalse();
    }

    @Test
    void mergesByFieldAndShowsTheChangeBeforeSavingInProduction() {
        put(KEY, route(6, 1));
        open(access(ApiVersion.V3).with(WriteCaution.PRODUCTION));
        focusKey(KEY);
        typeAfterTimeout("0");
        put(KEY, route(6, 2));
        driver.click("#editor-notice");
        driver.expect("their change", () -> driver.showsPartly("update_time: 1 \u2192 2"));
        driver.click("#revert");
        driver.press(KeyCode.SHORTCUT, KeyCode.Z);
        driver.click("#editor-notice");
        driver.click("#merge");
        driver.click("#use-merged");
        driver.click("#save");
        driver.expect("the review", () -> driver.shows("timeout.read: 6 \u2192 60"));
        assertThat(get(KEY)).isEqualTo(route(6, 2));
        driver.click("#dialog-action");
        assertThat(get(KEY)).isEqualTo(route(60, 2));
        driver.open("changes");
        driver.expect("Changes", () -> showsIn("#changes-table", KEY + "   timeout.read: 6 \u2192 60"));
    }

    @Test
    void saysThatSaveMergesAChangeAfterTheMerge() {
        put(KEY, route(6, 1));
        connect();
        focusKey(KEY);
        typeAfterTimeout("0");
        put(KEY, route(6, 2));
        driver.click("#editor-notice");
        driver.click("#merge");
        driver.click("#use-merged");

        put(KEY, route(6, 3));

        driver.click("#editor-notice");
        driver.expect("the advice", () -> driver.showsPartly("Save merges it too"));
        driver.click("#save");
        driver.expect("the message", () -> driver.showsToast("Merged again"));
        assertThat(get(KEY)).isEqualTo(route(60, 3));
    }

    @Test
    void listsSayWhatChanged() {
        put(KEY, route(6, 1));
        put(KEY, route(30, 2));
        String summary = "timeout.read: 6 \u2192 30; update_time: 1 \u2192 2";
        connect();
        focusKey(KEY);
        driver.openDetails();
        driver.expect("Recent history", () -> showsIn("#recent-versions", summary));
        driver.click(".recent-version");
        driver.click("What it changed");
        driver.expect("History", () -> driver.shows("Revision 3: " + summary) && showsIn(".comparison", summary));
        driver.click("#dialog-cancel");
        driver.open("events");
        driver.advance(ChangeSummaries.READ_DELAY);
        driver.expect("Events", () -> showsIn("#events-table", summary));
        run(AppCommand.BROWSE_REVISION);
        driver.click("#revision-previous");
        driver.advance(Duration.ofSeconds(1));
        driver.click("#revision-change");
        driver.expect("time travel", () -> showsIn(".comparison.in-dialog", summary));
    }

    @Test
    void keepsThePlaceAndTheUndoHistoryOfEachKey() {
        IntFunction<String> status = beat -> "beat=%d\n%sends=%d\n"
                .formatted(
                        beat,
                        IntStream.range(0, 200)
                                .mapToObj("worker%d=idle\n"::formatted)
                                .collect(Collectors.joining()),
                        beat);
        put("/status", status.apply(9));
        put(KEY, route(6, 1));
        connect();
        focusKey(KEY);
        typeAfterTimeout("0");
        focusKey("/status");
        IntStream.range(0, 4).forEach(_ -> driver.press(KeyCode.PAGE_DOWN));
        driver.press(KeyCode.SHIFT, KeyCode.END);
        List<String> before = place();
        put("/status", status.apply(10));
        driver.expect("the same place", () -> shownText().startsWith("beat=10") && place().equals(before));
        driver.click(".key-tab .draft-dot");
        driver.expect("the draft", () -> shownText().contains("60"));
        driver.press(KeyCode.SHORTCUT, KeyCode.Z);
        assertThat(shownText()).contains("\"read\": 6\n");
        focusKey("/status");
        driver.expect("the same place", () -> place().equals(before));
    }

    @Test
    void showsAndKeepsWhatIsTypedDuringASlowSave() {
        put(KEY, route(6, 1));
        connect();
        focusKey(KEY);
        typeAfterTimeout("0");
        Hold hold = cluster.traffic().holdNextResponse(SentRequest::isWrite);
        driver.click("#save");
        driver.type("1");
        assertThat(shownText()).contains("\"read\": 601");
        hold.release();
        driver.click("#save");
        assertThat(get(KEY)).isEqualTo(route(601, 1));
    }

    @Test
    void escapeAsksBeforeItDropsATypedValue() {
        connect();
        run(AppCommand.NEW_KEY);
        driver.click("#new-value");
        driver.type("x");
        driver.press(KeyCode.ESCAPE);
        driver.expect("the question", () -> driver.shows("Discard the value?"));
        driver.click("Continue editing");
        assertThat(Screenshots.windows()).hasSize(2);
        driver.click("#dialog-cancel");
        assertThat(Screenshots.windows()).hasSize(1);
    }

    @Test
    void draggingAfterADoubleClickSelectsWholeWords() {
        put("/words", ("a".repeat(20) + " ").repeat(2) + "end");
        connect();
        focusKey("/words");
        driver.expect("the value", () -> !shownText().isEmpty());
        send(mouse(MouseEvent.MOUSE_PRESSED, 100), mouse(MouseEvent.MOUSE_DRAGGED, 101));
        assertThat(selection()).isEqualTo("a".repeat(20));
        send(mouse(MouseEvent.MOUSE_DRAGGED, 280));
        assertThat(selection()).isEqualTo("a".repeat(20) + " " + "a".repeat(20));
    }

    private MouseEvent mouse(EventType<MouseEvent> type, double x) {
        Point2D at = FxExtension.onFx(() -> node("#value").localToScene(x, 8));
        return new MouseEvent(
                type,
                at.getX(),
                at.getY(),
                0,
                0,
                MouseButton.PRIMARY,
                2,
                false,
                false,
                false,
                false,
                true,
                false,
                false,
                false,
                false,
                false,
                null);
    }

    private String selection() {
        return FxExtension.onFx(() -> shownText()
                .substring(
                        (Integer) node("#value").queryAccessibleAttribute(AccessibleAttribute.SELECTION_START),
                        (Integer) node("#value").queryAccessibleAttribute(AccessibleAttribute.SELECTION_END)));
    }

    /** The selected text and the scroll position. */
    private List<String> place() {
        return FxExtension.onFx(
                () -> List.of(selection(), Double.toString(((ScrollBar) node("#value .text-scroll")).getValue())));
    }

    private boolean showsIn(String query, String text) {
        return driver.robot().from(node(query)).lookup(text).tryQuery().isPresent();
    }

    private void typeAfterTimeout(String text) {
        driver.expect("the value", () -> shownText().contains("read"));
        driver.press(KeyCode.SHORTCUT, KeyCode.END);
        driver.press(KeyCode.UP);
        driver.press(KeyCode.UP);
        driver.press(KeyCode.END);
        driver.type(text);
    }
}
