package io.e3fx.app.keys.importexport;

import io.e3fx.app.keys.importexport.ExportViewModel.State;
import io.e3fx.app.keys.importexport.ExportViewModel.Written;
import io.e3fx.app.keys.operations.KeyScope;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.PageHost;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.FormArea;
import io.e3fx.app.ui.LossesView;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PathField;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.SavePrompt;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.TreePath;
import io.e3fx.files.SaveTarget;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.formats.FileFormat;
import io.e3fx.keyspace.formats.FileLimits;
import io.e3fx.keyspace.formats.KeyNames;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.formats.UserFiles;
import io.e3fx.keyspace.kubernetes.ExportReport;
import io.e3fx.launcher.cli.eject.Shell;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;

/** Asks for the format and destination of an export, and shows a preview and any data that would be lost. */
final class ExportDialog extends RequestDialog {

    private final ExportViewModel model;
    private final PageContext context;
    private final Texts texts;
    private final PageHost host;
    private final String name;
    private String omitted = "";
    private final ComboBox<FileFormat> format;
    private final ComboBox<KeyNames> names;
    private final CheckBox lists;
    private final CheckBox leased;
    private final ObjectOptions objects;
    private final PathField destination;
    private final Label summary = Nodes.label("", "dialog-sentence");
    private final LossesView losses;
    private final TextArea preview = new FormArea();
    private final SavePrompt prompt;

    /** Starts reading the keys. */
    ExportDialog(PageHost host, ExportViewModel model, KeyScope keys, PageContext context) {
        super(host.window(), Icon.SAVE, context.texts(), "export");
        this.host = host;
        this.model = model;
        this.context = context;
        this.texts = context.texts();
        this.name = name(keys.paths());
        Controls ui = new Controls(texts, "export");
        format = ui.choice("format", model.formats());
        format.valueProperty().bindBidirectional(model.formatProperty());
        names = ui.choice("names", List.of(KeyNames.values()));
        names.valueProperty().bindBidirectional(model.namesProperty());
        Node namesField = field(texts.get("export.names"), names);
        lists = ui.checkBox("lists", true);
        lists.selectedProperty().bindBidirectional(model.writesListsProperty());
        leased = ui.checkBox("leased", false);
        leased.selectedProperty().bindBidirectional(model.includesLeasedProperty());
        objects = new ObjectOptions(model, context.values(), scope());
        format.valueProperty().subscribe(selected -> {
            Nodes.show(lists, selected.supportsLists() && !lists.isSelected());
            Nodes.show(leased, false);
            Nodes.show(namesField, selected.offersFullNames());
            Nodes.show(objects, selected == FileFormat.KUBERNETES);
            preview.setWrapText(selected == FileFormat.KUBERNETES);
            preview.setPrefRowCount(selected == FileFormat.KUBERNETES ? 7 : 10);
        });
        destination = new PathField("export-place", texts);
        prompt = SavePrompt.attach(this, destination, texts, context.background());
        summary.setWrapText(true);
        losses = new LossesView(texts);

        preview.setEditable(false);
        append(message(keys.describe(texts)));
        if (!keys.isDirectory()) {
            append(paths(keys.paths(), texts));
        }
        append(
                Nodes.row("connect-row", field(texts.get("export.format"), format), namesField),
                field(texts.get("export.place"), destination),
                objects,
                Nodes.row("connect-row", ui.id("summary", summary), Nodes.spacer(), lists),
                losses,
                leased,
                ui.field("beginning", preview, "code-input"));
        ui.id("copy", addButton(ui.text("copy"), this::copy)).disableProperty().bind(action().disableProperty());
        onClosed(model::close);
        scope().add(format.valueProperty().subscribe(this::suggestPath));
        scope().add(destination.textField().textProperty().subscribe((_, _) -> followExtension()));
        scope().add(model.stateProperty().subscribe(state -> show(state)));
        content().getStyleClass().add("exchange");
        widen();

        model.read(keys.paths());
    }

    /** Adds to the summary that the keys of this keyspace are not exported. */
    void showOmitted(String keyspace) {
        omitted = texts.get("export.otherKeyspace", keyspace);
        if (model.stateProperty().get() instanceof State.Ready ready) {
            summary.setText(summary(ready));
        }
    }

    @Override
    protected Node firstFocus() {
        return format;
    }

    @Override
    protected void send() {
        Optional<Path> path = destination.path();
        if (path.isEmpty()) {
            showError(texts.get("export.place.wrong"));
        } else if (objects.needsConsent()) {
            showError(texts.get("export.partial.needed"));
        } else {
            boolean isFolder = format.getValue() == FileFormat.FOLDER;
            prompt.confirm(
                    path.get(),
                    isFolder,
                    target -> model.write(target, result -> written(target, result)),
                    this::showError);
        }
    }

    private void copy() {
        // Kubernetes objects can include decrypted Secrets, and their next steps need a file.
        if (format.getValue() == FileFormat.FOLDER || format.getValue() == FileFormat.KUBERNETES) {
            showError(texts.get("export.copy.needsFile"));
            return;
        }
        model.readText(text -> {
            if (text.isPresent()) {
                close();
                host.copy(text.get(), texts.get("export.copied"));
            } else {
                showError(texts.get("export.copy.tooLong", ExportViewModel.MAX_COPIED_CHARACTERS));
            }
        });
    }

