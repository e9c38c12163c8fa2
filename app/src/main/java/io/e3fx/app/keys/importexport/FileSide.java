package io.e3fx.app.keys.importexport;

import io.e3fx.app.keys.operations.ComparedSides;
import io.e3fx.app.keys.operations.Preview;
import io.e3fx.app.keys.operations.PreviewDialog;
import io.e3fx.app.keys.tree.Children;
import io.e3fx.app.keys.tree.KeyTree;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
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
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.formats.FileTraits;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.formats.LeasedKeys;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.formats.Readings;
import io.e3fx.keyspace.formats.SourceDirectory;
import io.e3fx.keyspace.formats.TextFormat;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import java.io.File;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.SplitMenuButton;
import javafx.scene.control.Tooltip;
import javafx.stage.FileChooser;
import javafx.stage.Window;

/** The side of a comparison that is read from a file, a folder of files or a pasted text. */
final class FileSide implements ComparisonSide {

    private final PathField pathField;
    private final CheckBox setsTtls;
    private final CheckBox includesLeased;
    private final ReadOptionsField options;
    private final SourceChoice source;
    private final KeyNaming naming;
    private final Texts texts;
    private final ShownCluster cluster;
    private final KeyTreeViewModel tree;
    private final RecentExports exports;
    private final Optional<TreePath> into;
    private final Label relativeNames;
    private final Label pastedNote;
    private final FormatChoice format;
    private final PasteDestination pastedInto;
    private final TabAddresses addresses;
    private final Optional<BiConsumer<List<Path>, TreePath>> storeAsKeys;
    private final SplitMenuButton browse;
    private final TreePath selectedDirectory;
    private final Button useSelected;
    private Optional<String> pasted = Optional.empty();
    private Runnable refresh = () -> {};
    private StringProperty directory = new SimpleStringProperty();

    /** The reading of the pasted text that was started last. The dialog shows no earlier one. */
    private Optional<PasteReading> lastReading = Optional.empty();

    /**
     * Imports into a directory or, if that is absent, under the keys' full names.
     *
     * @param storeAsKeys previews one key per file in a directory; absent if this is a side of Compare
     */
    FileSide(
            Page page,
            KeyTreeViewModel tree,
            Optional<TreePath> into,
            TabAddresses addresses,
            Optional<BiConsumer<List<Path>, TreePath>> storeAsKeys) {
        this.tree = tree;
        this.storeAsKeys = storeAsKeys;
        this.addresses = addresses;
        this.into = into;
        cluster = page.cluster();
        exports = page.host().recentExports().get();
        texts = page.context().texts();
        Controls ui = page.controls("import");
        ConnectionSettings access = page.session().access();
        naming = new KeyNaming(access.has(Trait.TEXT_PATHS), access.separator());
        Window owner = page.host().window();
        relativeNames = RequestDialog.message(texts.get("import.relative", String.valueOf(naming.separator())));
        setsTtls = ui.checkBox("ttls", false);
        includesLeased = ui.checkBox("leased", false);
        source = new SourceChoice(ui);
        pathField = new PathField("import-file", texts);
        options = new ReadOptionsField(pathField, texts);
        browse = ui.named("browse", new SplitMenuButton());
        browse.setOnAction(_ -> choose(() -> pathField.openFile(owner, exports.folder())));
        browse.getItems()
                .addAll(
                        Nodes.menuItem(texts.get("import.folder"), () -> choose(() -> pathField.openFolder(owner))),
                        Nodes.menuItem(texts.get("import.clipboard"), this::readClipboard));
        pathField.textField().setPromptText(texts.get("import.file.prompt"));
        pathField.textField().setTooltip(new Tooltip(texts.get("import.kinds")));
        pathField.getChildren().add(browse);
        selectedDirectory = cluster.selectedDirectory();
        useSelected = ui.button("selected", () -> {});
        useSelected.setTooltip(new Tooltip(selectedDirectory.toString()));
        pastedNote = ui.label("pasted", "field-name");
        format = new FormatChoice(ui);
        pastedInto = new PasteDestination(ui);
        pathField.textField().textProperty().subscribe(_ -> reset(Optional.empty(), Optional.empty()));
    }

    /** A file that the user has picked is previewed at once. */
    private void choose(Runnable chooser) {
        Optional<Path> before = pathField.path();
        chooser.run();
        if (!pathField.path().equals(before)) {
            refresh.run();
        }
    }

    /** Shows the differences of a text, until the user enters a path. Without a format, the readers decide. */
    void paste(String text, Optional<TextFormat> as, TreePath relativeTo) {
        pathField.textField().clear();
        reset(Optional.of(text), as);
        format.offer();
        pastedInto.reset(relativeTo);
        refresh.run();
    }

