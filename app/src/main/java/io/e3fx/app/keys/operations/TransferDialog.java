package io.e3fx.app.keys.operations;

import io.e3fx.app.keys.changes.ChangeTexts;
import io.e3fx.app.page.CopyDestination;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.kubernetes.RestoreHazards;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.KeyTally.Effect;
import io.e3fx.keyspace.task.ReadProgress;
import io.e3fx.keyspace.task.TaskFailure.Blocked;
import io.e3fx.keyspace.task.TaskLabel.Activity;
import io.e3fx.keyspace.tree.Transfer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.stage.Window;

/**
 * Asks where to move or copy keys, and previews the plan before applying it. A single key whose target does not exist
 * is renamed without a preview, but only if the user has entered its destination here. The button then says Rename.
 */
final class TransferDialog extends PreviewDialog {

    record Clusters(String source, String target) {}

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
     * @param clusters the names of both clusters, if they differ
     */
    record Request(
            Activity activity,
            Plan.Kind kind,
            List<TreePath> sources,
            TreePath destination,
            boolean isComplete,
            Optional<Clusters> clusters,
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
            return command == Command.COPY_TO || clusters.isPresent()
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

    /** Receives the accepted plan, which it must close. */
    interface Start {
        /** The destination is as it was typed, and the first target is the new path of the first source. */
        void accept(Plan plan, TreePath destination, TreePath firstTarget);
    }

    private final Request request;
    private final ConnectionSettings targetSettings;
    private final Predicate<TreePath> isDirectory;
    private final PlanSource computePlan;
    private final Start start;
    private final PageContext context;
    private final TextField destination = new TextField();
    private final HBox fields = Nodes.row("connect-row");
    private Optional<DestinationFields> keyspace = Optional.empty();
    private final boolean mayRunUnseen;

    /**
     * Creates the dialog.
     *
     * @param targetSettings the destination's connection
     */
    TransferDialog(
            Window owner,
            Request request,
            ConnectionSettings targetSettings,
            Predicate<TreePath> isDirectory,
            PlanSource computePlan,
            RestoreHazards.Check hazards,
            PageContext context,
            Start start) {
        super(
                owner,
                Icon.COPY,
                title(request, context.texts()),
                new Target(targetSettings.separator(), hazards, false),
                context.texts().variant("transfer").variant(request.activity().name()),
                context);
        this.request = request;
        this.targetSettings = targetSettings;
        this.isDirectory = isDirectory;
        this.computePlan = computePlan;
        this.context = context;
        this.start = start;
        boolean isOneKey = request.isDestinationFullPath()
                && !isDirectory.test(request.sources().getFirst());
        // A copy always has a preview, in which the value can be changed before it is written.
        mayRunUnseen = isOneKey && !request.isComplete() && request.activity() == Activity.MOVE;
        destination.setId("transfer-place");
        destination.setText(request.destination().toString());
        destination.setPrefColumnCount(36);
        destination.textProperty().addListener((_, _, _) -> outdate());
        fields.getChildren()
                .add(Nodes.grow(field(
                        text(request.isDestinationFullPath() ? "transfer.path" : "transfer.directory"), destination)));
        String sources = request.clusters().map(both -> both.source() + " ").orElse("")
                + KeyScope.names(request.sources(), context.texts());
        Label from = Nodes.paragraph(sources, "dialog-path");
        addToForm(
                Nodes.row("connect-row", Nodes.unshrinkable(Nodes.label(text("restoreKeys.from"), "remark")), from),
                fields,
                KeyPathInput.install(destination, targetSettings, context.texts()));
        if (!mayRunUnseen) {
            widenForTable();
        }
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
        this.fields.getChildren().addFirst(fields.node());
        fields.selectedProperty().subscribe((before, now) -> {
            String path = destination.getText();
            if (path.equals(suggestion.apply(before)) && !path.equals(suggestion.apply(now))) {
                destination.setText(suggestion.apply(now));
            }
            outdate();
        });
        denyWhen(fields.selectedProperty()
                .flatMap(_ -> fields.isElsewhere() ? null : denial)
                .orElse(Optional.empty()));
        outdate();
    }

    private boolean goesElsewhere() {
        return keyspace.filter(DestinationFields::isElsewhere).isPresent();
    }

    private static String title(Request request, Texts texts) {
        int count = request.sources().size();
        if (request.command() == Command.COPY_TO) {
            return texts.get("transfer.copyTo.title");
        }
        if (request.clusters().isPresent()) {
            return texts.get(
                    "transfer.import.title", count, request.clusters().get().target());
        }
        return switch (request.activity()) {
            case MOVE -> texts.get("transfer.move.title", count);
            case FILES -> texts.get("transfer.files.title", count);
            default -> texts.get(request.isDuplicate() ? "transfer.duplicate.title" : "transfer.copy.title", count);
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
    protected Optional<Node> focusAfterReading() {
        return Optional.of(action());
    }

    @Override
    protected String readText() {
        return mayRunUnseen ? text("transfer.rename.action") : super.readText();
    }

    /** One key may be renamed without a preview. */
    @Override
    protected Impact impactOfReading() {
        return goesElsewhere() ? Impact.NONE : Impact.ONE_KEY;
    }

    private Transfer transfer() {
        return request.transfer(destination.getText(), targetSettings);
    }

    @Override
    protected void preview() {
        if (destination.getText().isBlank()) {
            fail(text("transfer.place.missing"));
            return;
        }
        if (goesElsewhere()) {
            close();
            keyspace.orElseThrow().handOver(destination.getText());
            return;
        }
        Transfer transfer = transfer();
        Optional<Transfer.Fault> fault = transfer.validate(isDirectory);
        if (fault.isPresent()) {
            fail(text("transfer.fault." + fault.get()));
            return;
        }
        read(progress -> {
            Plan plan = computePlan.plan(transfer, progress);
            Differences differences = Differences.ofTransfer(plan);
            return new Preview(differences, context.texts().join(notes(plan), skippedDirectories(differences)));
        });
    }

    private String skippedDirectories(Differences differences) {
        Texts texts = context.texts();
        List<Blocked> blocked = differences.blockedEmptyDirectories();
        if (blocked.isEmpty()) {
            return "";
        }
        String reason = ChangeTexts.blocked(blocked.getFirst(), TreePath.SLASH, texts);
        return texts.get("plan.directories.skipped", blocked.size(), reason);
    }

    /** Called in the background. */
    private String notes(Plan plan) {
        Texts texts = context.texts();
        List<String> files = plan.unreadable().files();
        boolean omitsHiddenKeys = plan.hasPrefixes()
                && request.activity() != Activity.FILES
                && plan.unreadable().hasHiddenKeys();
        return texts.join(
                computePlan.note(plan, texts),
                texts.ifAny("plan.directories", plan.targets().directories().size()),
                files.isEmpty()
                        ? ""
                        : texts.get(
                                "plan.leftOut",
                                files.size(),
                                String.join(", ", files.subList(0, Math.min(files.size(), 3)))),
                omitsHiddenKeys ? text(plan.kind() == Plan.Kind.MOVE ? "plan.hidden.move" : "plan.hidden.copy") : "");
    }

    @Override
    protected String subject() {
        return request.clusters().map(both -> both.source() + " ").orElse("")
                + KeyScope.names(request.sources(), context.texts())
                + " \u2192 "
                + request.clusters().map(both -> both.target() + " ").orElse("")
                + destination.getText();
    }

    @Override
    protected boolean onRead(Preview preview, RestoreHazards hazards) {
        Plan plan = preview.differences().plan();
        if (mayRunUnseen && plan.canSkipPreview() && hazards.isEmpty()) {
            close();
            start(plan);
            return true;
        }
        return false;
    }

    @Override
    protected void start(Plan plan) {
        start.accept(
                plan,
                targetSettings.path(destination.getText()),
                transfer().routes().getFirst().target());
    }

    @Override
    protected String describe(EtcdException failure) {
        return request.activity() == Activity.FILES && failure instanceof TooLargeException
                ? context.texts()
                        .get("files.tooMany", OperationLimits.defaults().maxFiles())
                : computePlan.describe(failure, context);
    }

    @Override
    protected String actionText(KeyTally tally) {
        boolean onlyCreates = tally.counts().keySet().equals(Set.of(Effect.CREATE));
        return onlyCreates
                ? context.texts()
                        .get(
                                request.isDuplicate() ? "transfer.duplicate.action" : "transfer.copy.action",
                                tally.count(Effect.CREATE))
                : super.actionText(tally);
    }

    private String text(String name) {
        return context.texts().get(name);
    }
}
