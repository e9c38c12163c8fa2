package io.e3fx.app.keys.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Driver;
import io.e3fx.app.KitWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.SelectedKeys;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Hand;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.SentRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ListCell;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mixes a user's input with tasks and other clients' writes, and compares the highlighted rows with what commands get. */
class SelectionModelTest extends KitWindow {

    private static final String ROWS = ".key-cell, .child-row, #search-results .list-cell";

    /** Each name is used once, so a row's text identifies its path. */
    private static final Pattern NAME = Pattern.compile("dir\\d|key\\d\\d");

    private static final List<AppCommand> WRITES =
            List.of(AppCommand.DELETE, AppCommand.RENAME, AppCommand.DUPLICATE, AppCommand.TTL);

    private enum Step {
        CLICK,
        CLICK_TABLE,
        CTRL_CLICK,
        CLICK_DURING_WRITE,
        CANCELLED_DRAG,
        OTHER_PAGE,
        SHOW_ONLY,
        SEARCH,
        SORT,
        COLLAPSE,
        BACK,
        PIN,
        NEXT_TAB,
        TRAVEL,
        DELETE,
        TASK,
        PUT,
        EXPIRE
    }

    private final Random random = new Random();
    private final List<String> trace = new ArrayList<>();
    private final Set<String> chosen = new HashSet<>();
    private final KitKeys other = new KitKeys(kit, ApiVersion.V3);
    private Optional<Hold> task = Optional.empty();
    private int nextCopy = 50;
    private int nextAbove = 9;
    private int dialogCount;

    @ParameterizedTest
    @CsvSource({"V3, 1", "V3, 2", "V2, 3"})
    void commandsGetTheHighlightedRows(ApiVersion api, long seed) {
        random.setSeed(seed);
        other.use(api);
        cluster = other.cluster();
        IntStream.range(0, 6).forEach(n -> other.put(path(n), "v"));
        openPage(api);
        for (int round = 0; round < 3; round++) {
            List<Step> steps = new ArrayList<>(List.of(Step.values()));
            steps.addAll(List.of(
                    Step.CLICK, Step.CLICK, Step.CLICK_TABLE, Step.CTRL_CLICK, Step.SEARCH, Step.TASK, Step.TRAVEL));
            Collections.shuffle(steps, random);
            for (Step step : steps) {
                trace.add(step.name());
                take(step);
                driver.advance(Duration.ofMillis(500));
                check();
            }
        }
        task.ifPresent(Hold::release);
    }

    private void take(Step step) {
        switch (step) {
            case CLICK -> click(ROWS, false);
            case CLICK_TABLE -> click(".child-row", false);
            case CTRL_CLICK -> click(ROWS, true);
            case CLICK_DURING_WRITE -> clickDuringWrite();
            case CANCELLED_DRAG ->
                press(".key-cell", false).ifPresent(hand -> driver.robot().interact(hand::cancel));
            case OTHER_PAGE -> {
                driver.click(random.nextBoolean() ? "#page-cluster" : "#page-storage");
                driver.click("#page-keys");
            }
            case SHOW_ONLY -> driver.robot().interact(() -> driver.workspace().run(AppCommand.SHOW_ONLY));
            case SEARCH -> {
                if (isSearching()) {
                    driver.click("#search-close");
                } else {
                    driver.robot().interact(() -> driver.workspace().find("key"));
                }
            }
            case SORT -> shown(".child-names .child-revision").forEach(driver.robot()::clickOn);
            case COLLAPSE ->
                pick(shown(".key-cell").stream()
                                .filter(row -> name(row).startsWith("dir"))
                                .toList())
                        .ifPresent(row -> driver.robot().clickOn(row.lookup(".key-arrow")));
            case BACK -> driver.choose(AppCommand.BACK);
            case PIN -> driver.choose(AppCommand.OPEN_IN_TAB);
            case NEXT_TAB -> driver.choose(AppCommand.NEXT_TAB);
            case TRAVEL -> driver.robot().interact(() -> driver.workspace().run(AppCommand.BROWSE_REVISION));
            case DELETE -> {
                if (canWriteKeys()) {
                    driver.choose(AppCommand.DELETE);
                    driver.click("#dialog-action");
                }
            }
            case TASK -> startOrFinishTask();
            case PUT -> other.put(path(random.nextInt(6)), "v" + trace.size());
            case EXPIRE -> other.put(path(random.nextInt(6)), "leased", Duration.ofSeconds(2));
        }
    }

    private void startOrFinishTask() {
        if (task.isPresent()) {
            Optional<TreePath> before =
                    driver.workspace().keys().shownProperty().get();
            List<String> selected = targets();
            task.get().release();
            task = Optional.empty();
            driver.settle();
            assertThat(driver.workspace().keys().shownProperty().get())
                    .as("%s", trace)
                    .isEqualTo(before);
            assertThat(targets()).as("%s", trace).isEqualTo(selected);
        } else if (canWriteKeys() && targets().size() == 1) {
            driver.choose(AppCommand.COPY_TO);
            driver.enter("#transfer-place", "/dir0/key" + nextCopy++);
            driver.click("#dialog-action");
            task = Optional.of(cluster.traffic().holdNextResponse(SentRequest::isWrite));
            driver.click("#dialog-action");
        }
    }

    private boolean canWriteKeys() {
        return task.isEmpty()
                && isEnabled(AppCommand.DELETE)
                && selection().paths().stream()
                        .allMatch(path -> other.value(path.asPlainPath().toString())
                                .filter(value -> value.startsWith("v"))
                                .isPresent());
    }

