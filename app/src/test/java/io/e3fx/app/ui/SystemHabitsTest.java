package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.javafx.scene.SceneHelper;
import io.e3fx.app.Driver;
import io.e3fx.app.EditorWindow;
import io.e3fx.app.Screenshots;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.os.OperatingSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javafx.application.ColorScheme;
import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.robot.Robot;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Uses the window with the habits of the system whose rules this JVM has. {@link SystemRulesIT} repeats it for the other
 * systems.
 */
class SystemHabitsTest extends EditorWindow {

    private static final boolean IS_WINDOWS = Shortcuts.OS == OperatingSystem.WINDOWS;

    @BeforeEach
    void openKey() {
        put("/app/a", "first");
        put("/app/b", "second");
        put("/app/c", "");
        connect();
        driver.reveal("/app/a");
    }

    /** On macOS, JavaFX rebuilds the whole native menu bar for each item that appears or disappears. */
    @Test
    void onlyAMacNeverHidesAnItemOfTheMenuBar() {
        List<MenuItem> changed = new ArrayList<>();
        driver.robot()
                .interact(() -> menus().flatMap(SystemHabitsTest::withDescendants)
                        .forEach(item -> item.visibleProperty().subscribe((_, _) -> changed.add(item))));

        driver.click("Home");
        cluster = kit.cluster();
        openPage(ApiVersion.V2);
        driver.choose(AppCommand.CLOSE_TAB);
        driver.choose(AppCommand.PREFERENCES);

        assertThat(changed.isEmpty()).isEqualTo(Shortcuts.IS_MAC);
        assertThat(driver.menuItems().stream().allMatch(MenuItem::isVisible)).isEqualTo(Shortcuts.IS_MAC);
    }

    @Test
    void onlyAMacHasNoMnemonics() {
        assertThat(FxExtension.onFx(() -> menus().map(Menu::getText).toList()))
                .allMatch(title -> title.contains("_") != Shortcuts.IS_MAC);
    }

    @Test
    void enterOnCancelCancels() {
        driver.choose(AppCommand.DUPLICATE);
        driver.type("copy");
        driver.tabTo("#dialog-cancel");
        assertThat(((Button) node("#dialog-action")).isDefaultButton()).isFalse();

        driver.press(KeyCode.ENTER);

        driver.expect("no dialog", () -> driver.dialogs().isEmpty());
        assertThat(cluster.entries()).hasSize(3);
    }

    @Test
    void enterRunsTheActionAgainAfterCancelHasLostTheFocus() {
        driver.choose(AppCommand.DUPLICATE);
        driver.tabTo("#dialog-cancel");
        driver.enter("#new-path", "/app/copy");

        driver.press(KeyCode.ENTER);

        driver.expect("the copy", () -> get("/app/copy").equals("first"));
    }

    @Test
    void enterDoesNotToggleACheckBox() {
        Texts texts = driver.workspace().texts();
        driver.robot().interact(() -> {
            CheckBox option = new CheckBox();
            option.setId("option");
            new Form(wiring.window().window(), Icon.KEY, texts, "restoreTo")
                    .add(option)
                    .withoutDefaultButton()
                    .focusing(option)
                    .confirm(() -> {});
        });
        driver.expect("the option", () -> driver.hasFocus("#option"));

        driver.press(KeyCode.ENTER);

        assertThat(((CheckBox) node("#option")).isSelected()).isFalse();
    }

    @Test
    void enterPressesTheFocusedButtonOfAMerge() {
        focusKey("/app/a");
        driver.type("my ");
        put("/app/a", "theirs");
        driver.click("#editor-notice");
        driver.click("#merge");
        driver.expect("an open conflict", () -> driver.isUsable("#cancel-merge") && !driver.isUsable("#use-merged"));

        driver.press(KeyCode.ENTER);

        driver.expect("a resolved conflict", () -> driver.isUsable("#use-merged"));
    }

    @Test
    void contextClickKeepsTheSelectedText() {
        focusKey("/app/a");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);

        contextClick(node("#value"));
        driver.type("new");

