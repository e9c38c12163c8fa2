package io.e3fx.app.keys.tabs;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import java.util.List;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;

/**
 * Navigates back and forward between visited keys. Provides the Back and Forward commands and their buttons, and
 * handles the corresponding mouse buttons. Confined to the FX thread.
 */
final class KeyNavigation {

    private final KeyTreeViewModel keys;
    private final ObjectProperty<VisitedKeys> visited = new SimpleObjectProperty<>(VisitedKeys.NONE);

    KeyNavigation(KeyTreeViewModel keys) {
        this.keys = keys;
        keys.shownProperty()
                .subscribe(selected ->
                        selected.ifPresent(key -> visited.set(visited.get().visit(key))));
    }

    /**
     * Registers the Back and Forward commands, and returns their buttons. Also handles the mouse's back and forward
     * buttons anywhere on the page.
     */
    List<Node> register(CommandTable table, Node page, Texts texts) {
        page.addEventFilter(MouseEvent.MOUSE_PRESSED, press -> {
            if (press.getButton() == MouseButton.BACK || press.getButton() == MouseButton.FORWARD) {
                press.consume();
                table.run(press.getButton() == MouseButton.BACK ? AppCommand.BACK : AppCommand.FORWARD);
            }
        });
        return List.of(register(table, AppCommand.BACK, -1, texts), register(table, AppCommand.FORWARD, 1, texts));
    }

    private Button register(CommandTable table, AppCommand command, int steps, Texts texts) {
        table.on(command, () -> move(steps)).enableWhen(command, visited.map(now -> now.canMove(steps)));
        Button button = Nodes.iconButton(
                command.icon().orElseThrow(), texts.get(command.textKey()), () -> table.run(command), Styles.SMALL);
        button.setId("go-" + command.name());
        return table.bind(command, button);
    }

    private void move(int steps) {
        visited.set(visited.get().move(steps));
        keys.display(visited.get().current());
    }
}
