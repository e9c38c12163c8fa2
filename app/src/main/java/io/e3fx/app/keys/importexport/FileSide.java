package io.e3fx.app.keys.importexport;

import io.e3fx.app.keys.importexport.DifferencesViewModel.State;
import io.e3fx.app.keys.importexport.ImportReader.Format;
import io.e3fx.app.keys.tree.Children;
import io.e3fx.app.keys.tree.KeyTree;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.paste.TabAddresses;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.app.ui.ClipboardText;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PathField;
import io.e3fx.app.ui.ReadOptionsField;
import io.e3fx.app.ui.RecentExports;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.formats.SourceDirectory;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.stage.FileChooser;
import javafx.stage.Window;

/** The side of a comparison that is read from a file, a folder of files or a pasted text. */
final class FileSide implements ComparisonSide {

    private final PathField pathField;
    private final CheckBox setsTtls;
    private final ReadOptionsField options;
    private final SourceChoice source;
    private final KeyNaming naming;
    private final Texts texts;
    private final ShownCluster cluster;
    private final RecentExports exports;
    private final Optional<TreePath> into;
    private final Label relativeNames;
    private final Label pastedNote;
    private final ComboBox<Format> format;
    private final TabAddresses addresses;
    private final BiConsumer<List<Path>, TreePath> storeAsKeys;
    private final TreePath selectedDirectory;
    private final Button useSelected;
    private Optional<String> pasted = Optional.empty();
    private Runnable refresh = () -> {};
    private boolean isResetting;

    /**
     * Imports into a directory or, if that is absent, under the keys' full names.
     *
     * @param storeAsKeys previews one key per file in a directory
     */
    FileSide(Page page, Optional<TreePath> into, TabAddresses addresses, BiConsumer<List<Path>, TreePath> storeAsKeys) {
        this.storeAsKeys = storeAsKeys;
        this.addresses = addresses;
        this.into = into;
        cluster = page.cluster();
        exports = page.host().recentExports().get();
        texts = page.context().texts();
        ConnectionSettings access = page.session().access();
        naming = new KeyNaming(access.has(Trait.TEXT_PATHS), access.separator());
        Window owner = page.host().window();
        relativeNames = RequestDialog.message(texts.get("import.relative", String.valueOf(naming.separator())));
        setsTtls = new Controls(texts, "import").checkBox("ttls", false);
        source = new SourceChoice(new Controls(texts, "import"));
        pathField = new PathField("import-file", texts);
        options = new ReadOptionsField(pathField, texts);
        pathField.addChooser("connect.choose", () -> pathField.openFile(owner, exports.folder()));
        pathField.addChooser("import.folder", () -> pathField.openFolder(owner));
        pathField.textField().setPromptText(texts.get("import.file.prompt"));
        pathField.textField().setTooltip(new Tooltip(texts.get("import.kinds")));
        Controls ui = new Controls(texts, "import");
        pathField.getChildren().add(ui.named("clipboard", Nodes.button("", this::readClipboard)));
        selectedDirectory = cluster.selectedDirectory();
        useSelected = ui.button("selected", () -> {});
        useSelected.setTooltip(new Tooltip(selectedDirectory.toString()));
        pastedNote = ui.label("pasted", "field-name");
        format = ui.choice("format", List.of(Format.values()));
        format.valueProperty().subscribe((_, _) -> {
            if (!isResetting) {
                refresh.run();
            }
        });
        pathField.textField().textProperty().subscribe(_ -> reset(Optional.empty(), Format.DETECT));
    }

    /** Shows the differences of a text, until the user enters a path. */
    void paste(String text, Format as) {
        pathField.textField().clear();
        reset(Optional.of(text), as);
        refresh.run();
    }

    private void readClipboard() {
        String text = ClipboardText.read();
        paste(text, ImportReader.formatOf(text));
    }

    /** Asks for files whose contents become values. If the user selects any, their preview replaces the dialog. */
    void chooseFilesAsKeys(RequestDialog dialog, String directory) {
        FileChooser chooser = new FileChooser();
        chooser.setTitle(texts.get("files.title"));
        List<File> files = chooser.showOpenMultipleDialog(dialog.window());
        if (files != null) {
            dialog.close();
            storeAsKeys.accept(
                    files.stream().map(File::toPath).toList(),
                    directory.isBlank()
                            ? selectedDirectory
                            : cluster.session().access().path(directory));
        }
    }

    private void reset(Optional<String> text, Format as) {
        pasted = text;
        pastedNote.setText(
                text.map(all -> texts.get("import.pasted", all.lines().count())).orElse(""));
        isResetting = true;
        format.setValue(as);
        isResetting = false;
        Nodes.show(format, text.isPresent());
        options.offer(false, false);
        source.reset();
        setsTtls.setSelected(false);
        Nodes.show(setsTtls, false);
    }

    @Override
    public List<Node> fields() {
        Node field = RequestDialog.field(texts.get("import.file"), pathField);
        field.getStyleClass().add("file-field");
        return List.of(field);
    }

    @Override
    public List<Node> options() {
        return List.of(useSelected, pastedNote, format, relativeNames, source.node(), options, setsTtls);
    }

