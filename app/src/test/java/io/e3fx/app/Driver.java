package io.e3fx.app;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CopyDestination;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.shell.workspace.ClusterPages;
import io.e3fx.app.shell.workspace.PagesHost;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TabPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.util.Subscription;
import org.testfx.api.FxRobot;

/** Drives the window as a user would. */
public abstract class Driver {

    public static final Duration DEADLINE = Duration.ofSeconds(20);

    /** The maximum number of Tab presses to reach a control. A window that needs more would be unusable by keyboard. */
    private static final int MAX_TAB_STOPS = 80;

    private final FxRobot robot;
    private final Wiring wiring;

    Driver(FxRobot robot, Wiring wiring) {
        this.robot = robot;
        this.wiring = wiring;
    }

    /** Starts the idle collector, which only the real app has by default. */
    public Subscription collectWhenIdle() {
        return FxExtension.onFx(() -> IdleCollector.start(wiring.window()::hasRunningTasks));
    }

    public Workspace workspace() {
        return FxExtension.onFx(() -> wiring.window().workspace().orElseThrow());
    }

    /** The window's services for the selected tab. */
    public PagesHost host() {
        TabPane tabs = robot.lookup(".clusters").query();
        return ((ClusterPages) tabs.getSelectionModel().getSelectedItem().getContent()).host();
    }

    public boolean hasWorkspace() {
        return FxExtension.onFx(() -> wiring.window().workspace().isPresent());
    }

    /** Fails unless an action's precondition becomes true on the FX thread. */
    public abstract void require(String what, Callable<Boolean> condition);

    public abstract void requireLive(ApiVersion api);

    public List<String> texts() {
        return FxExtension.onFx(() -> robot.lookup(".text").queryAllAs(Text.class).stream()
                .filter(Driver::isShown)
                .map(Text::getText)
                .toList());
    }

    /** Waits until a control is visible and enabled, then clicks it. */
    public void click(String query) {
        require(query + " can be clicked", () -> isUsable(query));
        robot.interact(() -> scrollTo(query));
        robot.clickOn(query);
    }

    /** Opens the controls for the TTL of the shown key, unless they are open. */
    public void openTtl() {
        switchOn("#ttl");
    }

    /** Opens the Details pane of the shown key, unless it is open. */
    public void openDetails() {
        switchOn("#details-toggle");
    }

    private void switchOn(String toggle) {
        require(toggle + " can be clicked", () -> isUsable(toggle));
        if (!FxExtension.onFx(((ToggleButton) usable(toggle).orElseThrow())::isSelected)) {
            click(toggle);
        }
    }

    /** Chooses an operation in the overview's Maintenance menu. */
    public void maintain(String action) {
        require(action + " is enabled", () -> canMaintain(action));
        click("#maintenance-title");
        click("#maintenance-" + action);
    }

    public boolean canMaintain(String action) {
        return FxExtension.onFx(() -> usable("#maintenance-title").stream()
                .flatMap(menu -> ((MenuButton) menu).getItems().stream())
                .anyMatch(item -> item.getId().equals("maintenance-" + action) && !item.isDisable()));
    }

    /** Scrolls the overview to the node, because not all of its panels fit on the test screen. */
    public void scrollTo(String query) {
        if (count(".overview-body " + query) == 0) {
            return;
        }
        Node node = robot.lookup(query).query();
        ScrollPane scroll = robot.lookup(".member-scroll").query();
        scroll.getScene().getRoot().layout();
        Node content = scroll.getContent();
        double y =
                content.sceneToLocal(node.localToScene(node.getLayoutBounds())).getCenterY();
        scroll.setVvalue(y / content.getLayoutBounds().getHeight());
        scroll.layout();
    }

    /** Opens the view with the given ID. It can be a page, a tool pane, or a section of the Cluster page. */
    public void open(String id) {
        require("a cluster is shown", this::hasWorkspace);
        robot.interact(() -> ((ToolPanes) workspace().getCenter()).open(id));
    }

    /** Shows this keyspace in the selected tab. */
    public void switchTo(ApiVersion api) {
        click("#api-" + api);
        requireLive(api);
    }

    public boolean isLive(ApiVersion api) {
        return hasWorkspace() && workspace().cluster().session().access().api() == api && shows("Live");
    }

    public boolean isUsable(String query) {
        return usable(query).isPresent();
    }

    public Optional<Node> usable(String query) {
        return FxExtension.onFx(() -> robot.lookup(query).queryAll().stream()
                .filter(node -> isShown(node) && !node.isDisabled() && !isInDisabledMenuItem(node))
                .findFirst());
    }

    /** The nodes of a disabled menu item only look disabled. */
    private static boolean isInDisabledMenuItem(Node node) {
        return Stream.iterate(node, Objects::nonNull, Node::getParent)
                .anyMatch(above -> above.hasProperties()
                        && above.getProperties().get(MenuItem.class) instanceof MenuItem item
                        && item.isDisable());
    }

    /** Whether a tree row or a label shows this text. */
    public boolean shows(String text) {
        return robot.lookup((Node node) ->
                        node instanceof Labeled labeled && text.equals(labeled.getText()) && isShown(node))
                .tryQuery()
                .isPresent();
    }

