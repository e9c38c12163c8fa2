package io.e3fx.app.keys.importexport;

import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.FormArea;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.value.EncryptionPrompt;
import io.e3fx.app.ui.value.ValueContext;
import io.e3fx.keyspace.kubernetes.LostNamespace;
import io.e3fx.launcher.cli.eject.Shell;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.CheckBox;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The part of the export dialog that only the Kubernetes format has: the namespace, the keys and the unreadable objects. */
final class ObjectOptions extends VBox {
    private final Texts texts;
    private final TextField namespace = new TextField();
    private final VBox losses = Nodes.column("losses");
    private final CheckBox acceptsLosses;

    ObjectOptions(ExportViewModel model, ValueContext context, Subscriptions scope) {
        texts = context.texts();
        getStyleClass().add("plan");
        namespace.setId("export-namespace");
        namespace.setPromptText(texts.get("export.namespace.all"));
        namespace.setAccessibleText(texts.get("export.namespace"));
        acceptsLosses = new Controls(texts, "export").checkBox("partial", false);
        HBox row = Nodes.row("connect-row", Nodes.grow(namespace), EncryptionPrompt.button(context));
        getChildren().addAll(RequestDialog.field(texts.get("export.namespace"), row), losses, acceptsLosses);
        scope.onChange(
                () -> model.selectObjects(
                        namespace.getText().strip(), context.choices().encryption()),
                namespace.textProperty(),
                context.choices().encryptionProperty());
        showLosses(List.of());
    }

    void showLosses(ExportViewModel.State.ObjectsReady ready) {
        List<String> lines = new ArrayList<>();
        ready.lost().ifPresent(lost -> lines.add(texts.join(lost.describe(texts), advice(lost))));
        lines.addAll(ready.report().losses(texts));
        showLosses(lines);
    }

    private String advice(LostNamespace lost) {
        return switch (lost.before()) {
            case LostNamespace.Before.Retained(long revision) ->
                texts.get("objects.lost.travel", String.valueOf(revision));
            case LostNamespace.Before.Compacted _, LostNamespace.Before.Unknown _ ->
                texts.get("objects.lost.recover") + "\n"
                        + Shell.detect(System.getenv())
                                .line(List.of(
                                        "e3fx",
                                        "export",
                                        lost.name() + ".yaml",
                                        "--file",
                                        "DATA_DIR",
                                        "--format",
                                        "kubernetes",
                                        "--namespace",
                                        lost.name()));
        };
    }

    /** Shows why objects are missing. The user has to accept each new list. */
    void showLosses(List<String> lines) {
        FormArea text = FormArea.readOnly(String.join("\n", lines));
        text.setId("export-unreadable");
        text.setPrefRowCount(3);
        text.setMinHeight(USE_PREF_SIZE);
        text.setAccessibleText(texts.get("export.partial.needed"));
        losses.getChildren().setAll(text);
        acceptsLosses.setSelected(false);
        Nodes.show(losses, !lines.isEmpty());
        Nodes.show(acceptsLosses, !lines.isEmpty());
    }

    boolean needsConsent() {
        return acceptsLosses.isVisible() && !acceptsLosses.isSelected();
    }
}
