package io.e3fx.app.keys.operations;

import io.e3fx.app.page.CopyDestination;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.kubernetes.RestoreHazards;
import io.e3fx.keyspace.plan.OnExisting;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.KeyTally.Effect;
import io.e3fx.keyspace.task.ReadProgress;
import io.e3fx.keyspace.task.TaskLabel.Activity;
import io.e3fx.keyspace.tree.PlanRows;
import io.e3fx.keyspace.tree.Transfer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/**
 * Asks where to move or copy keys, and previews the plan before applying it. A single key whose target does not exist
 * is renamed or duplicated without a preview, but only if the user has entered its destination here.
 */
final class TransferDialog extends RequestDialog {

    /** The commands for which the dialog behaves differently. */
    enum Command {
        DUPLICATE,
        COPY_TO,
        OTHER
    }

    /**
     * The input of the dialog.
     *
     * @param activity a move, a copy or a file import
     * @param destination the initial destination: the new path for one source, or the directory for several
     * @param isComplete whether the destination is already known, so that the plan is shown immediately
     * @param targetCluster the name of the destination cluster, if it differs from the source
     */
    record Request(
            Activity activity,
            Plan.Kind kind,
            List<TreePath> sources,
            TreePath destination,
            boolean isComplete,
            Optional<String> targetCluster,
            Command command) {
        Request {
            sources = List.copyOf(sources);
        }

        Request(Activity activity, List<TreePath> sources, TreePath destination, boolean isComplete) {
            this(
                    activity,
                    switch (activity) {
                        case MOVE -> Plan.Kind.MOVE;
                        case FILES -> Plan.Kind.FROM_FILE;
                        default -> Plan.Kind.COPY;
                    },
                    sources,
                    destination,
                    isComplete,
                    Optional.empty(),
                    Command.OTHER);
        }

        static Request duplicate(List<TreePath> sources, TreePath destination) {
            return new Request(
                    Activity.COPY, Plan.Kind.COPY, sources, destination, false, Optional.empty(), Command.DUPLICATE);
        }

        boolean isDuplicate() {
            return command == Command.DUPLICATE;
        }

        /** Whether the destination is the full new path, rather than a directory to put the keys in. */
        boolean isDestinationFullPath() {
            return sources.size() == 1
                    && activity != Activity.FILES
                    && !sources.getFirst().isRoot();
        }

        Transfer transfer(String typed, ConnectionSettings targetSettings) {
            TreePath destination = targetSettings.path(typed);
            if (isDestinationFullPath()) {
                return Transfer.to(kind, sources.getFirst(), destination);
            }
            return command == Command.COPY_TO || targetCluster.isPresent()
                    ? Transfer.keepingPaths(kind, sources, destination, targetSettings.separator())
                    : Transfer.into(kind, sources, destination, targetSettings.separator());
        }
    }

    /** Plans a transfer. Blocks. */
    interface PlanSource {
        Plan plan(Transfer transfer, Consumer<ReadProgress> progress) throws EtcdException, InterruptedException;

        /** Returns what the user should know about the plan's source; empty if there is nothing. Blocks. */
        default String note(Plan plan, Texts texts) {
            return "";
        }

        /** Explains why planning failed. */
        default String describe(EtcdException failure, PageContext context) {
            return PlanWarnings.failure(failure, context);
        }
    }

    private record Preview(
            Plan plan, List<PlanRows.Row> rows, TreePath firstTarget, RestoreHazards hazards, String note) {}

    private final Request request;
    private final ConnectionSettings targetSettings;
    private final Predicate<TreePath> isDirectory;
    private final PlanSource computePlan;
    private final RestoreHazards.Check hazards;
    private final BiConsumer<Plan, TreePath> start;
    private final PageContext context;
    private final TextField destination = new TextField();
    private final VBox shown = Nodes.column("plan");
    private final CheckBox proceedAnyway = new CheckBox();
    private final Latest planning;
    private Optional<PlanPane> planned = Optional.empty();
    private Optional<DestinationFields> keyspace = Optional.empty();

    /** The preview whose files this dialog must release. */
    private Optional<Preview> owned = Optional.empty();

