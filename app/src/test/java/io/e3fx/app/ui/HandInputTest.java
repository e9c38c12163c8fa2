package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Driver;
import io.e3fx.app.EditorWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The window changes while a button or a key is down, or between the halves of a double click. */
class HandInputTest extends EditorWindow {

    private static final Duration REPEAT_INTERVAL = Duration.ofMillis(30);

    @BeforeEach
    void connectToKeys() {
        List.of("oats", "rice", "teff").forEach(key -> put(key, key + " 1"));
        connect();
    }

    @Test
    void clickInTheTreeOpensThePressedKey() {
        clickWhile(place("#key-tree", "rice"), () -> put("corn", "new"));

        driver.expect("the pressed key", () -> driver.value().equals("rice 1"));
    }

    @Test
    void slipInTheTableSelectsOneRow() {
        clickWhile(place("#directory-table", "rice"), () -> put("corn", "new"));

        assertThat(driver.workspace().keys().selectedKeys()).containsExactly(TreePath.of("rice"));
    }

    @Test
    void doubleClickOpensTheKeyOfItsFirstPress() {
        Point2D place = place("#directory-table", "rice");
        clickWhile(place, () -> put("corn", "new"));
        driver.robot().interact(() -> Hand.pressAgain(place).release());

        driver.expect("the pressed key", () -> driver.value().equals("rice 1"));
    }

    @Test
    void eventShowsTheChangeAndTheValueOfOneKey() {
        driver.open("events");
        put("rice", "rice 2");
        put("oats", "oats 2");
        clickWhile(place("#events-table", "rice 1 → rice 2"), () -> {});
        driver.expect("the first click opens its key", () -> driver.value().equals("rice 2"));
        Object event = table("#events-table").selected().orElseThrow();
        driver.reveal("teff");

        clickWhile(place("#events-table", "rice 1 → rice 2"), () -> put("corn", "new"));

        driver.expect("the pressed key", () -> driver.value().equals("rice 2"));
        assertThat(table("#events-table").selected().orElseThrow()).isEqualTo(event);
    }

    @Test
    void clickOnALeasesBarSelectsThatLease() {
        cluster.put("held", "1", cluster.grantLease(Duration.ofHours(1)));
        driver.open("leases");
        driver.advance(Duration.ofSeconds(1));

        driver.click(".lease-left > .progress-bar");

        assertThat(table("#leases-table").selected()).isPresent();
    }

    @Test
    void doubleClickOnGrantGrantsOneLeaseWithoutAnError() {
        driver.open("leases");
        driver.enter("#leases-time", "60");
        Point2D grant =
                FxExtension.onFx(() -> driver.robot().point("#leases-grant").query());

        clickWhile(grant, () -> {});
        driver.robot().interact(() -> Hand.pressAgain(grant).release());

        driver.expect("one lease", () -> table("#leases-table").getItems().size() == 1);
        assertThat(((Labeled) node("#leases-problem")).getText()).isEmpty();
    }

    @Test
    void doubleClickOnAMenuItemDoesNotReachTheRowBelowIt() {
        IntStream.range(0, 20).forEach(n -> put("key" + n, "1"));
        driver.robot().rightClickOn(place("#key-tree", "key0"));
        Point2D item = place(".context-menu", "Copy path");

        clickWhile(item, () -> {});
        clickInPlace(item);
        assertThat(driver.workspace().keys().selectedKeys()).containsExactly(TreePath.of("key0"));

        driver.advance(Duration.ofSeconds(1));
        clickInPlace(item);
        assertThat(driver.workspace().keys().selectedKeys()).as("a later click").doesNotContain(TreePath.of("key0"));
    }

    @Test
    void heldUndoTakesBackOneWrite() {
        for (String key : List.of("oats", "rice")) {
            focusKey(key);
            driver.type("!");
            driver.press(KeyCode.SHORTCUT, KeyCode.S);
        }
        clickWhile(place("#key-tree", "teff"), () -> {});

        hold(Shortcuts.IS_MAC ? KeyCode.COMMAND : KeyCode.CONTROL, KeyCode.Z);
        assertThat(get("rice")).isEqualTo("rice 1");
        assertThat(get("oats")).contains("!");

        driver.press(KeyCode.SHORTCUT, KeyCode.Z);
        driver.expect("a second press", () -> get("oats").equals("oats 1"));
    }

