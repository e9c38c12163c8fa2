package io.e3fx.app.shell.workspace;

import io.e3fx.app.cluster.health.ClusterChoice;
import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.Notice;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ClusterIdentity.Rollback;
import java.util.Optional;

/**
 * Handles the failures that retrying cannot fix. Addresses of different clusters and rejected credentials each open a
 * dialog, once per failure. A cluster rollback replaces the page, so that the tree and the undo journal hold no
 * revisions from the old history. All actions are deferred while a dialog is open. Confined to the FX thread.
 */
final class ConnectionRecovery {

    private final Page page;
    private final Runnable signIn;
    private final Runnable replacePage;
    private boolean hasPrompted;
    private boolean hasAskedForCluster;

    ConnectionRecovery(Page page, Runnable signIn, Runnable replacePage) {
        this.page = page;
        this.signIn = signIn;
        this.replacePage = replacePage;
    }

    /** Starts a recovery if the status requires one. Call this periodically, but only while the page is visible. */
    void check(ConnectionStatus status, boolean isUserTyping) {
        hasPrompted &= !status.isConnected();
        boolean isSplit = page.session().evidence().survey().isSplit();
        hasAskedForCluster &= isSplit;
        if (isSplit && !hasAskedForCluster && !isDialogOpen()) {
            hasAskedForCluster = true;
            ClusterChoice.ask(page);
        }
        if (isSplit || status.isConnected() || isDialogOpen()) {
            return;
        }
        if (status.needsLogin() && !hasPrompted) {
            hasPrompted = true;
            // The dialog would take the keystrokes, also after a pause. The status line offers to sign in.
            if (!isUserTyping) {
                signIn.run();
            }
        }
        status.rollback().ifPresent(this::reload);
    }

    private void reload(Rollback rollback) {
        replacePage.run();
        String message = rollback.hasCaughtUp() ? "rolledBack.caughtUp" : "rolledBack";
        String text = page.text(message, Texts.number(rollback.fromIndex()), Texts.number(rollback.toIndex()));
        // Show a toast as well as the persistent notice, because a draft's conflict banner may hide the notice.
        page.host().warn(text);
        page.host().notice(page.cluster(), Optional.of(new Notice(text, () -> {}, () -> {})));
    }

    private boolean isDialogOpen() {
        return Dialogs.isAnyOpen(page.host().window());
    }
}
