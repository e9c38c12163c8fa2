package io.e3fx.app.keys.editor;

import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Holds the input that arrives while a value is being saved, and applies it once the value is editable again. */
final class TypeAhead implements Executor {

    private static final int MAX_INPUTS = 10_000;

    private final List<Runnable> held = new ArrayList<>();
    private final FxMailbox mailbox;
    private Optional<TreePath> key = Optional.empty();
    private boolean isSaving;

    TypeAhead(FxMailbox mailbox) {
        this.mailbox = mailbox;
    }

    @Override
    public void execute(Runnable input) {
        if (!isSaving && held.isEmpty()) {
            input.run();
        } else if (held.size() < MAX_INPUTS) {
            held.add(input);
        }
    }

    void follow(EditState state) {
        if (!state.path().equals(key)) {
            held.clear();
        }
        key = state.path();
        isSaving = state.typed().isPresent() && !(state instanceof EditState.Editing);
        if (!isSaving && !held.isEmpty()) {
            mailbox.post(() -> {
                List<Runnable> inputs = List.copyOf(held);
                held.clear();
                inputs.forEach(this::execute);
            });
        }
    }
}
