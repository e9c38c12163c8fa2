package io.e3fx.app.keys.importexport;

import io.e3fx.app.keys.importexport.DifferencesViewModel.State;
import io.e3fx.app.keys.operations.HazardsView;
import io.e3fx.app.keys.operations.PlanWarnings;
import io.e3fx.app.keys.operations.PreviewValue;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.kubernetes.RestoreHazards;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.Planner;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.TreePlanner.Scope;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import javafx.scene.Node;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Asks for a source to compare with, shows the differences, and applies the selected ones. */
final class DifferencesDialog extends RequestDialog {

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
    private final DifferencesViewModel model;
    private final PageContext context;
    private final Texts texts;
    private final boolean isReadOnly;
    private final Start start;
    private final TextField directory = new TextField();
    private final CheckBox includeTargetOnly;
    private final HazardsView hazards;
    private final PreviewValue value;
    private final Label warnings = message("");
    private final Label atomicity = message("");

    /**
     * Creates the dialog.
     *
     * @param scope the initial scope, which the user can change
     */
    DifferencesDialog(Page page, ComparisonSide side, Scope scope, TreePlanner planner, Start start) {
        super(
                page.host().window(),
                side.isFixed() ? Icon.REVERT : Icon.COPY,
                page.text(side.name() + ".title", page.host().title(page.cluster())),
                page.text("differences.look"),
                page.text("cancel"));
        this.side = side;
        this.planner = planner;
        this.context = page.context();
        this.texts = context.texts();
        this.start = start;
        writesThrough(page.gate(), Impact.NONE);
        isReadOnly = page.cluster().session().isSnapshot();
        model = new DifferencesViewModel(
                context.background(),
                isReadOnly
                        ? RestoreHazards.Check.NONE
                        : RestoreHazards.Check.at(
                                page.cluster().access(), context.choices().encryption()));
        hazards = new HazardsView(texts);
        value = Nodes.grow(new PreviewValue(model.edits(), context));
        DifferencesView view = Nodes.grow(new DifferencesView(
                model, page.session().access().separator(), side.targetOnlyCountKey(), context, value));
        directory.setId("differences-directory");
        side.suggestDirectory(directory.textProperty());
        includeTargetOnly = page.controls("differences").checkBox("both", scope == Scope.BOTH);
        HBox fields = new HBox(side.fields().toArray(Node[]::new));
        fields.getStyleClass().add("differences-fields");
        append(fields);
        if (!side.isFixed()) {
            fields.getChildren().add(field(texts.get(side.name() + ".here"), directory));
            FlowPane options = new FlowPane(includeTargetOnly);
            options.getChildren().addAll(side.options());
            options.getStyleClass().add("differences-options");
            append(options);
        }
        if (side instanceof ClusterSide other && !isReadOnly) {
            addSwap(other);
        }
        if (side instanceof FileSide file) {
            Node asKeys =
                    addButton(texts.get("import.asKeys"), () -> file.chooseFilesAsKeys(this, directory.getText()));
            asKeys.setId("import-asKeys");
            asKeys.disableProperty().bind(model.edits().editsProperty().map(edits -> !edits.isEmpty()));
            ButtonBar.setButtonUniformSize(asKeys, false);
        }
        fields.getChildren().forEach(field -> HBox.setHgrow(field, Priority.ALWAYS));
        VBox.setVgrow(content(), Priority.ALWAYS);
        append(hazards, view, warnings, atomicity);
        if (isReadOnly) {
            view.hideSelection();
        }
        var denial = page.availability().denial(side.isFixed() ? Need.RESTORE : Need.DELETE);
        denyWhen(model.stateProperty()
                .flatMap(state -> state instanceof State.Found && !isReadOnly ? denial : null)
                .orElse(Optional.empty()));
        side.onChange(model::reset);
        side.onRefresh(this::compare);
        directory.textProperty().subscribe((_, _) -> model.reset());
        includeTargetOnly.selectedProperty().subscribe((_, _) -> model.reset());
        onClosed(view::close);
        scope().add(model.stateProperty().subscribe(state -> show(state)));
        scope().add(model.selectedProperty().subscribe(_ -> showAction()));
        scope().add(model.cleared().rowsProperty().subscribe((_, _) -> showError("")));
        scope().add(model.editedProperty().subscribe((_, _) -> {
            showError("");
            showWarnings();
            showAction();
        }));
        lockInputWhileEdited(view);
        // On a short screen, the diff opens below the visible part of the dialog.
        scope().add(value.showsRow().subscribe((_, isShown) -> {
            if (isShown) {
                context.background().mailbox().post(this::scrollToEnd);
            }
        }));
        addStyleClass("differences-dialog");

        if (side.isFixed()) {
            send();
        }
    }

