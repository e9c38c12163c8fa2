package io.e3fx.app.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Driver;
import io.e3fx.app.ProcessDriver;
import io.e3fx.app.ui.FxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javafx.scene.AccessibleAction;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;

/**
 * Follows a page of the manual in the window. Each step must be the page's next bold label or {@code sh} block, and
 * finds its control by that label. So a test fails if either the page or the app changes without the other.
 */
final class ManualPage {
    /** An {@code sh} block's commands, and the expected output if an untagged block follows directly. */
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh\\n(.*?)^```\\n(?:\\n```\\n(.*?)\\n```\\n)?");

    private static final Pattern STEP = Pattern.compile(BLOCK.pattern() + "|\\*\\*.+?\\*\\*");

    /** A block, or a command of e3fx that starts a table's cell. */
    private static final Pattern EXAMPLE = Pattern.compile(BLOCK.pattern() + "|\\| `(\\./e3fx [^`]*)`");

    /** Commands for a shell, and their output if the page shows it. */
    record Example(List<String> commands, Optional<String> output) {
        private static Example of(MatchResult match) {
            String commands = match.group(1) != null ? match.group(1) : match.group(3);
            return new Example(commands.replace("\\\n", "").lines().toList(), Optional.ofNullable(match.group(2)));
        }
    }

    private final String text;
    private final ProcessDriver driver;
    private final Deque<String> steps;

    ManualPage(Path file, ProcessDriver driver) throws IOException {
        this.driver = driver;
        text = Files.readString(file);
        steps = new ArrayDeque<>(
                STEP.matcher(text).results().map(MatchResult::group).toList());
    }

    /** Returns a page's examples in their order. */
    static List<Example> examples(Path file) throws IOException {
        return examples(Files.readString(file));
    }

    private static List<Example> examples(String text) {
        return EXAMPLE.matcher(text).results().map(Example::of).toList();
    }

    /** Returns the next step, which must be a {@link #BLOCK}. */
    Example block() {
        assertThat(steps.peek()).matches(BLOCK);
        return examples(steps.remove()).getFirst();
    }

    /** Returns text to type, after checking that the page has it. */
    String input(String typed) {
        assertThat(text).contains("`" + typed + "`");
        return typed;
    }

    void see(String... labels) {
        for (String label : labels) {
            next(label);
            driver.await(label, ProcessDriver.START, () -> driver.shows(label));
        }
    }

    void click(String label) {
        next(label);
        driver.await(
                label,
                () -> driver.robot()
                        .lookup((Node node) -> node instanceof ButtonBase button
                                && !(button instanceof MenuButton)
                                && label.equals(button.getText())
                                && Driver.isShown(button)
                                && !button.isDisabled())
                        .tryQuery()
                        .filter(((FxExtension) driver.robot())::clickUnlessCovered)
                        .isPresent());
    }

    /** Replaces the text of the dialog's field with this label. */
    void enter(String label, String typed) {
        next(label);
        driver.await(label, () -> field(label).isPresent());
        driver.robot()
                .interact(() ->
                        field(label).orElseThrow().executeAccessibleAction(AccessibleAction.SET_TEXT, input(typed)));
    }

    /** Selects a menu item, such as "File > Quit". */
    void choose(String path) {
        next(path);
        MenuItem item = FxExtension.onFx(() -> menuItem(path));
        driver.await(path, () -> item.isVisible() && !item.isDisable());
        driver.robot().interact(item::fire);
    }

    /** Runs the page's example of a member action, such as "kill etcd3", on the given member. */
    void runInPalette(String example, String member, String action) {
        choose("Help > Command palette…");
        driver.type(input(example).replaceFirst("etcd\\d", member));
        driver.await(example, () -> driver.shows(member + ": " + action));
        driver.press(KeyCode.ENTER);
    }

    void requireEnd() {
        assertThat(steps).as("the steps that were not followed").isEmpty();
    }

    private void next(String label) {
        assertThat(steps.poll()).as("the page's next step").isEqualTo("**" + label + "**");
    }

    private Optional<Node> field(String name) {
        return driver.robot()
                .lookup((Node node) -> node instanceof Label label
                        && name.equals(label.getText())
                        && label.getLabelFor() != null
                        && Driver.isShown(label))
                .tryQueryAs(Label.class)
                .map(Label::getLabelFor);
    }

    private MenuItem menuItem(String path) {
        String[] names = path.split(" > ", 2);
        Menu menu =
                named(driver.robot().lookup(".menu-bar").queryAs(MenuBar.class).getMenus(), names[0]);
        return named(menu.getItems(), names[1]);
    }

    private static <T extends MenuItem> T named(List<T> items, String name) {
        return items.stream()
                .filter(item -> item.getText() != null
                        && item.getText().replace("_", "").equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no menu item " + name));
    }
}
