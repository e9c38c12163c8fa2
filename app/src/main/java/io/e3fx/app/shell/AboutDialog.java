package io.e3fx.app.shell;

import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.control.ButtonType;
import javafx.scene.control.Dialog;
import javafx.scene.control.TextArea;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/** Describes the app and lists its bundled libraries. */
final class AboutDialog {

    /** Packaged builds have this file next to the member jars; source builds do not. */
    private static final String LICENCES = "licences.txt";

    private AboutDialog() {}

    static void show(Window owner, PageContext context) {
        context.background().run(AboutDialog::licences, licences -> show(owner, context.texts(), licences));
    }

    private static Optional<String> licences() {
        try {
            return Optional.of(Files.readString(NodeRuntime.find().nodeLib().resolveSibling(LICENCES)));
        } catch (ClusterException | IOException _) {
            return Optional.empty();
        }
    }

    /** Empty unless the app runs from a packaged build. */
    private static String version() {
        return Objects.requireNonNullElse(AboutDialog.class.getPackage().getImplementationVersion(), "");
    }

    private static void show(Window owner, Texts texts, Optional<String> licences) {
        Dialog<ButtonType> about = Dialogs.create(owner);
        about.setTitle(texts.get("about.title"));
        about.getDialogPane().getButtonTypes().setAll(ButtonType.CLOSE);
        VBox words = new VBox(
                Nodes.label((texts.get("app.name") + " " + version()).strip(), "dialog-title"),
                Nodes.label(texts.get("about.text"), "dialog-sentence"));
        licences.ifPresent(text -> {
            TextArea list = new TextArea(text.strip());
            list.setWrapText(true);
            list.setEditable(false);
            list.setAccessibleText(texts.get("about.licences"));
            words.getChildren().addAll(Nodes.label(texts.get("about.licences")), list);
        });
        words.getStyleClass().add("dialog-content");
        about.getDialogPane().getStyleClass().add("request-dialog");
        about.getDialogPane().setContent(Dialogs.scrolling(words));
        about.show();
    }
}