    /** Any other input would need a new comparison, and the source's values would silently replace the edited ones. */
    private void lockInputWhileEdited(Node preview) {
        List<Node> above = List.copyOf(
                content().getChildren().subList(0, content().getChildren().indexOf(preview)));
        scope().add(model.edits()
                .editsProperty()
                .subscribe((_, edits) -> above.stream()
                        .filter(part -> !part.equals(hazards))
                        .forEach(part -> part.setDisable(!edits.isEmpty()))));
        askBeforeDropping(() -> !model.edits().isEmpty(), texts);
    }

    @Override
    protected boolean validate() {
        return value.mayWrite(model.cleared().get(), this::showError);
    }

    private void addSwap(ClusterSide other) {
        Node swap = addButton(texts.get("compare.with.swap"), () -> {
            close();
            other.swap(directory.getText());
        });
        swap.setId("compare-swap");
        swap.disableProperty().bind(model.edits().editsProperty().map(edits -> !edits.isEmpty()));
        swap.setVisible(other.canSwap());
        other.onChange(() -> swap.setVisible(other.canSwap()));
    }

    @Override
    protected Node firstFocus() {
        return side.isFixed() ? action() : content().lookup(".text-field");
    }

    @Override
    protected void send() {
        if (model.stateProperty().get() instanceof State.Found found && !isReadOnly) {
            String omitted = skippedPuts(found.differences().losses());
            model.takePlan().ifPresent(plan -> {
                close();
                start.accept(side.subject(directory.getText().strip()), plan, omitted);
            });
            return;
        }
        compare();
    }

    private String skippedPuts(Losses losses) {
        List<String> puts = losses.names().getOrDefault(Loss.PUT, List.of());
        return puts.isEmpty() ? "" : texts.get("puts.result", losses.count(Loss.PUT), puts.getFirst());
    }

    private void compare() {
        model.reset();
        Optional<Callable<Differences>> reading = side.comparisonTask(
                planner.withProgress(model.newProgressListener()),
                directory.getText(),
                includeTargetOnly.isSelected() ? Scope.BOTH : Scope.SOURCE_ONLY);
        reading.ifPresentOrElse(model::compare, () -> showError(texts.get(side.name() + ".missing")));
    }

    private void show(State state) {
        side.show(state);
        showWarnings();
        hazards.show(state instanceof State.Found found ? found.hazards() : RestoreHazards.none());
        showError(reason(state));
        showAction();
        if (side.isFixed() && state instanceof State.Found) {
            focus(action());
        }
    }

    private void showWarnings() {
        warnings.setText(model.editedProperty()
                .get()
                .map(found -> found.differences().plan())
                .map(shown -> isReadOnly ? PlanWarnings.unreadable(shown, texts) : PlanWarnings.of(shown, texts))
                .orElse(""));
        Nodes.show(warnings, !warnings.getText().isEmpty());
    }

    private void showAction() {
        State state = model.stateProperty().get();
        KeyTally selected = model.selectedProperty().get();
        atomicity.setText(
                model.plan().map(plan -> PlanWarnings.atomicity(plan, texts)).orElse(""));
        Nodes.show(atomicity, !isReadOnly && !atomicity.getText().isEmpty());
        setDestructive(!isReadOnly && selected.isDestructive());
        setImpact(state instanceof State.Found ? Impact.of(selected) : Impact.NONE);
        action().setText(
                        state instanceof State.Found found && !isReadOnly
                                ? actionText(found, selected)
                                : texts.get("differences.look"));
        action().setDisable(state instanceof State.Reading
                || (state instanceof State.Found && (isReadOnly || selected.equals(KeyTally.NONE))));
    }

    private String actionText(State.Found found, KeyTally selected) {
        if (!side.isFixed()
                && selected.equals(KeyTally.NONE)
                && !found.applicableRows().isEmpty()) {
            return texts.get("differences.noneSelected");
        }
        int updated = selected.count(KeyTally.Effect.UPDATE);
        return side.isFixed() && selected.count(KeyTally.Effect.DELETE) == 0
                ? texts.get("restoreKeys.action", selected.count(KeyTally.Effect.CREATE) + updated, updated)
                : selected.plannedText(texts);
    }

    private String reason(State state) {
        return switch (state) {
            case State.InvalidFile(var failure) -> failure.describe(texts);
            case State.Failed(var failure) ->
                side.describeMissing()
                        .filter(_ -> Planner.isMissing(failure))
                        .orElseGet(() -> PlanWarnings.failure(failure, context));
            case State.Nothing _, State.Reading _, State.Found _ -> "";
        };
    }
}
