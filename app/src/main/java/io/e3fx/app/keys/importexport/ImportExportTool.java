package io.e3fx.app.keys.importexport;

import io.e3fx.app.copyas.PutLines;
import io.e3fx.app.keys.changes.TasksViewModel;
import io.e3fx.app.keys.changes.UndoViewModel;
import io.e3fx.app.keys.operations.KeyScope;
import io.e3fx.app.keys.operations.OperationCommands;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.paste.TabAddresses;
import io.e3fx.app.session.KeyCounts;
import io.e3fx.app.session.SnapshotSummary;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.FileFormat;
import io.e3fx.keyspace.formats.TextFormat;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskLabel.Activity;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import io.e3fx.launcher.cluster.KnownCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.value.ObservableValue;

/** Provides export, import and directory comparison for one cluster. Confined to the FX thread. */
public final class ImportExportTool implements Tool {

    private final Page page;
    private final KeyTreeViewModel tree;
    private final OperationCommands operations;
    private final Supplier<ObservedCluster> members;
    private final Latest copying;
    private Optional<ClusterSide.Choice> lastComparison = Optional.empty();

    public static <M> Feature<M> feature(
            Function<M, UndoViewModel> changes,
            Function<M, TasksViewModel> tasks,
            Function<M, KeyTreeViewModel> tree,
            Function<M, ObservedCluster> members) {
        return Feature.of(
                (page, of) -> new ImportExportTool(
                        page, changes.apply(of), tasks.apply(of), tree.apply(of), () -> members.apply(of)),
                AppCommand.EXPORT,
                AppCommand.IMPORT,
                AppCommand.COMPARE_WITH,
                AppCommand.COMPARE_SELECTED);
    }

    private ImportExportTool(
            Page page,
            UndoViewModel changes,
            TasksViewModel tasks,
            KeyTreeViewModel tree,
            Supplier<ObservedCluster> members) {
        this.tree = tree;
        this.members = members;
        copying = new Latest(page.context().background());
        this.page = page;
        operations = new OperationCommands(page, tree, changes, tasks);
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        panes.onLink(Link.Restore.class, link -> {
            panes.showKeys();
            restore(link.snapshot(), link.paths());
        });
        panes.onLink(
                Link.RestoreChange.class,
                link -> show(new ChangeSide(page, link, panes::follow), Scope.BOTH, Activity.RESTORE)
                        .preview());
        page.scope().add(copying::cancel);
        panes.onLink(Link.CopyPuts.class, link -> copyPuts(KeyScope.of(link.selection())));
        panes.onLink(Link.ImportInto.class, link -> importFile(Optional.of(link.directory())));
        panes.onLink(Link.ImportText.class, link -> {
            panes.showKeys();
            importText(link);
        });
        commands.on(AppCommand.EXPORT, () -> export(KeyScope.of(page.cluster().selection())))
                .on(AppCommand.IMPORT, () -> importFile(Optional.empty()))
                .on(AppCommand.COMPARE_WITH, this::compare)
                .on(AppCommand.COMPARE_SELECTED, this::compareSelected);
        ObservableValue<Optional<String>> notComparable = page.scope()
                .computed(
                        this::whyNotComparable,
                        tree.selectionProperty(),
                        tree.treeProperty(),
                        page.cluster().sourceProperty());
        commands.denyWhen(AppCommand.COMPARE_SELECTED, notComparable);
        panes.onLink(Link.Compare.class, link -> {
            panes.showKeys();
            compare(link).preview();
        });
        if (page.session().past().isPresent() && !page.session().isSnapshot()) {
            commands.on(AppCommand.RESTORE_KEYS, () -> showRestore(page.cluster(), pathsToRestore()));
        }
    }

