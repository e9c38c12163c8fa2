package io.e3fx.app.keys.search;

import io.e3fx.app.keys.editor.EditState;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.value.Finder;
import io.e3fx.client.tree.TreePath;
import java.util.Optional;
import javafx.beans.value.ObservableValue;

/** Shows a result's match in the editor once its value has loaded, and until another key is opened. Confined to the FX thread. */
final class ShownMatch {
    private final ObservableValue<EditState> editor;
    private final Finder finder;
    private Optional<TreePath> key = Optional.empty();

    /** Used only once, so that a later change of the value or the results does not move the cursor. */
    private Optional<SearchInput> pending = Optional.empty();

    ShownMatch(Page page, ObservableValue<EditState> editor, Finder finder) {
        this.finder = finder;
        this.editor = editor;
        page.scope().onChange(this::update, editor);
    }

    void select(Hit hit, SearchInput input) {
        key = hit.match().equals(Hit.Match.NONE) ? Optional.empty() : Optional.of(hit.key());
        pending = Optional.of(input);
        update();
    }

    private void update() {
        EditState state = editor.getValue();
        if (state instanceof EditState.Loading) {
            return;
        }
        if (state.shown().isPresent() && state.path().equals(key)) {
            pending.ifPresent(input -> finder.reveal(input.text(), input.caseRule(), input.kind()));
        } else {
            finder.endReveal();
        }
        pending = Optional.empty();
    }
}
