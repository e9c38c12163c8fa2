package io.e3fx.app.local;

import io.e3fx.app.page.WindowHost;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.WriteGate;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.FreshStart;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.SavedCluster;
import io.e3fx.launcher.recovery.Backup;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ToggleGroup;

/** Empties a local cluster, or returns it to a snapshot. The members stop only after the file has passed its checks. */
public final class ResetDialog extends RequestDialog {

    private record Checked(FreshStart start, boolean mayLoseV2Keys) {}

    private final LocalViewModel cluster;
    private final Consumer<Boolean> done;
    private final RadioButton toSnapshot;
    private final BackupField backup;
    private final InputCheck checking;
    private final WindowHost host;
    private final Texts texts;
    private boolean isClosed;

    /**
     * Creates the dialog, with the empty cluster selected.
     *
     * @param done receives whether the cluster was running, after a successful reset
     */
    public ResetDialog(
            WindowHost host,
            LocalViewModel cluster,
            WriteGate gate,
            Optional<Path> suggested,
            Background background,
            Texts texts,
            Consumer<Boolean> done) {
        super(host.window(), Icon.DELETE, texts, "resetCluster", cluster.name());
        this.host = host;
        this.cluster = cluster;
        this.texts = texts;
        this.done = done;
        checking = new InputCheck(this, background, texts);
        Controls ids = new Controls(texts, "reset");
        RadioButton empty = ids.id("empty", new RadioButton(texts.get("resetCluster.empty")));
        toSnapshot = ids.id("snapshot", new RadioButton(texts.get("resetCluster.snapshot")));
        new ToggleGroup().getToggles().addAll(empty, toSnapshot);
        empty.setSelected(true);
        backup = new BackupField(
                host.window(), "reset", texts.get("snapshot.open.path"), suggested, Backup.NEWEST, background, texts);
        toSnapshot.selectedProperty().subscribe(isSelected -> {
            backup.discard();
            backup.error().clear();
            backup.setDisable(!isSelected);
        });
        backup.warningProperty()
                .subscribe(warns -> action().setText(
                                texts.get(warns ? "resetCluster.anyway" : "resetCluster.action", cluster.name())));
        append(
                message(texts.get("resetCluster.sentence")),
                message(texts.get("resetCluster.watchers")),
                empty,
                toSnapshot,
                backup);
        widen();
        markDestructive();
        writesThrough(gate, Impact.BULK);
        onClosed(backup::discard);
        onClosed(() -> isClosed = true);
    }

    public void showWithSnapshotSelected() {
        toSnapshot.setSelected(true);
        show();
    }

    @Override
    protected void send() {
        showError("");
        if (toSnapshot.isSelected() && backup.file().isEmpty()) {
            backup.read(this::send);
            return;
        }
        KnownCluster known = new KnownCluster(cluster.folder());
        ClusterSpec spec = backup.file()
                .map(SavedCluster::new)
                .map(ClusterSpec.ANY::withSnapshot)
                .orElse(ClusterSpec.ANY);
        Optional<Path> entered = backup.enteredPath().filter(_ -> toSnapshot.isSelected());
        action().setDisable(true);
        content().setDisable(true);
        checking.run(() -> check(known, spec, entered), checked -> resetOrWarn(checked, entered), this::failed);
    }

    private static Checked check(KnownCluster known, ClusterSpec spec, Optional<Path> entered)
            throws ClusterException, InterruptedException {
        FreshStart checked = FreshStart.check(known, spec);
        // The spec may name a recovered copy.
        if (entered.isPresent()) {
            FreshStart.requireOutside(known, entered.get());
        }
        return new Checked(checked, checked.mayLoseV2Keys());
    }

    private void resetOrWarn(Checked checked, Optional<Path> entered) {
        if (checked.mayLoseV2Keys() && !backup.warnsOfV2Loss()) {
            backup.warnOfV2Loss();
            content().setDisable(false);
            action().setDisable(false);
            return;
        }
        reset(checked.start(), entered);
    }

    private void reset(FreshStart checked, Optional<Path> entered) {
        boolean wasRunning = cluster.state().isRunning();
        Runnable release = backup.take();
        cancelButton().setDisable(true);
        Consumer<Optional<String>> logged = cluster.log()
                .begin(entered.map(file -> texts.get("localLog.restore", file)).orElse(texts.get("localLog.reset")));
        cluster.reset(checked, problem -> {
            logged.accept(problem);
            release.run();
            if (problem.isPresent()) {
                failed(problem.get());
                return;
            }
            close();
            host.toast(entered.map(file ->
                            texts.get("resetCluster.restored", cluster.name(), String.valueOf(file.getFileName())))
                    .orElseGet(() -> texts.get("resetCluster.done", cluster.name())));
            done.accept(wasRunning);
        });
    }

    private void failed(String problem) {
        if (isClosed) {
            host.warn(problem);
            return;
        }
        content().setDisable(false);
        cancelButton().setDisable(false);
        // The user may repair or replace the file.
        backup.discard();
        showError(problem);
    }
}
