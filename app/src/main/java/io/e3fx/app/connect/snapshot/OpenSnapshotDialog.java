package io.e3fx.app.connect.snapshot;

import io.e3fx.app.session.SnapshotSession;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.PathField;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.Ticker;
import io.e3fx.icons.Icon;
import io.e3fx.snapshot.SnapshotException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.ProgressBar;
import javafx.stage.Window;
import javafx.util.Subscription;

/** Prompts for a snapshot and opens it with a progress bar. Closing the dialog cancels the operation. */
public final class OpenSnapshotDialog extends RequestDialog {

    private static final Duration TICK = Duration.ofMillis(100);

    private final char separator;
    private final Background background;
    private final Texts texts;
    private final Consumer<SnapshotSession> show;
    private final PathField path;
    private final ProgressBar progress = new ProgressBar(0);
    private final Ticker ticking;
    private volatile double completedFraction;
    private Subscription opening = Subscription.EMPTY;

    /**
     * Creates the dialog.
     *
     * @param separator the character between the segments of a key
     * @param show receives the session, and is responsible for closing it
     */
    public OpenSnapshotDialog(
            Window owner, char separator, Background background, Texts texts, Consumer<SnapshotSession> show) {
        super(owner, Icon.DIRECTORY_OPEN, texts, "snapshot.open");
        this.separator = separator;
        this.background = background;
        this.ticking = new Ticker(background.scheduler(), TICK, this::showProgress);
        this.texts = texts;
        this.show = show;
        path = new PathField("snapshot-path", texts);
        path.addChooser("snapshot.open.file", () -> path.openFile(owner));
        path.addChooser("snapshot.open.directory", () -> path.openFolder(owner));
        progress.setId("snapshot-progress");
        progress.setMaxWidth(Double.MAX_VALUE);
        progress.setAccessibleText(texts.get("snapshot.open.progress"));
        progress.setVisible(false);
        append(message(texts.get("snapshot.open.sentence")), field(texts.get("snapshot.open.path"), path), progress);
        widen();
        onClosed(() -> {
            ticking.stop();
            opening.unsubscribe();
        });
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
        setBusy(true);
        CompletableFuture<SnapshotSession> opened = new CompletableFuture<>();
        Consumer<Optional<String>> finish = problem -> {
            opening = Subscription.EMPTY;
            setBusy(false);
            problem.ifPresentOrElse(this::showError, () -> {
                close();
                show.accept(opened.join());
            });
        };
        Subscription work = background.request(
                () -> read(file, opened),
                finish,
                failure -> finish.accept(Optional.of(texts.get("problem.defect", failure.details()))));
        // On cancellation, close the session in case the file has already been opened.
        opening = work.and(() -> {
            var _ = opened.thenAccept(SnapshotSession::close);
        });
    }

    /** Opens the file. Returns the error message, if any. */
    private Optional<String> read(Path file, CompletableFuture<SnapshotSession> opened) throws InterruptedException {
        if (!Files.exists(file)) {
            return Optional.of(texts.get("snapshot.error.missing"));
        }
        try {
            opened.complete(
                    SnapshotSession.open(file, separator, background.scheduler(), share -> completedFraction = share));
            return Optional.empty();
        } catch (SnapshotException e) {
            return Optional.of(texts.get("snapshot.error." + e.reason(), e.candidates()));
        } catch (IOException e) {
            return Optional.of(texts.get("snapshot.error.unreadable", String.valueOf(e.getMessage())));
        }
    }

    private void setBusy(boolean isBusy) {
        completedFraction = 0;
        showProgress();
        progress.setVisible(isBusy);
        path.setDisable(isBusy);
        action().setDisable(isBusy);
        ticking.setPlaying(isBusy);
        if (!isBusy) {
            path.textField().requestFocus();
        }
    }

    private void showProgress() {
        progress.setProgress(completedFraction);
    }
}
