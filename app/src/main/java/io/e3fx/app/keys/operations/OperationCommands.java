package io.e3fx.app.keys.operations;

import io.e3fx.app.keys.browser.TreeDrops;
import io.e3fx.app.keys.changes.ChangeTexts;
import io.e3fx.app.keys.changes.TasksViewModel;
import io.e3fx.app.keys.changes.UndoCommands;
import io.e3fx.app.keys.changes.UndoViewModel;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.CopyDestination;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.PageHost;
import io.e3fx.app.page.SelectedKeys;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.files.TemporaryPath;
import io.e3fx.keyspace.kubernetes.RestoreHazards;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.PlanRun;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.ReadProgress;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskLabel.Activity;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.tree.FileImportPlanner;
import io.e3fx.keyspace.tree.ShownRevisions;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.undo.JournaledKeys;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Commands that plan and then move, copy, rename or delete keys of one cluster. Confined to the FX thread. */
public final class OperationCommands implements TreeDrops {

    private static final OperationLimits LIMITS = OperationLimits.defaults();

    private final Page page;
    private final ShownCluster cluster;
    private final KeyTreeViewModel tree;
    private final JournaledKeys access;
    private final UndoViewModel changes;
    private final TasksViewModel tasks;
    private final PageContext context;
    private final PageHost host;
    private final UndoCommands undo;
    private final DraggedFiles draggedFiles;
    private final ChangeTexts texts;
    private final TreePlanner planner;
    private final DeleteCommands deletes;
    private final TtlCommands ttls;

    public OperationCommands(Page page, KeyTreeViewModel tree, UndoViewModel changes, TasksViewModel tasks) {
        this.tree = tree;
        this.page = page;
        this.cluster = page.cluster();
        this.access = changes.keys();
        this.changes = changes;
        this.tasks = tasks;
        this.context = page.context();
        this.host = page.host();
        planner = new TreePlanner(access, LIMITS, context.clock());
        deletes = new DeleteCommands(page, this);
        ttls = new TtlCommands(page, this);
        undo = new UndoCommands(page, changes);
        draggedFiles = new DraggedFiles(
                access,
                context.background(),
                TemporaryPath.root(),
                failure -> host.warn(page.text("files.dragFailed", String.valueOf(failure.getMessage()))));
        page.scope().add(draggedFiles::close);
        texts = new ChangeTexts(context, page.session());
    }

    public void register(CommandTable table) {
        table.on(AppCommand.RENAME, this::rename)
                .on(AppCommand.TTL, () -> ttls.ask(cluster.selection()))
                .on(AppCommand.WRITE, this::write);
    }

    @Override
    public List<TreePath> selectedPaths() {
        return cluster.selection().paths();
    }

    @Override
    public void transfer(List<TreePath> keys, TreePath directory, TreeDrops.Kind how) {
        transfer(cluster.selection(), keys, directory, how);
    }

    private void transfer(SelectedKeys seen, List<TreePath> keys, TreePath directory, TreeDrops.Kind how) {
        Plan.Kind kind = how == TreeDrops.Kind.MOVE ? Plan.Kind.MOVE : Plan.Kind.COPY;
        Transfer transfer =
                Transfer.into(kind, withoutRoot(keys), directory, connection().separator());
        if (transfer.routes().isEmpty()) {
            return;
        }
        boolean isOne = transfer.routes().size() == 1;
        showTransferDialog(
                new TransferDialog.Request(
                        kind == Plan.Kind.MOVE ? Activity.MOVE : Activity.COPY,
                        transfer.routes().stream().map(Transfer.Route::source).toList(),
                        isOne ? transfer.routes().getFirst().target() : directory,
                        true),
                markingChanges(seen));
    }

    public DeleteCommands deletes() {
        return deletes;
    }

    public TtlCommands ttls() {
        return ttls;
    }

    /** Returns keys whose changes are recorded as one journal entry. */
    public JournaledKeys newEntry(Activity activity, String subject) {
        return access.asOneEntry(new TaskLabel(activity, subject));
    }

    @Override
    public void prepareFiles(List<TreePath> keys) {
        List<TreePath> wanted = withoutRoot(keys);
        if (!wanted.isEmpty() && !cluster.source().isPast()) {
            draggedFiles.prepare(wanted);
        }
    }

    @Override
    public boolean isPreparingFiles() {
        return draggedFiles.isReading();
    }

    @Override
    public List<Path> preparedFiles(List<TreePath> keys) {
        return draggedFiles.paths(withoutRoot(keys));
    }

