package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.editor.EditState;
import io.e3fx.app.keys.editor.EditorView;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.TextAction;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/**
 * Holds the commands and keystrokes for a key that is still loading, and replays them in order once it has loaded. They
 * are dropped if the user moves on, so they never reach another key. Confined to the FX thread.
 */
final class TypeAhead {
    private static final int MAX_INPUTS = 1000;

    private final Page page;
    private final EditorView editor;
    private final List<Runnable> inputs = new ArrayList<>();

    TypeAhead(Page page, EditorView editor) {
        this.page = page;
        this.editor = editor;
        page.cluster().editor().setOnLoaded(this::replay);
        page.scope().watch(page.cluster().editor().stateProperty(), _ -> {
            if (isLoading()) {
                cancel();
            }
        });
        page.scope().add(this::cancel);
        editor.addEventFilter(KeyEvent.ANY, this::holdKeystroke);
    }

    private boolean isLoading() {
        return page.cluster().editor().stateProperty().get() instanceof EditState.Loading;
    }

    void hold(Runnable input) {
        if (inputs.size() < MAX_INPUTS) {
            inputs.add(input);
        }
    }

    /** Focuses the editor now, so that it gets the next keystrokes. The input is dropped if the focus leaves again. */
    void holdInEditor(Runnable input) {
        editor.focus();
        hold(() -> {
            if (Nodes.ownsFocus(editor)) {
                input.run();
            }
        });
    }

    void cancel() {
        inputs.clear();
    }

    private void holdKeystroke(KeyEvent event) {
        if (!isLoading() || !editor.equals(event.getTarget())) {
            return;
        }
        if (event.getEventType().equals(KeyEvent.KEY_PRESSED) && event.getCode() == KeyCode.ESCAPE) {
            cancel();
        } else if (isForText(event)) {
            event.consume();
            holdInEditor(() -> {
                // A field that the previous input has opened handles no keys until it has a skin.
                editor.applyCss();
                editor.getScene().getFocusOwner().fireEvent(event);
            });
        }
    }

    private boolean isForText(KeyEvent event) {
        if (event.getEventType().equals(KeyEvent.KEY_PRESSED)) {
            boolean leavesEditor = event.getCode() == KeyCode.TAB && inputs.isEmpty();
            return !leavesEditor && TextAction.of(event).isPresent();
        }
        return event.getEventType().equals(KeyEvent.KEY_TYPED) && Shortcuts.isText(event);
    }

    private void replay() {
        List<Runnable> held = List.copyOf(inputs);
        cancel();
        for (Runnable input : held) {
            if (isLoading()
                    || !Nodes.onScreen(editor).getValue()
                    || Dialogs.isAnyOpen(page.host().window())) {
                return;
            }
            input.run();
        }
    }
}