    @Test
    void heldEnterOpensAKeyWithoutEditingIt() {
        clickWhile(place("#key-tree", "rice"), () -> {});

        hold(KeyCode.ENTER);

        assertThat(driver.workspace().editor().draftKeysProperty().get()).isEmpty();
    }

    @Test
    void heldCloseLeavesTheClusterOpen() {
        driver.reveal("rice");
        driver.choose(AppCommand.OPEN_IN_TAB);
        driver.reveal("oats");

        hold(Shortcuts.IS_MAC ? KeyCode.COMMAND : KeyCode.CONTROL, KeyCode.W);

        assertThat(driver.hasWorkspace()).isTrue();
    }

    @Test
    void typingDeletingAndMovingRepeat() {
        focusKey("oats");
        driver.press(Keystrokes.shortcut("Alt+2"));
        driver.press(KeyCode.END);
        hold(KeyCode.A);
        hold(KeyCode.ENTER);
        hold(KeyCode.SPACE);
        hold(KeyCode.B);
        hold(KeyCode.BACK_SPACE);
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        driver.expect("saved", () -> get("oats").equals("oats 1aaaa\n\n\n\n    "));

        clickWhile(place("#key-tree", "oats"), () -> {});
        hold(KeyCode.DOWN);
        driver.expect("the last key", () -> driver.value().equals("teff 1"));
    }

    @Test
    void clickBackIntoTheNewPathKeepsItsCaret() {
        driver.choose(AppCommand.NEW_KEY);
        String path = "a-long-name-that-reaches-beyond-the-middle-of-the-field/key";
        driver.enter("#new-path", path);
        driver.tabTo("#new-value");

        driver.click("#new-path");

        driver.expect("the caret", () -> ((TextField) node("#new-path")).getAnchor() < path.length());
    }

    @Test
    void slipInADoubleClickKeepsTheWholeWordSelected() {
        driver.choose(AppCommand.NEW_KEY);
        String word = "wide".repeat(12);
        driver.enter("#new-path", word);
        Point2D place = FxExtension.onFx(() -> driver.robot().point("#new-path").query());

        clickWhile(place, () -> {});
        driver.robot().interact(() -> Hand.pressAgain(place).release());

        assertThat(((TextField) node("#new-path")).getSelectedText()).isEqualTo(word);
    }

    /** Presses the keys, and lets the last one repeat three times. */
    private void hold(KeyCode... keys) {
        driver.robot().interact(() -> Stream.of(keys).forEach(Hand.robot()::keyPress));
        KeyCode last = keys[keys.length - 1];
        for (int repeat = 0; repeat < 3; repeat++) {
            if (keys[0] == KeyCode.COMMAND) {
                // JavaFX invents this release on macOS.
                driver.robot().interact(() -> Hand.robot().keyRelease(last));
            }
            driver.advance(REPEAT_INTERVAL);
            driver.robot().interact(() -> Hand.robot().keyPress(last));
        }
        driver.robot().interact(() -> List.of(keys).reversed().forEach(Hand.robot()::keyRelease));
    }

    private void clickWhile(Point2D place, Runnable meanwhile) {
        driver.robot().interact(() -> Hand.approach(place));
        Hand hand = FxExtension.onFx(() -> Hand.press(place));
        driver.settle();
        meanwhile.run();
        driver.advance(Duration.ofMillis(120));
        driver.robot().interact(hand::release);
    }

    private void clickInPlace(Point2D place) {
        driver.robot().interact(() -> Hand.press(place).release());
    }

    /** The point on the screen of a text within a part of the window. */
    private Point2D place(String part, String text) {
        driver.advance(Duration.ofSeconds(1));
        return FxExtension.onFx(() -> {
            Node label = driver.robot()
                    .lookup(part)
                    .lookup((Node node) -> node instanceof Labeled labeled && text.equals(labeled.getText()))
                    .match(Driver::isShown)
                    .query();
            return driver.robot().point(label).query();
        });
    }

    private Table<?> table(String id) {
        return (Table<?>) node(id);
    }
}
