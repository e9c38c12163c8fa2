package io.e3fx.app.keys.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Driver;
import io.e3fx.app.EditorWindow;
import io.e3fx.app.Screenshots;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Hand;
import io.e3fx.app.ui.MouseDrag;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;
import javafx.stage.Window;
import org.junit.jupiter.api.Test;

/** Works in the table of a directory with the mouse. */
class TableWindowTest extends EditorWindow {

    @Test
    void findsCopiesDeletesAndRestoresTheLargestTenants() throws Throwable {
        IntStream.rangeClosed(1, 12)
                .forEach(n -> put("/eu/all/tenants/t" + n, "{\"limits\":{\"seats\":%d}}".formatted(n * 7 % 13)));
        connect();
        driver.expect("the tree", () -> driver.isInTree("/eu"));
        driver.robot().doubleClickOn(inTree("/eu"));
        driver.expect("the only children are open", () -> driver.isInTree("/eu/all/tenants/t1"));
        driver.robot().clickOn(inTree("tenants"));
        addColumn("limits.seats");
        driver.click(".child-names .child-field");
        driver.click(".child-names .child-field");
        driver.expect("most seats first", () -> names().subList(0, 3).equals(List.of("t11", "t9", "t7")));
        put("/eu/all/tenants/t2", "{\"limits\":{\"seats\":100}}");
        driver.expect("the live order", () -> names().getFirst().equals("t2"));

        drag(row("t2"), row("t9"));
        driver.press(KeyCode.SHORTCUT, KeyCode.C);
        driver.expect(
                "the rows",
                () -> Clipboard.getSystemClipboard()
                        .getString()
                        .lines()
                        .map(line -> line.split("\t")[1])
                        .toList()
                        .equals(List.of("100", "12", "11")));
        driver.click("#directory-delete");
        driver.click("#dialog-action");
        driver.expect(
                "three deleted",
                () -> cluster.entries().size() == 9 && names().getFirst().equals("t7"));
        assertThat(driver.workspace().keys().selectedKeys())
                .as("not the directory")
                .isEmpty();
        driver.click("#toast-action");
        driver.expect("restored", () -> cluster.entries().size() == 12);

        restart(() -> {});
        driver.expect("the expanded directories", () -> driver.isInTree("/eu/all/tenants/t1"));
        driver.robot().clickOn(inTree("tenants"));
        driver.expect("the column", () -> driver.shows("limits.seats") && driver.shows("100"));
    }

    @Test
    void headerOffersTheSettingsOfAllRowsInMenusThatFit() {
        IntStream.range(10, 70)
                .forEach(n -> put("/d/k" + n, "port: %d\nspring:\n  own%d: 1\nown%d: 1\n".formatted(n, n, n)));
        put("/plain/a", "1");
        connect();
        driver.reveal("/d");

        driver.click("Show as columns");

        driver.expect("all rows", () -> driver.shows("Settings in 60 keys"));
        assertThat(FxExtension.onFx(() -> leaves(menu().getItems(), 5 + PathMenus.MAX_ITEMS)))
                .contains("port", "own69", "spring.own69")
                .doesNotHaveDuplicates();
        driver.robot().clickOn("port");
        driver.expect("the column", () -> driver.shows("10") && !driver.shows("Show as columns"));
        driver.reveal("/plain");
        driver.expect("no offer", () -> names().equals(List.of("a")) && !driver.shows("Show as columns"));
    }

    private static List<String> leaves(List<MenuItem> items, int maxCount) {
        assertThat(items).hasSizeLessThanOrEqualTo(maxCount);
        return items.stream()
                .flatMap(item -> item instanceof Menu inner
                        ? leaves(inner.getItems(), PathMenus.MAX_ITEMS).stream()
                        : Stream.ofNullable(item.getText()))
                .toList();
    }

    @Test
    void showsAPercentEncodedNameDecodedAndOpensTheStoredKey() {
        put("/providers/dubbo%3A%2F%2Fa%3A20880", "provider");
        put("/providers/100%", "plain");
        connect();
        driver.reveal("/providers");
        driver.expect("the names", () -> names().equals(List.of("100%", "dubbo://a:20880")));

        driver.robot().moveTo(row("dubbo://a:20880"));
        assertThat(((Label) row("dubbo://a:20880")).getTooltip().getText())
                .endsWith("Stored as dubbo%3A%2F%2Fa%3A20880");
        driver.robot().doubleClickOn(row("dubbo://a:20880"));
        driver.expect(
                "the value", () -> driver.isUsable("#value") && shownText().equals("provider"));
    }