    private void readClipboard() {
        paste(ClipboardText.read(), Optional.empty(), TreePath.ROOT);
    }

    /** Asks for files whose contents become values. If the user selects any, their preview replaces the dialog. */
    private void chooseFilesAsKeys(RequestDialog dialog, BiConsumer<List<Path>, TreePath> store) {
        FileChooser chooser = new FileChooser();
        chooser.setTitle(texts.get("files.title"));
        List<File> files = chooser.showOpenMultipleDialog(dialog.window());
        if (files != null) {
            dialog.close();
            store.accept(
                    files.stream().map(File::toPath).toList(),
                    directory.get().isBlank()
                            ? selectedDirectory
                            : cluster.session().access().path(directory.get()));
        }
    }

    private void reset(Optional<String> text, Optional<TextFormat> as) {
        pasted = text;
        pastedInto.reset(TreePath.ROOT);
        Nodes.show(relativeNames, false);
        pastedNote.setText(
                text.map(all -> texts.get("import.pasted", all.lines().count())).orElse(""));
        format.reset(as);
        options.offer(false, false);
        source.reset();
        setsTtls.setSelected(false);
        Nodes.show(setsTtls, false);
        includesLeased.setSelected(false);
        Nodes.show(includesLeased, false);
    }

    @Override
    public List<Node> fields() {
        Node field = RequestDialog.field(texts.get("import.file"), pathField);
        field.getStyleClass().add("file-field");
        return List.of(field);
    }

    @Override
    public List<Node> options() {
        return List.of(
                useSelected,
                pastedNote,
                format.list(),
                relativeNames,
                source.node(),
                options,
                includesLeased,
                setsTtls);
    }

    @Override
    public List<Node> questions() {
        return List.of(format.question(), pastedInto.question());
    }

    @Override
    public boolean moveDestination() {
        return lastReading.isPresent() && pastedInto.adaptTo(lastReading.get().names());
    }

    @Override
    public void show(Differences differences) {
        lastReading.flatMap(PasteReading::readings).ifPresent(format::show);
        FileTraits traits = differences.fileTraits();
        source.show(traits.source());
        options.offer(traits.hasLists(), differences.losses().count(Loss.MERGED) > 0);
        Nodes.show(setsTtls, setsTtls.isSelected() || differences.plan().dependsOnTtlOption());
        Nodes.show(
                includesLeased,
                includesLeased.isSelected() || differences.losses().count(Loss.LEASED) > 0);
        boolean expectsSeparators =
                !naming.hasTextPaths() && !destination(TreePath.ROOT).isEmpty();
        Nodes.show(relativeNames, traits.lacksLeadingSeparators() && expectsSeparators);
    }

    @Override
    public void show(InvalidFileException failure) {
        if (failure.fault() == InvalidFileException.Fault.UNREADABLE) {
            return;
        }
        // Another format may fit, or an option may skip the invalid part.
        format.offer();
        lastReading.flatMap(PasteReading::readings).ifPresent(format::show);
        if (failure.fault() == InvalidFileException.Fault.DOCUMENTS) {
            options.offer(true, true);
        } else if (failure.fault() != InvalidFileException.Fault.UNKNOWN_TEXT
                && failure.fault() != InvalidFileException.Fault.GET_OUTPUT) {
            options.offerForFormat();
        }
        if (failure.fault() == InvalidFileException.Fault.DUPLICATE_KEY) {
            // A name that stays inside the destination can collide with one that moves there.
            source.offerWithoutPreview();
        }
    }

    @Override
    public boolean mayFindDeletes(Preview preview) {
        return isCertain(preview.differences().losses(), lastReading);
    }

    static boolean isCertain(Losses losses, Optional<PasteReading> paste) {
        return losses.count(Loss.UNFOLLOWED) == 0
                && paste.filter(PasteReading::isInDoubt).isEmpty();
    }

    @Override
    public Texts words(Texts all) {
        return storeAsKeys.isPresent() ? all.variant("import") : all.variant("looking");
    }