    @Override
    public void writeFiles() {
        draggedFiles.write();
    }

    @Override
    public void releaseFiles(boolean areUnused) {
        draggedFiles.release(areUnused);
    }

    @Override
    public void files(List<Path> files, TreePath directory) {
        if (files.size() > LIMITS.maxFiles()) {
            host.warn(page.text("files.tooMany", LIMITS.maxFiles()));
            return;
        }
        FileImportPlanner importPlanner = new FileImportPlanner(files, LIMITS);
        if (importPlanner.names().isEmpty()) {
            host.warn(page.text("files.none"));
            return;
        }
        showTransferDialog(
                new TransferDialog.Request(Activity.FILES, importPlanner.names(), directory, true),
                (transfer, progress) -> planner.withProgress(progress)
                        .plan(
                                transfer,
                                importPlanner.read(
                                        transfer,
                                        count -> progress.accept(
                                                new ReadProgress(ReadProgress.Stage.LOADING, count, 0)))));
    }

    /** Applies a plan as a task, and closes it. Asks first if it will not fit the quota, or the cluster is production. */
    public void run(TaskLabel label, Plan plan, Runnable whenAllDone) {
        run(label, plan, "", whenAllDone);
    }

    /** Runs a plan that lacks a part of its source. The result is a warning that ends with {@code omitted}, if not empty. */
    public void run(TaskLabel named, Plan plan, String omitted, Runnable whenAllDone) {
        // The source's name would otherwise suggest that its values were written.
        TaskLabel label = named.hasSource() && plan.editedCount() > 0
                ? new TaskLabel(
                        named.activity(),
                        page.text("tasks.edited", named.subject(), plan.editedCount()),
                        named.file(),
                        named.destination())
                : named;
        page.safeguard()
                .beforeWriting(
                        plan.size().growth(),
                        () -> run(label, plan.tally(), applying(plan, /* ignoresQuota= */ false), omitted, whenAllDone),
                        () -> run(label, plan.tally(), applying(plan, /* ignoresQuota= */ true), omitted, whenAllDone));
    }

    Function<KeyAccess, Job> applying(Plan plan, boolean ignoresQuota) {
        return keys -> monitor -> {
            try (plan) {
                Job job = new PlanRun(TreePlanner.destination(keys), plan, LIMITS, context.clock());
                return (ignoresQuota ? job.ignoringQuota() : job).run(monitor);
            }
        };
    }

    /** Runs a job as a task and records all its changes as one journal entry. */
    public void run(
            TaskLabel label, KeyTally planned, Function<? super JournaledKeys, Job> work, Runnable whenAllDone) {
        run(label, planned, work, "", whenAllDone);
    }

    private void run(
            TaskLabel label,
            KeyTally planned,
            Function<? super JournaledKeys, Job> work,
            String omitted,
            Runnable whenAllDone) {
        if (page.safeguard().mayWrite()) {
            page.gate()
                    .confirm(
                            Impact.of(planned),
                            texts.confirmation(label, planned),
                            () -> start(label, work, omitted, whenAllDone));
        }
    }

    private void start(
            TaskLabel label, Function<? super JournaledKeys, Job> work, String omitted, Runnable whenAllDone) {
        JournaledKeys keys = access.asOneEntry(label);
        boolean isStarted = tasks.start(
                label,
                monitor -> work.apply(keys.withRetries(monitor::isCancelled)).run(monitor),
                report -> ChangeResult.of(label, report, keys.written()),
                report -> {
                    if (label.activity() == Activity.MOVE) {
                        changes.setMoving(false);
                    }
                    showResult(label, report, omitted, keys.entryNumber());
                    if (report.isAllDone()) {
                        whenAllDone.run();
                    }
                });
        if (!isStarted) {
            host.warn(page.text("tasks.busy"));
        } else if (label.activity() == Activity.MOVE) {
            changes.setMoving(true);
        }
    }

    private void showResult(TaskLabel label, TaskReport report, String omitted, long number) {
        String message = context.texts().join(texts.result(label, report), omitted);
        if (report.isAllDone() && omitted.isEmpty()) {
            done(message, number);
            return;
        }
        String explained = texts.withAdvice(message, label, report);
        if (report.doneCount() == 0 || !canUndo(number)) {
            if (report.hasFailed()) {
                host.warn(explained);
            } else {
                host.advise(explained);
            }
            return;
        }
        Runnable revert = () -> undo.undoOrRedo(number, Direction.UNDO);
        if (report.hasFailed()) {
            host.warn(explained, page.text("changes.undo"), revert);
        } else {
            host.advise(explained, page.text("changes.undo"), revert, undo.undone(number));
        }
    }

