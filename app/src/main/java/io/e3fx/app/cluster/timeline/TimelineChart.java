package io.e3fx.app.cluster.timeline;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Palette;
import io.e3fx.app.ui.Texts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.canvas.Canvas;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;
import javafx.stage.Window;
import javafx.util.Subscription;

/**
 * Draws the history of a cluster on one canvas. The pointer or the arrow keys move a cursor that shows the values at a
 * point in time. The chart need not be closed, because it stops observing the model and drawing when it leaves the
 * screen.
 */
public final class TimelineChart extends Region {

    enum Kind {
        /** Lanes that do not start the write probe. */
        PASSIVE_LANES,
        LANES,
        LANES_AND_METRICS
    }

    private static final double GUTTER_EM = 10;
    private static final int CURSOR_STEPS = 60;

    private final TimelineViewModel model;
    private final TimelineTexts texts;
    private final Kind kind;
    private final Canvas canvas = new Canvas();
    private final Palette<Ink> palette = new Palette<>(List.of(Ink.values()), this::invalidate);
    private final ObjectProperty<Duration> range = new SimpleObjectProperty<>(Duration.ofMinutes(1));
    private final ObjectProperty<Optional<Instant>> marked = new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<Metric.Charts> charts = new SimpleObjectProperty<>(Metric.Charts.STATUS);
    private final ObservableValue<Boolean> onScreen = onScreen(this);
    private Optional<Double> pointerX = Optional.empty();
    private Subscription updates = Subscription.EMPTY;
    private Runnable onUpdate = () -> {};
    private boolean isStale = true;
    private long drawCount;

    /**
     * Creates a compact timeline of the last minute, without metric charts. It has one lane per member, and marks
     * elections, faults and write outages. Its width is flexible, and its height fits the lanes. Get the model from
     * {@code ClusterViewModel.timeline()}.
     */
    public static TimelineChart lanes(TimelineViewModel model, Texts texts) {
        return new TimelineChart(model, new TimelineTexts(texts), Kind.LANES);
    }

    TimelineChart(TimelineViewModel model, TimelineTexts texts, Kind kind) {
        this.model = model;
        this.texts = texts;
        this.kind = kind;
        getStyleClass().add("timeline-chart");
        canvas.setManaged(false);
        getChildren().addAll(palette, canvas);
        setFocusTraversable(true);
        setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        setAccessibleText(texts.get("title"));
        setAccessibleHelp(texts.get("help"));
        setOnMouseMoved(
                event -> point(Optional.of(event.getX() - canvas.getLayoutX()).filter(x -> x >= axis().left())));
        setOnMouseExited(_ -> point(Optional.empty()));
        setOnKeyPressed(this::moveCursor);
        charts.subscribe((_, _) -> invalidate());
        range.subscribe((_, _) -> invalidate());
        marked.subscribe((_, time) -> {
            setAccessibleText(time.map(at -> String.join(", ", readout(at))).orElse(texts.get("title")));
            point(Optional.empty());
        });
        onScreen.subscribe(this::follow);
    }

    /** How far back the time axis reaches; at most an hour is recorded. */
    public ObjectProperty<Duration> rangeProperty() {
        return range;
    }

    /** The number of times the canvas has been drawn. */
    public long drawCount() {
        return drawCount;
    }

    /** The time at which the cursor is drawn while the pointer is outside the chart. */
    ObjectProperty<Optional<Instant>> markedProperty() {
        return marked;
    }

    ObjectProperty<Metric.Charts> chartsProperty() {
        return charts;
    }

    /** Sets what runs when the chart appears, and after each poll while it is on screen. */
    void setOnUpdate(Runnable action) {
        onUpdate = action;
    }

    @Override
    protected double computeMinHeight(double width) {
        double em = palette.font().getSize();
        return snappedTopInset()
                + LanePainter.height(model.history(), em)
                + (hasMetrics() ? MetricPainter.minHeight(charts.get().series(), em) : 0)
                + snappedBottomInset();
    }

    @Override
    protected double computePrefHeight(double width) {
        return computeMinHeight(width);
    }

    @Override
    protected double computeMinWidth(double height) {
        return 2 * GUTTER_EM * palette.font().getSize();
    }

    @Override
    protected double computePrefWidth(double height) {
        return 2 * computeMinWidth(height);
    }

    @Override
    protected void layoutChildren() {
        double width = getWidth() - snappedLeftInset() - snappedRightInset();
        double height = getHeight() - snappedTopInset() - snappedBottomInset();
        if (onScreen.getValue() && (isStale || width != canvas.getWidth() || height != canvas.getHeight())) {
            canvas.relocate(snappedLeftInset(), snappedTopInset());
            canvas.setWidth(width);
            canvas.setHeight(height);
            isStale = false;
            draw();
        }
    }

    private boolean hasMetrics() {
        return kind == Kind.LANES_AND_METRICS;
    }

