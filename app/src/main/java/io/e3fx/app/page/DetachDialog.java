package io.e3fx.app.page;

import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.kv.KeyNode;
import io.e3fx.client.lease.Lease;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.plan.TtlRequests;
import javafx.stage.Window;

/** Warns that changing a TTL detaches a key from its lease. */
final class DetachDialog extends RequestDialog {

    private final Runnable change;

    /** Creates the dialog. The warning names one of the selected keys that has a lease, if such a key is known. */
    DetachDialog(Window owner, TtlRequests.Expiring leased, Texts texts, Runnable change) {
        super(owner, Icon.WARNING, texts.get("detach.title"), texts.get("detach.action"), texts.get("cancel"));
        this.change = change;
        markDestructive();
        content().getChildren().add(message(warning(leased, texts)));
    }

    private static String warning(TtlRequests.Expiring leased, Texts texts) {
        if (leased.first().isEmpty()) {
            return texts.get("detach.any");
        }
        KeyNode key = leased.first().get();
        return texts.join(
                texts.get("detach.sentence", key.key().toString(), Lease.name(key.lease())),
                leased.hasUnread() ? texts.get("detach.others") : "");
    }

    @Override
    protected void send() {
        close();
        change.run();
    }
}
