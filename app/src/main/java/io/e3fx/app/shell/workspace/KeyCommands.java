package io.e3fx.app.shell.workspace;

import io.e3fx.app.format.ByteKind;
import io.e3fx.app.keys.browser.DirectoryView;
import io.e3fx.app.keys.editor.EditorActions;
import io.e3fx.app.keys.history.HistoryCommands;
import io.e3fx.app.keys.operations.EarlyTyping;
import io.e3fx.app.keys.operations.NewNodeDialog;
import io.e3fx.app.keys.operations.OperationCommands;
import io.e3fx.app.keys.operations.SampleKeys;
import io.e3fx.app.keys.operations.SaveAllDialog;
import io.e3fx.app.keys.tree.TreeSelection;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.CopyCommands;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.changes.ChangeIntent;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.Impact;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.undo.JournaledKeys;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.layout.BorderPane;

/** The commands on one cluster's keys, with confirmations where needed. Confined to the FX thread. */
final class KeyCommands implements EditorActions, DirectoryView.Actions {

    private final Page page;
    private final ClusterViewModel cluster;
    private final OperationCommands operations;
    private final Optional<HistoryCommands> history;
    private Runnable focusValue = () -> {};

    KeyCommands(Page page, ClusterViewModel cluster, OperationCommands operations) {
        this.page = page;
        this.cluster = cluster;
        this.operations = operations;
        history = cluster.session().past().map(_ -> new HistoryCommands(page, cluster.keys(), operations));
    }

    /** Registers the commands. {@code focusValue} focuses the editor, which is built after these commands. */
    void register(CommandTable table, BorderPane keysPage, Runnable focusValue, Consumer<Link> follow) {
        this.focusValue = focusValue;
        history.ifPresent(commands -> commands.register(table, keysPage, follow));
        new CopyCommands(page).register(table);
        SaveAllDialog.register(table, page, cluster.editor(), operations);
        table.on(AppCommand.NEW_KEY, () -> newKey(cluster.selectedDirectory()))
                .on(AppCommand.NEW_IN_ORDER, () -> create(NewNodeDialog.Kind.IN_ORDER, cluster.selectedDirectory()))
                .on(AppCommand.DUPLICATE, this::duplicate)
                .on(AppCommand.DELETE, this::deleteSelected)
                .on(AppCommand.SAVE_VALUE, () -> page.withSelectedNode(this::saveValue))
                .on(AppCommand.LOAD_SAMPLES, this::loadSamples);
        table.denyWhen(
                AppCommand.DELETE,
                page.scope()
                        .computed(
                                this::whyRootStays,
                                cluster.keys().selectionProperty(),
                                cluster.keys().selectedProperty()));
        if (hasDirectories()) {
            table.on(AppCommand.NEW_DIRECTORY, () -> newDirectory(cluster.selectedDirectory()));
        }
    }

    private Optional<String> whyRootStays() {
        boolean isOnlyRoot = cluster.keys().selection().count() <= 1
                && cluster.keys()
                        .selectedProperty()
                        .get()
                        .filter(TreePath::isRoot)
                        .isPresent();
        return isOnlyRoot ? Optional.of(page.text("delete.root")) : Optional.empty();
    }

    void travel(Link.TimeTravel link) {
        history.ifPresent(commands -> commands.travelTo(link.directory(), link.revision()));
    }

    @Override
    public void open(TreePath path) {
        cluster.keys().reveal(path);
    }

    @Override
    public void copy(String text, String what) {
        page.host().copy(text, what);
    }

    @Override
    public void newKey(TreePath directory) {
        create(NewNodeDialog.Kind.KEY, directory);
    }

    @Override
    public void newDirectory(TreePath directory) {
        create(NewNodeDialog.Kind.DIRECTORY, directory);
    }

    @Override
    public boolean hasDirectories() {
        return cluster.session().has(Trait.DIRECTORIES);
    }

    @Override
    public void deleteSelected() {
        operations.deletes().ask(cluster.selection());
    }

    @Override
    public void warn(String message) {
        page.host().warn(message);
    }

    @Override
    public String describe(EtcdException failure) {
        return page.describe(failure);
    }

    @Override
    public void delete(KeyNode node) {
        operations.deletes().ask(node);
    }

    boolean hasHistory() {
        return history.isPresent();
    }

