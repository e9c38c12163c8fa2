package io.e3fx.app.connect.snapshot;

import io.e3fx.app.session.SnapshotSession;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.PathField;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.recovery.Backup;
import java.nio.file.Path;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.stage.Window;

/** Prompts for a snapshot and opens it with a progress bar. Closing the dialog cancels the operation. */
public final class OpenSnapshotDialog extends RequestDialog {

    private final long revision;
    private final char separator;
    private final Background background;
    private final Texts texts;
    private final Consumer<SnapshotSession> show;
    private final PathField path;
    private final BackupTask opening;

    /**
     * Creates the dialog.
     *
     * @param revision where the recovery of a data directory stops, or {@link Backup#NEWEST}
     * @param separator the character between the segments of a key
     * @param show receives the session, and is responsible for closing it
     */
    public OpenSnapshotDialog(
            Window owner,
            long revision,
            char separator,
            Background background,
            Texts texts,
            Consumer<SnapshotSession> show) {
        super(owner, Icon.DIRECTORY_OPEN, texts, "snapshot.open");
        this.revision = revision;
        this.separator = separator;
        this.background = background;
        this.texts = texts;
        this.show = show;
        path = new PathField("snapshot-path", texts);
        path.addChooser("snapshot.open.file", () -> path.openFile(owner));
        path.addChooser("snapshot.open.directory", () -> path.openFolder(owner));
        opening = new BackupTask(background, texts, new BackupTexts(texts)::failure, problem -> {
            showError(problem);
            path.textField().requestFocus();
        });
        opening.runningProperty().subscribe(isRunning -> {
            path.setDisable(isRunning);
            action().setDisable(isRunning);
        });
        String sentence = revision == Backup.NEWEST
                ? texts.get("snapshot.open.sentence")
                : texts.get("snapshot.open.revision", String.valueOf(revision));
        append(message(sentence), field(texts.get("snapshot.open.path"), path), opening.bar());
        widen();
        onClosed(opening::cancel);
    }

    /** Shows the dialog, and starts to open this file. */
    public void open(Path file) {
        path.textField().setText(file.toAbsolutePath().normalize().toString());
        show();
        send();
    }

    @Override
    protected Node firstFocus() {
        return path.textField();
    }

    @Override
    protected void send() {
        path.path().ifPresentOrElse(this::start, () -> showError(texts.get("snapshot.error.path")));
    }

    private void start(Path file) {
        showError("");
        opening.start(
                progress -> SnapshotSession.open(file, revision, separator, background.scheduler(), progress),
                session -> {
                    close();
                    show.accept(session);
                },
                SnapshotSession::close);
    }
}