    /** Includes what is selected or displayed but was added after the shown revision, which other commands cannot act on. */
    private List<TreePath> pathsToRestore() {
        ShownCluster cluster = page.cluster();
        List<TreePath> rows = List.copyOf(tree.selectionProperty().get().keys());
        if (rows.size() > tree.selectedKeys().size()) {
            return Transfer.outermost(rows);
        }
        Optional<TreePath> shown = tree.shownProperty().get();
        return cluster.selection().isEmpty() && shown.isPresent()
                ? List.of(shown.get())
                : KeyScope.of(cluster.selection()).paths();
    }

    /**
     * Restores keys from a snapshot into this cluster, after showing a preview.
     *
     * @param paths the keys and directories to restore
     */
    private void restore(ShownCluster snapshot, List<TreePath> paths) {
        ConnectionSettings here = page.session().access();
        if (here.has(Trait.TEXT_PATHS)) {
            page.host().warn(page.text("restoreKeys.v2"));
        } else if (here.separator() != snapshot.session().access().separator()) {
            page.host().warn(page.text("restoreKeys.separator", String.valueOf(here.separator())));
        } else if (page.safeguard().allows(Need.PUT)) {
            showRestore(snapshot, paths);
        }
    }

    private void showRestore(ShownCluster from, List<TreePath> paths) {
        RestoreSide side = new RestoreSide(page, from, paths);
        show(side, side.isPartial() ? Scope.SOURCE_ONLY : Scope.BOTH, Activity.RESTORE)
                .preview();
    }

    private void copyPuts(KeyScope scope) {
        KeyAccess keys = scope.selection().committedKeys();
        int limit = ExportViewModel.MAX_COPIED_CHARACTERS;
        copying.request(() -> PutLines.read(keys, scope.paths(), limit), lines -> copy(lines, scope), failure -> {
            if (failure instanceof TooLargeException) {
                offerExport(page.text("export.copy.tooLong", limit), scope);
            } else {
                page.warn(failure);
            }
        });
    }

    private void copy(PutLines lines, KeyScope scope) {
        List<String> warnings =
                new ArrayList<>(lines.losses().describe(page.context().texts()));
        if (lines.count() == 0) {
            warnings.addFirst(page.text("copied.puts.none"));
        } else {
            page.host().copy(lines.text(), page.text("copied.puts", lines.count()));
        }
        if (lines.ttlCount() > 0) {
            warnings.add(page.text("copied.puts.ttl", lines.ttlCount()));
        }
        if (!warnings.isEmpty()) {
            offerExport(page.context().texts().join(warnings.stream()), scope);
        }
    }

    private void offerExport(String reason, KeyScope scope) {
        page.host().warn(reason, page.text(AppCommand.EXPORT.textKey()), () -> {
            // The warning can outlive the tab.
            if (page.host().clusters().contains(page.cluster())) {
                export(scope);
            }
        });
    }

    private void export(KeyScope scope) {
        ExportViewModel model = new ExportViewModel(
                scope.selection().committedKeys(),
                page.session().access().separator(),
                page.context().background());
        if (page.session()
                .snapshotSummary()
                .filter(SnapshotSummary::isKubernetes)
                .isPresent()) {
            model.formatProperty().set(FileFormat.KUBERNETES);
        }

        ExportDialog dialog = new ExportDialog(page.host(), model, scope, page.context());
        if (scope.paths().contains(tree.top())) {
            KeyCounts counts = page.counts().getValue();
            ConnectionSettings access = page.session().access();
            Optional<KnownCluster> local = page.cluster().localCluster();
            var _ = page.context()
                    .background()
                    .runInterruptibly(
                            () -> counts.otherKeyspaceInUse(access, local),
                            other -> other.ifPresent(dialog::showOmitted));
        }
        dialog.show();
    }

    private void importText(Link.ImportText link) {
        if (page.safeguard().allows(Need.PUT)) {
            Optional<TextFormat> format = link.isScript() ? Optional.of(TextFormat.COMMANDS) : Optional.empty();
            importFile(Optional.empty()).paste(link.text(), format, link.directory());
        }
    }