    private void follow(boolean isOnScreen) {
        updates.unsubscribe();
        updates = isOnScreen ? model.updatedProperty().subscribe(_ -> update()) : Subscription.EMPTY;
        if (isOnScreen && kind != Kind.PASSIVE_LANES) {
            updates = updates.and(model.whileShown());
        }
    }

    private void update() {
        invalidate();
        onUpdate.run();
    }

    /** Requests a redraw in the next layout pass. Repeated calls cause only one redraw. */
    private void invalidate() {
        isStale = true;
        requestLayout();
    }

    private void point(Optional<Double> x) {
        pointerX = x;
        invalidate();
    }

    private void moveCursor(KeyEvent key) {
        TimeAxis axis = axis();
        double x = axis.x(marked.get().orElse(axis.to()));
        double step = (axis.right() - axis.left()) / CURSOR_STEPS;
        if (key.isAltDown() || key.isShortcutDown()) {
            return;
        }
        switch (key.getCode()) {
            case LEFT -> marked.set(Optional.of(axis.time(x - step)));
            case RIGHT -> marked.set(Optional.of(axis.time(x + step)));
            case HOME -> marked.set(Optional.of(axis.from()));
            case END, ESCAPE -> marked.set(Optional.empty());
            default -> {
                return;
            }
        }
        key.consume();
    }

    private TimeAxis axis() {
        double left = GUTTER_EM * palette.font().getSize();
        return new TimeAxis(
                model.updatedProperty().getValue(), range.get(), left, Math.max(left + 1, canvas.getWidth() - 2));
    }

    private void draw() {
        drawCount++;
        Pen pen = new Pen(canvas.getGraphicsContext2D(), palette);
        TimeAxis axis = axis();
        Optional<Instant> cursor = pointerX.map(axis::time).or(marked::get).filter(time -> !time.isBefore(axis.from()));
        pen.graphics().clearRect(0, 0, canvas.getWidth(), canvas.getHeight());
        new LanePainter(pen, axis, model.history(), texts).paint();
        if (hasMetrics()) {
            new MetricPainter(pen, axis, model.history(), texts, cursor)
                    .paint(charts.get().series(), LanePainter.height(model.history(), pen.em()), canvas.getHeight());
        }
        cursor.ifPresent(time -> drawCursor(pen, axis.x(time), readout(time)));
    }

    private void drawCursor(Pen pen, double x, List<String> lines) {
        double em = pen.em();
        double width = lines.stream().mapToDouble(pen::width).max().orElse(0) + 1.5 * em;
        double height = (1.4 * lines.size() + 0.8) * em;
        double left = x - width - em > 0 ? x - width - em : x + em;
        double top = Math.max(0, Math.min(LanePainter.height(model.history(), em), canvas.getHeight() - height));
        pen.fill(Ink.MUTED, x, 0, 1, canvas.getHeight());
        pen.fill(Ink.MUTED, left, top, width, height);
        pen.fill(Ink.SURFACE, left + 1, top + 1, width - 2, height - 2);
        for (int i = 0; i < lines.size(); i++) {
            pen.text(i == 0 ? Ink.MUTED : Ink.TEXT, lines.get(i), left + 0.75 * em, top + (1.1 + 1.4 * i) * em);
        }
    }

    /** The lines of the cursor's readout at the given time. */
    private List<String> readout(Instant time) {
        History history = model.history();
        List<String> lines = new ArrayList<>(List.of(Texts.time(time)));
        history.sparse().at(time).ifPresent(_ -> lines.add(texts.sparse()));
        for (History.Lane lane : history.lanes()) {
            String role = lane.roles().at(time).map(texts::role).orElse(texts.get("unobserved"));
            String faults = texts.faults(lane.faults().at(time).orElse(List.of()));
            lines.add(texts.get("event.role", lane.name(), faults.isEmpty() ? role : role + ", " + faults));
        }
        history.gaps().stream()
                .filter(gap -> !time.isBefore(gap.at()) && !time.isAfter(gap.until()))
                .map(texts::event)
                .forEach(lines::add);
        for (Metric metric : hasMetrics() ? charts.get().metrics() : List.<Metric>of()) {
            history.metric(metric)
                    .at(time)
                    .map(value -> texts.get("readout." + metric, texts.value(metric, value)))
                    .map(line -> history.highest(metric)
                            .at(time)
                            .map(name -> texts.get("highest", line, name))
                            .orElse(line))
                    .ifPresent(lines::add);
        }
        return lines;
    }

    /** Whether the node and its ancestors are visible, in a window that is showing and not minimized. */
    private static ObservableValue<Boolean> onScreen(Node node) {
        return node.sceneProperty()
                .flatMap(Scene::windowProperty)
                .flatMap(Window::showingProperty)
                .flatMap(isShowing -> isShowing ? Nodes.onScreen(node) : null)
                .orElse(false);
    }
}
