package io.e3fx.app.shell.workspace;

import io.e3fx.app.page.Page;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.ui.PathField;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.SavePrompt;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.files.AtomicFile;
import io.e3fx.files.SaveTarget;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.Node;

/** Saves a value's stored bytes. Only the user can read the file, because the value may be a secret. */
final class SaveValueDialog extends RequestDialog {

    private final Page page;
    private final Texts texts;
    private final Bytes value;
    private final PathField path;
    private final SavePrompt prompt;

    SaveValueDialog(Page page, KeyNode key, Bytes value) {
        super(page.host().window(), Icon.SAVE, page.context().texts(), "saveValue");
        this.page = page;
        this.value = value;
        texts = page.context().texts();
        path = new PathField("value-file", texts);
        prompt = SavePrompt.attach(this, path, texts, page.context().background());
        path.textField().setText(new File(page.host().recentExports().get().folder(), fileName(key)).getPath());
        append(paths(List.of(key.path()), texts), field(texts.get("saveValue.path"), path));
        if (page.cluster().editor().draftKeys().contains(key.path())) {
            append(message(texts.get("saveValue.draft", Texts.number(key.modRevision()))));
        }
        widen();
    }

    /** Other clients choose the key's name, so it must not become a path or a hidden file such as {@code .profile}. */
    private static String fileName(KeyNode key) {
        String name = key.path().name().text().replaceAll("^\\.|[^\\p{L}\\p{N}._-]", "_");
        return name.isEmpty() ? "value" : name;
    }

    @Override
    protected Node firstFocus() {
        return path.textField();
    }

    @Override
    protected void send() {
        path.path()
                .ifPresentOrElse(
                        file -> prompt.confirm(file, false, this::save, this::showError),
                        () -> showError(texts.get("saveValue.noPath")));
    }

    private void save(SaveTarget target) {
        action().setDisable(true);
        page.context().background().run(() -> write(target), report -> {
            action().setDisable(false);
            report.run();
        });
    }

    /** Blocks. Returns an action for the FX thread that reports the outcome. */
    private Runnable write(SaveTarget target) {
        try {
            Path saved = target.write(temporary -> {
                try (AtomicFile file = AtomicFile.open(temporary)) {
                    file.out().write(value.toArray());
                    file.commit();
                }
            });
            return () -> finish(target, saved);
        } catch (IOException failure) {
            ShownErrors.logCause(failure);
            return () -> showError(texts.get("saveValue.failed", ClusterException.reason(failure)));
        }
    }

    private void finish(SaveTarget target, Path saved) {
        close();
        page.host().reportSaved(target, saved, texts.get("saveValue.done", saved), texts);
    }
}
