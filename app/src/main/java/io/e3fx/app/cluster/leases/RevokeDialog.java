package io.e3fx.app.cluster.leases;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Key;
import io.e3fx.client.lease.Lease;
import io.e3fx.icons.Icon;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.stage.Window;

/** Confirms revoking a lease, and lists the keys that will be deleted with it. */
final class RevokeDialog extends RequestDialog {

    /** Users would not read a longer list. */
    private static final int MAX_LISTED_KEYS = 100;

    private final Runnable revoke;

    /**
     * Creates the dialog.
     *
     * @param message explains what happens to the keys
     */
    RevokeDialog(Window owner, Lease lease, String message, Texts texts, Runnable revoke) {
        super(
                owner,
                Icon.DELETE,
                texts.get("revoke.title", lease.name()),
                texts.get("revoke.action", lease.keyCount()),
                texts.get("cancel"));
        this.revoke = revoke;
        markDestructive();
        Label about = Nodes.paragraph(message, "dialog-sentence");
        about.setId("revoke-sentence");
        content().getChildren().add(about);
        if (lease.keyCount() > 0) {
            content().getStyleClass().add("past");
            content().getChildren().add(keys(lease, texts));
        }
    }

    private static ListView<String> keys(Lease lease, Texts texts) {
        ListView<String> keys = new ListView<>();
        keys.setId("revoke-keys");
        keys.setAccessibleText(texts.get("leases.keys"));
        lease.keys().stream().limit(MAX_LISTED_KEYS).map(Key::toString).forEach(keys.getItems()::add);
        int more = lease.keyCount() - keys.getItems().size();
        if (more > 0) {
            keys.getItems().add(texts.get("transfer.more", more));
        }
        return keys;
    }

    @Override
    protected void send() {
        close();
        revoke.run();
    }
}
