package io.e3fx.app.keys.editor;

import io.e3fx.app.keys.drafts.Draft;
import java.util.List;

/** What the Drafts pane lists, for the model test. */
public final class ModelDrafts {
    private ModelDrafts() {}

    public static List<Draft> of(EditorViewModel editor) {
        return List.copyOf(editor.draftsProperty().get().values());
    }
}
