package io.e3fx.app.local;

import io.e3fx.app.connect.snapshot.BackupTask;
import io.e3fx.app.connect.snapshot.BackupTexts;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.PathField;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.launcher.recovery.Backup;
import io.e3fx.snapshot.LaterWrites;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/** The backup from which a new or reset cluster starts. It recovers a data directory, and shows what may be missing. */
final class BackupField extends VBox {

    private record Opened(Backup backup, LaterWrites laterWrites) {}

    private final Texts texts;
    private final FieldError error;
    private final PathField path;
    private final Banner recovery = new Banner();
    private final Banner laterWrites = new Banner();
    private final Banner v2Loss = new Banner();
    private final BooleanProperty warning = new SimpleBooleanProperty();
    private final BackupTask reading;
    private long revision;
    private Optional<Backup> backup = Optional.empty();

    /**
     * Creates the field.
     *
     * @param suggestedRevision applies until the user changes the path
     */
    BackupField(
            Window owner,
            String idPrefix,
            String label,
            Optional<Path> suggested,
            long suggestedRevision,
            Background background,
            Texts texts) {
        this.texts = texts;
        path = new PathField(idPrefix + "-from", texts);
        error = new FieldError(path.textField());
        revision = suggestedRevision;
        reading = new BackupTask(background, texts, new BackupTexts(texts)::failure, error::show);
        reading.bar().managedProperty().bind(reading.runningProperty());
        path.textField().setText(suggested.map(Path::toString).orElse(""));
        path.addChooser("snapshot.open.file", () -> path.openFile(owner));
        path.addChooser("snapshot.open.directory", () -> path.openFolder(owner));
        path.textField().textProperty().subscribe(() -> {
            revision = Backup.NEWEST;
            discard();
        });
        laterWrites.setId(idPrefix + "-later-writes");
        getStyleClass().add("dialog-body");
        getChildren()
                .addAll(RequestDialog.field(label, path), error.node(), reading.bar(), recovery, laterWrites, v2Loss);
    }

    FieldError error() {
        return error;
    }

    /** Whether a warning is shown. */
    ObservableValue<Boolean> warningProperty() {
        return warning;
    }

    void warnOfV2Loss() {
        v2Loss.display(Banner.Tone.WARNING, texts.get("resetCluster.noV2"), texts.get("resetCluster.losesV2"));
        warning.set(true);
    }

    boolean warnsOfV2Loss() {
        return v2Loss.isVisible();
    }

    boolean needsReading() {
        return backup.isEmpty() && !path.textField().getText().isBlank();
    }

    /** Reads the backup, and then runs the action, unless there is a warning that the user must see first. */
    void read(Runnable ifComplete) {
        long wanted = revision;
        path.path()
                .ifPresentOrElse(
                        file -> reading.start(
                                progress -> open(file, wanted, progress),
                                opened -> show(opened, ifComplete),
                                opened -> opened.backup().close()),
                        () -> error.show(texts.get("snapshot.error.path")));
    }

    private static Opened open(Path file, long revision, DoubleConsumer progress)
            throws IOException, InterruptedException {
        Backup backup =
                revision == Backup.NEWEST ? Backup.open(file, progress) : Backup.recover(file, revision, progress);
        return new Opened(backup, backup.report().isPresent() ? new LaterWrites.None() : LaterWrites.of(file));
    }

    private void show(Opened opened, Runnable ifComplete) {
        error.clear();
        backup = Optional.of(opened.backup());
        opened.backup().report().ifPresent(report -> new BackupTexts(texts).show(recovery, report));
        opened.backup().refusal().ifPresent(refusal -> new BackupTexts(texts).show(recovery, refusal));
        new BackupTexts(texts).show(laterWrites, opened.laterWrites());
        warning.set(laterWrites.isVisible()
                || (recovery.isVisible() && recovery.toneProperty().get() != Banner.Tone.INFO));
        if (!warning.get()) {
            ifComplete.run();
        }
    }

    Optional<Path> enteredPath() {
        return path.path();
    }

    /** Returns the file to restore, once the backup has been read. */
    Optional<Path> file() {
        return backup.map(Backup::file);
    }

    /** Hands the file over to the caller, who runs the returned action to release it. */
    Runnable take() {
        Optional<Backup> taken = backup;
        backup = Optional.empty();
        return () -> taken.ifPresent(Backup::close);
    }

    void discard() {
        reading.cancel();
        take().run();
        recovery.hide();
        laterWrites.hide();
        v2Loss.hide();
        warning.set(false);
    }
}
