package io.e3fx.app.shell.workspace;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.Nodes;
import io.e3fx.client.ApiVersion;
import javafx.scene.control.TextInputControl;
import javafx.stage.PopupWindow;
import javafx.stage.Window;

/**
 * Switches from an empty v3 keyspace to v2 when the first v2 key arrives. If the user is busy at that moment, it does not
 * switch later either, because the dialog or menu may have started a v3 write.
 */
final class FirstV2Key {

    private FirstV2Key() {}

    static void follow(Page page, CenterPane center, CommandTable commands, SettingsStore settings) {
        if (page.session().access().api() == ApiVersion.V2) {
            return;
        }
        Runnable switchIfIdle = () -> {
            boolean isLookedAt =
                    center.showsEmptyKeyspace() && Nodes.onScreen(center).getValue();
            ConnectionSettings v2 = page.session().access().with(ApiVersion.V2);
            boolean hasSelectedV3 = settings.withLastKeyspace(v2).api() == ApiVersion.V3;
            if (isLookedAt && !hasSelectedV3 && !isBusy(page.host().window())) {
                commands.run(AppCommand.OTHER_API);
            }
        };
        // The v2 count can arrive before the listing that shows v3 to be empty.
        page.scope().add(page.counts().when(center.isListedProperty()).subscribe((before, now) -> {
            // A remote cluster that had v2 keys from the start was opened in v3 on purpose.
            boolean wasEmpty = before.of(ApiVersion.V2).isPresent()
                    ? before.nonEmpty(ApiVersion.V2).isEmpty()
                    : page.cluster().localCluster().isPresent();
            if (wasEmpty && now.nonEmpty(ApiVersion.V2).isPresent()) {
                // A switch changes the counts, which are still notifying their listeners.
                page.context().background().mailbox().post(switchIfIdle);
            }
        }));
    }

    private static boolean isBusy(Window window) {
        boolean hasMenu =
                Window.getWindows().stream().anyMatch(open -> open instanceof PopupWindow popup && popup.isAutoHide());
        boolean isTyping = window.getScene().getFocusOwner() instanceof TextInputControl field && field.getLength() > 0;
        return hasMenu || isTyping || Dialogs.isAnyOpen(window);
    }
}
