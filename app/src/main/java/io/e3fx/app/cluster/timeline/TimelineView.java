package io.e3fx.app.cluster.timeline;

import atlantafx.base.theme.Styles;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.ui.Nodes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;

/** The Timeline section: the chart, its range, the switch of the write probe, and the list of events. */
final class TimelineView extends BorderPane {

    private static final List<Duration> RANGES =
            List.of(Duration.ofMinutes(1), Duration.ofMinutes(5), Duration.ofMinutes(15), History.RETENTION);

    private final TimelineViewModel model;
    private final TimelineTexts texts;
    private final FailureMessages problems;
    private final ObservableValue<Boolean> readOnly;
    private final TimelineChart chart;
    private final ListView<TimelineEvent> events = new ListView<>();
    private final CheckBox probe = new CheckBox();
    private final Label status = Nodes.label("", "remark");
    private Subscription updates = Subscription.EMPTY;
    private boolean isUpdating;

    TimelineView(
            TimelineViewModel model, ObservableValue<Boolean> readOnly, TimelineTexts texts, FailureMessages problems) {
        this.model = model;
        this.readOnly = readOnly;
        this.texts = texts;
        this.problems = problems;
        chart = new TimelineChart(model, texts, true);
        chart.setId("timeline-chart");
        ScrollPane scroll = new ScrollPane(chart);
        scroll.setFitToWidth(true);
        scroll.setFitToHeight(true);
        setTop(header());
        setCenter(scroll);
        setRight(eventList());
        chart.onScreenProperty().subscribe(this::follow);
    }

    private HBox header() {
        HBox ranges = new HBox();
        for (Duration range : RANGES) {
            ToggleButton button = new ToggleButton(texts.get("range", range.toMinutes()));
            button.setId("timeline-range-" + range.toMinutes());
            button.setMinWidth(USE_PREF_SIZE);
            button.getStyleClass()
                    .addAll(
                            Styles.SMALL,
                            range.equals(RANGES.getFirst())
                                    ? Styles.LEFT_PILL
                                    : range.equals(RANGES.getLast()) ? Styles.RIGHT_PILL : Styles.CENTER_PILL);
            button.setOnAction(_ -> {
                button.setSelected(true);
                chart.rangeProperty().set(range);
            });
            chart.rangeProperty().subscribe(shown -> button.setSelected(shown.equals(range)));
            ranges.getChildren().add(button);
        }
        probe.setId("timeline-probe");
        probe.setText(texts.get("probe"));
        probe.setMinWidth(USE_PREF_SIZE);
        probe.setTooltip(new Tooltip(texts.get("probe.help")));
        probe.setAccessibleHelp(texts.get("probe.help"));
        probe.setOnAction(_ -> {
            model.probingProperty().set(probe.isSelected());
            update();
        });
        status.setId("timeline-status");
        status.setWrapText(true);
        Label legend = Nodes.label(texts.get("legend"), "remark");
        legend.setMinWidth(USE_PREF_SIZE);
        HBox header = new HBox(ranges, probe, status, Nodes.spacer(), legend);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().addAll("tool-head", "timeline-head");
        return header;
    }

    private VBox eventList() {
        events.setId("timeline-events");
        events.setAccessibleText(texts.get("events"));
        events.setPlaceholder(Nodes.label(texts.get("events.none"), "remark"));
        events.getStyleClass().add("edge-to-edge");
        events.setCellFactory(_ -> new EventCell());
        events.getSelectionModel().selectedItemProperty().subscribe((_, event) -> {
            if (event != null && !isUpdating) {
                mark(event.at());
            }
        });
        VBox.setVgrow(events, Priority.ALWAYS);
        VBox box = new VBox(Nodes.label(texts.get("events"), "section-title"), events);
        box.getStyleClass().add("timeline-events");
        return box;
    }

    /** Moves the cursor to the given time, and widens the time range if necessary to include it. */
    private void mark(Instant time) {
        Duration age = Duration.between(time, model.updatedProperty().getValue());
        if (age.compareTo(chart.rangeProperty().get()) > 0) {
            chart.rangeProperty()
                    .set(RANGES.stream()
                            .filter(range -> range.compareTo(age) > 0)
                            .findFirst()
                            .orElse(RANGES.getLast()));
        }
        chart.markedProperty().set(Optional.of(time));
    }

    private void follow(boolean isOnScreen) {
        updates.unsubscribe();
        updates = isOnScreen ? model.updatedProperty().subscribe(_ -> update()) : Subscription.EMPTY;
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
                                .map(problem -> texts.get("probe.rejected", problems.apply(problem)))
                                .orElse(probe.isSelected() ? "" : texts.get("probe.off")));

        List<TimelineEvent> newest = model.history().events();
        if (!newest.equals(events.getItems())) {
            TimelineEvent selected = events.getSelectionModel().getSelectedItem();
            isUpdating = true;
            events.getItems().setAll(newest);
            // Each poll creates a new value for an ongoing gap, so match gaps by their start time.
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

    private final class EventCell extends ListCell<TimelineEvent> {

        private final Label time = Nodes.label("", "remark");

        EventCell() {
            time.setMinWidth(USE_PREF_SIZE);
            setWrapText(true);
            setPrefWidth(0);
        }

        @Override
        protected void updateItem(@Nullable TimelineEvent event, boolean isEmpty) {
            super.updateItem(event, isEmpty);
            time.setText(event == null ? "" : TimelineTexts.interval(event));
            setGraphic(event == null ? null : time);
            setText(event == null ? null : texts.event(event));
            setAccessibleText(event == null ? null : time.getText() + " " + getText());
            Nodes.style(this, "gap", event instanceof TimelineEvent.WriteGap);
            Nodes.style(this, "election", event instanceof TimelineEvent.Elected);
        }
    }
}
