package io.e3fx.app.keys.undo;

import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.DirectoryNode;
import io.e3fx.client.kv.KeyNode;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.task.TaskFailure;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.stage.Window;

/** Shows an undo conflict: the value that undo would have written, next to the value that another client wrote. */
final class ChangedDialog extends RequestDialog {

    private final Runnable open;

    /**
     * Creates the dialog.
     *
     * @param open reveals the key in the main window
     */
    ChangedDialog(Window owner, TaskFailure.Changed changed, PageContext context, Runnable open) {
        super(
                owner,
                Icon.WARNING,
                context.texts().get("changes.conflict.title"),
                context.texts().get("changes.conflict.open"),
                context.texts().get("run.close"));
        this.open = open;
        Texts texts = context.texts();
        Label message = Nodes.paragraph(texts.get("changes.conflict.sentence"), "dialog-sentence");
        ComparisonView comparison = new ComparisonView(context.background(), texts);
        comparison.getStyleClass().add("in-dialog");
        comparison.show(
                texts.get("changes.conflict.sides", side(changed.wanted(), texts), side(changed.now(), texts)),
                value(changed.wanted()),
                value(changed.now()));
        content().getChildren().addAll(Nodes.label(changed.key().toString(), "dialog-path"), message, comparison);
        widen();
        onClosed(comparison::close);
    }

    @Override
    protected void send() {
        close();
        open.run();
    }

    private static Bytes value(Optional<KeyNode> node) {
        return node.flatMap(KeyNode::value).orElse(Bytes.EMPTY);
    }

    private static String side(Optional<KeyNode> node, Texts texts) {
        return node.map(there -> texts.get(
                        there instanceof DirectoryNode ? "changes.conflict.directory" : "changes.conflict.value",
                        Texts.number(there.modRevision())))
                .orElseGet(() -> texts.get("changes.conflict.nothing"));
    }
}
