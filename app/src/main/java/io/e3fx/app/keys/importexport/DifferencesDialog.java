package io.e3fx.app.keys.importexport;

import io.e3fx.app.keys.operations.ComparedSides;
import io.e3fx.app.keys.operations.Preview;
import io.e3fx.app.keys.operations.PreviewDialog;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Impact;
import io.e3fx.client.EtcdException;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.kubernetes.RestoreHazards;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import io.e3fx.launcher.cli.command.TargetOptions.Target;
import io.e3fx.snapshot.recovery.RecoveryReport.Source;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/** The form of Import, Compare and the restores: it asks for the source that the keys are compared with. */
final class DifferencesDialog extends PreviewDialog {
    /** Starts the task that applies the changes. */
    interface Start {
        /**
         * Takes over the plan.
         *
         * @param subject a name for the task's title
         * @param omitted a sentence that counts a script's skipped puts; may be empty
         */
        void accept(String subject, Plan plan, String omitted);
    }

    private final ComparisonSide side;
    private final TreePlanner planner;
    private final Page page;
    private final Start start;
    private final Scope initialScope;
    private final TextField directory = new TextField();
    private Scope scope;
    private Losses losses = Losses.NONE;

    /**
     * Creates the dialog.
     *
     * @param scope whether the destination is scanned unasked
     */
    DifferencesDialog(Page page, ComparisonSide side, Scope scope, TreePlanner planner, Start start) {
        super(
                page.host().window(),
                side.isFixed() ? Icon.REVERT : Icon.COPY,
                side.words(page.context().texts())
                        .get(side.name() + ".title", page.host().title(page.cluster())),
                Target.of(page),
                side.words(page.context().texts()),
                page.context());
        this.side = side;
        this.planner = planner;
        this.page = page;
        this.start = start;
        this.scope = scope;
        initialScope = scope;
        directory.setId("differences-directory");
        side.attach(this, directory.textProperty());
        HBox fields = new HBox(side.fields().toArray(Node[]::new));
        fields.getStyleClass().add("differences-fields");
        if (!side.isFixed()) {
            fields.getChildren()
                    .add(field(page.text(side.name() + ".here", page.host().title(page.cluster())), directory));
        }
        fields.getChildren().forEach(field -> HBox.setHgrow(field, Priority.ALWAYS));
        FlowPane options = new FlowPane(side.options().toArray(Node[]::new));
        options.getStyleClass().add("preview-groups");
        addToForm(fields, options);
        addToForm(side.questions().toArray(Node[]::new));
        if (!page.session().isSnapshot()) {
            var denial = page.availability().denial(side.isFixed() ? Need.RESTORE : Need.DELETE);
            denyWhen(offersWrite().flatMap(writes -> writes ? denial : null).orElse(Optional.empty()));
        }
        directory.textProperty().subscribe((_, _) -> changed());
        widenForTable();
        if (sides().isPresent()) {
            moveProductionLineDown();
        }
    }

    /** Notes that the user is changing the source or the destination. Another destination is not scanned unasked. */
    void changed() {
        scope = initialScope;
        outdate();
    }

    @Override
    protected Node firstFocus() {
        return side.isFixed() ? action() : content().lookup(".text-field");
    }

    @Override
    protected Optional<Node> focusAfterReading() {
        return side.isFixed() ? Optional.of(action()) : Optional.empty();
    }

    @Override
    protected void preview() {
        source().ifPresentOrElse(this::read, () -> fail(page.text(side.name() + ".missing")));
    }

    private Optional<Source> source() {
        Optional<Source> source = side.source(planner, directory.getText(), scope);
        Optional<ComparedSides> sides = sides();
        if (sides.isEmpty()) {
            return source;
        }
        return source.map(reader -> progress -> reader.read(progress).comparing(sides.get()));
    }

    private Optional<ComparedSides> sides() {
        return side.sides(page.host().title(page.cluster()), directory.getText().strip());
    }

    @Override
    protected Impact impactOfReading() {
        return sides().isPresent() ? Impact.NONE : super.impactOfReading();
    }

    @Override
    protected String subject() {
        return sides().isPresent()
                ? ""
                : side.describeSource(
                        page.host().title(page.cluster()), directory.getText().strip());
    }

    @Override
    protected boolean onRead(Preview preview, RestoreHazards hazards) {
        if (side.moveDestination()) {
            page.context().background().execute(preview.differences()::close);
            preview();
            return true;
        }
        losses = preview.differences().losses();
        offerMore(scope == Scope.SOURCE_ONLY && side.mayFindDeletes(preview), () -> {
            scope = Scope.BOTH;
            source().ifPresent(this::extend);
        });
        side.show(preview.differences());
        return false;
    }

    @Override
    protected void start(Plan plan) {
        List<String> puts = losses.names().getOrDefault(Loss.PUT, List.of());
        String omitted = puts.isEmpty() ? "" : page.text("puts.result", losses.count(Loss.PUT), puts.getFirst());
        start.accept(side.subject(directory.getText().strip()), plan, omitted);
    }

    @Override
    protected String actionText(KeyTally selected) {
        int updated = selected.count(KeyTally.Effect.UPDATE);
        return side.isFixed() && selected.count(KeyTally.Effect.DELETE) == 0
                ? page.text("restoreKeys.action", selected.count(KeyTally.Effect.CREATE) + updated, updated)
                : super.actionText(selected);
    }

    @Override
    protected String describe(EtcdException failure) {
        scope = initialScope;
        side.show(failure);
        return side.describe(failure).orElseGet(() -> super.describe(failure));
    }

    @Override
    protected String describe(InvalidFileException failure) {
        side.show(failure);
        return super.describe(failure);
    }
}