    @Test
    void draggingWidensAFieldColumnInAllRows() {
        put("/d/a", "{\"url\":\"https://example.org/orders\",\"n\":1}");
        connect();
        driver.reveal("/d");
        addColumn("url");
        addColumn("n");
        Region cell = (Region) node(".child-row .child-field");
        double before = cell.getWidth();
        Node handle = driver.robot()
                .lookup((Node node) -> "Width of the url column".equals(node.getAccessibleText()))
                .query();

        driver.robot().interact(() -> MouseDrag.horizontally(handle, 20));
        put("/d/b", "{}");

        driver.expect("the wider cell", () -> Math.abs(cell.getWidth() - before - 20) <= 2);
        assertThat(((Region) node(".child-names .child-field")).getWidth()).isEqualTo(cell.getWidth());
    }

    @Test
    void fittingTheColumnsLeavesOtherDirectoriesAlone() {
        put("/d/a", "1");
        put("/e/a-longer-name", "1");
        connect();
        driver.reveal("/d");
        driver.expect("the table", () -> names().equals(List.of("a")));
        run(AppCommand.FIT_COLUMNS);

        driver.reveal("/e");

        driver.expect("the whole name", () -> drawnIn("#directory-table").contains("a-longer-name"));
    }

    @Test
    void eventsAndSearchResultsShowWhereLongNamesDiffer() {
        String common = "/billing/spring.datasource.hikari.primary.connection.pool.settings.";
        connect();
        driver.open("events");
        put(common + "idle", "1");
        driver.expect("the end of the path", () -> drawnIn("#events-table").contains(".idle"));

        put(common + "read.timeout.in.milliseconds.for.each.attempt", "1");
        put(common + "send.timeout.in.milliseconds.for.each.attempt", "1");
        driver.choose(SearchTool.OPEN);
        driver.type("timeout");
        driver.advance(Duration.ofSeconds(1));

        assertThat(FxExtension.onFx(() -> drawnIn(".search-hit"))).contains("read", "send");
    }

    @Test
    void typingASearchKeepsTheSelectedRows() {
        List.of("/d/a", "/d/b", "/d/c").forEach(key -> put(key, "1"));
        connect();
        driver.reveal("/d");
        driver.expect("the table", () -> names().size() == 3);
        drag(row("a"), row("b"));
        driver.choose(SearchTool.OPEN);
        driver.type("c");
        driver.advance(Duration.ofSeconds(1));
        driver.expect("the hit", () -> driver.showsPartly("1 match"));
        driver.press(KeyCode.ESCAPE);
        driver.expect(
                "the selection",
                () -> names().size() == 3
                        && driver.workspace().keys().selectedKeys().size() == 2);
    }

    @Test
    void commandsActOnTheSelectedRowUntilItExpires() {
        long lease = cluster.grantLease(Duration.ofMinutes(5));
        put("/d/a", "first");
        cluster.put("/d/b", "leased", lease);
        put("/d/c", "third");
        connect();
        driver.reveal("/d");
        driver.expect("the table", () -> names().size() == 3);
        driver.robot().clickOn(row("b"));
        run(AppCommand.COPY_VALUE);
        driver.expect(
                "its value",
                () -> "leased".equals(Clipboard.getSystemClipboard().getString()));
        put("/d/0", "before it");
        run(AppCommand.RENAME);
        driver.expect(
                "its path",
                () -> ((TextField) node("#transfer-place")).getText().equals("/d/b"));
        driver.click("#dialog-cancel");
        cluster.expireLease(lease);
        driver.expect("nothing to delete", () -> !driver.isUsable("#directory-delete"));
        driver.press(KeyCode.DELETE);
        assertThat(Screenshots.windows()).hasSize(1);
        driver.press(KeyCode.DOWN);
        run(AppCommand.EDIT);
        driver.expect("the next row is edited", () -> driver.value().equals("third") && driver.isUsable("#revert"));
        driver.reveal("/d");
        driver.expect("the table", () -> names().size() == 3);
        driver.robot().doubleClickOn(row("a"));
        driver.expect("the opened key", () -> driver.value().equals("first"));
    }

