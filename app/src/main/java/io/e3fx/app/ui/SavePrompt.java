package io.e3fx.app.ui;

import io.e3fx.files.SaveTarget;
import io.e3fx.files.SaveTarget.Existing;
import io.e3fx.icons.Icon;
import io.e3fx.text.Sizes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.stage.FileChooser;
import javafx.stage.Window;
import javafx.util.Subscription;

/**
 * Turns a typed or chosen path into a {@link SaveTarget}, and asks before an existing file is replaced. Every feature
 * that saves a file for the user goes through it. Confined to the FX thread.
 */
public final class SavePrompt implements AutoCloseable {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    private final Supplier<Window> owner;
    private final Texts texts;
    private final Background background;
    private Optional<SaveTarget> chosen = Optional.empty();
    private Subscription inspection = Subscription.EMPTY;

    /**
     * Creates a prompt.
     *
     * @param owner the window in which the path is entered, which is blocked during a question
     */
    public SavePrompt(Supplier<Window> owner, Texts texts, Background background) {
        this.owner = owner;
        this.texts = texts;
        this.background = background;
    }

    /** Gives a dialog's path field its Choose button, and returns the prompt, which closes with the dialog. */
    public static SavePrompt attach(RequestDialog dialog, PathField field, Texts texts, Background background) {
        SavePrompt prompt = new SavePrompt(dialog::window, texts, background);
        field.addChooser("connect.choose", () -> prompt.choose(field));
        dialog.onClosed(prompt::close);
        return prompt;
    }

    /** Shows the system's Save dialog. That dialog asks about an existing file, so {@link #confirm} does not ask again. */
    public void choose(FileChooser chooser, Consumer<Path> selected) {
        File file = chooser.showSaveDialog(owner.get());
        if (file != null) {
            Path path = file.toPath();
            inspect(path, target -> {
                chosen = Optional.of(target);
                selected.accept(path);
            });
        }
    }

    /** Shows the system's Save dialog, and puts the selected path in the field. */
    private void choose(PathField field) {
        FileChooser chooser = field.path()
                .map(Path::getParent)
                .map(Path::toFile)
                .map(PathField::chooserIn)
                .orElseGet(FileChooser::new);
        field.path().map(Path::getFileName).ifPresent(name -> chooser.setInitialFileName(name.toString()));
        choose(chooser, path -> field.textField().setText(path.toString()));
    }

    /**
     * Asks if saving to the path would replace a file.
     *
     * @param isFolder whether a folder is saved, which never replaces anything
     * @param stopped receives the reason why the path cannot be used, or an empty text if the user has declined
     */
    public void confirm(Path path, boolean isFolder, Consumer<SaveTarget> confirmed, Consumer<String> stopped) {
        inspect(path, target -> {
            Optional<Existing> existing = target.replaced();
            if (existing.isPresent() && (isFolder || !existing.get().isFile())) {
                stopped.accept(texts.get("save.exists"));
            } else if (existing.isEmpty() || chosen.equals(Optional.of(target))) {
                confirmed.accept(target);
            } else {
                question(path, existing.get())
                        .ask(() -> target, answer -> answer.ifPresentOrElse(confirmed, () -> stopped.accept("")));
            }
        });
    }

    /** Explains why a file was saved under another name than the target's; empty if it was not. */
    public static String renamed(SaveTarget target, Path saved, Texts texts) {
        return saved.equals(target.path())
                ? ""
                : texts.get("save.renamed", target.path().getFileName());
    }

    /** Ignores a pending inspection, so that nothing is saved after the user has cancelled. */
    @Override
    public void close() {
        inspection.unsubscribe();
    }

    private Form question(Path path, Existing file) {
        String modified = TIME.format(file.modified().atZone(ZoneId.systemDefault()));
        return new Form(
                        owner.get(),
                        Icon.WARNING,
                        texts,
                        "save.replace",
                        path.getFileName(),
                        Sizes.text(file.bytes()),
                        modified)
                .destructive()
                .add(Nodes.paragraph(path.toString(), "dialog-path"));
    }

    private void inspect(Path path, Consumer<SaveTarget> done) {
        inspection.unsubscribe();
        inspection = background.runInterruptibly(
                () -> {
                    try {
                        return SaveTarget.replacing(path);
                    } catch (IOException _) {
                        // Writing will report the problem.
                        return SaveTarget.keeping(path);
                    }
                },
                done);
    }
}