        assertThat(shownText()).isEqualTo("new");
    }

    @Test
    void contextClickKeepsTheRowsThatTheShortcutKeyHasSelected() {
        driver.expect("the rows", () -> driver.isInTree("/app/b"));
        click(row("#key-tree", "b"), MouseButton.PRIMARY, !Shortcuts.IS_MAC, Shortcuts.IS_MAC);
        contextClick(row("#key-tree", "b"));
        assertThat(selectedPaths()).containsExactly("/app/a", "/app/b");

        driver.reveal("/app");
        driver.expect("the table", () -> driver.isUsable("#directory-table .child-name"));
        click(row("#directory-table", "b"), MouseButton.PRIMARY, false, false);
        click(row("#directory-table", "c"), MouseButton.PRIMARY, !Shortcuts.IS_MAC, Shortcuts.IS_MAC);
        contextClick(row("#directory-table", "c"));
        assertThat(selectedPaths()).containsExactly("/app/b", "/app/c");
    }

    @Test
    void contextClickDoesNotSortAColumn() {
        driver.reveal("/app");
        driver.expect("the table", () -> driver.isUsable("#directory-table .child-name"));
        Node header = FxExtension.onFx(() -> driver.label("Name"));

        contextClick(header);
        driver.expect("no order", () -> driver.shows("Name"));
        click(header, MouseButton.PRIMARY, false, false);
        driver.expect("the ascending order", () -> driver.shows("Name \u2191"));
    }

    @Test
    void arrowsLeaveAndEnterADirectory() {
        driver.choose(AppCommand.FOCUS_TREE);

        driver.press(Shortcuts.IS_MAC ? keys(KeyCode.SHORTCUT, KeyCode.UP) : keys(KeyCode.LEFT));
        assertThat(selectedPaths()).containsExactly("/app");
        driver.press(Shortcuts.IS_MAC ? keys(KeyCode.SHORTCUT, KeyCode.DOWN) : keys(KeyCode.RIGHT));
        assertThat(selectedPaths()).containsExactly("/app/a");
    }

    @Test
    void keysOpenARowOfTheTableAndLeaveItsDirectory() {
        put("/app/sub/x", "1");
        driver.reveal("/app");
        driver.expect("the table", () -> driver.isUsable("#directory-table .child-name"));
        driver.robot().clickOn(row("#directory-table", "sub"));
        cluster.traffic().setRoundTrip(Duration.ofMillis(100));

        driver.press(Shortcuts.IS_MAC ? keys(KeyCode.SHORTCUT, KeyCode.DOWN) : keys(KeyCode.ENTER));
        driver.expect("the rows of the subdirectory", () -> driver.shows("x") && driver.hasFocus("#directory-table"));
        driver.press(Shortcuts.IS_MAC ? keys(KeyCode.SHORTCUT, KeyCode.UP) : Keystrokes.shortcut("Alt+Left"));
        driver.expect("the rows of its parent", () -> !driver.shows("x"));
    }

    @Test
    void closingKeyClosesOnlyTheHistory() {
        driver.choose(AppCommand.HISTORY);
        driver.expect("the history", () -> driver.isUsable("#history-versions"));

        driver.press(Shortcuts.IS_MAC ? keys(KeyCode.SHORTCUT, KeyCode.W) : keys(KeyCode.ESCAPE));

        assertThat(driver.dialogs()).isEmpty();
        assertThat(shownText()).isEqualTo("first");
    }

    @Test
    void bothShortcutsOfACommandWork() {
        driver.choose(AppCommand.OPEN_IN_TAB);
        driver.reveal("/app/b");
        driver.press(Keystrokes.shortcut("Ctrl+Page Down"));
        driver.expect("the first tab", () -> driver.value().equals("first"));
        driver.press(KeyCode.CONTROL, KeyCode.PAGE_DOWN);
        driver.expect("the second tab", () -> driver.value().equals("second"));

        KeyCode[] search = Keystrokes.shortcut(SearchTool.OPEN.shortcut().orElseThrow());
        for (KeyCode[] shortcut : List.of(search, keys(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.F))) {
            driver.choose(AppCommand.FOCUS_EDITOR);
            driver.press(shortcut);
            driver.expect("the search field", () -> driver.hasFocus("#search-words"));
        }
    }

    @Test
    void findBarNamesTheKeysOfThisSystem() {
        driver.choose(AppCommand.FIND);
        String keys = driver.menuItem(AppCommand.FIND_NEXT).getAccelerator().getDisplayText();

        assertThat(node("#find-next").getAccessibleText()).isEqualTo("Next (" + keys + ")");
    }

    @Test
    void linesPastedFromAnotherProgramKeepTheirEndsExceptOnWindows() {
        driver.robot()
                .interact(() -> Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, "a\r\nb")));

        pasteAndSave("/app/c");

        assertThat(get("/app/c")).isEqualTo(IS_WINDOWS ? "a\nb" : "a\r\nb");
    }

    @Test
    void linesCopiedInTheAppStayExact() {
        put("/app/b", "a\r\nb\nc");
        driver.reveal("/app/b");
        driver.choose(AppCommand.COPY_VALUE);

        pasteAndSave("/app/c");

        assertThat(get("/app/c")).isEqualTo("a\r\nb\nc");
    }

    @Test
    void letterAfterAShortcutWithAltIsTyped() {
        focusKey("/app/c");

        hold(KeyCode.ALT, KeyCode.F12, KeyCode.F12);
        driver.press(KeyCode.F);
        driver.press(KeyCode.ALT, KeyCode.SHIFT, KeyCode.F12);
        driver.press(KeyCode.E);
        // Windows reports AltGr as Ctrl and Alt.
        driver.press(KeyCode.CONTROL, KeyCode.ALT);
        driver.press(KeyCode.V);
        driver.press(KeyCode.ALT);
        driver.click("#value");
        driver.press(KeyCode.E);

        assertThat(shownText()).isEqualTo("feve");
    }

    @Test
    void letterAfterATapOnAltOpensAMenuOnWindows() {
        driver.press(KeyCode.ALT);
        driver.press(KeyCode.V);

        assertThat(FxExtension.onFx(() -> menus().anyMatch(Menu::isShowing))).isEqualTo(IS_WINDOWS);
    }

    @Test
    void titleBarsFollowTheTheme() {
        ColorScheme before = FxExtension.onFx(() -> colorSchemes().getFirst());
        driver.click("#appearance");
        driver.choose(AppCommand.NEW_KEY);

        assertThat(FxExtension.onFx(SystemHabitsTest::colorSchemes)).hasSize(2).doesNotContain(before);
    }

    private static List<ColorScheme> colorSchemes() {
        return Screenshots.windows().stream()
                .map(window -> window.getScene().getPreferences().getColorScheme())
                .toList();
    }

    private void pasteAndSave(String key) {
        focusKey(key);
        driver.press(KeyCode.SHORTCUT, KeyCode.V);
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
    }

    private Stream<Menu> menus() {
        return ((MenuBar) node(".menu-bar")).getMenus().stream();
    }

    private static Stream<MenuItem> withDescendants(MenuItem item) {
        List<MenuItem> children = item instanceof Menu menu ? menu.getItems() : List.of();
        return Stream.concat(Stream.of(item), children.stream().flatMap(SystemHabitsTest::withDescendants));
    }

    private List<String> selectedPaths() {
        return FxExtension.onFx(() -> driver.workspace().keys().selectionProperty().get().keys().stream()
                .map(TreePath::text)
                .sorted()
                .toList());
    }

    private Node row(String list, String name) {
        return FxExtension.onFx(() -> driver.robot()
                .from(node(list))
                .lookup(name)
                .match(Driver::isShown)
                .queryLabeled());
    }

    private static KeyCode[] keys(KeyCode... keys) {
        return keys;
    }

    private void hold(KeyCode modifier, KeyCode... keys) {
        driver.robot().interact(() -> {
            Robot robot = new Robot();
            robot.keyPress(modifier);
            Stream.of(keys).forEach(robot::keyType);
            robot.keyRelease(modifier);
        });
    }

    /** Sends only the mouse events. The system requests the menu with a separate event. */
    private void contextClick(Node node) {
        click(node, Shortcuts.IS_MAC ? MouseButton.PRIMARY : MouseButton.SECONDARY, Shortcuts.IS_MAC, false);
    }

    /** Clicks through the scene, because the headless robot omits the held keys from mouse events. */
    private void click(Node node, MouseButton button, boolean withControl, boolean withCommand) {
        driver.robot().interact(() -> {
            Point2D place = node.localToScene(
                    node.getLayoutBounds().getCenterX(), node.getLayoutBounds().getCenterY());
            var scene = node.getScene();
            for (EventType<MouseEvent> type : List.of(MouseEvent.MOUSE_PRESSED, MouseEvent.MOUSE_RELEASED)) {
                boolean isDown = type.equals(MouseEvent.MOUSE_PRESSED);
                SceneHelper.processMouseEvent(
                        scene,
                        new MouseEvent(
                                type,
                                place.getX(),
                                place.getY(),
                                place.getX(),
                                place.getY(),
                                button,
                                1,
                                false,
                                withControl,
                                false,
                                withCommand,
                                isDown && button == MouseButton.PRIMARY,
                                false,
                                isDown && button == MouseButton.SECONDARY,
                                false,
                                false,
                                true,
                                null));
            }
        });
    }
}
