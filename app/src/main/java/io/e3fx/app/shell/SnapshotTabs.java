package io.e3fx.app.shell;

import io.e3fx.app.connect.snapshot.OpenSnapshotDialog;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.shell.workspace.ClusterPages;
import io.e3fx.app.ui.Texts;
import io.e3fx.launcher.recovery.Backup;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.stage.Window;

/** Opens snapshots, members' databases and data directories in read-only tabs. Confined to the FX thread. */
record SnapshotTabs(
        Window window,
        ClusterTabs tabs,
        PageFactory factory,
        LocalCommands local,
        SettingsStore settingsStore,
        PageContext context) {

    void open(Path file, long revision) {
        dialog(revision, settingsStore.separator(), context.texts(), _ -> tabs.focusPage())
                .open(file);
    }

    /** Asks for a file, and opens it. */
    void choose() {
        dialog(Backup.NEWEST, settingsStore.separator(), context.texts(), _ -> tabs.focusPage())
                .show();
    }

    /** Asks for a file from which to restore the cluster's keys. */
    void chooseFor(ShownCluster cluster, Optional<Path> suggested, Consumer<ShownCluster> opened) {
        OpenSnapshotDialog dialog = dialog(
                Backup.NEWEST,
                cluster.session().access().separator(),
                context.texts().variant("restore"),
                opened);
        suggested.ifPresent(dialog::suggest);
        cluster.localCluster().ifPresent(known -> dialog.offerReset(file -> local.resetTo(known.name(), file)));
        dialog.show();
    }

    private OpenSnapshotDialog dialog(long revision, char separator, Texts texts, Consumer<ShownCluster> opened) {
        Consumer<Path> startCopy = file -> local.create(Optional.of(file), Backup.NEWEST);
        return new OpenSnapshotDialog(window, revision, separator, context.background(), texts, startCopy, snapshot -> {
            ClusterPages pages = factory.create(snapshot);
            tabs.openSnapshot(snapshot.summary(), pages);
            opened.accept(pages.shown().cluster());
        });
    }
}