    @Override
    public Optional<PreviewDialog.Source> source(TreePlanner planner, String directory, Scope scope) {
        Plan.Kind kind = setsTtls.isSelected() ? Plan.Kind.FROM_FILE_WITH_TTLS : Plan.Kind.FROM_FILE;
        ReadOptionsField.Input input = options.input();
        LeasedKeys leased = includesLeased.isSelected() ? LeasedKeys.INCLUDE : LeasedKeys.SKIP;
        Optional<Bytes> selected = source.selected();
        ImportReader reader = new ImportReader(format.selected(), naming, addresses, texts);
        Optional<Path> file = pathField.path();
        Optional<PasteReading> paste = pasted.map(text -> new PasteReading(text, pastedInto.proposal()));
        lastReading = paste;
        if (file.isEmpty() && paste.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(progress -> {
            ReadOptions reading = withHints(input.parse().with(leased), file, selected);
            ImportSource keys = paste.isPresent() ? paste.get().read(reader, reading) : reader.read(file.orElseThrow());
            try {
                Differences differences =
                        planner.withProgress(progress).compareFile(keys, reading, naming, directory, kind, scope);
                BitSet doubtful = new BitSet();
                doubtful.set(0, differences.plan().puts().size(), !isCertain(differences.losses(), paste));
                Map<Integer, String> notes = paste.isPresent() ? noteVariables(differences) : Map.of();
                notes.keySet().forEach(doubtful::set);
                return new Preview(differences, paste.map(this::note).orElse(""), notes, doubtful);
            } catch (InvalidFileException e) {
                // Here, the user can select a format instead of renaming the file.
                throw e.fault() == InvalidFileException.Fault.UNKNOWN || e.fault() == InvalidFileException.Fault.SCRIPT
                        ? new InvalidFileException(InvalidFileException.Fault.UNKNOWN_TEXT)
                        : e;
            }
        });
    }

    /** Returns a note for each row that would write a reference to a variable. Blocks. */
    private Map<Integer, String> noteVariables(Differences differences) {
        Set<Key> keys = differences.fileTraits().unexpanded();
        Map<Integer, String> notes = new HashMap<>();
        if (!keys.isEmpty()) {
            List<PlanItem<KeyEntry>> puts = differences.plan().puts();
            String note = texts.get("import.variable");
            IntStream.range(0, puts.size())
                    .filter(row -> puts.get(row).isWritable()
                            && keys.contains(puts.get(row).target()))
                    .forEach(row -> notes.put(row, note));
        }
        return notes;
    }

    /** Says which reading the table shows, while the user has chosen none. */
    private String note(PasteReading paste) {
        return paste.readings()
                .filter(Readings::differ)
                .map(readings -> texts.get("import.readings.shown", texts.get("import.reading." + readings.shown())))
                .orElse("");
    }

    private ReadOptions withHints(ReadOptions reading, Optional<Path> file, Optional<Bytes> selected) {
        Optional<Bytes> exported = file.flatMap(exports::find)
                .filter(RecentExports.Exported::hasFullNames)
                .map(export -> Bytes.parse(export.directory()));
        return reading.replacingSource(new SourceDirectory.Hints(exported, selected));
    }

    @Override
    public void attach(DifferencesDialog dialog, StringProperty target) {
        directory = target;
        refresh = () -> {
            dialog.changed();
            dialog.preview();
        };
        pathField.textField().textProperty().subscribe((_, _) -> dialog.changed());
        options.onChange(dialog::changed);
        setsTtls.setOnAction(_ -> refresh.run());
        includesLeased.setOnAction(_ -> refresh.run());
        source.onChange(refresh);
        format.onChange(refresh);
        pastedInto.attach(target, refresh);
        storeAsKeys.ifPresent(store -> browse.getItems()
                .add(Nodes.menuItem(texts.get("import.asKeys"), () -> chooseFilesAsKeys(dialog, store))));
        suggestDirectory();
    }

    private void suggestDirectory() {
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
        Children children = tree.treeProperty()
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
        String target = directory.isEmpty() ? TreePath.ROOT.toString() : directory;
        String name =
                pathField.path().map(file -> file.getFileName() + " \u2192 ").orElse("");
        return storeAsKeys.isPresent() ? target : name + target;
    }

    @Override
    public String describeSource(String title, String directory) {
        return sourceName() + " \u2192 " + title + " " + (directory.isEmpty() ? TreePath.ROOT : directory);
    }

    private String sourceName() {
        return pathField.path().map(Path::getFileName).map(Path::toString).orElse(texts.get("compare.file.pasted"));
    }

    @Override
    public Optional<ComparedSides> sides(String title, String directory) {
        if (storeAsKeys.isPresent()) {
            return Optional.empty();
        }
        String file = sourceName();
        return Optional.of(new ComparedSides(
                new ComparedSides.Side(title, (title + " " + directory).strip()),
                new ComparedSides.Side(file, file),
                /* isTherePast= */ true));
    }

    @Override
    public String fileName() {
        return pathField
                .path()
                .filter(_ -> storeAsKeys.isPresent())
                .map(file -> String.valueOf(file.getFileName()))
                .orElse("");
    }

    @Override
    public String name() {
        return storeAsKeys.isPresent() ? "import" : "compare.file";
    }
}