    private FileSide importFile(Optional<TreePath> into) {
        FileSide side = new FileSide(page, tree, into, addresses(), Optional.of(operations::files));
        show(side, Scope.SOURCE_ONLY, Activity.FILES);
        return side;
    }

    private void compareFile(String directory) {
        Optional<TreePath> into =
                Optional.of(page.session().access().path(directory)).filter(path -> !path.isRoot());
        show(new FileSide(page, tree, into, addresses(), Optional.empty()), Scope.BOTH, Activity.COMPARE);
    }

    private TabAddresses addresses() {
        return TabAddresses.of(page.session().access().endpoints(), members.get());
    }

    private Optional<String> whyNotComparable() {
        ShownCluster cluster = page.cluster();
        // Count first, because listing a large selection is slow.
        List<TreePath> paths = tree.selection().count() == 2 ? tree.selectedKeys() : List.of();
        long directories = paths.stream().filter(cluster::isDirectory).count();
        if (paths.size() != 2 || directories == 1) {
            return Optional.of(page.text("compare.selected.needsTwo"));
        }
        if (directories == 2 && cluster.source().isPast()) {
            return Optional.of(page.text("compare.selected.past"));
        }
        return Optional.empty();
    }

    private void compareSelected() {
        List<TreePath> paths = tree.selectedKeys();
        if (page.cluster().isDirectory(paths.getFirst())) {
            compare(new Link.Compare(
                            page.cluster(),
                            paths.getLast().toString(),
                            paths.getFirst().toString()))
                    .preview();
        } else {
            new TwoKeysDialog(page, paths).show();
        }
    }

    /** Preselects the last source if its tab is still open, and with it the last directory if the destination is the same. */
    private void compare() {
        String directory = KeyScope.of(page.cluster().selection()).directory().toString();
        Optional<ShownCluster> last = lastComparison.flatMap(choice -> page.host().clusters().stream()
                .filter(other -> page.host().title(other).equals(choice.sourceTitle()))
                .findFirst());
        Optional<String> lastDirectory = lastComparison
                .filter(choice -> choice.targetDirectory().equals(directory))
                .map(ClusterSide.Choice::sourceDirectory);
        if (last.isPresent() && lastDirectory.isPresent()) {
            compare(new Link.Compare(last.get(), lastDirectory.get(), directory));
            return;
        }
        ShownCluster source =
                last.filter(other -> !other.equals(page.cluster())).orElseGet(this::otherKeyspace);
        compare(new Link.Compare(source, directory, directory));
    }

    /** Returns another tab's keyspace of the same API, or this one if none is open. */
    private ShownCluster otherKeyspace() {
        boolean hasTextPaths = page.session().access().has(Trait.TEXT_PATHS);
        return page.host().clusters().stream()
                .filter(other -> !other.equals(page.cluster()))
                .filter(other -> other.session().access().has(Trait.TEXT_PATHS) == hasTextPaths)
                .findFirst()
                .orElse(page.cluster());
    }

    private DifferencesDialog compare(Link.Compare sides) {
        ClusterSide side =
                new ClusterSide(page, sides, this::compareFile, choice -> lastComparison = Optional.of(choice));
        return show(side, Scope.BOTH, Activity.COMPARE);
    }

    private DifferencesDialog show(ComparisonSide side, Scope scope, Activity activity) {
        TreePlanner planner = new TreePlanner(
                page.cluster().access(),
                OperationLimits.defaults(),
                page.context().clock());
        DifferencesDialog dialog = new DifferencesDialog(page, side, scope, planner, (subject, plan, omitted) -> {
            if (side.isFixed()) {
                page.cluster().readLive();
            }
            operations.run(
                    new TaskLabel(activity, subject, side.fileName(), Optional.empty()),
                    plan,
                    omitted,
                    page.cluster().editor()::reload);
        });
        dialog.show();
        return dialog;
    }
}
