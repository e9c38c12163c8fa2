package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.LineId;
import io.e3fx.app.keys.tree.TreeLine;
import io.e3fx.app.keys.tree.TreeLines;
import io.e3fx.client.Key;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import javafx.scene.input.KeyEvent;

/** Keyboard handling for the tree. Confined to the FX thread. */
final class TreeKeyBindings {

    private final KeyTreeViewModel model;
    private final IntSupplier page;
    private final Consumer<Key> open;

    /** The cursor's last known index, used if its line disappears. */
    private int lastIndex;

    /**
     * Creates the handler for one tree.
     *
     * @param page supplies the number of visible lines
     * @param open opens a key
     */
    TreeKeyBindings(KeyTreeViewModel model, IntSupplier page, Consumer<Key> open) {
        this.model = model;
        this.page = page;
        this.open = open;
    }

    /** Handles and consumes the key press if it is bound to an action. */
    void pressed(KeyEvent press) {
        if (press.isAltDown()) {
            return;
        }
        if (press.isShortcutDown() ? pressedWithShortcut(press) : pressedWithoutShortcut(press)) {
            press.consume();
        }
    }

    private boolean pressedWithShortcut(KeyEvent press) {
        return switch (press.getCode()) {
            case A -> {
                model.selectSiblings();
                yield true;
            }
            case HOME -> go(0, press);
            case END -> go(Integer.MAX_VALUE, press);
            default -> false;
        };
    }

    private boolean pressedWithoutShortcut(KeyEvent press) {
        int index = index();
        return switch (press.getCode()) {
            case UP -> go(index - 1, press);
            case DOWN -> go(index + 1, press);
            case PAGE_UP -> go(index - page.getAsInt(), press);
            case PAGE_DOWN -> go(index + page.getAsInt(), press);
            case HOME -> go(0, press);
            case END -> go(Integer.MAX_VALUE, press);
            case LEFT -> left(line(index), press);
            case RIGHT, ADD -> right(index, press);
            case SUBTRACT -> left(line(index), press);
            case ENTER -> enter(line(index));
            case SPACE -> {
                model.selectLine(line(index).id(), KeyTreeViewModel.SelectMode.TOGGLE);
                yield true;
            }
            case ESCAPE ->
                model.cancel(line(index).key())
                        || (model.status(line(index).key().parent()).isPresent()
                                && model.cancel(line(index).key().parent()));
            default -> false;
        };
    }

    private boolean go(int index, KeyEvent press) {
        int there = Math.clamp(index, 0, model.linesProperty().get().size() - 1);
        lastIndex = there;
        model.selectLine(
                line(there).id(),
                press.isShiftDown() ? KeyTreeViewModel.SelectMode.EXTEND : KeyTreeViewModel.SelectMode.ONLY);
        return true;
    }

    private boolean left(TreeLine line, KeyEvent press) {
        if (line.state() == TreeLine.State.OPEN) {
            model.close(line.key());
            return true;
        }
        Key above = line.isNode() ? line.key().parent() : line.key();
        return go(Math.max(0, model.linesProperty().get().indexOf(LineId.of(above))), press);
    }

    private boolean right(int index, KeyEvent press) {
        return switch (line(index).state()) {
            case LEAF -> true;
            case CLOSED -> {
                model.open(line(index).key());
                yield true;
            }
            case OPEN -> go(index + 1, press);
        };
    }

    private boolean enter(TreeLine line) {
        if (!line.isNode()) {
            model.retry(line.row());
        } else {
            switch (line.state()) {
                case LEAF -> open.accept(line.key());
                case CLOSED -> model.open(line.key());
                case OPEN -> model.close(line.key());
            }
        }
        return true;
    }

    private int index() {
        TreeLines lines = model.linesProperty().get();
        int found = model.selectionProperty().get().cursor().map(lines::indexOf).orElse(-1);
        lastIndex = found >= 0 ? found : Math.clamp(lastIndex, 0, lines.size() - 1);
        return lastIndex;
    }

    private TreeLine line(int index) {
        return model.linesProperty().get().get(index);
    }
}
