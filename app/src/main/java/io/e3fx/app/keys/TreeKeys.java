package io.e3fx.app.keys;

import io.e3fx.launcher.client.Key;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import javafx.scene.input.KeyEvent;

/** Keyboard handling for the tree. Confined to the FX thread. */
final class TreeKeys {

    private final KeyTreeViewModel model;
    private final IntSupplier page;
    private final Consumer<Key> open;

    /** The cursor's last known index, used if its line disappears. */
    private int lastPlace;

    /**
     * Creates the handler for one tree.
     *
     * @param page supplies the number of visible lines
     * @param open opens a key
     */
    TreeKeys(KeyTreeViewModel model, IntSupplier page, Consumer<Key> open) {
        this.model = model;
        this.page = page;
        this.open = open;
    }

    /** Handles and consumes the key press if it is bound to an action. */
    void pressed(KeyEvent press) {
        if (press.isAltDown()) {
            return;
        }
        if (press.isShortcutDown() ? pressedWithShortcut(press) : pressedAlone(press)) {
            press.consume();
        }
    }

    private boolean pressedWithShortcut(KeyEvent press) {
        return switch (press.getCode()) {
            case A -> {
                model.chooseSiblings();
                yield true;
            }
            case HOME -> go(0, press);
            case END -> go(Integer.MAX_VALUE, press);
            default -> false;
        };
    }

    private boolean pressedAlone(KeyEvent press) {
        int place = place();
        return switch (press.getCode()) {
            case UP -> go(place - 1, press);
            case DOWN -> go(place + 1, press);
            case PAGE_UP -> go(place - page.getAsInt(), press);
            case PAGE_DOWN -> go(place + page.getAsInt(), press);
            case HOME -> go(0, press);
            case END -> go(Integer.MAX_VALUE, press);
            case LEFT -> left(line(place), press);
            case RIGHT, ADD -> right(place, press);
            case SUBTRACT -> left(line(place), press);
            case ENTER -> enter(line(place));
            case SPACE -> {
                model.choose(line(place).id(), KeyTreeViewModel.Choice.TOGGLE);
                yield true;
            }
            case ESCAPE -> model.cancel(line(place).row().path());
            default -> false;
        };
    }

    private boolean go(int place, KeyEvent press) {
        int there = Math.clamp(place, 0, model.linesProperty().get().size() - 1);
        lastPlace = there;
        model.choose(
                line(there).id(), press.isShiftDown() ? KeyTreeViewModel.Choice.EXTEND : KeyTreeViewModel.Choice.ONLY);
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

    private boolean right(int place, KeyEvent press) {
        return switch (line(place).state()) {
            case LEAF -> true;
            case CLOSED -> {
                model.open(line(place).key());
                yield true;
            }
            case OPEN -> go(place + 1, press);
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

    private int place() {
        TreeLines lines = model.linesProperty().get();
        int found = model.selectionProperty().get().cursor().map(lines::indexOf).orElse(-1);
        lastPlace = found >= 0 ? found : Math.clamp(lastPlace, 0, lines.size() - 1);
        return lastPlace;
    }

    private TreeLine line(int place) {
        return model.linesProperty().get().get(place);
    }
}