    @Override
    public void show(State state) {
        Nodes.show(relativeNames, false);
        if (state instanceof State.Found found) {
            Differences differences = found.differences();
            source.show(differences.fileTraits().source());
            options.offer(
                    differences.fileTraits().hasLists(), differences.losses().count(Loss.MERGED) > 0);
            Nodes.show(setsTtls, setsTtls.isSelected() || differences.plan().dependsOnTtlOption());
            Nodes.show(
                    relativeNames,
                    differences.fileTraits().lacksLeadingSeparators()
                            && !destination(TreePath.ROOT).isEmpty());
        } else if (state instanceof State.InvalidFile(var failure)
                && failure.fault() != InvalidFileException.Fault.UNREADABLE) {
            // Another format may fit, or an option may skip the invalid part.
            Nodes.show(format, true);
            if (failure.fault() == InvalidFileException.Fault.DOCUMENTS) {
                options.offer(true, true);
            } else if (failure.fault() != InvalidFileException.Fault.UNKNOWN_TEXT) {
                options.offerForFormat();
            }
            if (failure.fault() == InvalidFileException.Fault.DUPLICATE_KEY) {
                // A name that stays inside the destination can collide with one that moves there.
                source.offerWithoutPreview();
            }
        }
    }

    @Override
    public void onChange(Runnable action) {
        pathField.textField().textProperty().subscribe((_, _) -> action.run());
        options.onChange(action);
        setsTtls.selectedProperty().subscribe((_, _) -> action.run());
    }

    @Override
    public void onRefresh(Runnable action) {
        refresh = action;
        source.onChange(action);
    }

    @Override
    public Optional<Callable<Differences>> comparisonTask(TreePlanner planner, String directory, Scope scope) {
        Plan.Kind kind = setsTtls.isSelected() ? Plan.Kind.FROM_FILE_WITH_TTLS : Plan.Kind.FROM_FILE;
        ReadOptionsField.Input input = options.input();
        Optional<Bytes> selected = source.selected();
        ImportReader reader = new ImportReader(format.getValue(), naming.hasTextPaths(), addresses, texts);
        Optional<Path> file = pathField.path();
        Optional<String> text = pasted;
        if (file.isEmpty() && text.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(() -> {
            ImportSource keys = text.isPresent() ? reader.read(text.get()) : reader.read(file.orElseThrow());
            try {
                return planner.compareFile(
                        keys, withHints(input.parse(), file, selected), naming, directory, kind, scope);
            } catch (InvalidFileException e) {
                // Here, the user can select a format instead of renaming the file.
                throw e.fault() == InvalidFileException.Fault.UNKNOWN || e.fault() == InvalidFileException.Fault.SCRIPT
                        ? new InvalidFileException(InvalidFileException.Fault.UNKNOWN_TEXT)
                        : e;
            }
        });
    }

    private ReadOptions withHints(ReadOptions reading, Optional<Path> file, Optional<Bytes> selected) {
        Optional<Bytes> exported = file.flatMap(exports::find)
                .filter(RecentExports.Exported::hasFullNames)
                .map(export -> Bytes.parse(export.directory()));
        return reading.replacingSource(new SourceDirectory.Hints(exported, selected));
    }

    @Override
    public void suggestDirectory(StringProperty directory) {
        String selected = destination(selectedDirectory);
        directory.subscribe(now -> Nodes.show(useSelected, !selected.isEmpty() && !now.equals(selected)));
        useSelected.setOnAction(_ -> {
            pathField.textField().requestFocus();
            directory.set(selected);
            if (pasted.isPresent() || pathField.path().isPresent()) {
                refresh.run();
            }
        });
        if (into.isPresent()) {
            directory.set(destination(into.get()));
            return;
        }
        pathField.textField().textProperty().map(_ -> exportedPrefix()).subscribe((before, now) -> {
            if (directory.get().equals(before)) {
                directory.set(now);
            }
        });
    }

    /** Relative names in an export need their former prefix to be full names again. */
    private String exportedPrefix() {
        return pathField
                .path()
                .flatMap(exports::find)
                .map(RecentExports.Exported::prefix)
                .orElse("");
    }

    /** For the root, returns what its export strips: the separator if every key starts with it, or else nothing. */
    private String destination(TreePath selected) {
        if (!selected.isRoot() || naming.hasTextPaths()) {
            return selected.toString();
        }
        Children children = cluster.keys()
                .treeProperty()
                .get()
                .listed(TreePath.ROOT)
                .map(KeyTree.Directory::children)
                .orElse(Children.none());
        boolean allHaveSeparator = children.isEmpty()
                ? naming.separator() == TreePath.SLASH
                : IntStream.range(0, children.size())
                        .allMatch(i -> children.get(i).key().bytes().has(0, naming.separator()));
        return allHaveSeparator ? String.valueOf(naming.separator()) : "";
    }

    @Override
    public String subject(String directory) {
        return directory.isEmpty() ? TreePath.ROOT.toString() : directory;
    }

    @Override
    public String name() {
        return "import";
    }
}
