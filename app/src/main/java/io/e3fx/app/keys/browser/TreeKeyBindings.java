package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.LineId;
import io.e3fx.app.keys.tree.TreeLine;
import io.e3fx.app.keys.tree.TreeLines;
import io.e3fx.app.keys.tree.TreeSelection.SelectMode;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.client.tree.TreePath;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import javafx.scene.input.KeyEvent;

/** Keyboard handling for the tree. Confined to the FX thread. */
final class TreeKeyBindings {

    private final KeyTreeViewModel model;
    private final IntSupplier visibleLines;
    private final Consumer<TreeLine> activate;

    /** The last known index of the line under the cursor. It is used while the cursor has no line. */
    private int lastIndex;

    /** Whether that line was a directory, because directories sort before keys. */
    private boolean wasDirectory;

    TreeKeyBindings(KeyTreeViewModel model, IntSupplier visibleLines, Consumer<TreeLine> activate) {
        this.model = model;
        this.visibleLines = visibleLines;
        this.activate = activate;
    }

    /** Remembers the line under the cursor, which the next lines may lack. */
    void linesReplaced(TreeLines before) {
        int found =
                model.selectionProperty().get().cursor().map(before::indexOf).orElse(-1);
        if (found >= 0) {
            wasDirectory = before.get(found).state() != TreeLine.State.LEAF;
        }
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
                model.selection().selectSiblings();
                yield true;
            }
            case HOME -> moveCursor(0, press);
            case END -> moveCursor(Integer.MAX_VALUE, press);
            case UP -> Shortcuts.goesToParent(press) && moveToParent(line(index()), press);
            case DOWN -> Shortcuts.opensRow(press) && open(index(), press);
            default -> false;
        };
    }

    private boolean pressedWithoutShortcut(KeyEvent press) {
        int index = index();
        return switch (press.getCode()) {
            case UP -> moveCursor(gap().orElse(index) - 1, press);
            case DOWN -> moveCursor(gap().orElse(index + 1), press);
            case PAGE_UP -> moveCursor(index - visibleLines.getAsInt(), press);
            case PAGE_DOWN -> moveCursor(index + visibleLines.getAsInt(), press);
            case HOME -> moveCursor(0, press);
            case END -> moveCursor(Integer.MAX_VALUE, press);
            case LEFT, SUBTRACT -> left(line(index), press);
            case RIGHT, ADD -> right(index, press);

            case ENTER -> {
                activate.accept(line(index));
                yield true;
            }
            case SPACE -> {
                model.selection().selectLine(line(index).id(), SelectMode.TOGGLE);
                yield true;
            }
            case ESCAPE ->
                model.loader().cancel(line(index).key())
                        || (model.loader().status(line(index).key().parent()).isPresent()
                                && model.loader().cancel(line(index).key().parent()));
            default -> false;
        };
    }

    private boolean moveCursor(int index, KeyEvent press) {
        int there = Math.clamp(index, 0, model.linesProperty().get().size() - 1);
        lastIndex = there;
        model.selection().selectLine(line(there).id(), press.isShiftDown() ? SelectMode.EXTEND : SelectMode.ONLY);
        return true;
    }

    private boolean left(TreeLine line, KeyEvent press) {
        if (line.state() == TreeLine.State.OPEN) {
            model.close(line.key());
            return true;
        }
        return moveToParent(line, press);
    }

    private boolean moveToParent(TreeLine line, KeyEvent press) {
        TreePath above = line.isNode() ? line.key().parent() : line.key();
        return moveCursor(Math.max(0, model.linesProperty().get().indexOf(LineId.of(above))), press);
    }

    private boolean open(int index, KeyEvent press) {
        if (line(index).state() == TreeLine.State.LEAF) {
            activate.accept(line(index));
        }
        return right(index, press);
    }

    private boolean right(int index, KeyEvent press) {
        return switch (line(index).state()) {
            case LEAF -> true;
            case CLOSED -> {
                model.expand(line(index).key());
                yield true;
            }
            case OPEN -> moveCursor(index + 1, press);
        };
    }

    private int index() {
        TreeLines lines = model.linesProperty().get();
        int found = model.selectionProperty().get().cursor().map(lines::indexOf).orElse(-1);
        lastIndex = found >= 0 ? found : Math.clamp(gap().orElse(lastIndex), 0, lines.size() - 1);
        return lastIndex;
    }

    /** If the cursor's key or directory has been deleted, returns the index of the line that followed it. */
    private OptionalInt gap() {
        return model.selectionProperty()
                .get()
                .cursor()
                .filter(cursor -> !cursor.isPlaceholder())
                .map(cursor -> model.linesProperty().get().gapOf(cursor.key(), wasDirectory))
                .orElse(OptionalInt.empty());
    }

    private TreeLine line(int index) {
        return model.linesProperty().get().get(index);
    }
}