    /** Shows a success message, with an undo action if the given journal entry can be undone. */
    public void done(String message, long number) {
        if (canUndo(number)) {
            host.toastWithAction(
                    message,
                    page.text("changes.undo"),
                    () -> undo.undoOrRedo(number, Direction.UNDO),
                    undo.undone(number));
        } else {
            host.toast(message);
        }
    }

    private boolean canUndo(long number) {
        return access.isUndoable(number) && undo.allows(number, Direction.UNDO);
    }

    /** Asks where the copies of the selected keys go, and previews them. */
    public void duplicate() {
        askForPlace(this::pathOfCopy, TransferDialog.Request::duplicate);
    }

    /** Suggests the path of a duplicate. */
    public TreePath pathOfCopy(TreePath source) {
        return TreePath.of(source.bytes().concat(Bytes.of(page.text("transfer.copy.suffix"))), source.separator());
    }

    private void rename() {
        askForPlace(
                source -> source, (sources, place) -> new TransferDialog.Request(Activity.MOVE, sources, place, false));
    }

    /** Asks where the selection goes. Several sources start with their directory, and one with the suggested path. */
    private void askForPlace(
            UnaryOperator<TreePath> suggestion, BiFunction<List<TreePath>, TreePath, TransferDialog.Request> request) {
        SelectedKeys seen = cluster.selection();
        List<TreePath> sources = withoutRoot(seen.paths());
        if (!sources.isEmpty()) {
            TreePath first = sources.getFirst();
            TreePath place = sources.size() == 1
                    ? suggestion.apply(first)
                    : first.asPlainPath().parent();
            showTransferDialog(request.apply(sources, place), markingChanges(seen));
        }
    }

    private void write() {
        if (cluster.isKeyRowSelected()) {
            page.withSelectedNode(row -> new WriteDialog(page, row.path(), Optional.of(row), deletes::ask).show());
            return;
        }
        TreePath path = cluster.keys().selectedProperty().get().orElse(TreePath.ROOT);
        Optional<KeyNode> shown = cluster.editor()
                .stateProperty()
                .get()
                .shown()
                .filter(node -> node.path().equals(path));
        new WriteDialog(page, path, shown, deletes::ask).show();
    }

    /**
     * Asks where to copy keys, which may come from any tab.
     *
     * @param typed the path that the user has entered for this page, if another page has handed the copy over
     */
    public void copyTo(KeyScope scope, DestinationFields.Choices choices, Optional<String> typed) {
        ShownCluster from = scope.selection().cluster();
        TreePath samePlace =
                scope.paths().size() == 1 ? scope.paths().getFirst().asPlainPath() : scope.directory();
        Function<CopyDestination, String> suggestion = destination ->
                Transfer.samePath(samePlace, destination.access().separator()).toString();
        boolean isOwn = from.equals(cluster);
        TransferDialog dialog = transferDialog(
                new TransferDialog.Request(
                        Activity.COPY,
                        isOwn ? Plan.Kind.COPY : copyKind(from.session(), cluster.session()),
                        scope.paths(),
                        typed.map(connection()::path)
                                .orElseGet(() -> Transfer.samePath(
                                        samePlace, choices.initial().access().separator())),
                        typed.isPresent(),
                        clusters(from),
                        TransferDialog.Command.COPY_TO),
                isOwn ? markingChanges(scope.selection()) : readingFrom(scope));
        dialog.offer(
                new DestinationFields(choices, context.texts()),
                page.availability().denial(Need.PUT),
                suggestion);
        dialog.show();
    }

    private Optional<TransferDialog.Clusters> clusters(ShownCluster from) {
        return from.equals(cluster)
                ? Optional.empty()
                : Optional.of(new TransferDialog.Clusters(host.title(from), host.title(cluster)));
    }

    private TransferDialog.PlanSource readingFrom(KeyScope scope) {
        KeyAccess source = scope.selection().committedKeys();
        return new TransferDialog.PlanSource() {
            @Override
            public Plan plan(Transfer transfer, Consumer<ReadProgress> progress)
                    throws EtcdException, InterruptedException {
                return planner.withProgress(progress).plan(source, transfer);
            }

            @Override
            public String note(Plan plan, Texts messages) {
                return scope.isDirectory() ? scope.describe(messages) : "";
            }
        };
    }