    /**
     * Creates the dialog.
     *
     * @param targetSettings the destination's connection
     * @param start receives the accepted plan, which it must close, and its first target
     */
    TransferDialog(
            Window owner,
            Request request,
            ConnectionSettings targetSettings,
            Predicate<TreePath> isDirectory,
            PlanSource computePlan,
            RestoreHazards.Check hazards,
            PageContext context,
            BiConsumer<Plan, TreePath> start) {
        super(
                owner,
                Icon.COPY,
                title(request, context.texts()),
                context.texts().get("transfer.look"),
                context.texts().get("cancel"));
        this.request = request;
        this.targetSettings = targetSettings;
        this.isDirectory = isDirectory;
        this.computePlan = computePlan;
        this.hazards = hazards;
        this.context = context;
        this.start = start;
        planning = new Latest(context.background());
        // One key may be transferred without a preview.
        writesThrough(context.background().gate(), Impact.ONE_KEY);
        destination.setId("transfer-place");
        destination.setText(request.destination().toString());
        destination.setPrefColumnCount(36);
        destination.textProperty().addListener((_, _, _) -> clearPlan());
        append(
                paths(request.sources(), context.texts()),
                field(
                        context.texts().get(request.isDestinationFullPath() ? "transfer.path" : "transfer.directory"),
                        destination),
                KeyPathInput.install(destination, targetSettings, context.texts()),
                shown);
        askBeforeDropping(
                () -> planned.filter(pane -> pane.hasEdits().getValue()).isPresent(), context.texts());
        onClosed(planning::cancel);
        onClosed(this::release);
    }

    /**
     * Lets the user select the cluster and the API.
     *
     * @param denial why this dialog's page accepts no write
     * @param suggestion the default path in a destination
     */
    void offer(
            DestinationFields fields,
            ObservableValue<Optional<String>> denial,
            Function<CopyDestination, String> suggestion) {
        keyspace = Optional.of(fields);
        // It follows the sources.
        content().getChildren().add(1, fields.node());
        fields.node().disableProperty().bind(destination.disableProperty());
        fields.selectedProperty().subscribe((before, now) -> {
            String path = destination.getText();
            if (path.equals(suggestion.apply(before)) && !path.equals(suggestion.apply(now))) {
                destination.setText(suggestion.apply(now));
            }
            clearPlan();
        });
        denyWhen(fields.selectedProperty()
                .flatMap(_ -> fields.isElsewhere() ? null : denial)
                .orElse(Optional.empty()));
        clearPlan();
    }

    private boolean goesElsewhere() {
        return keyspace.filter(DestinationFields::isElsewhere).isPresent();
    }

    private static String title(Request request, Texts texts) {
        int count = request.sources().size();
        if (request.command() == Command.COPY_TO) {
            return texts.get("transfer.copyTo.title");
        }
        if (request.targetCluster().isPresent()) {
            return texts.get(
                    "transfer.import.title", count, request.targetCluster().get());
        }
        return switch (request.activity()) {
            case MOVE -> texts.get("transfer.move.title", count);
            case FILES -> texts.get("transfer.files.title", count);
            case COPY, COMPARE, WRITE, REQUEST, DELETE, TTL, RESTORE, UNDO, REDO ->
                texts.get(request.isDuplicate() ? "transfer.duplicate.title" : "transfer.copy.title", count);
        };
    }

    @Override
    protected Node firstFocus() {
        int nameBegins = destination.getText().lastIndexOf(targetSettings.separator()) + 1;
        context.background()
                .mailbox()
                .post(() -> destination.selectRange(
                        nameBegins, destination.getText().length()));
        if (request.isComplete()) {
            preview();
        }
        return destination;
    }

    @Override
    protected boolean validate() {
        return planned.isEmpty() || planned.get().mayWrite(this::showError);
    }

    @Override
    protected void send() {
        if (planned.isEmpty()) {
            preview();
        } else if (!planned.get().plan().keysWithLostBytes().isEmpty() && !proceedAnyway.isSelected()) {
            showError(text("transfer.lost.tick"));
        } else if (planned.get().isEmpty()) {
            close();
        } else {
            accept(planned.get().plan());
        }
    }

    private void accept(Plan plan) {
        owned.ifPresent(preview -> {
            owned = Optional.empty();
            close();
            start.accept(plan, preview.firstTarget());
        });
    }

    private void release() {
        planned.ifPresent(PlanPane::close);
        owned.ifPresent(preview -> context.background().execute(preview.plan()::close));
        owned = Optional.empty();
    }

    private void clearPlan() {
        release();
        planned = Optional.empty();
        shown.getChildren().clear();
        action().setText(text("transfer.look"));
        setDestructive(false);
        setImpact(goesElsewhere() ? Impact.NONE : Impact.ONE_KEY);
        showError("");
    }

