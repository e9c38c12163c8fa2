package io.e3fx.app.local;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.LossesView;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PathField;
import io.e3fx.app.ui.ReadOptionsField;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.formats.SpooledFile;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/**
 * The input for the file of keys that seeds a new cluster. The file is read before the dialog closes, so that the user
 * can correct errors.
 */
final class SeedField extends VBox {

    private final PathField file;
    private final ReadOptionsField options;
    private final Label note = Nodes.paragraph("", "dialog-sentence");
    private final LossesView losses;
    private final Latest reading;
    private final Texts texts;
    private Optional<SpooledFile> keys = Optional.empty();

    SeedField(Window owner, Background background, Texts texts) {
        this.texts = texts;
        reading = new Latest(background);
        losses = new LossesView(texts);
        file = new PathField("new-cluster-seed", texts);
        file.addChooser("snapshot.open.file", () -> file.openFile(owner));
        file.textField().textProperty().subscribe(_ -> discard());
        options = new ReadOptionsField(file, texts);
        options.onChange(this::discard);
        file.textField().textProperty().subscribe(text -> Nodes.show(options, !text.isBlank()));
        note.setId("new-cluster-seed-note");
        VBox field = RequestDialog.field(texts.get("newCluster.seed"), file);
        field.getChildren().addAll(options, losses, note);
        getChildren().add(field);
    }

    boolean needsReading() {
        return keys.isEmpty() && !file.textField().getText().isBlank();
    }

    /**
     * Reads the file and then runs {@code proceed}. If parts of the file cannot be imported, shows them to the user
     * instead of proceeding.
     */
    void read(Runnable proceed, Consumer<String> showError) {
        Optional<Path> path = file.path();
        if (path.isEmpty()) {
            showError.accept(texts.get("import.missing"));
            return;
        }
        show(texts.get("newCluster.seed.reading"));
        ReadOptionsField.Input input = options.input();
        reading.<Runnable>request(
                () -> {
                    try {
                        SpooledFile read = new SpooledFile(path.get(), "", TreePath.SLASH, input.parse());
                        return () -> accept(read, proceed);
                    } catch (InvalidFileException e) {
                        return () -> {
                            show("");
                            showError.accept(e.describe(texts));
                        };
                    }
                },
                Runnable::run,
                failure -> {
                    show("");
                    showError.accept(texts.get("problem.defect", failure.details()));
                });
    }

    private void accept(SpooledFile read, Runnable proceed) {
        keys = Optional.of(read);
        losses.show(read.losses());
        boolean isComplete = read.losses().equals(Losses.NONE);
        show(isComplete ? "" : texts.get("newCluster.seed.anyway"));
        if (isComplete) {
            proceed.run();
        }
    }

    /** Hands over the keys that were read from the file, and forgets them. The caller must close the result. */
    Optional<SpooledFile> take() {
        Optional<SpooledFile> taken = keys;
        keys = Optional.empty();
        return taken;
    }

    void discard() {
        reading.cancel();
        losses.show(Losses.NONE);
        take().ifPresent(SpooledFile::close);
        show("");
    }

    private void show(String text) {
        note.setText(text);
        Nodes.show(note, !text.isEmpty());
    }
}
