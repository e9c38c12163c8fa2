package io.e3fx.app.ui.value;

import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PathField;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.stage.Window;

/** Asks for the encryption configuration of a Kubernetes API server, and gives its keys to every view. */
public final class EncryptionPrompt {
    private EncryptionPrompt() {}

    /** A button that shows the prompt. */
    public static Button button(ValueContext context) {
        Button button = new Button(context.texts().get("kubernetes.load"));
        button.getStyleClass().add("load-encryption");
        button.setOnAction(_ -> show(button.getScene().getWindow(), context));
        return Nodes.unshrinkable(button);
    }

    private static void show(Window owner, ValueContext context) {
        Texts texts = context.texts();
        PathField file = new PathField("encryption-file", texts);
        file.addChooser("connect.choose", () -> file.openFile(file.getScene().getWindow()));
        Latest reading = new Latest(context.background());
        Form form = new Form(owner, Icon.KEY, texts, "kubernetes.configuration")
                .input(texts.get("kubernetes.configuration.file"), file)
                .focusing(file.textField())
                .require(file.textField(), () -> file.path().isPresent(), texts.get("export.place.wrong"));
        form.onClosed(reading::cancel);
        form.submit(done -> {
            Path path = file.path().orElseThrow();
            reading.run(() -> read(path, context, done), Runnable::run);
        });
    }

    /** Blocks, and returns what remains to be done on the FX thread. */
    private static Runnable read(Path file, ValueContext context, Consumer<Optional<String>> done) {
        try {
            EncryptionKeys keys = EncryptionKeys.read(file);
            return () -> {
                context.choices().addEncryption(keys);
                done.accept(Optional.empty());
            };
        } catch (InvalidFileException e) {
            return () -> done.accept(Optional.of(e.describe(context.texts())));
        } catch (EncryptionKeys.InvalidException e) {
            return () -> done.accept(Optional.of(e.describe(context.texts())));
        }
    }
}
