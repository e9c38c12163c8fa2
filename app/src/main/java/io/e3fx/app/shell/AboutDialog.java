package io.e3fx.app.shell;

import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.FormArea;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/** Describes the app and lists its bundled libraries. */
final class AboutDialog {

    /** The list of licences. Packaged builds have it next to the app's jars; source builds do not have it. */
    private static final String LICENCES = "app/licences.txt";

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

    /** Returns the app's version; empty unless the app runs from a packaged build. */
    private static String version() {
        return Objects.requireNonNullElse(AboutDialog.class.getPackage().getImplementationVersion(), "");
    }

    private static void show(Window owner, Texts texts, Optional<String> licences) {
        VBox words = Nodes.column(
                "dialog-body",
                Nodes.label((texts.get("app.name") + " " + version()).strip()),
                Nodes.label(texts.get("about.text"), "dialog-sentence"));
        licences.ifPresent(text -> words.getChildren()
                .add(RequestDialog.field(texts.get("about.licences"), FormArea.readOnly(text.strip()))));
        Dialogs.show(owner, Icon.INFO, texts.get("about.title"), words);
    }
}
