package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.editor.EditState;
import io.e3fx.app.keys.editor.EditorView;
import io.e3fx.app.keys.editor.EditorViewModel;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RepeatedInput;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.TextAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/**
 * Holds the commands and keystrokes for a key that Find is still looking for or that is still loading, and replays them in
 * order once it has loaded. They are dropped if there is no such key or the user moves on, so they never reach another
 * key. Confined to the FX thread.
 */
final class TypeAhead {
    private static final int MAX_INPUTS = 1000;

    private record Input(Runnable action, boolean isForEditor) {}

    private final Page page;
    private final EditorView editor;
    private final SearchTool search;
    private final List<Input> inputs = new ArrayList<>();

    TypeAhead(Page page, EditorViewModel model, EditorView editor, SearchTool search) {
        this.search = search;
        this.page = page;
        this.editor = editor;
        model.setOnLoaded(this::replay);
        page.scope().watch(page.cluster().editor().stateProperty(), _ -> {
            if (isLoading()) {
                cancel();
            }
        });
        page.scope().add(this::cancel);
        editor.addEventFilter(KeyEvent.ANY, event -> {
            if (isLoading() && editor.equals(event.getTarget())) {
                holdKeystroke(event);
            }
        });
        search.setOpener(this::openFound);
        page.scope().watch(findingProperty(), _ -> cancel());
        search.field().addEventFilter(KeyEvent.ANY, event -> {
            // Without a command before it, typing corrects the search.
            if (findingProperty().getValue() && !inputs.isEmpty()) {
                holdKeystroke(event);
            }
        });
    }

    /** Whether Find is looking for the key to open. */
    ObservableValue<Boolean> findingProperty() {
        return search.openPendingProperty();
    }

    /** Opens the key for which the inputs were held. Any other navigation drops them. */
    private void openFound(Runnable open) {
        List<Input> held = List.copyOf(inputs);
        open.run();
        inputs.addAll(held);
        if (editor.isVisible() && held.stream().anyMatch(Input::isForEditor)) {
            editor.focus();
        }
        if (!isLoading()) {
            replay();
        }
    }

    private boolean isLoading() {
        return page.cluster().editor().stateProperty().get() instanceof EditState.Loading;
    }

    void hold(Runnable input) {
        add(new Input(input, /* isForEditor= */ false));
    }

    private void add(Input input) {
        if (inputs.size() < MAX_INPUTS) {
            inputs.add(input);
        }
    }

    /** Focuses the editor once it has the key, so that it gets the next keystrokes. The input is dropped if the focus leaves again. */
    void holdInEditor(Runnable input) {
        if (!findingProperty().getValue()) {
            editor.focus();
        }
        add(new Input(input, /* isForEditor= */ true));
    }

    void cancel() {
        inputs.clear();
    }

    private void holdKeystroke(KeyEvent event) {
        if (event.getEventType().equals(KeyEvent.KEY_PRESSED) && event.getCode() == KeyCode.ESCAPE) {
            cancel();
        } else if (isForText(event)) {
            event.consume();
            holdInEditor(() -> {
                // A field that the previous input has opened handles no keys until it has a skin.
                editor.applyCss();
                RepeatedInput.send(editor.getScene().getFocusOwner(), event);
            });
        }
    }

    private boolean isForText(KeyEvent event) {
        if (event.getEventType().equals(KeyEvent.KEY_PRESSED)) {
            Optional<TextAction> action = TextAction.of(event);
            boolean needsCursor = event.getCode() == KeyCode.TAB
                    || action.filter(TextAction::isLineCommand).isPresent();
            return action.isPresent() && !(needsCursor && inputs.isEmpty());
        }
        return event.getEventType().equals(KeyEvent.KEY_TYPED) && Shortcuts.isText(event);
    }

    private void replay() {
        List<Input> held = List.copyOf(inputs);
        cancel();
        for (Input input : held) {
            boolean exists =
                    page.cluster().editor().stateProperty().get().shown().isPresent();
            // The editor's parent also shows a directory.
            boolean isOnScreen = Nodes.onScreen(editor.getParent()).getValue();
            if (!exists || !isOnScreen || Dialogs.isAnyOpen(page.host().window())) {
                return;
            }
            if (!input.isForEditor() || (editor.isVisible() && Nodes.ownsFocus(editor))) {
                input.action().run();
            }
        }
    }
}
