package io.e3fx.app;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.RepeatedInput;
import java.nio.charset.Charset;
import java.util.stream.Stream;
import javafx.event.Event;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Node;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.input.KeyEvent;

/** The steps that the window tests of the value editor share. */
public abstract class EditorWindow extends KitWindow {

    public final void focusKey(String key) {
        driver.reveal(key);
        run(AppCommand.FOCUS_EDITOR);
    }

    public final void run(AppCommand command) {
        driver.robot().interact(() -> driver.workspace().run(command));
    }

    /** Sends the events to the focused control, and lets nothing else run between them. */
    public final void send(Event... events) {
        var scene = Screenshots.windows().getLast().getScene();
        driver.robot().interact(() -> Stream.of(events).forEach(event -> send(scene.getFocusOwner(), event)));
    }

    private static void send(Node target, Event event) {
        if (event instanceof KeyEvent key) {
            RepeatedInput.send(target, key);
        } else {
            target.fireEvent(event);
        }
    }

    public final void selectCharset(Charset charset) {
        MenuButton view = (MenuButton) node("#value-display");
        driver.robot().interact(view::show).interact(view::hide);
        driver.robot()
                .interact(() -> ((Menu) view.getItems().getLast())
                        .getItems().stream()
                                .filter(item -> item.getText().equals(charset.name()))
                                .findFirst()
                                .orElseThrow()
                                .fire());
    }

    public final Node node(String query) {
        return driver.robot().lookup(query).query();
    }

    public final String shownText() {
        return FxExtension.onFx(() -> (String) node("#value").queryAccessibleAttribute(AccessibleAttribute.TEXT));
    }

    public final byte[] stored(String key) {
        return cluster.entry(key).orElseThrow().value().unsafeArray();
    }
}