    /** Previews a paste into a directory. The keys may come from any tab. */
    public void paste(CopiedKeys copied, TreePath directory) {
        List<TreePath> sources = copied.paths();
        if (copied.movesWithin(cluster)) {
            transfer(copied.selection(), sources, directory, TreeDrops.Kind.MOVE);
            return;
        }
        PastePlanner paste = new PastePlanner(copied, cluster.session(), planner);
        showTransferDialog(
                new TransferDialog.Request(
                        Activity.COPY,
                        paste.kind(),
                        sources,
                        pasteDestination(copied, directory),
                        true,
                        clusters(copied.selection().cluster()),
                        TransferDialog.Command.OTHER),
                paste);
    }

    /** Pastes text from another program. Its relative names go into the directory. */
    public void paste(String text, TreePath directory) {
        if (text.isBlank()) {
            host.warn(page.text("paste.nothing"));
        } else {
            host.follow(cluster, new Link.ImportText(text, false, directory));
        }
    }

    /** Opens the import, with the selected directory as its destination. */
    public void importIntoSelection() {
        host.follow(cluster, new Link.ImportInto(cluster.selectedDirectory()));
    }

    /** The new path of one source, or the directory for several. At the root of another keyspace, paths are kept. */
    private TreePath pasteDestination(CopiedKeys copied, TreePath directory) {
        List<TreePath> sources = copied.paths();
        boolean isOne = sources.size() == 1;
        char separator = connection().separator();
        if (directory.isRoot() && !copied.selection().cluster().equals(cluster)) {
            return Transfer.samePath(isOne ? sources.getFirst() : Transfer.commonAncestor(sources), separator);
        }
        return isOne ? sources.getFirst().movedInto(directory, separator) : directory;
    }

    /** Returns the transfer kind for copying or comparing keys between the two sessions. */
    public static Plan.Kind copyKind(KeyspaceSession from, KeyspaceSession to) {
        if (from.isSnapshot() || to.isSnapshot()) {
            return Plan.Kind.FROM_SNAPSHOT;
        }
        return from.hasSameKeys(to) ? Plan.Kind.COPY : Plan.Kind.IMPORT;
    }

    private TransferDialog.PlanSource markingChanges(SelectedKeys seen) {
        ShownRevisions shown = ShownRevisions.of(seen.modRevisions());
        return (transfer, progress) -> shown.mark(planner.withProgress(progress).plan(transfer));
    }

    private void showTransferDialog(TransferDialog.Request request, TransferDialog.PlanSource source) {
        if (page.safeguard().allows(Need.PUT)) {
            transferDialog(request, source).show();
        }
    }

    private TransferDialog transferDialog(TransferDialog.Request request, TransferDialog.PlanSource importPlanner) {
        EarlyTyping typing = new EarlyTyping(page);
        TransferDialog dialog = new TransferDialog(
                host.window(),
                request,
                connection(),
                cluster::isDirectory,
                importPlanner,
                RestoreHazards.Check.at(cluster.access(), context.choices().encryption()),
                context,
                (plan, destination, target) -> start(request, plan, destination, target, typing));
        if (TransferResult.opensKey(tree, request)) {
            typing.follow(dialog, dialog.isReading());
        }
        return dialog;
    }

    private void start(
            TransferDialog.Request request, Plan plan, TreePath destination, TreePath target, EarlyTyping typing) {
        TaskLabel label = new TaskLabel(
                request.activity(),
                request.clusters().map(both -> both.source() + " ").orElse("")
                        + request.sources().getFirst()
                        + (request.isDestinationFullPath() ? " \u2192 " : ", \u2026 \u2192 ")
                        + request.clusters().map(both -> both.target() + " ").orElse("")
                        + destination,
                request.activity() == Activity.FILES
                        ? context.texts()
                                .abridge(
                                        request.sources().stream()
                                                .map(TreePath::name)
                                                .toList(),
                                        3)
                        : "",
                Optional.of(destination.key()));
        if (request.activity() == Activity.MOVE) {
            changes.noteMove(request.sources(), target);
        }
        TransferResult result = new TransferResult(cluster, tree, request, typing);
        if (TransferResult.opensKey(tree, request)) {
            typing.holdWhile(() -> tasks.runningCountProperty().get() > 0 || result.hasSucceeded());
        }
        run(label, plan, () -> result.open(target));
    }

    private ConnectionSettings connection() {
        return cluster.session().access();
    }

    /** Returns the paths, except the root and those inside another of them. */
    static List<TreePath> withoutRoot(List<TreePath> keys) {
        return Transfer.outermost(keys.stream().filter(key -> !key.isRoot()).toList());
    }
}
