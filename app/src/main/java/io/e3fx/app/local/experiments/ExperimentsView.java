package io.e3fx.app.local.experiments;

import atlantafx.base.theme.Styles;
import io.e3fx.app.local.experiments.ExperimentsViewModel.Phase;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.launcher.experiment.Experiment;
import io.e3fx.launcher.experiment.ExperimentEvent;
import io.e3fx.text.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javafx.beans.InvalidationListener;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;

/** The list of experiments, and the selected one with its expectation, controls and observations. */
final class ExperimentsView extends BorderPane {

    private static final List<Duration> HOLDS = List.of(
            Duration.ofSeconds(1),
            Experiment.DEFAULT_HOLD,
            Duration.ofSeconds(30),
            Duration.ofMinutes(1),
            Duration.ofMinutes(5));

    private final ExperimentsViewModel model;
    private final ExperimentTexts texts;
    private final Subscriptions subscriptions = new Subscriptions();
    private final ListView<Experiment> list = new ListView<>(FXCollections.observableArrayList(Experiment.values()));
    private final Label title = Nodes.label("", "page-title");
    private final Label expectation = Nodes.paragraph("");
    private final ComboBox<Duration> hold = new ComboBox<>(FXCollections.observableArrayList(HOLDS));
    private final Label holdLabel;
    private final Button action;
    private final ListView<ExperimentEvent> events = new ListView<>();
    private final Label placeholder = Nodes.label("", "remark");
    private final Banner outcome = new Banner();

    /**
     * Creates the view.
     *
     * @param start starts the selected experiment, after any confirmation
     * @param lanes shown below the observations
     */
    ExperimentsView(ExperimentsViewModel model, ExperimentTexts texts, Runnable start, Node lanes) {
        this.model = model;
        this.texts = texts;
        holdLabel = Nodes.label(texts.get("hold"));
        // One button both starts and cancels, so that it keeps the keyboard focus.
        action = Nodes.button(Icon.START, "", () -> {
            if (model.phaseProperty().get() == Phase.IDLE) {
                start.run();
            } else {
                model.cancel();
            }
        });
        action.setId("experiment-action");
        outcome.setId("experiment-outcome");
        getStyleClass().add("experiments");
        setLeft(list());
        setCenter(new VBox(header(), events(), outcome));
        VBox bottom = new VBox(lanes);
        bottom.getStyleClass().add("experiment-lanes");
        setBottom(bottom);

        InvalidationListener update = _ -> update();
        model.reports().addListener(update);
        subscriptions.add(() -> model.reports().removeListener(update));
        for (ObservableValue<?> value :
                List.of(model.selectedProperty(), model.phaseProperty(), model.holdProperty())) {
            subscriptions.add(value.subscribe(_ -> update()));
        }
    }

    /** Stops following the model, which outlives the view. */
    void close() {
        subscriptions.close();
    }

    private Node list() {
        list.setId("experiment-list");
        list.setAccessibleText(texts.get("title"));
        list.getStyleClass().add("experiment-list");
        list.setCellFactory(_ -> new ExperimentCell());
        list.getSelectionModel().selectedItemProperty().subscribe((_, experiment) -> {
            if (experiment != null) {
                model.select(experiment);
            }
        });
        return list;
    }

    private Node header() {
        hold.setId("experiment-hold");
        hold.setAccessibleText(texts.get("hold"));
        hold.setConverter(new StringConverter<>() {
            @Override
            public String toString(Duration time) {
                return time == null ? "" : Durations.text(time);
            }

            @Override
            public Duration fromString(String typed) {
                throw new UnsupportedOperationException("not editable");
            }
        });
        hold.valueProperty().subscribe((_, time) -> model.holdProperty().set(time));
        holdLabel.setLabelFor(hold);
        List.of(holdLabel, hold, action).forEach(control -> control.setMinWidth(USE_PREF_SIZE));
        HBox controls = new HBox(title, Nodes.spacer(), holdLabel, hold, action);
        controls.setAlignment(Pos.CENTER_LEFT);
        controls.getStyleClass().add("experiment-controls");
        VBox header = new VBox(controls, Nodes.label(texts.get("expected"), "section-title"), expectation);
        header.getStyleClass().add("experiment-head");
        return header;
    }

    private Node events() {
        events.setId("experiment-events");
        events.setAccessibleText(texts.get("observed"));
        events.getStyleClass().add("experiment-events");
        events.setCellFactory(_ -> new EventCell());
        events.setPrefHeight(0);
        placeholder.setWrapText(true);
        events.setPlaceholder(placeholder);
        VBox box = new VBox(Nodes.label(texts.get("observed"), "section-title"), events);
        box.getStyleClass().add("experiment-log");
        VBox.setVgrow(events, Priority.ALWAYS);
        VBox.setVgrow(box, Priority.ALWAYS);
        return box;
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
        Nodes.style(action, Styles.ACCENT, isIdle);
        placeholder.setText(texts.get(isIdle ? "notRun" : "checking"));

        Optional<Report> report = Optional.ofNullable(model.reports().get(experiment));
        List<ExperimentEvent> latest = report.map(Report::events).orElse(List.of());
        report.flatMap(Report::outcome).ifPresentOrElse(result -> texts.show(result, outcome), outcome::hide);
        events.getItems().setAll(latest);
        // The list must know its new rows and height before it can scroll to the last one.
        applyCss();
        layout();
        events.scrollTo(latest.size() - 1);
    }

    private final class ExperimentCell extends ListCell<Experiment> {
        @Override
        protected void updateItem(Experiment experiment, boolean empty) {
            super.updateItem(experiment, empty);
            boolean isBlank = empty || experiment == null;
            setId(isBlank ? null : "experiment-" + experiment);
            setText(isBlank ? null : texts.name(experiment));
            setGraphic(isBlank ? null : new IconView(icon(experiment)));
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
    }

    private final class EventCell extends ListCell<ExperimentEvent> {
        EventCell() {
            setPrefWidth(0);
            setWrapText(true);
        }

        @Override
        protected void updateItem(ExperimentEvent event, boolean empty) {
            super.updateItem(event, empty);
            boolean isObservation = !empty && event instanceof ExperimentEvent.Observed;
            boolean isExpected = event instanceof ExperimentEvent.Observed observed && observed.isExpected();
            Nodes.style(this, "expected", isObservation && isExpected);
            Nodes.style(this, "unexpected", isObservation && !isExpected);
            if (empty || event == null) {
                setText(null);
                setGraphic(null);
                return;
            }
            Icon result = isExpected ? Icon.CHECK : Icon.WARNING;
            HBox lead = new HBox(
                    Nodes.label(texts.seconds(event.at()), "experiment-time"),
                    new IconView(isObservation ? result : Icon.CHEVRON_RIGHT));
            lead.setAlignment(Pos.CENTER_LEFT);
            setGraphic(lead);
            setText(texts.event(event));
        }
    }
}
