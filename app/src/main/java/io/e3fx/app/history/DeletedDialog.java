package io.e3fx.app.history;

import io.e3fx.app.fx.Nodes;
import io.e3fx.app.fx.Texts;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.PastKeys;
import io.e3fx.app.session.Subtree;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.Observable;
import javafx.scene.control.Label;
import javafx.scene.control.SelectionMode;
import javafx.stage.Window;

/** Keys that were deleted, of which some or all can be made again. */
final class DeletedDialog extends PastDialog {

    private final Key path;
    private final Texts texts;
    private final Consumer<List<KeyNode>> bringBack;
    private final Label summary = Nodes.label("", "dialog-sentence");

    /**
     * Reads what was deleted.
     *
     * @param path of a key, or of the directory that they were in
     * @param bringBack makes these again
     */
    DeletedDialog(Window owner, Key path, PastKeys past, PageContext context, Consumer<List<KeyNode>> bringBack) {
        super(owner, "deleted", path, revisions -> past.deleted(path, revisions), context);
        this.path = path;
        this.texts = context.texts();
        this.bringBack = bringBack;
        summary.setId("deleted-summary");
        summary.setWrapText(true);
        summary.setMinHeight(Label.USE_PREF_SIZE);
        changes().getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        changes().getSelectionModel().getSelectedItems().addListener((Observable _) -> showChosen());
        content().getChildren().addAll(changes(), summary);
        read();
    }

    @Override
    String line(Event change) {
        return text(
                "deleted.line",
                change.node().key().toString(),
                Texts.number(change.node().modifiedIndex()));
    }

    /** A directory comes back as a whole; nobody wants back all that was ever deleted anywhere. */
    @Override
    void choose() {
        if (path.isRoot()) {
            changes().getSelectionModel().clearSelection();
        } else {
            changes().getSelectionModel().selectAll();
        }
        showChosen();
    }

    @Override
    String nothing() {
        return text("deleted.none");
    }

    private List<KeyNode> chosen() {
        return changes().getSelectionModel().getSelectedItems().stream()
                .flatMap(change -> change.prevNode().stream())
                .toList();
    }

    private void showChosen() {
        List<KeyNode> chosen = chosen();
        long bytes = chosen.stream().mapToLong(Subtree::valueBytes).sum();
        summary.setText(texts.join(
                text("deleted.summary", chosen.size(), Texts.number(bytes)),
                chosen.stream().anyMatch(KeyNode::expires) ? text("restore.lease") : ""));
        action().setText(text("deleted.action", chosen.size()));
        action().setDisable(chosen.isEmpty());
    }

    @Override
    protected void send() {
        List<KeyNode> chosen = chosen();
        close();
        bringBack.accept(chosen);
    }
}