    public boolean showsPartly(String text) {
        return robot.lookup((Node node) -> node instanceof Labeled labeled
                        && labeled.getText() != null
                        && labeled.getText().contains(text)
                        && isShown(node))
                .tryQuery()
                .isPresent();
    }

    /** The tree row or label that shows this text. */
    public Node label(String text) {
        return robot.lookup((Node node) ->
                        node instanceof Labeled labeled && text.equals(labeled.getText()) && isShown(node))
                .query();
    }

    public int count(String query) {
        return FxExtension.onFx(() -> (int)
                robot.lookup(query).queryAll().stream().filter(Driver::isShown).count());
    }

    public boolean isInTree(String path) {
        return isInTree(TreePath.of(path));
    }

    public boolean isInTree(TreePath path) {
        return workspace().keys().treeProperty().get().entry(path).isPresent();
    }

    /** The value of the open key; empty if there is none. */
    public String value() {
        return workspace()
                .editor()
                .stateProperty()
                .get()
                .shown()
                .flatMap(KeyNode::value)
                .map(Bytes::text)
                .orElse("");
    }

    public void reveal(String path) {
        reveal(TreePath.of(path));
    }

    public void reveal(TreePath path) {
        robot.interact(() -> {
            ((ToolPanes) workspace().getCenter()).showKeys();
            workspace().keys().reveal(path);
        });
    }

    /** All items of the menu bar, including those of submenus. */
    public List<MenuItem> menuItems() {
        return FxExtension.onFx(() -> robot.lookup(".menu-bar").queryAs(MenuBar.class).getMenus().stream()
                .flatMap(Driver::leaves)
                .toList());
    }

    private static Stream<MenuItem> leaves(MenuItem item) {
        return item instanceof Menu menu ? menu.getItems().stream().flatMap(Driver::leaves) : Stream.of(item);
    }

    public MenuItem menuItem(AppCommand command) {
        return menuItems().stream()
                .filter(item -> Texts.load().get(command.textKey()).equals(item.getText()))
                .findFirst()
                .orElseThrow();
    }

    /** Selects a command in the menu bar. */
    public void choose(AppCommand command) {
        robot.interact(menuItem(command)::fire);
    }

    /** Previews a copy of the selection to the first cluster that is not the selected tab's. */
    public void copyToOtherCluster() {
        choose(AppCommand.COPY_TO);
        selectOtherCluster();
        click("#dialog-action");
    }

    public void selectOtherCluster() {
        ShownCluster own = workspace().cluster();
        robot.interact(() -> {
            ComboBox<CopyDestination> clusters =
                    robot.lookup("#destination-cluster").queryComboBox();
            clusters.setValue(clusters.getItems().stream()
                    .filter(each -> !each.tab().equals(own))
                    .findFirst()
                    .orElseThrow());
        });
    }

    /** Previews a copy of the selection to the cluster's other API. */
    public void copyToOtherApi() {
        choose(AppCommand.COPY_TO);
        selectOtherApi();
        click("#dialog-action");
    }

    public void selectOtherApi() {
        robot.interact(() -> {
            ComboBox<?> apis = robot.lookup("#destination-api").queryComboBox();
            apis.getSelectionModel().select(1 - apis.getSelectionModel().getSelectedIndex());
        });
    }

    public FxRobot robot() {
        return robot;
    }

    public void press(KeyCode... keys) {
        robot.push(keys);
    }

    /** Types into the focused control, which may be in a dialog. */
    public void type(String text) {
        robot.targetWindow(FxExtension.onFx(() -> Window.getWindows().stream()
                .filter(window -> window instanceof Stage)
                .toList()
                .getLast()));
        robot.write(text);
    }

    /** Tabs to a field and replaces its text. */
    public void enter(String field, String text) {
        tabTo(field);
        robot.interact(() -> robot.lookup(field).queryTextInputControl().setText(text));
    }

    public boolean hasFocus(String query) {
        return FxExtension.onFx(() -> robot.lookup(query).queryAll().stream().anyMatch(Node::isFocused));
    }

    /** Presses Tab until the control has the focus. Every control must be reachable this way. */
    public void tabTo(String query) {
        require(query + " can be used", () -> isUsable(query));
        for (int steps = 0; steps < MAX_TAB_STOPS && !hasFocus(query); steps++) {
            press(KeyCode.TAB);
        }
        if (!hasFocus(query)) {
            throw new AssertionError("not reached with Tab: " + query);
        }
    }

    /** Quits the app as the window's close button does, and waits until everything it started has stopped. */
    public void close() throws InterruptedException {
        CountDownLatch closed = new CountDownLatch(1);
        FxExtension.onFx(() -> {
            wiring.close(closed::countDown);
            List.copyOf(Window.getWindows()).reversed().forEach(Window::hide);
            return true;
        });
        whileClosing();
        if (!closed.await(DEADLINE.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError("the application did not end");
        }
    }

    public void whileClosing() {}

    public static boolean isShown(Node node) {
        for (Node above = node; above != null; above = above.getParent()) {
            if (!above.isVisible()) {
                return false;
            }
        }
        return node.getScene() != null
                && node.getScene().getWindow() != null
                && node.getScene().getWindow().isShowing();
    }
}