    @Test
    void backReturnsToTheSameRowsAfterASiblingChanged() {
        IntStream.range(100, 200).forEach(n -> put("/d/k" + n, "1"));
        connect();
        driver.reveal("/d");
        driver.click(".child-names .child-revision");
        driver.robot().interact(() -> ((ChildTable) node("#directory-table")).scrollBy(1000));
        driver.expect("later rows", () -> !names().contains("k100"));
        List<String> before = FxExtension.onFx(this::names);
        driver.robot().doubleClickOn(row(before.get(3)));
        put("/d/k100", "2");
        driver.expect("the key", () -> driver.value().equals("1"));

        run(AppCommand.BACK);

        driver.expect("the same rows", () -> names().equals(before));
        assertThat(driver.workspace().keys().selectedKeys()).containsExactly(TreePath.of("/d/" + before.get(3)));
    }

    @Test
    void renameStaysInTheTableAndOtherPagesDisableKeyCommands() {
        List.of("/d/a", "/d/b").forEach(key -> put(key, "1"));
        connect();
        driver.reveal("/d");
        driver.expect("the table", () -> names().size() == 2);
        driver.robot().clickOn(row("a"));
        run(AppCommand.RENAME);
        driver.enter("#transfer-place", "/d/c");
        driver.click("#dialog-action");
        driver.expect("the new name", () -> names().equals(List.of("b", "c")));

        driver.robot().clickOn(row("b"));
        run(AppCommand.CLUSTER_PAGE);
        assertThat(driver.menuItem(AppCommand.DELETE).isDisable()).isTrue();
        run(AppCommand.KEYS_PAGE);
        assertThat(driver.menuItem(AppCommand.DELETE).isDisable()).isFalse();

        put("/d/b/below", "1");
        driver.expect(
                "the key that became a directory is deselected",
                () -> driver.workspace().cluster().selection().isEmpty());
    }

    @Test
    void menuOfTheRootOffersOnlyCopiesThatWork() {
        put("/k", "1");
        connect();
        driver.reveal("/");
        assertThat(treeMenu()).anyMatch(item -> "Keys, to paste elsewhere".equals(item.getText()) && item.isDisable());
        assertThat(treeMenu()).extracting(MenuItem::getText).contains("Copy to\u2026");

        driver.reveal("/k");
        assertThat(treeMenu()).anyMatch(item -> "Copy".equals(item.getText()) && !item.isDisable());
    }

    private void drag(Node from, Node to) {
        Point2D start = FxExtension.onFx(() -> driver.robot().point(from).query());
        Point2D way = FxExtension.onFx(() -> driver.robot().point(to).query()).subtract(start);
        driver.robot().interact(() -> Hand.approach(start));
        Hand hand = FxExtension.onFx(() -> Hand.press(start));
        driver.settle();
        driver.robot().interact(() -> hand.dragBy(way.getX(), way.getY()));
        driver.robot().interact(hand::release);
    }

    private List<MenuItem> treeMenu() {
        run(AppCommand.FOCUS_TREE);
        driver.press(KeyCode.SHIFT, KeyCode.F10);
        driver.expect("the menu", () -> driver.shows("More"));
        return FxExtension.onFx(() -> {
            List<MenuItem> items = menuItems().toList();
            menu().hide();
            return items;
        });
    }

    private void addColumn(String field) {
        driver.click("#directory-columns");
        driver.expect("the fields", () -> menuItems().anyMatch(item -> field.equals(item.getText())));
        driver.robot().interact(() -> {
            menuItems()
                    .filter(item -> field.equals(item.getText()))
                    .findFirst()
                    .orElseThrow()
                    .fire();
            menu().hide();
        });
    }

    /** The texts as they are drawn, which may be shortened. */
    private String drawnIn(String query) {
        return driver.robot().lookup(query + " .text").queryAllAs(Text.class).stream()
                .filter(Driver::isShown)
                .map(Text::getText)
                .collect(Collectors.joining("\n"));
    }

    private ContextMenu menu() {
        return (ContextMenu) Window.getWindows().stream()
                .filter(ContextMenu.class::isInstance)
                .findFirst()
                .orElseThrow();
    }

    private Stream<MenuItem> menuItems() {
        return menu().getItems().stream()
                .flatMap(item -> item instanceof Menu object ? object.getItems().stream() : Stream.of(item));
    }

    private Node inTree(String name) {
        return driver.robot().from(node("#key-tree")).lookup(name).query();
    }

    private Node row(String name) {
        return driver.robot().from(node("#directory-table")).lookup(name).query();
    }

    private List<String> names() {
        return node("#directory-table").lookupAll(".child-name").stream()
                .filter(Driver::isShown)
                .sorted(Comparator.comparingDouble(name -> name.getParent().getTranslateY()))
                .map(name -> ((Label) name).getText())
                .toList();
    }
}