    /** Lists the deletions of this key and of the keys below it, from which they can be restored. */
    void restore(TreePath path) {
        history.ifPresent(commands -> commands.showDeleted(path));
    }

    /** Opens the history of the selected key at the version of this revision. */
    void showVersion(long modRevision) {
        history.ifPresent(commands -> commands.showVersions(modRevision));
    }

    private void saveValue(KeyNode node) {
        node.value().ifPresent(value -> new SaveValueDialog(page, node, value).show());
    }

    /** Writes the sample keys. On a production cluster, asks for confirmation first. */
    private void loadSamples() {
        page.gate().confirm(Impact.BULK, page.text("menu.loadSamples"), this::writeSamples);
    }

    private void writeSamples() {
        JournaledKeys keys = operations.newEntry(TaskLabel.Activity.FILES, TreePath.ROOT.toString());
        page.context()
                .background()
                .change(
                        new ChangeIntent<Integer>(
                                ChangeKind.IMPORT,
                                TreePath.ROOT.toString(),
                                count -> ChangeResult.of(
                                        count > 0 ? ChangeResult.Outcome.APPLIED : ChangeResult.Outcome.UNCHANGED,
                                        keys.written())),
                        () -> SampleKeys.write(keys, hasDirectories()),
                        count -> {
                            operations.done(page.text("samples.done", count), keys.entryNumber());
                            cluster.keys().reloadAll();
                        },
                        page::warn);
    }

    /** Asks for the value of a key that the user has not found. */
    void createMissing(TreePath key) {
        if (page.safeguard().mayWrite()) {
            newDialog(NewNodeDialog.Kind.KEY, key.parent()).showFor(key);
        }
    }

    /** One key is duplicated in New key, so that the copy can be changed before any client sees it. */
    private void duplicate() {
        List<TreePath> sources = cluster.selection().paths();
        if (sources.size() != 1 || cluster.isDirectory(sources.getFirst())) {
            operations.duplicate();
            return;
        }
        TreePath source = sources.getFirst();
        Optional<KeyNode> loaded = cluster.editor().stateProperty().get().latest();
        if (loaded.isPresent() && loaded.get().path().equals(source)) {
            duplicate(loaded.get());
            return;
        }
        var _ = page.context()
                .background()
                .request(
                        () -> cluster.access().findInTree(source),
                        found -> duplicateIfSelected(source, found),
                        page::warn);
    }

    private void duplicateIfSelected(TreePath source, Optional<KeyNode> found) {
        boolean isStillWanted = cluster.selection().paths().equals(List.of(source));
        if (isStillWanted && !Dialogs.isAnyOpen(page.host().window())) {
            found.ifPresentOrElse(this::duplicate, () -> warn(page.text("editor.gone.UNKNOWN", source)));
        }
    }

    private void duplicate(KeyNode source) {
        // The preview masks a Secret, and warns of a value that Kubernetes cannot read under another key.
        boolean isOfKubernetes = source.value().flatMap(ByteKind::summary).isPresent();
        if (isOfKubernetes || !(source instanceof KeyRow row)) {
            operations.duplicate();
        } else if (page.safeguard().mayWrite()) {
            TreePath copy = operations.pathOfCopy(row.path());
            newDialog(NewNodeDialog.Kind.KEY, copy.parent()).showCopy(row, copy);
        }
    }

    private void create(NewNodeDialog.Kind kind, TreePath directory) {
        if (page.safeguard().mayWrite()) {
            newDialog(kind, directory).show();
        }
    }

    private NewNodeDialog newDialog(NewNodeDialog.Kind kind, TreePath directory) {
        TreeSelection.Place place = cluster.keys().selection().place();
        EarlyTyping typing = new EarlyTyping(page);
        NewNodeDialog dialog = new NewNodeDialog(
                page.host().window(),
                kind,
                new NewNodeDialog.Place(directory, cluster.session().access()),
                cluster.access(),
                page.context(),
                path -> {
                    page.host().toast(page.text("new.done", path.toString()));
                    if (place.equals(cluster.keys().selection().place())) {
                        openCreated(kind, path, typing);
                    }
                });
        typing.follow(dialog, dialog.actionDisabled());
        return dialog;
    }

    private void openCreated(NewNodeDialog.Kind kind, TreePath path, EarlyTyping typing) {
        open(path);
        if (kind != NewNodeDialog.Kind.DIRECTORY) {
            focusValue.run();
            typing.replayIn(path);
        }
    }
}