    private void written(SaveTarget target, Written result) {
        switch (result) {
            case Written.Done(Path file) -> {
                State last = model.stateProperty().get();
                host.recentExports()
                        .set(host.recentExports().get().with(file, model.importPrefix(), model.namedDirectory()));
                close();
                if (last instanceof State.ObjectsReady ready) {
                    showNextSteps(ready.report(), file);
                }
                host.reportSaved(target, file, texts.get("export.done", file), texts);
            }
            case Written.Failed(String details) -> showError(texts.get("export.failed", details));
        }
    }

    private void showNextSteps(ExportReport report, Path file) {
        String name = Shell.detect(System.getenv()).line(List.of(file.toString()));
        String steps = String.join("\n", report.nextSteps(name, texts));
        FormArea text = FormArea.readOnly(steps);
        text.setId("export-steps");
        text.setPrefRowCount(16);
        text.setPrefColumnCount(80);
        text.getStyleClass().add("code-input");
        Form form = new Form(host.window(), Icon.INFO, texts, "export.steps").add(text);
        text.setAccessibleText(texts.get("export.steps.title"));
        form.widen();
        form.confirm(() -> host.copy(steps, texts.get("export.steps.copied")));
    }

    private Optional<FileFormat> typedFormat() {
        return destination.path().map(Path::getFileName).map(Path::toString).flatMap(FileFormat::ofName);
    }

    private boolean hasExtensionOf(FileFormat wanted) {
        return typedFormat()
                .filter(typed -> typed.extension().equals(wanted.extension()))
                .isPresent();
    }

    /** Selects the format of a typed extension. A folder can have any name. */
    private void followExtension() {
        if (format.getValue() != FileFormat.FOLDER && !hasExtensionOf(format.getValue())) {
            typedFormat().ifPresent(format::setValue);
        }
    }

    /** Changes the destination's file extension to match the format, and keeps the rest of the path. */
    private void suggestPath(FileFormat wanted) {
        if (hasExtensionOf(wanted)) {
            return;
        }
        String path = destination
                .path()
                .map(Path::toString)
                .orElseGet(() -> new File(host.recentExports().get().folder(), name).getPath());
        String end = wanted.extension().isEmpty() ? "" : "." + wanted.extension();
        destination.textField().setText(withoutExtension(path) + end);
    }

    private static String withoutExtension(String path) {
        String stem = path.replaceFirst("(?<=[^/\\\\])\\.\\w+$", "");
        boolean isKnown = !stem.equals(path)
                && FileFormat.ofName(path.substring(stem.length() + 1)).isPresent();
        return isKnown ? stem : path;
    }

    private static String name(List<TreePath> paths) {
        String name = paths.getFirst().name().text();
        return paths.size() > 1 || name.isEmpty() ? "keys" : UserFiles.fileName(name);
    }

    private void show(State state) {
        action().setDisable(true);
        List.of(format, names, lists, leased, destination, objects)
                .forEach(input -> input.setDisable(state instanceof State.Writing));
        switch (state) {
            case State.Reading(int count, long total) -> {
                losses.show(Losses.NONE);
                objects.showLosses(List.of());
                preview.setText("");
                summary.setText(
                        total >= count && total > 0
                                ? texts.get("export.readingOf", count, total)
                                : texts.get("export.reading", count));
            }
            case State.Preparing _ -> summary.setText(texts.get("export.preparing"));
            case State.Writing(int written, int count) -> summary.setText(texts.get("export.writing", written, count));
            case State.Ready ready -> {
                summary.setText(summary(ready));
                if (ready.hasLists()) {
                    Nodes.show(lists, true);
                }
                losses.show(ready.losses());
                Loss lostLease = leased.isSelected() ? Loss.TTL : Loss.LEASED;
                Nodes.show(leased, ready.losses().count(lostLease) > 0);
                preview.setText(ready.preview());
                if (ready.keyCount() > 0) {
                    showError("");
                }
            }
            case State.ObjectsReady ready -> {
                summary.setText(texts.join(
                        texts.get("export.objects", ready.count()),
                        texts.get("export.revision", String.valueOf(ready.revision()))));
                objects.showLosses(ready);
                preview.setText(
                        ready.count() == 0
                                ? ""
                                : String.join("\n", ready.report().changes(texts)) + "\n\n" + ready.preview());
                if (ready.count() > 0) {
                    showError("");
                }
            }
            case State.ReadFailed(EtcdException failure) -> fail(message(failure));
            case State.DiskFailed(String details) -> fail(texts.get("export.spoolFailed", details));
        }
    }

    private String summary(State.Ready ready) {
        return texts.join(
                texts.get("export.summary", ready.keyCount()),
                ready.revision().isPresent()
                        ? texts.get(
                                "export.revision",
                                String.valueOf(ready.revision().getAsLong()))
                        : "",
                ready.keyCount() > FileLimits.MAX_KEYS ? texts.get("export.notImportable", FileLimits.MAX_KEYS) : "",
                omitted);
    }

    private void fail(String message) {
        summary.setText("");
        showError(message);
        action().setDisable(true);
    }

    private String message(EtcdException failure) {
        return failure.is(EtcdException.Reason.COMPACTED)
                ? texts.get("export.compacted")
                : context.failureMessages().apply(failure);
    }
}