    private void check() {
        List<String> highlighted = shown(ROWS).stream()
                .filter(SelectionModelTest::isSelected)
                .map(row -> name(row))
                .distinct()
                .sorted()
                .toList();
        List<String> expected = highlighted.isEmpty() ? keyInEditor() : highlighted;
        assertThat(targets()).as("the targets after %s", trace).isEqualTo(expected);
        checkTabAndEditor(expected);
        assertThat(highlighted)
                .as("the directories after %s", trace)
                .filteredOn(name -> name.startsWith("dir"))
                .isSubsetOf(chosen);
        if (!isSearching()) {
            chosen.retainAll(highlighted);
        }
        if (expected.isEmpty()) {
            assertThat(WRITES).as("%s", trace).noneMatch(this::isEnabled);
        } else if (expected.stream().allMatch(name -> name.startsWith("key"))) {
            checkNextDialog(expected);
        }
    }

    /** The selected tab names what is shown below it. A key in the editor is among the targets of Delete. */
    private void checkTabAndEditor(List<String> targets) {
        List<String> tab = shown(".key-tab").stream()
                .filter(SelectionModelTest::isSelected)
                .map(handle -> name(((Text) handle.lookup(".key-tab-title").lookup(".text")).getText()))
                .toList();
        List<String> breadcrumb = shown(".breadcrumb-part").stream()
                .filter(part -> part.getPseudoClassStates().contains(PseudoClass.getPseudoClass("last")))
                .map(part -> name(part))
                .toList();
        assertThat(tab).as("the tab after %s", trace).containsAll(breadcrumb);
        if (!keyInEditor().isEmpty()) {
            assertThat(tab).as("the editor after %s", trace).isEqualTo(keyInEditor());
            assertThat(targets).as("the editor's key after %s", trace).containsAll(tab);
        }
    }

    private static boolean isSelected(Node node) {
        return node.getPseudoClassStates().contains(PseudoClass.getPseudoClass("selected"));
    }

    private List<String> keyInEditor() {
        return FxExtension.onFx(() -> driver
                .workspace()
                .cluster()
                .editor()
                .stateProperty()
                .get()
                .shown()
                .filter(node -> node.value().isPresent())
                .map(node -> name(node.path().toString()))
                .stream()
                .toList());
    }

    /** Opens one of the dialogs in turn, because opening all of them after each step is slow. */
    private void checkNextDialog(List<String> highlighted) {
        int turn = dialogCount++ % (WRITES.size() + 1);
        AppCommand command = turn < WRITES.size() ? WRITES.get(turn) : AppCommand.EXPORT;
        if (!isEnabled(command)) {
            return;
        }
        driver.choose(command);
        Stage dialog = driver.dialogs().getFirst();
        String text = FxExtension.onFx(() -> {
            return dialog.getScene().getRoot().lookupAll("*").stream()
                    .map(node -> node instanceof Text drawn ? drawn.getText() : "")
                    .collect(Collectors.joining(" "));
        });
        assertThat(NAME.matcher(text).results().map(MatchResult::group).filter(name -> name.startsWith("key")))
                .as("%s after %s", command.name(), trace)
                .hasSameElementsAs(highlighted);
        driver.cancel(dialog);
    }

    private void click(String query, boolean isToggle) {
        press(query, isToggle).ifPresent(hand -> driver.robot().interact(hand::release));
    }

    /** Another client adds a key above the pressed row. */
    private void clickDuringWrite() {
        press(".key-cell, .child-row", false).ifPresent(hand -> {
            String pressed = trace.getLast();
            for (String directory : List.of("/dir0", "/dir1")) {
                other.put(directory + "/key0" + nextAbove--, "v");
            }
            driver.advance(Duration.ofMillis(120));
            driver.robot().interact(hand::release);
            assertThat(targets()).as("the click after %s", trace).containsExactly(pressed);
        });
    }

    private Optional<Hand> press(String query, boolean isToggle) {
        return pick(shown(query).stream().filter(row -> !name(row).isEmpty()).toList())
                .map(row -> {
                    trace.add(name(row));
                    chosen.add(name(row));
                    Point2D place = FxExtension.onFx(() -> row.localToScreen(100, 10));
                    driver.robot().interact(() -> Hand.approach(place));
                    Hand hand = FxExtension.onFx(() -> Hand.press(place, isToggle));
                    driver.settle();
                    return hand;
                });
    }

    private Optional<Node> pick(List<Node> rows) {
        return rows.isEmpty() ? Optional.empty() : Optional.of(rows.get(random.nextInt(rows.size())));
    }

    private List<Node> shown(String query) {
        return FxExtension.onFx(() -> {
            return Stream.of(query.split(", "))
                    .flatMap(part -> driver.workspace().lookupAll(part).stream()
                            .filter(Driver::isShown)
                            .sorted(Comparator.comparingDouble(Node::getTranslateY)))
                    .toList();
        });
    }

    private static String name(Node row) {
        if (row instanceof ListCell<?> cell && cell.isEmpty()) {
            return "";
        }
        return name(String.valueOf(row.getAccessibleText()));
    }

    private static String name(String text) {
        return NAME.matcher(text)
                .results()
                .map(MatchResult::group)
                .max(Comparator.naturalOrder())
                .orElse("");
    }

    private SelectedKeys selection() {
        return FxExtension.onFx(() -> driver.workspace().cluster().selection());
    }

    private List<String> targets() {
        return selection().paths().stream()
                .map(path -> name(path.toString()))
                .sorted()
                .toList();
    }

    private boolean isSearching() {
        return !shown("#search-results").isEmpty();
    }

    private boolean isEnabled(AppCommand command) {
        return FxExtension.onFx(
                () -> driver.workspace().commands().enabledProperty(command).get());
    }

    private static String path(int number) {
        return "/dir" + number % 2 + "/key1" + number;
    }
}
