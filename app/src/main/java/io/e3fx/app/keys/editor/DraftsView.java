package io.e3fx.app.keys.editor;

import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.Comparator;
import java.util.function.Consumer;
import javafx.scene.layout.StackPane;

/** Lists the keys that have drafts, whether or not they are open. */
public final class DraftsView extends StackPane {

    /** Shows the model's drafts; a click or Enter passes a draft's key to {@code open}. */
    public DraftsView(DraftConflicts conflicts, Consumer<TreePath> open, Texts texts, Subscriptions scope) {
        EditorViewModel model = conflicts.editor();
        Controls ui = new Controls(texts, "drafts");
        Table<Draft> table = ui.<Draft>table("list", "accessible")
                .keyColumn("key", 600, draft -> draft.key().toString())
                .column("base", 160, draft -> Texts.number(draft.base().modRevision()))
                .atLeast(160)
                .column("conflict", 200, draft -> conflicts.mark(draft.key(), texts))
                .identifiedBy(Draft::key)
                .onOpen(draft -> open.accept(draft.key()));
        table.empty().display(Icon.EDIT, ui.text("none.title"), ui.text("none.sentence"));
        getChildren().add(table);
        scope.add(conflicts.subscribe(table::redraw));
        scope.watch(Nodes.onScreen(this), isShown -> {
            if (isShown) {
                conflicts.refresh();
            }
        });
        scope.watch(model.draftsProperty().when(sceneProperty().isNotNull()), drafts -> {
            table.setRows(drafts.values().stream()
                    .sorted(Comparator.comparing(Draft::key))
                    .toList());
            table.ensureSelection();
        });
    }
}
