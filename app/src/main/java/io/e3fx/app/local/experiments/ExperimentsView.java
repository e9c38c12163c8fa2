package io.e3fx.app.local.experiments;

import atlantafx.base.theme.Styles;
import io.e3fx.app.local.experiments.ExperimentsViewModel.Phase;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.WrappingRow;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.launcher.experiment.Experiment;
import io.e3fx.launcher.experiment.ExperimentEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javafx.beans.binding.BooleanExpression;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;

/** Shows the list of experiments and, for the selected one, its expected result, controls and observations. */
final class ExperimentsView extends BorderPane {

    private static final List<Duration> HOLDS = List.of(
            Duration.ofSeconds(1),
            Experiment.DEFAULT_HOLD,
            Duration.ofSeconds(30),
            Duration.ofMinutes(1),
            Duration.ofMinutes(5));

    private final ExperimentsViewModel model;
    private final ExperimentTexts texts;

    private final ListView<Experiment> list;
    private final Label title = Nodes.label("", "page-title");
    private final Label expectation = Nodes.paragraph("");
    private final ComboBox<Duration> hold;
    private final Label holdLabel;
    private final Button action;
    private final ListView<ExperimentEvent> events;
    private final Label placeholder = Nodes.paragraph("", "remark");
    private final Banner outcome = new Banner();

    /**
     * Creates the view.
     *
     * @param start starts the selected experiment, after any confirmation
     * @param faults shown below the list
     * @param lanes the timeline chart, shown below the observations
     */
    ExperimentsView(
            ExperimentsViewModel model,
            ExperimentTexts texts,
            Runnable start,
            BooleanExpression cannotStart,
            Node faults,
            Node lanes,
            Subscriptions scope) {
        this.model = model;
        this.texts = texts;
        Controls ui = new Controls(texts.texts(), "experiments");
        list = ui.list("title", this::drawExperiment);
        list.getStyleClass().add("experiment-list");
        list.getItems().setAll(Experiment.values());
        list.getSelectionModel()
                .selectedItemProperty()
                .subscribe(next -> Optional.ofNullable(next).ifPresent(model::select));
        events = ui.list("observed", this::drawEvent);
        events.getStyleClass().add("experiment-events");
        events.setPrefHeight(0);
        events.setPlaceholder(placeholder);
        hold = ui.choice("hold", HOLDS, texts.texts()::duration);
        hold.valueProperty().subscribe((_, time) -> model.holdProperty().set(time));
        holdLabel = Nodes.label(texts.get("hold"));
        holdLabel.setLabelFor(hold);
        // Use one button for both Start and Cancel. Swapping two buttons would lose the keyboard focus.
        action = Nodes.button(Icon.START, "", () -> {
            if (model.phaseProperty().get() == Phase.IDLE) {
                start.run();
            } else {
                model.cancel();
            }
        });
        action.setId("experiment-action");
        action.disableProperty().bind(cannotStart.and(model.phaseProperty().isEqualTo(Phase.IDLE)));
        outcome.setId("experiment-outcome");
        getStyleClass().add("experiments");
        List.of(holdLabel, hold, action).forEach(control -> control.setMinWidth(USE_PREF_SIZE));
        Node header = Nodes.column(
                "experiment-head",
                new WrappingRow(
                        "experiment-controls",
                        title,
                        Nodes.spacer(),
                        Nodes.row("control-group", holdLabel, hold, action)),
                Nodes.label(texts.get("expected"), "section-title"),
                expectation);
        Node log =
                Nodes.column("experiment-log", Nodes.label(texts.get("observed"), "section-title"), Nodes.grow(events));
        setLeft(new VBox(Nodes.grow(list), faults));
        setCenter(new VBox(header, Nodes.grow(log), outcome));
        setBottom(Nodes.column("experiment-lanes", lanes));
        scope.add(model.reports().subscribe(this::update));
        scope.onChange(this::update, model.selectedProperty(), model.phaseProperty(), model.holdProperty());
    }

    private void update() {
        Experiment experiment = model.selectedProperty().get();
        Phase phase = model.phaseProperty().get();
        boolean isIdle = phase == Phase.IDLE;
        list.getSelectionModel().select(experiment);
        list.setDisable(!isIdle);
        title.setText(texts.name(experiment));
        expectation.setText(texts.get("expectation." + experiment.name()));
        hold.setValue(model.holdProperty().get());
        hold.setDisable(!isIdle);
        Nodes.show(hold, experiment.hasHold());
        Nodes.show(holdLabel, experiment.hasHold());
        action.setText(texts.get("button." + phase));
        action.setAccessibleText(action.getText());
        action.setGraphic(new IconView(isIdle ? Icon.START : Icon.STOP));
        Nodes.toggleStyleClass(action, Styles.ACCENT, isIdle);
        placeholder.setText(texts.get(isIdle ? "notRun" : "checking"));

        Optional<Report> report = Optional.ofNullable(model.reports().get(experiment));
        List<ExperimentEvent> latest = report.map(Report::events).orElse(List.of());
        report.flatMap(Report::outcome).ifPresentOrElse(result -> texts.show(result, outcome), outcome::hide);
        events.getItems().setAll(latest);
        // Update the layout first, because the list cannot scroll to its last row until it knows its new size.
        applyCss();
        layout();
        events.scrollTo(latest.size() - 1);
    }

    private void drawExperiment(Labeled cell, Experiment experiment) {
        cell.setId("experiment-" + experiment);
        cell.setText(texts.name(experiment));
        cell.setGraphic(icon(experiment).view());
    }

    private static Icon icon(Experiment experiment) {
        return switch (experiment) {
            case KILL_LEADER -> Icon.KILL;
            case PARTITION_LEADER -> Icon.DISCONNECT;
            case LOSE_QUORUM -> Icon.CLUSTER;
            case ROLLING_RESTART -> Icon.RESTART;
            case SLOW_FOLLOWER -> Icon.CLOCK;
            case WIPE_AND_REJOIN -> Icon.DELETE;
        };
    }

    private void drawEvent(Labeled cell, ExperimentEvent event) {
        boolean isObservation = event instanceof ExperimentEvent.Observed;
        boolean isExpected = event instanceof ExperimentEvent.Observed observed && observed.isExpected();
        Nodes.toggleStyleClass(cell, "expected", isExpected);
        Nodes.toggleStyleClass(cell, "unexpected", isObservation && !isExpected);
        Icon result = isExpected ? Icon.CHECK : Icon.WARNING;
        cell.setGraphic(Nodes.row(
                "experiment-lead",
                Nodes.label(texts.seconds(event.at()), "experiment-time"),
                new IconView(isObservation ? result : Icon.CHEVRON_RIGHT)));
        cell.setText(texts.event(event));
    }
}
