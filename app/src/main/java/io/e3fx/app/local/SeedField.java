package io.e3fx.app.local;

import io.e3fx.app.session.connection.ShownErrors;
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
import io.e3fx.launcher.cluster.Seeding;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/**
 * The input for the file of keys that seeds a new cluster. The file is read before the dialog closes, so that the user
 * can correct errors.
 */
final class SeedField extends VBox {

    private record Read(SpooledFile keys, SeededRequest.Source source) {}

    private final Optional<Path> unfinished;
    private final FieldError error;
    private final PathField file;
    private final ReadOptionsField options;
    private final Label note = Nodes.hiddenWhenEmpty(Nodes.paragraph("", "dialog-sentence"));
    private final LossesView losses;
    private final Latest reading;
    private final Texts texts;
    private Optional<Read> read = Optional.empty();

    /**
     * Creates the field.
     *
     * @param unfinished the directory of the cluster whose seed is required; empty for a new cluster
     */
    SeedField(Window owner, Optional<Path> unfinished, Background background, Texts texts) {
        this.unfinished = unfinished;
        this.texts = texts;
        reading = new Latest(background);
        losses = new LossesView(texts);
        file = new PathField("new-cluster-seed", texts);
        error = new FieldError(file.textField());
        file.addChooser("snapshot.open.file", () -> file.openFile(owner));
        file.textField().textProperty().subscribe(_ -> discard());
        options = new ReadOptionsField(file, texts);
        options.onChange(this::discard);
        file.textField().textProperty().subscribe(text -> Nodes.show(options, !text.isBlank()));
        note.setId("new-cluster-seed-note");
        VBox field =
                RequestDialog.field(texts.get(unfinished.isPresent() ? "finishSeed.field" : "newCluster.seed"), file);
        field.getChildren().addAll(error.node(), options, losses, note);
        getChildren().add(field);
    }

    TextField input() {
        return file.textField();
    }

    boolean needsReading() {
        return read.isEmpty() && (unfinished.isPresent() || !input().getText().isBlank());
    }

    /**
     * Reads the file and then runs {@code proceed}. If parts of the file cannot be imported, shows them to the user
     * instead of proceeding.
     */
    void read(Runnable proceed) {
        Optional<Path> path = file.path();
        if (path.isEmpty() || input().getText().isBlank()) {
            error.show(texts.get("import.missing"));
            return;
        }
        note.setText(texts.get("newCluster.seed.reading"));
        ReadOptionsField.Input input = options.input();
        SeededRequest.Source source = () -> new SpooledFile(path.get(), "", TreePath.SLASH, input.parse());
        reading.<Runnable>request(
                () -> check(source, proceed),
                Runnable::run,
                failure -> reject(texts.get("problem.defect", failure.details())));
    }

    /** Reads the keys, and returns what to do on the FX thread. Blocks. */
    private Runnable check(SeededRequest.Source source, Runnable proceed) {
        SpooledFile keys;
        try {
            keys = source.read();
        } catch (InvalidFileException e) {
            return () -> reject(e.describe(texts));
        }
        try {
            if (unfinished.isPresent()) {
                Seeding.requireSeedOf(unfinished.get(), keys);
            }
            return () -> accept(new Read(keys, source), proceed);
        } catch (ClusterException _) {
            keys.close();
            return () -> reject(texts.get("finishSeed.otherKeys"));
        } catch (IOException e) {
            ShownErrors.logCause(e);
            keys.close();
            return () -> reject(ClusterException.reason(e));
        }
    }

    private void reject(String message) {
        note.setText("");
        error.show(message);
    }

    private void accept(Read checked, Runnable proceed) {
        read = Optional.of(checked);
        error.clear();
        losses.show(checked.keys().losses());
        boolean isComplete = checked.keys().losses().equals(Losses.NONE);
        note.setText(isComplete ? "" : texts.get("newCluster.seed.anyway"));
        if (isComplete) {
            proceed.run();
        }
    }

    /** Adds the keys that were read, if any, to the request, which then owns them. */
    ClusterRequest addTo(ClusterRequest request) {
        if (read.isEmpty()) {
            return request;
        }
        Read taken = read.get();
        read = Optional.empty();
        return new SeededRequest(request, taken.keys(), taken.source(), texts);
    }

    void discard() {
        reading.cancel();
        losses.show(Losses.NONE);
        read.ifPresent(unused -> unused.keys().close());
        read = Optional.empty();
        error.clear();
        note.setText("");
    }
}
