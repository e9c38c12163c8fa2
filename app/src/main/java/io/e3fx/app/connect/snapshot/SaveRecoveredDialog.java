package io.e3fx.app.connect.snapshot;

import io.e3fx.app.session.SnapshotSummary;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.PathField;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.SavePrompt;
import io.e3fx.app.ui.Texts;
import io.e3fx.files.AtomicFile;
import io.e3fx.files.SaveTarget;
import io.e3fx.files.TemporaryPath;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.recovery.Backup;
import io.e3fx.snapshot.SnapshotFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.function.DoubleConsumer;
import javafx.scene.Node;
import javafx.stage.Window;

/** Saves the state that a recovered tab shows. Closing the dialog cancels the operation. */
final class SaveRecoveredDialog extends RequestDialog {

    private final Path source;
    private final SnapshotFile recovered;
    private final Texts texts;
    private final BiConsumer<SaveTarget, Path> saved;
    private final PathField path;
    private final SavePrompt prompt;
    private final BackupTask saving;

    /**
     * Creates the dialog.
     *
     * @param saved receives the target, and the path at which the file was saved
     */
    SaveRecoveredDialog(
            Window owner,
            SnapshotSummary snapshot,
            SnapshotFile recovered,
            Background background,
            Texts texts,
            BiConsumer<SaveTarget, Path> saved) {
        super(owner, Icon.SAVE, texts, "recovered.save");
        this.source = snapshot.path();
        this.recovered = recovered;
        this.texts = texts;
        this.saved = saved;
        path = new PathField("recovered-path", texts);
        prompt = SavePrompt.attach(this, path, texts, background);
        path.textField()
                .setText(new File(System.getProperty("user.home"), "recovered-" + snapshot.revision() + ".db")
                        .getPath());
        saving = new BackupTask(
                background,
                texts,
                e -> texts.get("recovered.save.failed", ClusterException.reason(e)),
                this::showError);
        saving.runningProperty().subscribe(action()::setDisable);
        append(
                message(texts.get("recovered.save.sentence", String.valueOf(snapshot.revision()))),
                field(texts.get("recovered.save.path"), path),
                saving.bar());
        widen();
        onClosed(saving::cancel);
    }

    @Override
    protected Node firstFocus() {
        return path.textField();
    }

    @Override
    protected void send() {
        path.path().ifPresentOrElse(this::confirm, () -> showError(texts.get("snapshot.error.path")));
    }

    private void confirm(Path file) {
        showError("");
        saving.start(_ -> Backup.isChangedBy(source, file), changesSource -> {
            if (changesSource) {
                showError(texts.get("recovered.save.source"));
            } else {
                prompt.confirm(file, false, this::save, this::showError);
            }
        });
    }

    private void save(SaveTarget target) {
        saving.start(progress -> write(target, progress), file -> {
            close();
            saved.accept(target, file);
        });
    }

    private Path write(SaveTarget target, DoubleConsumer progress) throws IOException, InterruptedException {
        try (TemporaryPath temporary = target.temporary();
                AtomicFile file = AtomicFile.open(temporary.path())) {
            recovered.copyTo(file.out(), progress);
            file.commit();
            return target.moveFrom(temporary.path());
        }
    }
}
