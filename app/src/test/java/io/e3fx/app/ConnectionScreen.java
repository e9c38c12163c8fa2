package io.e3fx.app;

import static io.e3fx.app.ui.FxExtension.onFx;

import io.e3fx.app.ui.ClusterRow;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.event.Event;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.control.TextField;
import javafx.stage.Window;
import org.testfx.api.FxRobot;

/**
 * The controls of the main window or of one dialog. Like a user, it can operate only those that are visible and enabled.
 * Unlike {@link KitDriver}, it neither moves the pointer nor advances the clock, so that a held request does not time out.
 */
public record ConnectionScreen(FxRobot robot, Window window) {

    public boolean isShowing() {
        return onFx(window::isShowing);
    }

    public boolean has(String query) {
        return !usable(query).isEmpty();
    }

    public List<Node> usable(String query) {
        return onFx(() -> window.getScene().getRoot().lookupAll(query).stream()
                .filter(node -> Driver.isShown(node) && !node.isDisabled())
                .toList());
    }

    private Node control(String query) {
        return usable(query).stream()
                .findFirst()
                .orElseThrow(() -> new AssertionError(query + " cannot be used; the window shows " + labels()));
    }

    public List<String> labels() {
        return onFx(() -> usable(".label").stream()
                .map(label -> ((Labeled) label).getText())
                .toList());
    }

    public void click(String query) {
        robot.interact(() -> ((ButtonBase) control(query)).fire());
    }

    /** Sends the events to the focused control. */
    public void send(Event... events) {
        robot.interact(() -> Stream.of(events)
                .forEach(event -> window.getScene().getFocusOwner().fireEvent(event)));
    }

    public String text(String field) {
        return onFx(() -> ((TextField) control(field)).getText());
    }

    public void enter(String field, String text) {
        onFx(() -> {
            TextField input = (TextField) control(field);
            input.replaceText(0, input.getLength(), text);
            return true;
        });
    }

    public boolean isTicked(String box) {
        return onFx(() -> ((CheckBox) control(box)).isSelected());
    }

    public void tick(String box, boolean isTicked) {
        if (isTicked(box) != isTicked) {
            click(box);
        }
    }

    /** The text in the editor, if a key is open. */
    public Optional<String> value() {
        return onFx(() -> usable("#value").stream().findFirst().map(editor ->
                (String) editor.queryAccessibleAttribute(AccessibleAttribute.TEXT)));
    }

    public void choose(String menu, String label) {
        choose((MenuButton) control(menu), label);
    }

    /** Chooses an item in the menu of a saved connection on Home. */
    public void chooseInRow(String name, String label) {
        Node row = onFx(() -> Stream.iterate(control("#connection-" + name), Node::getParent)
                .filter(ClusterRow.class::isInstance)
                .findFirst()
                .orElseThrow());
        choose(((ClusterRow) row).menu(), label);
    }

    private void choose(MenuButton menu, String label) {
        robot.interact(() -> menu.getItems().stream()
                .<MenuItem>flatMap(item -> item instanceof Menu submenu ? submenu.getItems().stream() : Stream.of(item))
                .filter(item -> label.equals(item.getText()))
                .findFirst()
                .orElseThrow()
                .fire());
    }

    /** The tabs of clusters, without Home. */
    public List<Tab> tabs() {
        return onFx(() -> pane().getTabs().stream().filter(Tab::isClosable).toList());
    }

    public Tab home() {
        return onFx(() -> pane().getTabs().getFirst());
    }

    public Tab selected() {
        return onFx(() -> pane().getSelectionModel().getSelectedItem());
    }

    public void select(Tab tab) {
        robot.interact(() -> pane().getSelectionModel().select(tab));
    }

    public void close(Tab tab) {
        robot.interact(() -> Event.fireEvent(tab, new Event(Tab.TAB_CLOSE_REQUEST_EVENT)));
    }

    /** The tab's title, without the user that may precede a connection's name. */
    public static String title(Tab tab) {
        return onFx(tab::getText).replaceFirst("^[^@]+@(?=[^:]+$)", "");
    }

    private TabPane pane() {
        return (TabPane) window.getScene().lookup(".clusters");
    }
}