    private void preview() {
        if (destination.getText().isBlank()) {
            showError(text("transfer.place.missing"));
            return;
        }
        if (goesElsewhere()) {
            close();
            keyspace.orElseThrow().handOver(destination.getText());
            return;
        }
        Transfer transfer = request.transfer(destination.getText(), targetSettings);
        Optional<Transfer.Fault> fault = transfer.validate(isDirectory);
        if (fault.isPresent()) {
            showError(text("transfer.fault." + fault.get()));
            return;
        }
        showError("");
        action().setDisable(true);
        destination.setDisable(true);
        Label reading = Nodes.label(text("transfer.reading"), "remark");
        shown.getChildren().setAll(reading);
        planning.request(
                () -> read(
                        transfer,
                        progress -> context.background()
                                .mailbox()
                                .post(() -> reading.setText(PlanWarnings.progress(progress, context.texts())))),
                context.background().gate().<Preview>carry(this::onPlanned),
                failure -> {
                    endReading();
                    showError(
                            request.activity() == Activity.FILES && failure instanceof TooLargeException
                                    ? context.texts()
                                            .get(
                                                    "files.tooMany",
                                                    OperationCommands.limits().maxFiles())
                                    : computePlan.describe(failure, context));
                });
    }

    /** Called in the background. */
    private Preview read(Transfer transfer, Consumer<ReadProgress> progress)
            throws EtcdException, InterruptedException {
        Plan plan = computePlan.plan(transfer, progress);
        List<PlanRows.Row> rows = PlanRows.of(plan, targetSettings.separator());
        // The first route of dropped files may have been skipped.
        boolean hasTree = !plan.sources().isEmpty() && !rows.isEmpty();
        return new Preview(
                plan,
                rows,
                hasTree
                        ? rows.getFirst().target()
                        : transfer.routes().getFirst().target(),
                hazards.of(plan),
                computePlan.note(plan, context.texts()));
    }

    private void endReading() {
        action().setDisable(false);
        destination.setDisable(false);
        shown.getChildren().clear();
    }

    private void onPlanned(Preview preview) {
        endReading();
        owned = Optional.of(preview);
        boolean isHarmless =
                preview.plan().canSkipPreview() && preview.hazards().isEmpty();
        // Copy to always has a preview, in which the value can be changed before it is written.
        if (!request.isComplete() && request.command() != Command.COPY_TO && isHarmless) {
            accept(preview.plan().with(OnExisting.STOP));
        } else {
            show(preview.plan(), preview.rows());
            if (!preview.note().isEmpty()) {
                shown.getChildren().addFirst(message(preview.note()));
            }
            if (!preview.hazards().isEmpty()) {
                showHazards(preview.hazards());
            }
        }
    }

    private void show(Plan plan, List<PlanRows.Row> rows) {
        PlanPane pane = new PlanPane(plan, rows, request.activity() == Activity.FILES, context);
        planned = Optional.of(pane);
        if (plan.kind() != Plan.Kind.MOVE || plan.count(PlanItem.TargetState.TAKEN) > 0) {
            widen();
        }
        if (request.command() == Command.COPY_TO) {
            hideHead();
        }
        shown.getChildren().setAll(pane);
        // Another destination needs a new plan, in which the source's values would replace the edited ones.
        var _ = pane.hasEdits().subscribe((_, hasEdits) -> destination.setDisable(hasEdits));
        if (!plan.keysWithLostBytes().isEmpty()) {
            proceedAnyway.setText(context.texts()
                    .get("transfer.lost", plan.keysWithLostBytes().size()));
            proceedAnyway.setWrapText(true);
            proceedAnyway.setMinHeight(CheckBox.USE_PREF_SIZE);
            proceedAnyway.setSelected(false);
            proceedAnyway.setId("transfer-lost");
            shown.getChildren().add(proceedAnyway);
        }
        pane.onChoice(() -> {
            KeyTally tally = pane.plan().tally();
            showError("");
            action().setText(actionText(tally));
            setDestructive(tally.isDestructive());
            setImpact(Impact.of(tally));
        });
        focus(action());
    }

    private void showHazards(RestoreHazards found) {
        HazardsView view = new HazardsView(context.texts());
        view.show(found);
        widen();
        shown.getChildren().addFirst(view);
    }

    private String actionText(KeyTally tally) {
        boolean onlyCreates = tally.counts().keySet().equals(Set.of(Effect.CREATE));
        return onlyCreates
                ? context.texts()
                        .get(
                                request.isDuplicate() ? "transfer.duplicate.action" : "transfer.copy.action",
                                tally.count(Effect.CREATE))
                : tally.plannedText(context.texts());
    }

    private String text(String name) {
        return context.texts().get(name);
    }
}
