package io.e3fx.app.cluster.timeline;

import atlantafx.base.theme.Styles;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.WrappingRow;
import io.e3fx.app.ui.WriteGate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The Timeline section: the chart, its time range, the write probe's check box, and the list of events. */
final class TimelineView extends BorderPane {

    private final TimelineViewModel model;
    private final TimelineTexts texts;
    private final FailureMessages failureMessages;
    private final ObservableValue<Boolean> readOnly;
    private final TimelineChart chart;
    private final ListView<TimelineEvent> events;
    private final CheckBox probe = new CheckBox();
    private final Label status = Nodes.label("", "remark");
    private boolean isUpdating;

    TimelineView(
            TimelineViewModel model,
            ObservableValue<Boolean> readOnly,
            WriteGate gate,
            TimelineTexts texts,
            FailureMessages failureMessages) {
        this.model = model;
        this.readOnly = readOnly;
        this.texts = texts;
        this.failureMessages = failureMessages;
        chart = new TimelineChart(model, texts, TimelineChart.Kind.LANES_AND_METRICS);
        chart.setId("timeline-chart");
        ScrollPane scroll = new ScrollPane(chart);
        scroll.setFitToWidth(true);
        scroll.setFitToHeight(true);
        Controls ui = new Controls(texts.texts(), "timeline");
        events = ui.list("events", this::draw);
        setTop(header(ui, gate));
        setCenter(Nodes.masterDetail(scroll, eventList(), 0.76));
        chart.setOnUpdate(this::update);
    }

    private HBox header(Controls ui, WriteGate gate) {
        Node ranges = Nodes.segmented(History.RANGES, chart.rangeProperty(), range -> {
            ToggleButton button = new ToggleButton(ui.text("range", range.toMinutes()));
            button.getStyleClass().add(Styles.SMALL);
            return ui.id("range-" + range.toMinutes(), button);
        });
        Node charts = Nodes.segmented(
                List.of(Metric.Charts.values()),
                chart.chartsProperty(),
                shown -> ui.named("charts." + shown, new ToggleButton(), Styles.SMALL));
        ui.named("probe", probe).setOnAction(_ -> {
            boolean isWanted = probe.isSelected();
            probe.setSelected(false);
            gate.confirm(
                    isWanted ? Impact.NO_KEY : Impact.NONE, form -> form.paragraph(ui.text("probe.tooltip")), () -> {
                        if (isWanted) {
                            gate.log(ChangeKind.PROBE, "").accept(ChangeResult.of(ChangeResult.Outcome.SENT));
                        }
                        model.probingProperty().set(isWanted);
                        update();
                    });
        });
        status.setId("timeline-status");
        status.setWrapText(true);
        Label legend = Nodes.unshrinkable(Nodes.label(texts.get("legend"), "remark"));
        HBox header = new WrappingRow("tool-head", ranges, charts, probe, status, Nodes.spacer(), legend);
        header.getStyleClass().add("timeline-head");
        return header;
    }

    private VBox eventList() {

        events.setPlaceholder(Nodes.label(texts.get("events.none"), "remark"));
        events.getStyleClass().add("edge-to-edge");

        events.getSelectionModel().selectedItemProperty().subscribe((_, event) -> {
            if (event != null && !isUpdating) {
                mark(event.at());
            }
        });
        return Nodes.column("timeline-events", Nodes.label(texts.get("events"), "section-title"), Nodes.grow(events));
    }

    /** Moves the cursor to the given time, and widens the time range if necessary to include it. */
    private void mark(Instant time) {
        Duration age = Duration.between(time, model.updatedProperty().getValue());
        if (age.compareTo(chart.rangeProperty().get()) > 0) {
            chart.rangeProperty().set(History.rangeCovering(age));
        }
        chart.markedProperty().set(Optional.of(time));
    }

    private void update() {
        boolean isReadOnly = readOnly.getValue();
        probe.setDisable(isReadOnly);
        probe.setSelected(!isReadOnly && model.probingProperty().get());
        status.setText(
                isReadOnly
                        ? texts.get("probe.readOnly")
                        : model.rejectionProperty()
                                .getValue()
                                .map(problem -> texts.get("probe.rejected", failureMessages.apply(problem)))
                                .orElse(probe.isSelected() ? "" : texts.get("probe.off")));

        List<TimelineEvent> newest = model.history().events();
        if (!newest.equals(events.getItems())) {
            TimelineEvent selected = events.getSelectionModel().getSelectedItem();
            isUpdating = true;
            events.getItems().setAll(newest);
            // Restore the selection. Match a WriteGap (a write outage) by its start time: an ongoing outage changes
            // with each poll, so equals would not find it.
            newest.stream()
                    .filter(event -> event.equals(selected)
                            || (event instanceof TimelineEvent.WriteGap
                                    && selected instanceof TimelineEvent.WriteGap gap
                                    && gap.at().equals(event.at())))
                    .findFirst()
                    .ifPresent(events.getSelectionModel()::select);
            isUpdating = false;
        }
    }

    private void draw(Labeled cell, TimelineEvent event) {
        String time = TimelineTexts.interval(event);
        cell.setWrapText(true);
        cell.setPrefWidth(0);
        cell.setGraphic(Nodes.unshrinkable(Nodes.label(time, "remark")));
        cell.setText(texts.event(event));
        cell.setAccessibleText(time + " " + cell.getText());
        Nodes.toggleStyleClass(cell, "gap", event instanceof TimelineEvent.WriteGap);
        Nodes.toggleStyleClass(cell, "election", event instanceof TimelineEvent.Elected);
    }
}
